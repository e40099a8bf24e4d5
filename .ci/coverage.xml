<?xml version="1.0" encoding="utf-8"?>
<!-- What the coverage of the test run is measured on. The modules are instrumented before the run: a profiler would disturb the tests that inspect their own heap. -->
<Configuration>
  <CodeCoverage>
    <ModulePaths>
      <Include>
        <ModulePath>.*[/\\]MemTrace(\.Analyzers|\.CodeFixes)?\.dll$</ModulePath>
      </Include>
    </ModulePaths>
    <!-- Much of the flow analysis handles unusual code that no stored program has, and instrumenting it slows the run. -->
    <Sources>
      <Exclude>
        <Source>.*[/\\]Analyzers[/\\]Flow[/\\].*</Source>
      </Exclude>
    </Sources>
    <CollectFromChildProcesses>False</CollectFromChildProcesses>
    <EnableStaticManagedInstrumentation>True</EnableStaticManagedInstrumentation>
    <EnableDynamicManagedInstrumentation>False</EnableDynamicManagedInstrumentation>
    <EnableStaticNativeInstrumentation>False</EnableStaticNativeInstrumentation>
    <EnableDynamicNativeInstrumentation>False</EnableDynamicNativeInstrumentation>
  </CodeCoverage>
</Configuration>

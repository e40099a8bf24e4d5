<?xml version="1.0" encoding="utf-8"?>
<!-- What the coverage of the test run is measured on. The modules are instrumented before the run: a profiler would disturb the tests that inspect their own heap. -->
<Configuration>
  <CodeCoverage>
    <ModulePaths>
      <Include>
        <ModulePath>.*[/\\]MemTrace(\.Analyzers|\.CodeFixes|\.Hosting|\.Sanitizer(\.Generator)?)?\.dll$</ModulePath>
      </Include>
    </ModulePaths>
    <Sources>
      <Exclude>
        <!-- What the generators for JSON, logging and configuration write. -->
        <Source>.*[/\\]Hosting[/\\]obj[/\\].*</Source>
      </Exclude>
    </Sources>
    <CollectFromChildProcesses>False</CollectFromChildProcesses>
    <EnableStaticManagedInstrumentation>True</EnableStaticManagedInstrumentation>
    <EnableDynamicManagedInstrumentation>False</EnableDynamicManagedInstrumentation>
    <EnableStaticNativeInstrumentation>False</EnableStaticNativeInstrumentation>
    <EnableDynamicNativeInstrumentation>False</EnableDynamicNativeInstrumentation>
  </CodeCoverage>
</Configuration>

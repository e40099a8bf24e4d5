using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace MemTrace.Tool.Tests.Engines;

/// <summary>Writes one class: pipelines of fields, the methods that move elements through them, and replies that keep nothing.</summary>
internal sealed class EngineWriter
{
    private readonly EngineChoices _choices;
    private readonly EngineStyle _style;
    private readonly BodyWriter _bodies;
    private readonly bool _sharesAccount;
    private readonly bool _countsNothing;
    private readonly List<Stage> _stages = [];
    private readonly List<Account> _accounts = [];
    private readonly List<string> _methods = [];

    public EngineWriter(EngineChoices choices)
    {
        _choices = choices;
        _style = new(choices);
        _bodies = new(choices, _style);
        _sharesAccount = !choices.OneIn(3);
        _countsNothing = _style is { IsCached: true, HasLimit: false } && choices.Injects(FaultKind.UncountedClass);
    }

    public EngineProgram Write()
    {
        string[] names = ["Pending", "Active", "Retry"];
        AddPipeline(names[.._choices.Pick(1, 1, 2, 2, 3)], _style.HasLimit);
        if (_stages.Count < names.Length && _choices.OneIn(4))
            AddPipeline(["History"], hasLimit: false);
        if (_style is { IsCached: true, IsAsync: true } && _choices.OneIn(2))
        {
            bool isCounted = !_countsNothing && !_choices.Injects(FaultKind.UncountedAwait);
            AddMethod("Reply", _bodies.Reply(AccountFor("Reply", isCounted), isCounted));
        }

        bool isDisposable = _choices.OneIn(4);
        if (isDisposable)
            AddMethod("Dispose", string.Concat(_stages.Select(_bodies.Clear)));

        string types =
            Class(isDisposable) + string.Concat(_stages.Select(stage => stage.Wrapper.Declaration).Distinct());
        var file = SyntaxFactory.ParseCompilationUnit(SupportTypes.Around(types, _style));
        return new(file.NormalizeWhitespace(eol: "\n").ToFullString() + "\n", _style.Overhead, _style.AllowsOverlap);
    }

    /// <summary>Those of the parameters that the code uses and does not declare.</summary>
    private static string ParametersOf(string code, params string[] parameters) =>
        string.Join(
            ", ",
            parameters.Where(parameter =>
                Regex.IsMatch(code, $@"\b{parameter.Split(' ')[1]}\b")
                && !code.Contains(parameter, StringComparison.Ordinal)
            )
        );

    private void AddPipeline(string[] names, bool hasLimit)
    {
        Account first = AccountFor(names[0], isUsed: false);
        bool hasLeases = first.Lease is not null && !hasLimit && _choices.OneIn(4);
        Wrapper? common =
            hasLeases ? Wrapper.WithLease(_style, first.Lease!)
            : _style.IsCached && first.Operand is null && _choices.OneIn(8) ? Wrapper.WithHeader(_style)
            : _choices.OneIn(2) ? _choices.Pick(Wrapper.Interchangeable(_style))
            : null;
        Stage[] stages = [.. names.Select((name, index) => NewStage(name, common, hasLeases, hasLimit && index == 0))];
        _stages.AddRange(stages);

        AddMethod($"Add{names[0]}", _bodies.Admit(stages[0]));
        foreach (var (from, to) in stages.Zip(stages.Skip(1)))
            AddMethod($"MoveTo{to.Name}", _bodies.Move(from, to));
        if (_choices.OneIn(3))
            AddMethod($"Requeue{names[^1]}", _bodies.Move(stages[^1], stages[0]));
        AddMethod($"Finish{names[^1]}", _bodies.Remove(stages[^1]));
        foreach (Stage stage in stages.Where(_ => _choices.OneIn(2)))
            AddMethod($"Flush{stage.Name}", _bodies.Remove(stage));
    }

    private Stage NewStage(string name, Wrapper? wrapper, bool hasLeases, bool hasLimit)
    {
        wrapper ??= _choices.Pick(Wrapper.Interchangeable(_style));
        Container container = _choices.Pick(Array.FindAll(Container.All, Fits));
        bool mayBeUncounted = _style.IsCached && !hasLeases && !hasLimit;
        bool isCounted = !mayBeUncounted || !(_countsNothing || _choices.Injects(FaultKind.UncountedField));
        Account account = AccountFor(name, isCounted);
        return new(name, container, wrapper, hasLeases ? Account.OfLeases : account, isCounted)
        {
            HasLimit = hasLimit,
            CanReset = account.Assign is not null && !_sharesAccount && !_style.AllowsOverlap,
        };

        // GrowingOnly asks for no count of a single value.
        bool Fits(Container candidate) =>
            _style.AccountKind == AccountKind.Computed
                ? candidate.Elements is not null
                : candidate != Container.Single || (wrapper.IsClass && !_style.IsGrowingOnly);
    }

    private Account AccountFor(string name, bool isUsed)
    {
        var account = Account.Of(_style.AccountKind, _sharesAccount ? "Held" : name);
        if (isUsed && !_accounts.Contains(account))
            _accounts.Add(account);
        return account;
    }

    private void AddMethod(string name, string body)
    {
        string header = body.Contains("await", StringComparison.Ordinal) ? $"async Task {name}Async" : $"void {name}";
        string[] payload = _style.IsCached ? [] : [$"{_style.PayloadType} data"];
        string parameters = ParametersOf(body, ["long id", "long[] ids", "bool again", .. payload]);
        _methods.Add($"public {header}({parameters}) {{ {(_style.Locks ? $"lock (_gate) {{ {body} }}" : body)} }}");
    }

    private string Class(bool isDisposable)
    {
        string methods = string.Concat(_methods);
        string members =
            (_style.Locks ? "private readonly object _gate = new();" : "")
            + string.Concat(_stages.Select(Field))
            + string.Concat(_accounts.Select(account => account.Declaration))
            + Total()
            + methods;
        string parameters = ParametersOf(
            members,
            "BlockCache cache",
            "IPeer peer",
            "MemoryTrace trace",
            "Budget budget",
            "Meter meter"
        );
        return $"public sealed class Engine({parameters}) {(isDisposable ? ": IDisposable" : "")} {{ {members} }}";

        string Field(Stage stage)
        {
            string modifier = methods.Contains($"{stage.Field} = ", StringComparison.Ordinal) ? "" : "readonly";
            return stage.Code(
                $"private {modifier} {stage.Container.Type} @ = {stage.Container.Create};",
                stage.Wrapper.Type
            );
        }
    }

    private string Total()
    {
        bool isComputed = _style.AccountKind == AccountKind.Computed;
        var terms = isComputed
            ? _stages.Where(stage => stage.IsCounted).Select(stage => UpdateWriter.Sum(stage.Elements, stage.Wrapper))
            : _accounts.Select(account => account.Total).Distinct();
        return _accounts is []
            ? ""
            : $"{(isComputed ? "[CountsMemory]" : "")} public long Bytes => {string.Join(" + ", terms)};";
    }
}

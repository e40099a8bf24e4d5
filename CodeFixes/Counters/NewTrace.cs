using MemTrace.CodeFixes.Contracts;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static MemTrace.CodeFixes.Editing.NewStatement;

namespace MemTrace.CodeFixes.Counters;

/// <summary>Gives a class a <c>MemoryTrace</c> through its only constructor.</summary>
internal static class NewTrace
{
    public const string Key = "MemTrace.Trace.AddParameter";

    private const string TypeName = "MemoryTrace";

    /// <summary>Only a person knows which trace the callers of the constructor should pass, so Fix All never applies this.</summary>
    public static IEnumerable<FixProposal> Proposals(
        Fault fault,
        ISymbol holder,
        Func<Account, IEnumerable<SourceEdit>> count
    )
    {
        var hasRuntime = NewMembers.NameOf(fault, $"{nameof(MemTrace)}.{TypeName}") is not null;
        if (
            !hasRuntime
            || holder is not { IsStatic: false, ContainingType.InstanceConstructors: [_] }
            || fault.Type is not ClassDeclarationSyntax type
        )
            return [];
        var parameter = NewMembers.FreeName(fault, "trace");
        var name = type.ParameterList is null ? NewMembers.FreeName(fault, "_trace") : parameter;
        var edits = count(new TraceAccount(new(name), name + ".", "Add", "Subtract"))
            .Select(edit => Declare(fault, edit, type, parameter, name));
        return
        [
            new($"Count the bytes in a new '{TypeName}' parameter of the constructor", Key, edits)
            {
                NeedsReview = true,
            },
        ];
    }

    private static SourceEdit Declare(
        Fault fault,
        SourceEdit edit,
        ClassDeclarationSyntax type,
        string name,
        string field
    )
    {
        var parameter = $"{TypeName} {name}";
        edit.ImportType(type.SpanStart, TypeName, nameof(MemTrace));
        if (type.ParameterList is { } primary)
            return AddParameter(edit, primary, parameter);

        var (layout, first, store) = (fault.Source.Layout, type.Members[0], Line($"{field} = {name};"));
        var gap = first is FieldDeclarationSyntax ? "" : layout.EndOfLine;
        edit.Insert(
            first.FullSpan.Start,
            $"{layout.IndentAt(first.SpanStart)}private readonly {TypeName} {field};{layout.EndOfLine}{gap}"
        );
        var constructor = type
            .Members.OfType<ConstructorDeclarationSyntax>()
            .FirstOrDefault(one => !one.Modifiers.Any(SyntaxKind.StaticKeyword));
        return constructor switch
        {
            { Body: { } body } => AddParameter(edit, constructor.ParameterList, parameter).InsertAtStart(body, store),
            { ExpressionBody: { } arrow } => AddParameter(edit, constructor.ParameterList, parameter)
                .ToBlock(arrow, store, Line($"{arrow.Expression};")),
            _ => edit.AddAfterFields(
                fault,
                [
                    $"/// <summary>Creates an object that counts its bytes in <paramref name=\"{name}\"/>.</summary>",
                    .. NewMembers.Method(fault, $"public {type.Identifier.Text}({parameter})", store),
                ]
            ),
        };
    }

    private static SourceEdit AddParameter(SourceEdit edit, ParameterListSyntax list, string parameter) =>
        list.Parameters.LastOrDefault(other => other.Default is null && !other.Modifiers.Any(SyntaxKind.ParamsKeyword))
            is { } lastRequired
            ? edit.Insert(lastRequired.Span.End, ", " + parameter)
            : edit.Insert(list.OpenParenToken.Span.End, parameter + (list.Parameters.Count > 0 ? ", " : ""));
}

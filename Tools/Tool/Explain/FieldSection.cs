using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Building;
using MemTrace.Tool.HeapDumps.Source;
using MemTrace.Tool.Map;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Tool.Explain;

/// <summary>Answers for a field that is no holder: a counter, the storage of a cache, a collection of buffers, or any other.</summary>
internal static class FieldSection
{
    /// <summary>Prints the fields with the name. Returns whether there is one.</summary>
    public static bool Write(AllHolders all, string name, TextWriter output)
    {
        var states = new Lazy<FieldStates>(() => new(MapBuilder.Of(all), all.Found.NewGraph(default)));
        List<string> answers = [];
        foreach (var (project, field) in NamedMembers.FieldsIn(all.Found.Projects, name))
        {
            var answer = project.ContractOf(field).Counts
                ? "It is a counter. It is checked in the methods that change it or its collections."
                : Describe(states.Value.Of(field));
            answers.AddRange([$"'{MemberWords.Of(field)}': {answer}", .. UsersOf(field, project.Compilation)]);
        }

        output.WriteSection("Answer", answers);
        return answers.Count > 0;
    }

    private static string Describe(FieldState field) =>
        $"{field.State.Meaning} {field.OnMap?.Stores[0].Reason}".TrimEnd();

    private static IEnumerable<string> UsersOf(ISymbol field, Compilation project) =>
        (
            from member in NamedMembers.In(project)
            from use in member.Declaration.DescendantNodes().OfType<IdentifierNameSyntax>()
            where use.Identifier.ValueText == field.Name
            where SymbolFacts.Same(project.GetSemanticModel(use.SyntaxTree).GetSymbolInfo(use).Symbol, field)
            select $"  For its use there, explain {member.Method.ContainingType.Name}.{NamedMembers.NameOf(member.Method)}."
        ).Distinct();
}

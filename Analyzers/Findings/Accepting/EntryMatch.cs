using System.Text.RegularExpressions;
using MemTrace.Analyzers.Common;
using MemTrace.Analyzers.Holders.Graph;
using Microsoft.CodeAnalysis;

namespace MemTrace.Analyzers.Findings.Accepting;

/// <summary>Finds the targets of a project's entries, also after a change of namespace or parameters.</summary>
/// <remarks>
/// An entry that names no symbol goes to a namesake: a declaration with the same class name and member name, and without an entry of
/// its own. If that could mean two holders, the entry accepts neither.
/// </remarks>
/// <param name="project">The project that has the entries.</param>
/// <param name="countHolders">The number of holders that an entry would accept at a target.</param>
internal sealed class EntryMatch(Compilation project, Func<EntryTarget, int> countHolders)
{
    private static readonly Regex Qualifiers = new(@"\w+\.");

    private readonly Lazy<ILookup<string, INamedTypeSymbol>> _types = new(() =>
        ShapeTable.TypesIn(project.Assembly.GlobalNamespace).ToLookup(type => type.Name)
    );

    /// <summary>Leaves out the entries that have no target, and those for a lender, which can be in any assembly.</summary>
    public List<EntryTarget> TargetsOf(IEnumerable<CompiledEntry> entries)
    {
        var all = entries
            .Where(entry => !entry.IsOf(Descriptors.MT5002AnalysisStopped) || entry.Part == LimitEntries.Paths)
            .Distinct()
            .ToList();
        var targets = all.Select(NamedBy).OfType<EntryTarget>().ToList();
        HashSet<(string, string)> taken = [.. targets.Select(target => target.Current.Key)];

        // Overloads that have moved together keep their own entries.
        Match(namesake => ParametersOf(namesake.Member) == ParametersOf(namesake.Entry.Member));
        Match(_ => true);
        return targets;

        void Match(Func<EntryTarget, bool> fits)
        {
            foreach (var entry in all.Except(targets.Select(target => target.Entry)).ToList())
            {
                var free = NamesakesOf(entry)
                    .Where(namesake => fits(namesake) && !taken.Contains(namesake.Current.Key));
                if (OnlyHolderAmong([.. free]) is not { } target)
                    continue;
                targets.Add(target);
                taken.Add(target.Current.Key);
            }
        }
    }

    /// <summary><c>M:Shop.Outbox`1.Send(System.Int32)</c> gives <c>Outbox</c> and <c>Send</c>. A type has no member name.</summary>
    public static (string Type, string Member, bool IsMethod) NamesOf(string id)
    {
        // The name of an explicit implementation starts with its interface and a '#'.
        var names = id.Split('(', '~')[0].Split(':', '.').Select(name => name.Split('#')[^1].Split('`')[0]);
        return names.ToList() switch
        {
            ["T", .., var type] => (type, "", false),
            [var kind, .., var type, var member] => (type, member, kind == "M"),
            _ => ("", "", false),
        };
    }

    private static string ParametersOf(string id) =>
        Qualifiers.Replace(id.Split('(', ')').ElementAtOrDefault(1) ?? "", "");

    /// <summary>A lone namesake needs no holder, because only a project above this one may see the flow to it.</summary>
    private EntryTarget? OnlyHolderAmong(List<EntryTarget> namesakes)
    {
        var holding = namesakes.Count > 1 ? namesakes.FindAll(namesake => countHolders(namesake) > 0) : namesakes;
        return holding is [var only] && countHolders(only) <= 1 ? only : null;
    }

    /// <summary>Not every ID leads back to its symbol, so the IDs of the namesakes are compared too.</summary>
    private EntryTarget? NamedBy(CompiledEntry entry) =>
        DocumentationCommentId
            .GetSymbolsForDeclarationId(entry.Member, project)
            .Where(symbol => SymbolFacts.Same(symbol.ContainingAssembly, project.Assembly))
            .Select(symbol => new EntryTarget(entry, symbol, entry.Member))
            .FirstOrDefault()
        ?? NamesakesOf(entry).FirstOrDefault(namesake => !namesake.HasMoved);

    private IEnumerable<EntryTarget> NamesakesOf(CompiledEntry entry)
    {
        var names = NamesOf(entry.Member);
        return from type in _types.Value[names.Type]
            from symbol in type.GetMembers().Add(type)
            let id = DocumentationCommentId.CreateDeclarationId(symbol)
            where id is not null && NamesOf(id) == names
            select new EntryTarget(entry, symbol, id);
    }
}

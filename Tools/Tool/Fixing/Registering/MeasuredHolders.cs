using MemTrace.Analyzers.Holders.Projects;
using MemTrace.Tool.HeapDumps.Reports;
using MemTrace.Tool.HeapDumps.Source;
using Microsoft.CodeAnalysis;

namespace MemTrace.Tool.Fixing.Registering;

/// <summary>Finds the fields that a stored report names, in the source as it is now.</summary>
internal sealed class MeasuredHolders(LinkedProjects linked)
{
    private readonly ILookup<string, ISymbol> _fields = linked
        .Projects.SelectMany(PlaceSymbols.FieldsIn)
        .ToLookup(PlaceNames.Full);

    public IEnumerable<MeasuredHolder> Of(StoredRow row) =>
        row.Holders.Select(
            (name, index) => new MeasuredHolder(name, FieldOf(name, row.Details.ElementAtOrDefault(index)))
        );

    /// <summary>Classes in two assemblies, or with different numbers of type parameters, can have one name. The details tell them apart.</summary>
    private ISymbol? FieldOf(string name, StoredHolder? details)
    {
        var fitting =
            from field in _fields[name]
            where details?.Assembly is null || details.Assembly == field.ContainingAssembly.Name
            where details?.Id is null || details.Id == field.GetDocumentationCommentId()
            select field;
        return fitting.ToList() is [var only] ? only : null;
    }
}

/// <param name="Name">As in the report.</param>
/// <param name="Field">Null if the name is not that of exactly one field in the source.</param>
internal sealed record MeasuredHolder(string Name, ISymbol? Field);

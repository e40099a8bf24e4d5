using MemTrace.Analyzers.Contracts;
using MemTrace.Analyzers.Lowering;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Driver;

/// <summary>Picks the members and types to check by the names in their text. Nothing else is bound.</summary>
internal static class Candidates
{
    public static IEnumerable<IMethodSymbol> Members(FileGroup.File file, LoweringContext context)
    {
        var contracts = context.Contracts;
        if (!context.MayMatter(file.Root))
            yield break;
        if (file.Model.GetDeclaredSymbol(file.Root, context.Cancellation) is IMethodSymbol main)
            yield return main;
        foreach (var type in file.Types.Where(context.MayMatter))
        {
            var isInitialized = new SyntaxNode?[]
            {
                type.ParameterList,
                type.BaseList?.Types.FirstOrDefault() as PrimaryConstructorBaseTypeSyntax,
            }.Any(part => part is not null && context.MayMatter(part));
            foreach (
                var member in type.Members.Where(member =>
                    member is not BaseTypeDeclarationSyntax && context.MayMatter(member)
                )
            )
            {
                isInitialized |=
                    member is PropertyDeclarationSyntax { Initializer: not null }
                    || (
                        member is BaseFieldDeclarationSyntax fields
                        && fields.Declaration.Variables.Any(variable => variable.Initializer is not null)
                    );
                foreach (
                    var method in MethodsOf(member, context)
                        .Where(method =>
                            context.MayAcquire(member)
                            || contracts.For(method) != MemberContract.None
                            || (contracts.HasReports && !method.IsPrivateCode())
                        )
                )
                    yield return method;
            }

            foreach (
                var constructor in isInitialized
                    ? file.Model.GetDeclaredSymbol(type, context.Cancellation)!.Constructors
                    : []
            )
            {
                if (
                    !constructor.IsImplicitlyDeclared
                    || (
                        constructor.Parameters.IsEmpty
                        && (constructor.IsStatic || !constructor.ContainingType.IsValueType)
                    )
                )
                    yield return constructor;
            }
        }
    }

    public static IEnumerable<IMethodSymbol> MethodsOf(MemberDeclarationSyntax member, LoweringContext context)
    {
        IMethodSymbol?[] methods = context
            .ModelOf(member.SyntaxTree)
            .GetDeclaredSymbol(member, context.Cancellation) switch
        {
            IPropertySymbol property => [property.GetMethod, property.SetMethod],
            IEventSymbol @event => [@event.AddMethod, @event.RemoveMethod],
            var other => [other as IMethodSymbol],
        };
        return methods.OfType<IMethodSymbol>();
    }

    /// <summary>The types with owned fields. A derived type need not mention what it inherits.</summary>
    public static IEnumerable<INamedTypeSymbol> Owners(FileGroup group, LoweringContext context) =>
        group
            .Files.SelectMany(file =>
                file.Types.Where(type =>
                        context.MayAcquire(type) || (type.BaseList is not null && context.Contracts.HasOwningBases)
                    )
                    .Select(type => file.Model.GetDeclaredSymbol(type, context.Cancellation))
            )
            .OfType<INamedTypeSymbol>()
            .Distinct<INamedTypeSymbol>(SymbolEqualityComparer.Default)
            .Where(type => context.Fields.OwnedBy(type).Count > 0);
}

using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using static Microsoft.CodeAnalysis.CSharp.SyntaxFactory;

namespace MemTrace.Analyzers.Tests.Corpus.Styles;

/// <summary>Styles of spreading a program over files.</summary>
internal static class FileStyles
{
    /// <summary>Each type has a file of its own.</summary>
    public static SyntaxNode TypePerFile(SemanticModel model) => InFiles(model, type => [type]);

    /// <summary>Each class is partial: the first file has its head, and each member has a file of its own.</summary>
    public static SyntaxNode MemberPerFile(SemanticModel model) => InFiles(model, member =>
    {
        if (member is not ClassDeclarationSyntax { OpenBraceToken.RawKind: not 0 } type)
            return [member];
        var head = type.Modifiers.Any(SyntaxKind.PartialKeyword) ? type : type.WithKeyword(type.Keyword.WithLeadingTrivia()).AddModifiers(Token(type.Keyword.LeadingTrivia, SyntaxKind.PartialKeyword, [Space]));
        return [head.WithMembers([]), .. type.Members.Select(part => ParseMemberDeclaration($"partial class {type.Identifier}{type.TypeParameterList} {{ {part} }}")!)];
    });

    private static SyntaxNode InFiles(SemanticModel model, Func<MemberDeclarationSyntax, MemberDeclarationSyntax[]> parts)
    {
        var unit = model.SyntaxTree.GetCompilationUnitRoot();
        if (unit.Members.Any(member => member is GlobalStatementSyntax or BaseNamespaceDeclarationSyntax || member.Modifiers.Any(SyntaxKind.FileKeyword)))
            return unit;
        return ParseCompilationUnit(string.Join(CorpusCase.NextFile, unit.Members.SelectMany(parts).Select(part => $"{unit.Usings} {part}")), options: CorpusCompiler.ParseOptions);
    }
}

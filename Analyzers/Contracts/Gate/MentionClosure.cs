using System.Collections.Immutable;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.Analyzers.Contracts.Gate;

/// <summary>
/// Finds all mentions of a compilation, and carries names on: a private member that mentions a name that matters is itself a name that
/// matters to the files of its type, and so is an alias, and what has a marked delegate in its signature.
/// </summary>
/// <remarks>
/// It ends because every round adds a role to a name, and names and roles are finite. Only files in which a name was added are read again.
/// An instance reads one group of files that share types. Later compilations reuse its result, so an edit reads only the group of the edited
/// file, unless it changes the names that matter to all files.
/// </remarks>
internal sealed class MentionClosure
{
    private static readonly TreeCache<Result> s_results = new();

    private readonly Relevance _relevance;
    private readonly TypeParts _parts;
    private readonly MentionRole _everywhere;
    private readonly NameRoles _exported = new();
    private readonly Dictionary<SyntaxTree, NameRoles> _ofFile = [];
    private readonly Dictionary<SyntaxTree, FileMentions> _mentions = [];
    private readonly HashSet<SyntaxTree> _pending = [];
    private readonly NameTable _table;

    private MentionClosure(NameTable table, MentionRole everywhere, Relevance relevance, TypeParts parts)
    {
        _relevance = relevance;
        _parts = parts;
        _everywhere = everywhere;
        _table = table;
    }

    /// <summary>How often a file's text was read; what the closure costs.</summary>
    public int FilesRead { get; private set; }

    /// <summary>Runs to the fixpoint. <paramref name="names"/> is changed on the way and must not be used by anybody else.</summary>
    public static (IReadOnlyDictionary<SyntaxTree, FileMentions> Files, int FilesRead) Compute(
        Compilation compilation, NameRoles names, NumericNames numbers, Relevance relevance, TypeParts parts)
    {
        var groups = FileOutline.Groups(compilation);
        var results = new Result[groups.Count];
        var key = numbers.ToKey();
        var filesRead = 0;
        for (var (pass, changed) = (0, true); changed; pass++)
        {
            // A pass continues from the previous one, so it depends on the names of that one too.
            key += names.ToKey();
            var (table, everywhere) = (names.ToTable(), names.Everywhere);
            changed = false;
            for (var group = 0; group < groups.Count; group++)
            {
                results[group] = s_results.Get(groups[group], pass, key, () =>
                {
                    var closure = new MentionClosure(table, everywhere, relevance, parts);
                    var result = closure.ReadGroup(groups[group], results[group]);
                    filesRead += closure.FilesRead;
                    return result;
                });
                changed |= names.UnionWith(results[group].Exported);
            }
        }

        var files = new Dictionary<SyntaxTree, FileMentions>();
        foreach (var file in results.SelectMany(static result => result.Mentions))
            files[file.Key] = file.Value;
        return (files, filesRead);
    }

    private Result ReadGroup(SyntaxTree[] group, Result? previous)
    {
        foreach (var file in previous?.OfFile ?? [])
            Add([file.Key], roles => roles.UnionWith(file.Value));
        _pending.UnionWith(group);
        while (_pending.Count != 0)
        {
            var round = _pending.ToArray();
            _pending.Clear();
            foreach (var tree in round)
                Read(tree);
        }

        return new Result(_mentions, _ofFile, _exported);
    }

    private void Read(SyntaxTree tree)
    {
        FilesRead++;
        var found = new List<Mention>();
        var text = tree.GetText();
        MentionScanner.Scan(text, _table, found);
        var everywhere = _everywhere;
        if (_ofFile.TryGetValue(tree, out var own))
        {
            MentionScanner.Scan(text, own.ToTable(), found);
            everywhere |= own.Everywhere;
            found.Sort(static (left, right) => left.Position.CompareTo(right.Position));
        }

        // A name in a comment or in code that is compiled out must not decide which members are analyzed.
        found.RemoveAll(mention => !tree.GetRoot().FindToken(mention.Position).Span.Contains(mention.Position));
        if (found.Count == 0 && everywhere == MentionRole.None)
        {
            _mentions.Remove(tree);
            return;
        }

        var mentions = new FileMentions(found.ToImmutableArray(), everywhere);
        _mentions[tree] = mentions;
        var root = tree.GetRoot();
        foreach (var mention in mentions.Mentions)
            Carry(tree, root, mentions, mention);
    }

    private void Carry(SyntaxTree tree, SyntaxNode root, FileMentions mentions, Mention mention)
    {
        var token = root.FindToken(mention.Position);
        if (token.Parent?.FirstAncestorOrSelf<UsingDirectiveSyntax>() is { } directive)
        {
            if (directive.Alias is { } alias)
                Add(directive.GlobalKeyword.IsKind(SyntaxKind.GlobalKeyword) ? null : [tree], alias.Name.Identifier.ValueText, mention.Role);
            return;
        }

        if (PrivateMembers.Enclosing(token.Parent) is not { } member)
        {
            // The primary constructor's parameters are names in all bodies of the type.
            if ((mention.Role & MentionRole.Delegate) != 0 && token.Parent?.FirstAncestorOrSelf<ParameterSyntax>() is { } parameter)
                Add(null, parameter.Identifier.ValueText, MentionRole.Copy);
            CarryToDerived(tree, token, mention.Role & MentionRole.Copy);
            return;
        }

        // `this = default;` writes over the fields of a struct without naming one.
        if ((mention.Role & MentionRole.Copy) != 0 && member is FieldDeclarationSyntax { Parent: StructDeclarationSyntax replaced } && replaced.DescendantNodes().Any(static node => node is AssignmentExpressionSyntax { Left: ThisExpressionSyntax }))
            Add([tree], "this", MentionRole.Copy);
        var isSignature = !PrivateMembers.IsInBody(member, mention.Position);
        if (isSignature && (mention.Role & MentionRole.Delegate) != 0)
        {
            foreach (var name in PrivateMembers.NamesOf(member))
                AddMember(null, name, MentionRole.Copy, member is ConstructorDeclarationSyntax);
        }

        if ((mention.Role & MentionRole.Copy) != 0 && PrivateMembers.DelegateSetBy(token, member, _parts) is { } factory)
            AddMember(FilesOf(tree, member), factory, MentionRole.Copy, isConstructor: false);
        if (!PrivateMembers.IsPrivate(member))
        {
            if ((mention.Role & MentionRole.Copy) != 0 && PrivateMembers.GivesOut(member, token))
                AddMember(FilesOf(tree, member), PrivateMembers.NamesOf(member).First(), MentionRole.Copy, isConstructor: false);
            return;
        }

        // Inference finds the callers of a method that has copies. Only sizes are not followed there.
        var role = mention.Role & (member is MethodDeclarationSyntax && !isSignature ? MentionRole.Bytes : ~MentionRole.Delegate);
        // The member's own name, where it is declared, says nothing new.
        if (role == MentionRole.None || (isSignature && PrivateMembers.NamesOf(member).Contains(token.ValueText)))
            return;
        // A number of bytes that a private member computes is one for its callers too; all else must matter to the member itself.
        if ((role & MentionRole.Bytes) == 0 && !_relevance.Decide(role | (mentions.Within(member.Span) & MentionRole.Bytes), member) && !((role & MentionRole.TakesNumber) != 0 && PrivateMembers.PassesField(member, token, _parts)))
            return;
        foreach (var name in PrivateMembers.NamesOf(member))
            AddMember(FilesOf(tree, member), name, role, member is ConstructorDeclarationSyntax);

        // What an object of a private type begins with comes from where it is made.
        if (member is BaseFieldDeclarationSyntax or PropertyDeclarationSyntax && PrivateMembers.IsInitializer(member, mention.Position) && member.Parent is TypeDeclarationSyntax type)
            AddMember(FilesOf(tree, member), type.Identifier.ValueText, role, isConstructor: true);
    }

    /// <summary>
    /// A type whose constructor nobody marks, private as it is or written by nobody, makes what the constructor of its base makes: <c>class Big : Page;</c>
    /// Any other constructor that calls that of its base without a word has only its own name to show it.
    /// </summary>
    private void CarryToDerived(SyntaxTree tree, SyntaxToken token, MentionRole role)
    {
        if (role == MentionRole.None || token.Parent?.FirstAncestorOrSelf<BaseTypeSyntax>() is not { Parent.Parent: ClassDeclarationSyntax derived })
            return;
        if (derived.ParameterList is null && !derived.Members.OfType<ConstructorDeclarationSyntax>().Any())
            AddMember(null, derived.Identifier.ValueText, role, isConstructor: true);
        else if (PrivateMembers.IsPrivate(derived))
            AddMember(FilesOf(tree, derived), derived.Identifier.ValueText, role, isConstructor: true);
        else if (derived.Members.Any(static member => member is ConstructorDeclarationSyntax { Initializer: null }))
            Add([tree], derived.Identifier.ValueText, role);
    }

    /// <summary>The files from which a private member can be reached: those of its outermost type.</summary>
    private ImmutableArray<SyntaxTree> FilesOf(SyntaxTree tree, MemberDeclarationSyntax member) =>
        member.Ancestors().OfType<TypeDeclarationSyntax>().LastOrDefault() is { } outermost ? [.. _parts.Of(outermost).Select(static part => part.SyntaxTree).Distinct()] : [tree];

    private void AddMember(ImmutableArray<SyntaxTree>? files, string name, MentionRole role, bool isConstructor)
    {
        Add(files, roles => roles.AddMember(name, role, isConstructor));
    }

    private void Add(ImmutableArray<SyntaxTree>? files, string name, MentionRole role)
    {
        Add(files, roles => roles.Add(name, role));
    }

    private void Add(ImmutableArray<SyntaxTree>? files, Func<NameRoles, bool> add)
    {
        if (files is null)
        {
            add(_exported);
            return;
        }

        foreach (var file in files.Value)
        {
            if (!_ofFile.TryGetValue(file, out var roles))
                _ofFile.Add(file, roles = new NameRoles());
            if (add(roles))
                _pending.Add(file);
        }
    }

    /// <summary>What a group mentions, and the names that it adds for its own files and for all files. Compilations share it, so it must not change.</summary>
    private sealed record Result(Dictionary<SyntaxTree, FileMentions> Mentions, Dictionary<SyntaxTree, NameRoles> OfFile, NameRoles Exported);
}

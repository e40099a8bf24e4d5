using MemTrace.Analyzers.Contracts;
using MemTrace.CodeFixes.Editing;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace MemTrace.CodeFixes.Counting;

/// <summary>Writes a call of <c>Watch</c> or <c>Gauge</c> that runs once for each object, or once for the class of a static member.</summary>
/// <param name="member">The member that names the node.</param>
/// <param name="method">The name of the method.</param>
/// <param name="lastArguments">Writes the body of the function and what follows it. It gets the text before a member of the owner, and the file.</param>
internal sealed class Registration(ISymbol member, string method, Func<string, SourceEdit, string> lastArguments)
{
    /// <summary>The field that keeps the registration for <c>Dispose</c>. Null if nothing ends it.</summary>
    private string? _field;

    /// <summary>The name of the trace to take if several are in scope, or null.</summary>
    public string? PreferredTrace { get; init; }

    /// <summary>The written constructors that do not call another one. A primary constructor is its type's declaration.</summary>
    public List<SyntaxNode> Constructors { get; } =
    [
        .. from constructor in member.ContainingType.Constructors
        where constructor.IsStatic == member.IsStatic && !constructor.IsImplicitlyDeclared
        from reference in (constructor.PartialImplementationPart ?? constructor).DeclaringSyntaxReferences
        let code = reference.GetSyntax()
        where !code.ChildNodes().Any(part => part.IsKind(SyntaxKind.ThisConstructorInitializer))
        select code,
    ];

    /// <summary>Why the constructors cannot make the call, or null.</summary>
    public string? ObstacleIn(SourceEdit edit) =>
        member switch
        {
            { IsStatic: false, ContainingType.IsValueType: true } =>
                "a struct cannot keep the result of 'Watch' or 'Gauge'",
            { IsStatic: false, ContainingType.IsRecord: true } => "'with' copies a record without its constructor",
            _ when Constructors.Exists(code => Bodies.Of(code) is null) => "a primary constructor cannot pass 'this'",
            _ when Constructors.Exists(code => edit.Source.Beside(code.SyntaxTree) is null) =>
                "a constructor is generated",
            _ when member.ContainingType.DeclaringSyntaxReferences.Any(part =>
                    MayHaveInactiveConstructor(part.GetSyntax())
                ) => "an inactive '#if' branch may have a constructor",
            _ => null,
        };

    /// <summary>Adds the call to each constructor. If there is none, the given part of the class gets one, or a static field.</summary>
    public SourceEdit AddToConstructors(SourceEdit edit, TypeDeclarationSyntax type)
    {
        EndInDispose(edit, type, isReadOnly: true);
        foreach (var constructor in Constructors.Cast<ConstructorDeclarationSyntax>())
            AddTo(constructor, edit.At(constructor));
        if (Constructors is [] && member.IsStatic)
            DeclareStaticField(type, edit.At(type));
        else if (Constructors is [])
            Declare(type, edit.At(type));
        return edit;
    }

    /// <summary>Call it before <see cref="Statement"/>, which then stores the registration.</summary>
    public void EndInDispose(SourceEdit edit, TypeDeclarationSyntax type, bool isReadOnly) =>
        _field = RegistrationEnd.Write(edit, type, member, method, isReadOnly);

    public NewStatement Statement(IEnumerable<ISymbol> inScope, SourceEdit edit, int position) =>
        NewStatement.Line((_field is null ? "" : $"{_field} = ") + string.Concat(Calls(inScope, edit, position)));

    private string[] Calls(IEnumerable<ISymbol> inScope, SourceEdit edit, int position)
    {
        var model = edit.Source.Model;
        var modifier = model.SyntaxTree.Options is CSharpParseOptions { LanguageVersion: >= LanguageVersion.CSharp9 }
            ? "static "
            : "";
        var arguments = member.IsStatic
            ? $"typeof({member.ContainingType.ToMinimalDisplayString(model, position)}), {modifier}_ => {lastArguments("", edit)}"
            : $"this, {modifier}self => {lastArguments("self.", edit)}";
        return
        [
            TraceNode.ParentOf(inScope, PreferredTrace, edit, position),
            TraceNode.ChildFor(member),
            $".{method}({arguments});",
        ];
    }

    private bool MayHaveInactiveConstructor(SyntaxNode part) =>
        part.ChildNodesAndTokens()
            .SelectMany(child => child.GetLeadingTrivia())
            .Where(trivia => trivia.IsKind(SyntaxKind.DisabledTextTrivia))
            .SelectMany(text => SyntaxFactory.ParseCompilationUnit($"class C {{ {text} }}").DescendantNodes())
            .OfType<ConstructorDeclarationSyntax>()
            .Any(constructor => constructor.Identifier.ValueText == member.ContainingType.Name);

    /// <summary>At its end, the object is complete. A constructor that can return early gets the call at its start.</summary>
    private void AddTo(ConstructorDeclarationSyntax constructor, SourceEdit edit)
    {
        if (method == TraceMembers.Watch)
            NativeAot.SuppressWarning(edit, constructor);
        var body = Bodies.Of(constructor)!;
        var returnsEarly = body.DescendantNodes()
            .OfType<ReturnStatementSyntax>()
            .Any(exit => Bodies.Around(exit) == constructor);
        var parameters = edit.Source.Model.GetDeclaredSymbol(constructor)!.Parameters;
        var call = Statement(
            [.. returnsEarly ? [] : TraceNode.FieldsBeside(member), .. parameters],
            edit,
            body.SpanStart
        );
        if (body is ArrowExpressionClauseSyntax arrow)
            edit.ToBlock(arrow, NewStatement.Line($"{arrow.Expression};"), call);
        else if (returnsEarly)
            edit.InsertAtStart((BlockSyntax)body, call);
        else
            Append((BlockSyntax)body, call.Head, edit);
    }

    /// <summary>The call goes just before the brace, because the last statement may be under <c>#if</c>.</summary>
    private static void Append(BlockSyntax block, string call, SourceEdit edit)
    {
        var (layout, end) = (edit.Source.Layout, block.CloseBraceToken.SpanStart);
        var outer = layout.IndentAt(end);
        var inner = block.Statements is [.., var last] ? layout.IndentAt(last.SpanStart) : outer + layout.Unit;
        if (layout.IsFirstOnLine(end))
            edit.Insert(end - outer.Length, inner + call + layout.EndOfLine);
        else
            edit.Insert(end, call + " ");
    }

    /// <summary>A static constructor would change when the other static fields get their values.</summary>
    private void DeclareStaticField(TypeDeclarationSyntax type, SourceEdit edit)
    {
        var declared = member.Locations[0].SourceSpan;
        var above = type.Members.First(other => other.Span.Contains(declared));
        var initialized = TraceNode
            .FieldsBeside(member)
            .Where(other =>
                other.Locations[0].SourceTree == type.SyntaxTree && other.Locations[0].SourceSpan.Start < declared.Start
            );
        var calls = Calls(initialized, edit, above.SpanStart);
        foreach (var attribute in AttributesForCall(edit, type))
            edit.AddFieldAfter(above, attribute);
        var start =
            $"private static readonly {RegistrationEnd.TypeAt(edit, type)} {RegistrationEnd.NameFor(edit, type, member, method)} = ";
        var indent = edit.Source.Layout.IndentAt(above.SpanStart);
        edit.AddFieldAfter(above, start + TraceNode.Chain(calls, indent.Length + start.Length, edit, above.SpanStart));
    }

    private string[] AttributesForCall(SourceEdit edit, TypeDeclarationSyntax type) =>
        method == TraceMembers.Watch ? NativeAot.AttributesOfNewMember(edit, type) : [];

    /// <summary>It has the accessibility of the constructor that the compiler wrote.</summary>
    private void Declare(TypeDeclarationSyntax type, SourceEdit edit)
    {
        var modifier = member.ContainingType.IsAbstract ? "protected" : "public";
        var call = Statement(TraceNode.FieldsBeside(member), edit, type.OpenBraceToken.Span.End);
        edit.AddAfterFields(
            type,
            [
                "/// <summary>Creates an object whose bytes are in the memory trace.</summary>",
                .. AttributesForCall(edit, type),
                .. NewStatement.Braced($"{modifier} {type.Identifier.Text}()", call).Lines("", edit.Source.Layout),
            ]
        );
    }
}

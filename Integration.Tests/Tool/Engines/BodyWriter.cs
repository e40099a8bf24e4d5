namespace MemTrace.Tool.Tests.Engines;

/// <summary>Writes method bodies. Each combines a way to get elements with a way to store, send or drop them.</summary>
internal sealed class BodyWriter(EngineChoices choices, EngineStyle style)
{
    private readonly UpdateWriter _updates = new(choices, style);

    /// <summary>Stores new bytes.</summary>
    public string Admit(Stage stage)
    {
        var item = new Element("data", Wrapper.None(style), Account: null);
        string body = style.IsCached ? $"{style.PayloadType} data = {style.Fetch("id")};" : "";
        if (stage.Wrapper != item.Wrapper)
        {
            body += $"var entry = {stage.Code(stage.Wrapper.Create, "data")};";
            item = new("entry", stage.Wrapper, stage.Account == Account.OfLeases ? stage.Account : null);
        }

        body += stage.HasLimit ? StoreUnderLimit(item, stage) : Store(item, stage);
        if (CanLoop(stage) && stage.Container.Elements is not null && !stage.HasLimit && choices.OneIn(4))
            body += Evict(stage, $"{stage.Field}.Count > 3");
        return style.IsCached && choices.OneIn(5) ? $"foreach (long id in ids) {{ {body} }}" : body;
    }

    /// <summary>Moves elements to another field, always or after a failure.</summary>
    public string Move(Stage from, Stage to)
    {
        Element item = from.Element();
        string store = Store(item, to);
        string body = choices.Write(
            (from != to, () => store),
            (true, () => $"if (again) {{ {store} }} {Else(_updates.Subtract(item))}"),
            (true, () => $"if (!peer.TryWrite({item.Payload})) {{ {store} return; }} {_updates.Subtract(item)}"),
            (style.IsAsync, () => $"try {{ {Send(item)} {_updates.Subtract(item)} }} catch (Exception) {{ {store} }}")
        );
        return Take(from, body, mayRepeat: from != to);
    }

    /// <summary>Takes elements out of the object.</summary>
    public string Remove(Stage stage)
    {
        Element item = stage.Element();
        bool canPeek = style.IsAsync && !style.AllowsOverlap && stage.Container == Container.Queue;
        return choices.Write(
            (true, () => Take(stage, _updates.Subtract(item) + choices.Pick("", Write(item)))),
            (true, () => Take(stage, _updates.After(Use(item), _updates.Subtract(item)))),
            (true, () => Clear(stage)),
            (stage.Container != Container.Single, () => Batch(stage)),
            (stage.Container == Container.List, () => RemoveLarge(stage)),
            (canPeek, () =>
                stage.Code($"while (@.TryPeek(out var #)) {{ {Send(item)} @.Dequeue(); {_updates.Subtract(item)} }}")
            )
        );
    }

    public string Clear(Stage stage)
    {
        bool canClear = stage.Container.Elements is not null;
        string clear = stage.Code("@.Clear();");
        Element item = stage.Element("left" + stage.Name);
        return choices.Write(
            (canClear, () => SubtractAll(stage, stage.Elements, stage.Field) + clear),
            (canClear && stage.CanReset, () => clear + _updates.Reset(stage)),
            (!stage.Container.HasKeys, () =>
                stage.Taking(CanLoop(stage) ? "while" : "if", _updates.Subtract(item), element: item.Name)
            )
        );
    }

    /// <summary>Sends cached bytes that no field keeps.</summary>
    public string Reply(Account account, bool isCounted)
    {
        var item = new Element("data", Wrapper.None(style), isCounted ? account : null);
        bool isBatch = account.Operand is null && choices.OneIn(3);
        string fetch = isBatch
            ? $"var batch = ids.Select(key => {style.Fetch("key")}).ToList();"
            : $"{style.PayloadType} data = {style.Fetch("id")};";
        string send = isBatch ? $"foreach (var data in batch) {{ {Send(item)} }}" : Send(item);
        string size = isBatch ? UpdateWriter.Sum("batch", item.Wrapper) : item.Size;
        string? lease = style.AccountKind == AccountKind.Trace ? "await trace.ReserveAsync(#)" : account.Lease;
        bool usesLease = lease is not null && choices.OneIn(2);
        if (!isCounted)
            return fetch + send;
        if (usesLease)
        {
            string keyword = choices.Injects(FaultKind.UndisposedLease) ? "" : "using";
            return $"{fetch} {keyword} var lease = {lease!.Replace("#", size)}; {send}";
        }

        return isBatch
            ? $"{fetch} long total = {size};"
                + _updates.AddAll(item, "total", "batch.Count")
                + _updates.After(send, _updates.SubtractAll(item, "total", "batch.Count"))
            : fetch + _updates.Add(item) + _updates.After(send, _updates.Subtract(item));
    }

    private static bool CanLoop(Stage stage) => !stage.Container.HasKeys && stage.Container != Container.Single;

    private static string Else(string body) => body is "" ? "" : $"else {{ {body} }}";

    private static string If(string condition, string body) => body is "" ? "" : $"if ({condition}) {{ {body} }}";

    private static string Write(Element item) => $"peer.Write({item.Payload});";

    private string Use(Element item) => style.IsAsync ? Send(item) : Write(item);

    private string Send(Element item) =>
        choices.Pick(
            $"await peer.SendAsync({item.Payload});",
            $"await peer.SendAsync({item.Payload}).ConfigureAwait(false);",
            $"await peer.WaitAsync(); {Write(item)}",
            $"while (!peer.TryWrite({item.Payload})) {{ await peer.WaitAsync(); }}"
        );

    private string Take(Stage stage, string body, bool mayRepeat = true) =>
        choices.Write(
            (true, () => stage.Taking("if", body)),
            (true, () => stage.Code($"if (!({stage.Container.CanTake})) return; {stage.Container.Take}") + body),
            (mayRepeat && CanLoop(stage), () => stage.Taking("while", body)),
            (stage.Container.HasKeys, () => $"foreach (long id in ids) {{ {stage.Taking("if", body)} }}")
        );

    private string StoreUnderLimit(Element item, Stage stage) =>
        choices.Write(
            (true, () =>
                $"if ({stage.Account.Total} + {item.Size} > {EngineProgram.Limit}) return;" + Store(item, stage)
            ),
            (CanLoop(stage), () => Store(item, stage) + Evict(stage, $"{stage.Account.Total} > {EngineProgram.Limit}")),
            (stage.Account.TryAdd is not null, () =>
                $"if (!{stage.Code(stage.Account.TryAdd!, item.Size)}) return;" + Store(stage.Element(item.Name), stage)
            )
        );

    private string Evict(Stage stage, string isFull) =>
        stage.Taking("while", _updates.Subtract(stage.Element("victim")), $"{isFull} && ", "victim");

    private string Store(Element item, Stage stage)
    {
        bool rewraps = item.Wrapper != stage.Wrapper;
        Element stored = stage.Element(rewraps ? "moved" : item.Name);
        string wrap = rewraps ? $"var moved = {stage.Code(stage.Wrapper.Create, item.Payload)};" : "";
        string update = _updates.Move(item, stored);
        string insert = stage.Code(stage.Container.Insert, stored.Name);
        string both = choices.Pick(insert + update, update + insert);
        bool hasKeys = stage.Container.HasKeys;
        return wrap
            + choices.Write(
                (CanLoop(stage), () => both),
                (stage.Container == Container.Single, () => Replace("@ is { } old")),
                (hasKeys, () => Replace("@.TryGetValue(id, out var old)")),
                (hasKeys, () => stage.Code($"if (!@.ContainsKey(id)) {{ {both} }}") + Else(_updates.Subtract(item))),
                (hasKeys, TryAdd)
            );

        string Replace(string hasOld) => If(stage.Code(hasOld), _updates.Subtract(stage.Element("old"))) + both;

        string TryAdd()
        {
            string call = stage.Code("@.TryAdd(id, #)", stored.Name);
            string refusal = _updates.Subtract(item);
            if (update is "")
                return refusal is "" ? call + ";" : If("!" + call, refusal);
            return choices.Injects(FaultKind.AdditionAtRefusal)
                ? $"{call}; {update}"
                : If(call, update) + Else(refusal);
        }
    }

    private string Batch(Stage stage)
    {
        string take = choices.Write(
            (CanLoop(stage), () =>
                $"var batch = new List<{stage.Wrapper.Type}>();"
                + stage.Taking("while", "batch.Add(item);", choices.Pick("", "batch.Count < 3 && "))
            ),
            (stage.Container.Elements is not null, () =>
                stage.Code($"var batch = {stage.Elements}.ToList(); @.Clear();")
            ),
            (stage.Container == Container.List, () => stage.Code("var batch = @; @ = [];"))
        );
        string use = $"foreach (var next in batch) {{ {Use(stage.Element("next"))} }}";
        return take + _updates.After(use, SubtractAll(stage, "batch", "batch"));
    }

    private string RemoveLarge(Stage stage) =>
        stage.Code(
            $$"""
            for (int i = @.Count - 1; i >= 0; i--)
            {
                var item = @[i];
                if ({{stage.Element().Payload}}.Length < id * {{EngineProgram.BlockSize}}) continue;
                @.RemoveAt(i);
                {{_updates.Subtract(stage.Element())}}
            }
            """
        );

    private string SubtractAll(Stage stage, string elements, string collection) =>
        stage.Account.Operand is null && choices.OneIn(2)
            ? _updates.SubtractAll(stage.Element(), UpdateWriter.Sum(elements, stage.Wrapper), $"{collection}.Count")
            : _updates.SubtractEach(stage.Element("done"), elements);
}

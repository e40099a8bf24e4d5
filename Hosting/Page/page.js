// @ts-check

/**
 * These mirror MemoryReport.cs.
 * @typedef {{ parts: Record<string, number>, addedBytes: number, reservedBytes: number, totalBytes: number,
 *   hits: number, misses: number }} Statistics
 * @typedef {{ time: string, heapBytes: number, trace: Statistics }} Sample
 * @typedef {{ name: string, totalBytes: number, limitBytes: number | null, own: Statistics, children: TreeNode[],
 *   omittedChildren: number, omittedBytes: number }} TreeNode
 * @typedef {{ filePath: string, lineNumber: number, copies: number, unreportedCopies: number, entries: number }} Site
 * @typedef {{ name: string, level: string, limitBytes: number | null, current: Sample, history: Sample[],
 *   tree: TreeNode, largest: { path: string[], ownBytes: number }[], copies: Site[] }} MemoryReport
 */

/** @typedef {Node | string} Content */

/** @type {Record<string, string>} */
const meanings = {
    resident: "Payload that only a cache holds",
    shared: "Payload that a cache and a copy both hold",
    dangling: "Payload that only copies keep alive",
    copies: "The records of reported copies",
    storage: "The caches' own tables",
    idle: "Kept for reuse",
    reserved: "Reservations",
    added: "Bytes that were added as a number",
};
const parts = Object.keys(meanings);

/** @type {(id: string) => HTMLElement} */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Strings become text nodes, so a name is never parsed as HTML.
 * @type {(tag: string, attributes: Record<string, string | number>, ...content: Content[]) => HTMLElement | SVGElement}
 */
function element(tag, attributes, ...content) {
    const created = ["svg", "polygon", "line"].includes(tag)
        ? document.createElementNS("http://www.w3.org/2000/svg", tag)
        : document.createElement(tag);
    for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, String(value));
    created.append(...content);
    return created;
}

/** @type {(id: string, content: Content[]) => void} */
function fill(id, content) {
    const target = byId(id);
    const focused = target.querySelector("a:focus")?.getAttribute("href");
    target.replaceChildren(...content);
    [...target.querySelectorAll("a")].find((a) => a.getAttribute("href") === focused)?.focus({ preventScroll: true });
}

/** @type {(bytes: number) => string} */
function size(bytes) {
    const power = Math.floor(Math.log2(Math.max(bytes, 1)) / 10);
    return power ? `${(bytes / 1024 ** power).toFixed(1)} ${"KMGTPE"[power - 1]}iB` : `${Math.round(bytes)} B`;
}

/** @type {(number: number, one: string, many: string) => string} */
const count = (number, one, many) => `${number.toLocaleString("en")} ${number === 1 ? one : many}`;

/** @type {(trace: Statistics, part: string) => number} */
const bytesOf = (trace, part) => trace.parts[part] ?? (part === "added" ? trace.addedBytes : trace.reservedBytes);

/** @type {(path: string[]) => string} */
const query = (path) => new URLSearchParams(path.map((name) => ["node", name])).toString();

/** @type {(path: string[], text: string) => Element} */
const link = (path, text) => element("a", { href: `#${query(path)}` }, text);

/** @type {(text: string) => Element} */
const small = (text) => element("small", {}, text);

/** @type {(left: Content, right: Content) => Element} */
const row = (left, right) => element("div", { class: "row" }, element("span", {}, left), element("span", {}, right));

/** @type {(items: [name: string, bytes: number][]) => Element} */
function legend(items) {
    const keys = items.map(([name, bytes]) =>
        element("span", { title: meanings[name] ?? "" }, element("i", { class: name }), `${name} ${size(bytes)}`),
    );
    return element("div", { class: "legend" }, ...keys);
}

/**
 * Draws each area from zero. Later areas cover earlier ones.
 * @type {(samples: Sample[], areas: [name: string, bytes: number[]][], limit: number | null) => Element[]}
 */
function chart(samples, areas, limit) {
    const times = samples.map((sample) => Date.parse(sample.time));
    const duration = times[times.length - 1] - times[0] || 1;
    const highest = Math.max(1, ...areas.flatMap(([, bytes]) => bytes));
    // A distant limit would flatten the areas.
    const shownLimit = limit && limit <= 4 * highest ? limit : 0;
    const top = 1.1 * Math.max(highest, shownLimit);
    const shapes = areas.map(([name, bytes]) => {
        const points = bytes.map((value, at) => `${(times[at] - times[0]) / duration},${1 - value / top}`);
        return element("polygon", { class: name, points: `0,1 ${points.join(" ")} 1,1` });
    });
    const y = 1 - shownLimit / top;
    if (shownLimit) shapes.push(element("line", { class: "limit", x1: 0, x2: 1, y1: y, y2: y }));
    const label = `Highest: ${size(highest)}`;
    return [
        row(small(size(top)), small(label)),
        element(
            "svg",
            { viewBox: "0 0 1 1", preserveAspectRatio: "none", role: "img", "aria-label": label },
            ...shapes,
        ),
        row(small(new Date(times[0]).toLocaleTimeString()), small(new Date(times[0] + duration).toLocaleTimeString())),
    ];
}

/** @type {(report: MemoryReport) => void} */
function showCharts({ history, current, limitBytes }) {
    const samples = [...history, current];
    /** @type {[string, number[]][]} */
    const stack = [];
    for (const part of parts)
        stack.unshift([part, samples.map(({ trace }, at) => bytesOf(trace, part) + (stack[0]?.[1][at] ?? 0))]);
    /** @type {[string, number][]} */
    const keys = parts.map((part) => [part, bytesOf(current.trace, part)]);
    /** @type {[string, number][]} */
    const limitKey = limitBytes === null ? [] : [["limit", limitBytes]];
    fill("parts", [...chart(samples, stack, limitBytes), legend([...keys, ...limitKey])]);

    /** @type {[string, number[]][]} */
    const totals = [
        ["heap", samples.map((sample) => sample.heapBytes)],
        ["trace", samples.map((sample) => sample.trace.totalBytes)],
    ];
    fill("heap", [
        ...chart(samples, totals, limitBytes),
        legend([["heap", current.heapBytes], ["trace", current.trace.totalBytes], ...limitKey]),
        small("The heap includes garbage and objects that the trace does not count."),
    ]);
}

/** @type {(report: MemoryReport) => void} */
function showFigures({ current: { trace, heapBytes }, limitBytes, level }) {
    const lookups = trace.hits + trace.misses;
    const figures = [
        ["Trace", size(trace.totalBytes)],
        ["Limit", limitBytes === null ? "None" : size(limitBytes)],
        ["Pressure", level === "NearHigh" ? "Near high" : level, level],
        ["Managed heap", size(heapBytes)],
        ["Cache hit rate", lookups ? `${((100 * trace.hits) / lookups).toFixed(1)}%` : "–"],
    ].map(([name, value, style = ""]) =>
        element("div", {}, element("dt", {}, name), element("dd", { class: style }, value)),
    );
    fill("figures", figures);
}

/** @type {(node: TreeNode, path: string[], fullBytes: number) => Element} */
function treeItem(node, path, fullBytes) {
    const own = parts.map((name) => ({ name, bytes: bytesOf(node.own, name) })).filter(({ bytes }) => bytes > 0);
    const segments = [...own, { name: "children", bytes: node.totalBytes - node.own.totalBytes }].map(
        ({ name, bytes }) => {
            const segment = element("span", { class: name, title: `${name} ${size(bytes)}` });
            segment.style.width = `${(100 * bytes) / fullBytes}%`;
            return segment;
        },
    );
    const children = node.children.map((child) => treeItem(child, [...path, child.name], fullBytes));
    if (node.omittedChildren)
        children.push(
            element("li", {}, row(count(node.omittedChildren, "more node", "more nodes"), size(node.omittedBytes))),
        );
    return element(
        "li",
        {},
        row(
            link(path, node.name),
            size(node.totalBytes) + (node.limitBytes === null ? "" : ` of ${size(node.limitBytes)}`),
        ),
        element("div", { class: "bar" }, ...segments),
        small(own.map(({ name, bytes }) => `${name} ${size(bytes)}`).join(", ")),
        element("ul", {}, ...children),
    );
}

/** @type {(site: Site) => Element} */
function siteItem({ filePath, lineNumber, copies, entries, unreportedCopies }) {
    const place = element("span", { title: filePath }, `${filePath.split(/[/\\]/).slice(-2).join("/")}:${lineNumber}`);
    const detail = `${count(entries, "entry", "entries")}, ${count(unreportedCopies, "copy", "copies")} not reported`;
    return element("li", {}, row(place, count(copies, "copy", "copies")), small(detail));
}

/** @type {(report: MemoryReport, path: string[]) => void} */
function show(report, path) {
    document.title = byId("title").textContent = `Memory of ${report.name}`;
    showFigures(report);
    showCharts(report);
    fill("tree", [treeItem(report.tree, path, report.tree.totalBytes || 1)]);
    const largest = report.largest.map((node) =>
        element("li", {}, row(link(node.path, node.path.join(" › ") || report.name), size(node.ownBytes))),
    );
    for (const [id, items] of Object.entries({ largest, copies: report.copies.map(siteItem) }))
        fill(id, items.length ? items : [element("li", {}, "None")]);
}

async function refresh() {
    const { hash, pathname } = location;
    const path = new URLSearchParams(hash.slice(1)).getAll("node");
    const url = `${pathname.replace(/\/$/, "")}/json?${query(path)}`;
    byId("json").setAttribute("href", url);
    fill(
        "path",
        path.flatMap((_, at) => [link(path.slice(0, at), path[at - 1] ?? "All nodes"), " › "]),
    );
    try {
        const response = await fetch(url, { signal: AbortSignal.timeout(30_000) });
        if (!response.ok) throw new Error(`HTTP ${response.status}. ${await response.text()}`);
        const report = await response.json();
        if (hash !== location.hash) return;
        show(report, path);
        byId("error").hidden = true;
    } catch (error) {
        byId("error").textContent = `The figures could not be updated. ${error}`;
        byId("error").hidden = false;
    }
}

async function poll() {
    const start = performance.now();
    if (!document.hidden && byId("live").matches(":checked")) await refresh();
    // A slow server is asked less often.
    setTimeout(poll, Math.min(10_000, Math.max(1000, 20 * (performance.now() - start))));
}

addEventListener("hashchange", refresh);
poll();

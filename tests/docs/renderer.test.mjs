// The renderer in Node: the npm package's function and program beside the native program, the plugins of VitePress
// and Docusaurus, and the previews of stories. `tools/docs.sh --quick` runs this, after it has built the renderer.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { cpSync, existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";
import { runInNewContext } from "node:vm";
import { PROGRAM as NATIVE } from "../../tools/lib/target-dir.mjs";
import { ROOT, copy, folderWith, run, succeeds } from "../tools/support.mjs";
import { BROKEN_DIAGRAM, PAGE_OF_DIAGRAMS, assertOnlyMarkedIsDrawn } from "./diagrams.mjs";

const { GENERATORS, SLOW_TESTS } = process.env;
assert.ok(GENERATORS, "run this with tools/docs.sh --quick");

/** Laid out as the npm package is. */
const PACKAGE = folderWith({ after });
const PLUGINS = join(PACKAGE, "static/splitbrain/plugins");
copy("package", PACKAGE);
copy("package/plugins", PLUGINS);
cpSync(join(GENERATORS, "vitepress/package/plugins/renderer.wasm"), join(PACKAGE, "plugins/renderer.wasm"));
const load = (path) => import(pathToFileURL(path));
const { render } = await load(join(PACKAGE, "render.js"));
const { stories } = await load(join(PLUGINS, "renderer.mjs"));
const bin = (args, options) => run(process.execPath, [join(PACKAGE, "bin.js"), ...args], options);
const native = (args, options) => succeeds(NATIVE, args, { maxBuffer: Infinity, ...options });

/** An experiment that has a note, which is no warning about its figure. */
const NOTED = "disks.durability?rebuild=0&until=500&f=none&runs=10&measure=lost&chaos=wipe-2000-200";

test("the function gives the bytes of the native program", () => {
  const ids = stories().map(({ id }) => id).filter((_, index) => SLOW_TESTS || index % 7 === 0);
  assert.ok(ids.length > 20);
  ids.forEach((id, index) => {
    const options = { view: "player", theme: ["light", "dark"][index % 2], lang: index % 3 ? "en" : "zh", width: index % 4 ? 720 : 360 };
    const args = Object.entries(options).flatMap(([name, value]) => [`--${name}`, `${value}`]);
    assert.ok(render(id, options) === native(["render", id, ...args]), id);
  });
});

test("a diagram that is too long for a link is drawn, and its image holds it", () => {
  const noise = createHash("shake256", { outputLength: 70_000 }).digest("hex");
  const text = ["sequenceDiagram", ...noise.match(/.{500}/g).map((label) => `A->>B: ${label}`)].join("\n");
  assert.ok(native(["link", "decode", "-"], { input: render(text) }).trim() === text);
});

test("the program takes the options and files of the native one", (t) => {
  const cwd = folderWith(t, { "saved.svg": native(["render", "paxos.duel?n=5"]) });
  for (const name of ["ring.sb", "script.json", "threads.log", "trace.link"]) copy(`tests/compat/cli/${name}`, join(cwd, name));
  for (const line of [
    "paxos.crash",
    "https://example.org/?t=150#raft.first?until=1220&f=100c2.200r2 --view cluster",
    "raft.first --from 20 --to 150ms --show heartbeats,prevotes --theme contrast",
    "paxos.crash --animate --height 400",
    "raft?f=2000cL --view player",
    "raft?q=none&runs=20&vary=spread-20-150 --view line --statistic p99",
    "?t=100#paxos.duel --view player",
    "paxos.crash -o -",
    "saved.svg",
    "ring.sb --view player",
    "ring.sb?numbered=true --view player",
    "script.json",
    "script.json?seed=7",
    "threads.log --view player",
    "trace.link",
  ]) {
    const args = ["render", ...line.split(" ")];
    const { stdout, stderr } = bin(args, { cwd, maxBuffer: Infinity });
    assert.ok(stdout === native(args, { cwd }), `${line}\n${stderr}`);
  }
  assert.equal(bin(["render", "-", "--theme", "both", "-o", "x.svg"], { cwd, input: "paxos.crash\r\n" }).status, 0);
  assert.ok(readFileSync(join(cwd, "x-dark.svg"), "utf8") === native(["render", "paxos.crash", "--theme", "dark"]));
});

test("the program decodes as the native one, and replaces no input", (t) => {
  const text = "scenario paxos\nwait 1ms\nnote café\n";
  const cwd = folderWith(t, { "wide.scenario": Buffer.from(`\ufeff${text}`, "utf16le"), "old.scenario": Buffer.from(text, "latin1") });
  assert.ok(bin(["render", "wide.scenario"], { cwd }).stdout === native(["render", "wide.scenario"], { cwd }));
  assert.match(bin(["render", "old.scenario"], { cwd }).stderr, /line 3 of old\.scenario .*save the file as UTF-8/);
  assert.match(bin(["render", "wide.scenario", "-o", "./wide.scenario"], { cwd }).stderr, /wide\.scenario is an input/);
  assert.equal(readFileSync(join(cwd, "wide.scenario"), "utf16le"), `\ufeff${text}`);
});

test("VitePress: a site's own page in the place of Splitbrain's fails the build", async (t) => {
  const { withSplitbrain } = await load(join(PLUGINS, "vitepress.mjs"));
  writeFileSync(join(PLUGINS, "../index.html"), "Splitbrain's page");
  const outDir = folderWith(t, { "splitbrain/index.html": "My own page" });
  await assert.rejects(withSplitbrain({}).buildEnd({ outDir }), /its own splitbrain\/index\.html/);
  assert.equal(readFileSync(join(outDir, "splitbrain/index.html"), "utf8"), "My own page");
});

test("bad input is an error with its cause, and does no harm", () => {
  for (const [args, cause] of [
    [["paxos.dule"], /paxos\.dule/],
    [["paxos", "--width", "5"], /width.*200/],
    [["paxos", "--view", "tree"], /tree.*player/],
    [["paxos", "--view", "ring"], /no ring/],
    [["paxos", "--view", "cluster", "--animate"], /--view player/],
    [["paxos", "-o", "x.png"], /only SVG, not PNG/],
    [["paxos", "-o", "x.gif"], /not GIF.*Share > Image > GIF/],
    [["none.json"], /none\.json/],
    [["#gallery"], /no picture/],
    [["paxos", "-x"], /-x/],
  ]) {
    const { status, stderr } = bin(["render", ...args]);
    assert.equal(status, 1, stderr);
    assert.match(stderr, cause);
  }
  assert.throws(() => render("paxos", { colour: "red" }), /colour/);
  const warnings = [];
  assert.match(render("paxos.duel?e=3.00000000", { onWarning: (warning) => warnings.push(warning) }), /^<svg/);
  assert.match(warnings.join(), /changed|differs/);
});

test("an experiment that is drawn again has the same picture and notes", () => {
  const notes = [];
  const pictures = ["zh", "en"].map((lang) => render(NOTED, { lang, onWarning: (note) => notes.push(note) }));
  assert.ok(pictures[1] === native(["render", NOTED]));
  assert.equal(notes.filter((note) => note.includes("Markov")).length, 2);
});

const PAGE = `---
title: Figures
---

\`\`\`splitbrain {height=300 autoplay}
?t=126#paxos.crash
A "crash" {x}
\`\`\`

<split-brain run="raft.first" theme="dark">

Its text.

</split-brain>

\`<split-brain run="code.only"></split-brain>\`
`;
const BROKEN = `${PAGE}\n\`\`\`splitbrain\npaxos.dule\n\`\`\`\n`;

function assertImages(html, folder) {
  const figures = html.match(/<split-brain .*?<\/picture>/gs);
  assert.equal(figures.length, 2, html);
  assert.match(figures[0], /height="300" autoplay.*href="[^"]*splitbrain\/\?t=126#paxos\.crash".*<img [^>]*width="720" height="300" alt="A [^>]*P2/s);
  assert.deepEqual(figures.map((figure) => figure.match(/\.svg/g).length), [5, 3]);
  for (const [name] of html.matchAll(/figures\/[\w.-]+\.svg/g)) assert.match(readFileSync(join(folder, "splitbrain", name), "utf8"), /^<svg/);
}

test("VitePress: figures get images, and one that does not open fails the build with its line", async (t) => {
  const { createMarkdownRenderer, disposeMdItInstance } = await load(join(GENERATORS, "vitepress/node_modules/vitepress/dist/node/index.js"));
  const { withSplitbrain } = await load(join(PLUGINS, "vitepress.mjs"));
  const build = async (text, settings) => {
    const outDir = folderWith(t, { "page.md": text });
    const config = withSplitbrain(settings);
    disposeMdItInstance();
    const md = await createMarkdownRenderer(outDir, { ...config.markdown, highlight: () => "" });
    const html = md.render(text, { path: join(outDir, "page.md"), relativePath: "page.md" });
    await config.buildEnd({ outDir });
    assert.ok(!readdirSync(outDir, { recursive: true }).some((file) => file.endsWith("renderer.wasm")));
    return [html, outDir];
  };
  assertImages(...(await build(PAGE)));
  await assert.rejects(build(BROKEN), /page\.md:19: .*paxos\.dule/);
  assertOnlyMarkedIsDrawn((await build(PAGE_OF_DIAGRAMS))[0]);
  await assert.rejects(build(BROKEN_DIAGRAM), /page\.md:6: .*“critical”/);
  const warn = t.mock.method(console, "warn", () => {});
  await build(`\`\`\`splitbrain\n${NOTED}\n\`\`\`\n`);
  assert.equal(warn.mock.callCount(), 0);
  await build(BROKEN.replace("autoplay", "autoplai t=soon"), { ignoreDeadLinks: true });
  assert.match(warn.mock.calls.flatMap((call) => call.arguments).join("\n"), /page\.md:6: .*autoplai.*page\.md:6: t is "soon".*page\.md:19: /s);
});

test("VitePress: a block names a file beside its page, which is watched, and an error names its line", async (t) => {
  const { createMarkdownRenderer, disposeMdItInstance } = await load(join(GENERATORS, "vitepress/node_modules/vitepress/dist/node/index.js"));
  const { withSplitbrain } = await load(join(PLUGINS, "vitepress.mjs"));
  const text = "```splitbrain\n?t=5#own/ring.sb\n```\n";
  const outDir = folderWith(t, { "page.md": text });
  const config = withSplitbrain({});
  disposeMdItInstance();
  const md = await createMarkdownRenderer(outDir, { ...config.markdown, highlight: () => "" });
  const env = { path: join(outDir, "page.md"), relativePath: "page.md", includes: [] };
  const drawn = (file) => {
    copy(`tests/compat/cli/${file}`, join(outDir, "own/ring.sb"));
    return md.render(text, env);
  };
  const pages = ["ring.sb", "count.sb"].map(drawn);
  for (const html of pages) assert.match(html, /<split-brain run="\?t=5#[^"]+" label="own\/ring\.sb">.*<img /);
  assert.notEqual(pages[0], pages[1]);
  assert.equal(env.includes[0], join(outDir, "own/ring.sb"));
  drawn("wrong.sb");
  await assert.rejects(config.buildEnd({ outDir }), /page\.md:2: .*own\/ring\.sb:\d+:\d+: /);
});

test("VitePress: text of no page gets plain addresses, and a file that it names fails nothing", async (t) => {
  const { createMarkdownRenderer, disposeMdItInstance } = await load(join(GENERATORS, "vitepress/node_modules/vitepress/dist/node/index.js"));
  const config = (await load(join(PLUGINS, "vitepress.mjs"))).withSplitbrain({ base: "/book/" }, { site: "../" });
  const outDir = folderWith(t);
  disposeMdItInstance();
  const md = await createMarkdownRenderer(outDir, { ...config.markdown, highlight: () => "" });
  const warn = t.mock.method(console, "warn", () => {});
  assert.match(md.render("```splitbrain\npaxos.duel\n```\n\n```splitbrain\nring.sb\n```\n"), /<img src="\/book\/splitbrain\/figures\/.*<p>ring\.sb/s);
  assert.match(warn.mock.calls[0].arguments[0], /ring\.sb: no single page/);
  await config.buildEnd({ outDir });
});

test("a block with steps becomes the link of its run, and an error has its line in the page", async (t) => {
  const { figureOf, placesOf } = await load(join(PLUGINS, "images.mjs"));
  const steps = "scenario paxos\ntitle One <down>\ncrash A1\n";
  const source = `# Page\n\n~~~splitbrain\n${steps}~~~\n\n> ~~~splitbrain\n${`${steps}crash A1`.replace(/^/gm, "> ")}\n> ~~~\n`;
  const cwd = folderWith(t, { "own/a.scenario": "scenario ring.sb\nwait 5ms\n" });
  copy("tests/compat/cli/ring.sb", join(cwd, "own/ring.sb"));
  const problems = [];
  const report = (run, message) => problems.push(`${placesOf("page.md", source, run)}: ${message}`);
  const page = { site: "/", report, locate: (name) => join(cwd, name) };
  const html = figureOf(steps, "{t=5}", page).replaceAll("&#95;", "_").replaceAll("&#126;", "~");
  const [, run] = html.replace(/&#38;|&amp;/g, "&").match(/run="#([^"]+)&scenario\.text=[^"]+" label="One &#60;down&#62;" t="5"/);
  assert.equal(run, native(["link", "encode", "-"], { input: steps }).trim());
  assert.match(figureOf("own/a.scenario?seed=2", "", page), /run="#own\?.*seed=2/);
  assert.match(figureOf("#paxos\nScenario one", "", page), /run="#paxos" label="Scenario one"/);
  figureOf(`${steps}crash A1`, "", page);
  assert.deepEqual(problems, ["page.md:13: A1 has already crashed."]);
  assert.equal(bin(["render", "own/a.scenario"], { cwd }).stdout, native(["render", "own/a.scenario"], { cwd }));
});

test("Docusaurus: a file with keys is watched under its own name", async () => {
  const { default: loader } = await load(join(PLUGINS, "docusaurus-loader.mjs"));
  const watched = [];
  loader.call({ resourcePath: join(ROOT, "page.md"), addDependency: (file) => watched.push(file) }, "```splitbrain\nring.sb?numbered=true\n```\n");
  assert.deepEqual(watched, [join(ROOT, "ring.sb")]);
});

test("Docusaurus: figures get images, and one that does not open follows onBrokenLinks", (t) => {
  const script = `import { withSplitbrain } from ${JSON.stringify(pathToFileURL(join(PLUGINS, "docusaurus.mjs")))};
    const [, onBrokenLinks, fileContent] = process.argv;
    console.log(withSplitbrain({ onBrokenLinks }).markdown.preprocessor({ filePath: "docs/page.md", fileContent }));`;
  const cwd = folderWith(t);
  const build = (...args) => run(process.execPath, ["--input-type=module", "-e", script, ...args], { cwd, env: { NODE_ENV: "production" } });
  assertImages(build("throw", PAGE).stdout.replace(/`.*`/, ""), join(cwd, "node_modules/.cache/splitbrain"));
  assertOnlyMarkedIsDrawn(build("throw", PAGE_OF_DIAGRAMS).stdout);
  assert.match(build("throw", BROKEN_DIAGRAM).stderr, /docs\/page\.md:6: .*“critical”/);
  for (const [setting, status] of [["throw", 1], ["warn", 0]]) {
    const built = build(setting, BROKEN);
    assert.equal(built.status, status);
    assert.match(built.stderr, /docs\/page\.md:19: .*paxos\.dule/);
  }
});

test("a story's preview has its title and picture at the site's address", (t) => {
  const page = folderWith(t, { "index.html": '<head><meta content="About it" name=description></head>' });
  const previews = (address) => run(join(ROOT, "tools/site/previews.mjs"), [page, address, PLUGINS, "paxos.duel"]);
  assert.match(previews("example.org").output, /no http\(s\) URL/);
  assert.ok(!existsSync(join(page, "story")));
  for (const address of ["https://example.org/before/", "https://example.org/sb"]) assert.equal(previews(address).status, 0);
  const read = (name) => readFileSync(join(page, name), "utf8");
  assert.match(read("story/paxos.duel.html"), /og:title" content="Dueling proposers.*og:image" content="https:\/\/example\.org\/sb\/story\/paxos\.duel\.png"/);
  assert.match(read("story/paxos.duel.zh.html"), /og:title" content="[^"]*\p{Script=Han}/u);
  const forwarded = (search, hash) => {
    let to;
    const location = { search, hash, replace: (address) => (to = address) };
    runInNewContext(read("story/forward.js"), { location, document: { currentScript: { dataset: { run: "#paxos.duel" } } } });
    return to;
  };
  assert.deepEqual([forwarded("", ""), forwarded("?t=5", "#paxos.duel?e=3")], ["../#paxos.duel", "../?t=5#paxos.duel?e=3"]);
  assert.match(read("story/paxos.duel.html"), /<script src="forward\.js" data-run="#paxos\.duel">/);
  const png = readFileSync(join(page, "story/paxos.duel.png"));
  assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [1200, 630]);
  assert.deepEqual(read("index.html").match(/rel="previews" href="[^"]*"|og:description" content="[^"]*"/g), [
    'rel="previews" href="https://example.org/sb/story/"',
    'og:description" content="About it"',
  ]);
});

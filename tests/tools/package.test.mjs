// tools/package.sh and the scripts that it calls, on a workspace of a few lines with the layout of ours.
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT, copy, folderWith, run, succeeds } from "./support.mjs";

const GOLDEN = "crates/protocols/src/ping/runs/first.txt";
const FILES = ["LICENSE-APACHE", "LICENSE-MIT", "NOTICE", "THIRD-PARTY-LICENSES.txt"];

const crate = (folder, name, rest = "", files = {}) => ({
  [`${folder}/Cargo.toml`]: `[package]\nname = "${name}"\nversion = "1.2.3"\nedition = "2021"\n${rest}`,
  [`${folder}/src/lib.rs`]: "",
  ...Object.fromEntries(Object.entries(files).map(([file, text]) => [`${folder}/${file}`, text])),
});
const uses = (table, ...names) => `[${table}]\n${names.map((name) => `${name}.path = "../../outside/${name}"\n`).join("")}`;
const TABLES = '[features]\nwasmtime = []\n[workspace]\nmembers = ["../page", "../worker"]\n';

/** Returns the root of the workspace. Its program prints its last argument, the page that it embeds, and a hash. */
function workspace(t, changes = {}) {
  const folder = folderWith(t, {
    ...crate("in/repo", "splitbrain", `${uses("dependencies", "cli")}${uses("dev-dependencies", "tester")}${TABLES}`, {
      "src/main.rs": 'fn main() { print!("{}\\n{}\\ntrace 12ab\\n", std::env::args().last().unwrap(), include_str!(env!("SPLITBRAIN_PAGE"))) }',
      [GOLDEN]: "# What to look for\nping.first\n\nping.first\n<p>The page\n\ntrace 12ab\n",
      "NOTICE": "Our notice\n",
      "dist/index.html": "<p>The page",
      "dist/worker.js": "",
      "tools/lib/renderer.sh": '#!/bin/sh\nmkdir -p "$(dirname "$2")" && echo renderer > "$2"\n',
      "tools/package/offline.mjs": "#!/bin/sh\nmkdir -p offline && cp dist/index.html offline/splitbrain.html\n",
    }),
    ...crate("in/page", "splitbrain-web", `workspace = "../repo"\n${uses(`target.'cfg(target_arch = "wasm32")'.dependencies`, "web", "bare")}`),
    ...crate("in/worker", "splitbrain-code-worker", 'workspace = "../repo"'),
    ...crate("outside/web", "web", 'license = "Zlib"', { "LICENSES/Zlib.txt": "Terms of web --> all", "NOTICE": "Notice of web" }),
    ...crate("outside/bare", "bare", 'license = "MIT"\nauthors = ["Zoë"]'),
    ...crate("outside/cli", "cli", 'license-file = "terms"', { terms: "Terms of cli" }),
    ...crate("outside/tester", "tester", "", { LICENSE: "Terms of tester" }),
    ...changes,
  });
  const root = join(folder, "in/repo");
  const tools = ["env.sh", "lib/locks.sh", "lib/node-packages.sh", "package.sh", "package/for-bundlers.mjs", "package/golden.mjs", "package/zip.mjs", "licenses.mjs", "package-lock.json"];
  const paths = ["LICENSE-APACHE", "LICENSE-MIT", "rust-toolchain.toml", "package", "www/embed.d.ts", "www/fonts/LICENSE.txt"];
  const editor = ["tools/lib/editor-packages.mjs", "tools/lib/target-dir.mjs", "www/editor/package.json", "www/editor/package-lock.json"];
  for (const path of [...paths, ...editor, ...tools.map((tool) => `tools/${tool}`)]) copy(path, join(root, path));
  symlinkSync(join(ROOT, "tools/node_modules"), join(root, "tools/node_modules"));
  succeeds("cargo", ["generate-lockfile", "--offline"], { cwd: root });
  return root;
}

/** Settings of the surrounding build must not reach the small one, whose target directory is outside its checkout. */
const CLEAN = { CARGO_TARGET_DIR: "../built elsewhere", NATIVE_TARGET: undefined, SPLITBRAIN_PAGE: undefined };
const pack = (root, args, env) => run(join(root, "tools/package.sh"), args, { env: { ...CLEAN, ...env } });

/** Unpacks with Python, which shares no code with what has packed it. */
function unpacked(t, archive) {
  const folder = folderWith(t);
  succeeds("python3", ["-m", archive.endsWith(".tgz") ? "tarfile" : "zipfile", "-e", archive, folder]);
  return join(folder, readdirSync(folder)[0]);
}

const licenses = (folder) => FILES.map((name) => readFileSync(join(folder, name), "utf8")).join("");

test("every package has the notice and the licences of what is linked into it", (t) => {
  const root = workspace(t);
  const { status, output } = pack(root, ["--built"]);
  assert.equal(status, 0, output);
  const path = (name) => join(root, "packages", name);
  const native = readdirSync(path("")).find((name) => /^splitbrain-1\.2\.3-.*\.zip$/.test(name));
  const wheel = join(unpacked(t, path("splitbrain-1.2.3-py3-none-any.whl")), "..");
  const npm = unpacked(t, path("splitbrain-1.2.3.tgz"));
  const single = readFileSync(path("splitbrain-1.2.3.html"), "utf8");
  const packages = {
    "zip": licenses(unpacked(t, path("splitbrain-1.2.3.zip"))),
    "npm": licenses(npm),
    "the folder in npm": licenses(join(npm, "static/splitbrain")),
    "the single file in npm": readFileSync(join(npm, "offline.htm"), "utf8"),
    "wheel": licenses(join(wheel, "splitbrain-1.2.3.dist-info/licenses")),
    "single file": single,
    "native": licenses(unpacked(t, path(native))),
  };
  for (const [name, text] of Object.entries(packages)) {
    for (const words of ["Our notice", "Apache License", "wasi-libc", "@codemirror/view", "web 1.2.3 (Zlib)", "Terms of web", "Notice of web", "Copyright (c) Zoë"]) {
      assert.ok(text.includes(words), `${name} lacks: ${words}`);
    }
    assert.equal(text.includes("Terms of cli"), name === "native", name);
    assert.doesNotMatch(text, /Terms of tester|splitbrain-web/, name);
  }
  assert.equal(single.replace(/<!--.*?-->/s, "").trim(), "<p>The page");
});

test("the VS Code extension has the release's version and every file that it names", (t) => {
  const root = workspace(t);
  const { status, output } = pack(root, ["vscode"]);
  assert.equal(status, 0, output);
  const top = join(unpacked(t, join(root, "packages/splitbrain-1.2.3.vsix")), "..");
  const read = (path) => readFileSync(join(top, path), "utf8");
  const { version, contributes } = JSON.parse(read("extension/package.json"));
  assert.equal(version, "1.2.3");
  assert.match(read("extension.vsixmanifest"), /<Identity [^>]*Version="1\.2\.3"/);
  assert.match(read("[Content_Types].xml"), /vsixmanifest/);
  assert.match(read(`extension/${contributes.grammars[0].path}`), /source\.splitbrain/);
  assert.match(read(`extension/${contributes.languages[0].configuration}`), /lineComment/);
  assert.match(read("extension/LICENSE-APACHE"), /Apache License/);
  assert.ok(!existsSync(join(root, "offline")), "no page is built");
});

test("a crate whose licence text is unknown stops the packaging", (t) => {
  const root = workspace(t, crate("outside/bare", "bare", 'license = "MIT AND Zlib"'));
  const { status, output } = pack(root, ["--built", "page"]);
  assert.equal(status, 1, output);
  assert.match(output, /bare 1\.2\.3 comes without a licence file/);
});

test("a program is not packed if a golden run differs, or if there is none", (t) => {
  const root = workspace(t, { "other.html": "<p>Another page" });
  const env = { SPLITBRAIN_PAGE: join(root, "../../other.html") };
  const different = pack(root, ["native"], env);
  assert.equal(different.status, 1, different.output);
  assert.ok(different.output.includes(`${GOLDEN}:5\n- <p>The page\n+ <p>Another page`), different.output);
  rmSync(join(root, GOLDEN));
  assert.match(pack(root, ["native"], env).output, /has no golden runs/);
  assert.deepEqual(readdirSync(join(root, "packages")), []);
  assert.ok(!existsSync(join(root, "offline")), "the given page is used, and none is built");
});

test("every crate that is linked into Splitbrain has a licence text", (t) => {
  const folder = folderWith(t);
  succeeds("tools/licenses.mjs", [folder, "x86_64-unknown-linux-musl"], { cwd: ROOT });
  const text = licenses(folder);
  for (const words of [/^yew \d/m, /^litemap \d/m, /UNICODE LICENSE/, /^musl /m, /^The font Inter /m, /SIL OPEN FONT LICENSE/]) assert.match(text, words);
});

test("a zip depends only on names, contents and the right to execute", (t) => {
  const folder = folderWith(t, { "top/b/é.txt": "café", "top/a": "#!/bin/sh\n" });
  const zip = (name, TZ) => {
    succeeds(join(ROOT, "tools/package/zip.mjs"), [name, "top"], { cwd: folder, env: { TZ } });
    return readFileSync(join(folder, name));
  };
  const first = zip("first.zip", "Pacific/Honolulu");
  rmSync(join(folder, "top/b"), { recursive: true });
  mkdirSync(join(folder, "top/b"));
  writeFileSync(join(folder, "top/b/é.txt"), "café", { mode: 0o600 });
  utimesSync(join(folder, "top/a"), 1e9, 1e9);
  assert.deepEqual(zip("second.zip", "Asia/Tokyo"), first);
  const list = `import json, zipfile
zip = zipfile.ZipFile("first.zip")
print(json.dumps([[f.filename, f.create_system, f.external_attr >> 16, zip.read(f).decode()] for f in zip.infolist()]))`;
  assert.deepEqual(JSON.parse(succeeds("python3", ["-c", list], { cwd: folder })), [
    ["top/a", 3, 0o100755, "#!/bin/sh\n"],
    ["top/b/é.txt", 3, 0o100644, "café"],
  ]);
});

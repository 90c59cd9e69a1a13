#!/usr/bin/env node
// Puts all of dist/ into one file, offline/splitbrain.html, that opens by a double click: scripts and
// styles stand in it, the program, its chunks, its worker and its font are data URLs. The policy names the script
// by its hash, for no file has an origin.
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

const SITE = process.env.TRUNK_BUILD_DIST ?? "dist";
const OUT = process.argv[2] ?? "offline/splitbrain.html";
/** The expression with which each script imports the program's JavaScript half. */
const IMPORTS = {
  "www/boot.js": 'import(address("js"))',
  "www/worker.js": "import(js)",
};

const file = (name) => readFileSync(join(SITE, name));
const data = (name, type) => `data:${type};base64,${file(name).toString("base64")}`;
const local = '"?\\./([^" >]+)"?';

let html = readFileSync(join(SITE, "index.html"), "utf8");
// The program is in this file, so its front page needs no stand-in.
html = every("<template>.*</template>", () => "");
html = every(`<link href=${local} rel=stylesheet>`, (name) => `<style>${file(name)}</style>`);
html = every(`<link href=${local} rel=icon>`, (name) => `<link href="${data(name, "image/svg+xml")}" rel=icon>`);
html = every(`<link href=${local} (data-chunk=[^>]*)>`, (name, graph) =>
  `<link href="${data(name, "application/wasm")}" ${graph}>`);
html = every('href="?\\./(inter-[^" >]+)"?', (name) => `href="${data(name, "font/woff2")}"`);
// The documentation is in files of its own, and so is embed.js, which Share must not name.
html = every(`<link href=${local} rel=help>`, () => '<link href="data:," rel=single-file>');
html = every(`<link href=${local} data-start="?code-(js|wasm)"?>`, (name, kind) =>
  `<link href="${data(name, kind === "js" ? "text/javascript" : "application/wasm")}" data-start="code-${kind}">`);
html = every(`<link href=${local} data-example="?([\\w-]+)"?>`, (name, module) =>
  `<link href="${data(name, "application/wasm")}" data-example="${module}">`);
let editor;
html = every(`<link href=${local} data-start="?editor"?>`, (name) => ((editor = file(name)), ""));
let program;
html = every(`<link data-start=js href=${local}[^>]*>`, (name) => ((program = name), '<link href="data:," data-start="js">'));
html = every(`<link[^>]*data-start=wasm href=${local}[^>]*>`, (name) =>
  `<link href="${data(name, "application/wasm")}" data-start="wasm">`);
let script;
html = every(`<script src=${local} type=module></script>`, () => ((script = bundled("www/boot.js", program, withWorker(program) + editor)), ""));
const hash = createHash("sha256").update(script).digest("base64");
html = html.replace("script-src 'self'", () => `script-src 'sha256-${hash}'`);
html = html.replace("font-src 'self'", "font-src data:");
html = html.replace("connect-src 'self'", "connect-src data:");
html = html.replace("worker-src 'self'", "worker-src data:");
html = html.replace("</body>", () => `<script type="module">${script}</script></body>`);
if (/(src|href)="?\.\//.test(html)) throw new Error("something is still in a file of its own");
mkdirSync(dirname(OUT), { recursive: true });
writeFileSync(OUT, html);
console.log(`${OUT}: ${(html.length / 1e6).toFixed(1)} MB`);

/** Replaces what is there, which is at least one. */
function every(pattern, by) {
  const found = new RegExp(pattern, "g");
  if (!found.test(html)) throw new Error(`${SITE}/index.html has no ${pattern}`);
  return html.replace(found, (_, ...groups) => by(...groups));
}

/** A line of script after which worker.js is taken from a data URL. */
function withWorker(program) {
  const address = `data:text/javascript;base64,${Buffer.from(bundled("www/worker.js", program)).toString("base64")}`;
  return `globalThis.Worker = class extends Worker { constructor(url, options) { super(url === "worker.js" ? "${address}" : url, options); } };`;
}

/** One of the scripts that start the program and the program's JavaScript half, as one script. */
function bundled(source, program, first = "") {
  const work = mkdtempSync(join(tmpdir(), "splitbrain-"));
  const entry = join(work, "entry.mjs");
  // As it was written: in the site its names are short.
  const text = readFileSync(source, "utf8");
  if (!text.includes(IMPORTS[source])) throw new Error(`${source} does not import the program as it used to`);
  writeFileSync(join(work, "page.mjs"), file(program));
  writeFileSync(entry, `import * as bundledProgram from "./page.mjs";\n${first}\n${text.replace(IMPORTS[source], "bundledProgram")}`);
  const out = execFileSync("esbuild", [entry, "--bundle", "--minify", "--format=esm"], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  rmSync(work, { recursive: true });
  return out.toString().replaceAll("</script", "<\\/script");
}

#!/usr/bin/env node
// Prints the gzipped sizes of what a visitor downloads. With --check it fails if the WebAssembly and
// JavaScript that a figure or the page needs before its first picture exceed their alarm; a commit may
// raise an alarm if it says why. Chunks (crates/base/src/chunk.rs) are fetched on demand.
//
//     tools/size.mjs [--check]
import { readdirSync, readFileSync } from "node:fs";
import { basename, extname, join } from "node:path";
import { gzipSync } from "node:zlib";

const RUN_MAX = 309_000;
const PAGE_MAX = 447_000;
/** The chunk that reads and runs scripts. The chunk `own` makes a protocol of them. */
const INTERPRETER_MAX = 60_000;
/** The chunk of the protocol that a figure without a link opens on. */
const OPENS_ON = "paxos";
/** The chunks with what stands around the picture. */
const AROUND = ["around", "shared"];
/** The chunks that the front page needs before its run moves. */
const FRONT_PAGE = ["backup", "clients", "start", "shared"];
/** What a figure of that protocol adds after its first picture, and when its reader shows intent. */
const VIEWING = ["shared", "common", "viewing"];
const EDITING = ["clients", "behind", "editing"];
/** Starts the program in a worker, for the explorer; puts the page into another one. */
const ON_DEMAND = ["worker.js", "embed.js"];
/** The worker that runs real programs, and the example's modules. */
const FOR_REAL_CODE = /^(code-worker|example)-/;
const directory = "dist";
/** The documentation beside the page is no part of it. */
const DOCS = join(directory, "docs", "/");
const kb = (bytes) => `${(bytes / 1000).toFixed(1)} KB`.padStart(10);

const html = readFileSync(join(directory, "index.html"), "utf8");
const linked = [...html.matchAll(/href="?\.\/([^" ]+)"? data-chunk="?(\w+)/g)];
const chunks = new Map(linked.map(([, file, chunk]) => [file, chunk]));
const counted = { markup: 0, run: 0, viewing: 0, editing: 0, page: 0, front: 0, whole: 0, interpreter: 0 };
const files = readdirSync(directory, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => join(entry.parentPath ?? entry.path, entry.name))
  .filter((file) => !file.startsWith(DOCS))
  .sort();
for (const file of files) {
  const bytes = readFileSync(file);
  const gzipped = gzipSync(bytes, { level: 9 }).length;
  const chunk = chunks.get(file.slice(directory.length + 1));
  const isOnDemand = ON_DEMAND.includes(basename(file)) || FOR_REAL_CODE.test(basename(file));
  const later = isOnDemand || (chunk && ![OPENS_ON, ...AROUND].includes(chunk));
  if ([".css", ".html"].includes(extname(file))) counted.markup += gzipped;
  if ([".wasm", ".js"].includes(extname(file))) {
    counted.whole += gzipped;
    if (chunk === "interpreter") counted.interpreter = gzipped;
    if (VIEWING.includes(chunk)) counted.viewing += gzipped;
    if (EDITING.includes(chunk)) counted.editing += gzipped;
    if (chunk ? FRONT_PAGE.includes(chunk) : !later) counted.front += gzipped;
    if (!later) counted.page += gzipped;
    if (!later && !AROUND.includes(chunk)) counted.run += gzipped;
  }
  const when = later && !FRONT_PAGE.includes(chunk) ? "  when needed" : "";
  console.log(`${kb(bytes.length)} raw ${kb(gzipped)} gzip  ${file}${when}`);
}
console.log("WebAssembly and JavaScript, gzipped:");
console.log(`${kb(counted.run)} for a figure before its first picture, alarm at ${kb(RUN_MAX).trim()}`);
console.log(`${kb(counted.page)} for the page before its first picture, alarm at ${kb(PAGE_MAX).trim()}`);
console.log(`${kb(counted.front)} for the front page before its first picture, alarm at ${kb(PAGE_MAX).trim()}`);
console.log(`${kb(counted.interpreter)} for the interpreter of scripts, alarm at ${kb(INTERPRETER_MAX).trim()}`);
console.log("With HTML and styles:");
const total = (...parts) => kb(parts.reduce((sum, part) => sum + counted[part], counted.markup));
console.log(`${total("run")} for a figure before its first picture`);
console.log(`${total("run", "viewing")} for a figure that is only watched`);
console.log(`${total("run", "viewing", "editing")} for a figure once its reader shows intent`);
console.log(`${total("page")} for the page before its first picture`);
console.log(`${total("front")} for the front page before its first picture`);
console.log(`${total("whole")} with all that is fetched on demand`);
if (process.argv.includes("--check")) {
  const isOver = counted.run > RUN_MAX || Math.max(counted.page, counted.front) > PAGE_MAX || counted.interpreter > INTERPRETER_MAX;
  if (counted.run === 0 || isOver) {
    console.error(`error: ${directory}: ${isOver ? "takes more than that" : "is empty"}`);
    process.exit(1);
  }
}

#!/usr/bin/env node
// Prints the gzipped sizes of what a visitor downloads, with HTML and styles. With --check it fails if
// one exceeds its budget. With --figures it prints the sum for each protocol's figure as JSON, which a browser
// test compares with what is really transferred. Each budget is at most 3% above what a release needed.
//
//     tools/size.mjs [--check | --figures]
import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { CHUNKS_OF, WITH_LOGS } from "./build/protocol-chunks.mjs";

/** The chunks of a story's first picture, which has no need of the protocol's words. */
const beforeWords = ([protocol, stories]) => [protocol, stories];
/** What is opened, the chunks that it asks for, and its budget in bytes. */
const VISITS = [
  ["a figure before its first picture", beforeWords(CHUNKS_OF.paxos), 371_500],
  ["a figure that is only watched", [...CHUNKS_OF.paxos, "viewing"], 675_400],
  ["a figure once its reader edits", [...CHUNKS_OF.paxos, "viewing", "editing"]],
  ["the page with what stands around its first picture", [...CHUNKS_OF.paxos, "full_page"], 475_000],
  ["the front page before its picture plays", [...beforeWords(CHUNKS_OF.backup), "start"], 466_800],
  ["the README's link before its first picture", ["commit", "links"], 440_800],
  ["a Raft story before its first picture", [...beforeWords(CHUNKS_OF.raft), "logs"], 511_900],
];
/** The stories whose figures are measured while they are only watched. */
const FIGURES = [
  "paxos.crash", "commit.blocked", "ring.join", "register.first", "backup.failover", "raft.figure8", "pbft.first",
  "swim.first", "disks.first", "own.kafka",
];
const HEAVIEST_FIGURE_MAX = 1_043_300;
const SHARED_RUN_MAX = 594_800;
const INTERPRETER_MAX = 71_200;
/** No picture waits for the font, so it is in no other sum. */
const FONT_MAX = 23_100;
const FIRST_DOWNLOAD = /^(page|boot|styles)-|\.html$/;
const kb = (bytes) => `${(bytes / 1000).toFixed(1)} KB`.padStart(10);

const DIST = process.env.SPLITBRAIN_DIST ?? "dist";
const say = process.argv.includes("--figures") ? () => {} : console.log;

const sizes = new Map();
for (const file of readdirSync(DIST).filter((name) => /\.(wasm|js|css|html|woff2)$/.test(name))) {
  const bytes = readFileSync(`${DIST}/${file}`);
  sizes.set(file, gzipSync(bytes, { level: 9 }).length);
  say(`${kb(bytes.length)} raw ${kb(sizes.get(file))} gzip  dist/${file}`);
}
const links = readFileSync(`${DIST}/index.html`, "utf8").matchAll(/href="\.\/([^"]+)" data-chunk="(\w+)" data-needs="([^"]*)"/g);
const chunks = new Map([...links].map(([, file, name, needs]) => [name, { file, needs: needs.split(" ").filter(Boolean) }]));
const filesOf = (name) => [name, ...chunks.get(name).needs].map((name) => chunks.get(name).file);
const logsOf = (protocol) => (WITH_LOGS.includes(protocol) ? ["logs"] : []);
const first = [...sizes.keys()].filter((file) => FIRST_DOWNLOAD.test(file));

for (const [what, names, budget] of VISITS) report(what, [...first, ...names.flatMap(filesOf)], budget);
const watched = (protocol) => [...first, ...[...CHUNKS_OF[protocol], ...logsOf(protocol), "viewing"].flatMap(filesOf)];
const figures = FIGURES.map((story) => [story, watched(story.split(".")[0])]);
const [heaviest, itsFiles] = figures.reduce((most, figure) => (sum(figure[1]) > sum(most[1]) ? figure : most));
report(`the heaviest protocol's figure (${heaviest}), only watched`, itsFiles, HEAVIEST_FIGURE_MAX);
if (process.argv.includes("--figures")) console.log(JSON.stringify(Object.fromEntries(figures.map(([story, files]) => [story, sum(files)]))));
const builtIn = Object.entries(CHUNKS_OF).filter(([protocol]) => protocol !== "own");
const shared = builtIn.map(([protocol, [chunk]]) => [protocol, [...first, ...[chunk, "links", ...logsOf(protocol)].flatMap(filesOf)]]);
const [protocol, sharedFiles] = shared.reduce((most, visit) => (sum(visit[1]) > sum(most[1]) ? visit : most));
report(`a shared run of the heaviest built-in protocol (${protocol}) before its first picture`, sharedFiles, SHARED_RUN_MAX);
report("the interpreter of scripts", filesOf("interpreter"), INTERPRETER_MAX);
report("the font", [...sizes.keys()].filter((file) => file.endsWith(".woff2")), FONT_MAX);
report("all that can be fetched", sizes.keys());

function sum(files) {
  return [...new Set(files)].reduce((sum, file) => sum + sizes.get(file), 0);
}

function report(what, files, budget) {
  const size = sum(files);
  say(`${kb(size)} for ${what}${budget ? `, budget ${kb(budget).trim()}` : ""}`);
  if (process.argv.includes("--check") && (size === 0 || size > budget)) {
    console.error(`error: ${what} ${size ? "exceeds its budget" : "is missing from dist"}`);
    process.exitCode = 1;
  }
}

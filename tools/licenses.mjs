#!/usr/bin/env node
// Adds our licences, NOTICE, and the licences of the linked libraries and the font to a package: as files to a folder,
// or as a comment to an HTML file. Every package contains the page; with a target, it also contains the native program.
//
//     tools/licenses.mjs FOLDER|FILE.html [TARGET]
import { execFileSync } from "node:child_process";
import { appendFileSync, readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { installEditor } from "./lib/editor-packages.mjs";

/**
 * @typedef {{ name: string, license: string | null, authors: string[], texts: string[] }} Component
 * @typedef {{ id: string, name: string, version: string, license: string | null, license_file: string | null,
 *   authors: string[], manifest_path: string }} Crate
 */

const OWN = ["LICENSE-APACHE", "LICENSE-MIT", "NOTICE"];
const RULE = "=".repeat(80);

/** @param {string} file */
const read = (file) => readFileSync(file, "utf8").replaceAll("\r\n", "\n");

/** @param {string[]} args */
const cargo = (...args) =>
  execFileSync("cargo", [...args, "--locked", "--quiet", "--color=never"], { encoding: "utf8", maxBuffer: Infinity });

/**
 * Returns the files at a path, which is a file or a folder.
 * @param {string} path
 * @returns {string[]}
 */
const filesAt = (path) =>
  statSync(path).isDirectory() ? readdirSync(path).sort().flatMap((name) => filesAt(join(path, name))) : [path];

/**
 * Returns the crates from outside the workspace that are linked into one of its packages.
 * @param {string} member
 * @param {string} target
 * @param {string[]} flags Further arguments for Cargo, such as features.
 * @returns {Component[]}
 */
function linked(member, target, ...flags) {
  // The graph of `cargo metadata` has the features of all members together, and so too many crates.
  const build = ["--package", member, "--target", target, ...flags];
  const tree = cargo("tree", ...build, "--edges=normal,no-proc-macro", "--prefix=none");
  const names = new Set(tree.split("\n").map((line) => line.split(" ", 2).join(" ")));
  /** @type {{ packages: Crate[], workspace_members: string[] }} */
  const metadata = JSON.parse(cargo("metadata", "--format-version=1", "--all-features", "--filter-platform", target));
  return metadata.packages
    .filter(({ id, name, version }) => names.has(`${name} v${version}`) && !metadata.workspace_members.includes(id))
    .map(({ name, version, license, license_file, authors, manifest_path }) => {
      const folder = dirname(manifest_path);
      const found = readdirSync(folder).filter((file) => /^((un)?licen[cs]e|copying|copyright|notice)/i.test(file));
      const files = [...found.sort(), ...(license_file ? [license_file] : [])].flatMap((file) => filesAt(join(folder, file)));
      return { name: `${name} ${version}`, license, authors, texts: files.map(read) };
    });
}

/**
 * Returns the npm packages that are bundled into the code editor.
 * @returns {Component[]}
 */
function bundled() {
  const folder = installEditor();
  /** @type {Record<string, { version: string, license: string }>} */
  const packages = JSON.parse(read(join(folder, "package-lock.json"))).packages;
  return Object.entries(packages)
    .filter(([path]) => path && !path.includes("esbuild"))
    .map(([path, { version, license }]) => {
      const name = `${path.replace("node_modules/", "")} ${version}`;
      return { name, license, authors: [], texts: [read(join(folder, path, "LICENSE"))] };
    });
}

/**
 * Returns the standard text of a licence, for a component that is published without its own.
 * @param {Component} component
 */
function standardText({ name, license, authors }) {
  const choices = license?.split(/ OR | ?\/ ?/) ?? [];
  if (!license?.includes(" AND ")) {
    // The exception only waives conditions of the license.
    if (choices.some((choice) => /^Apache-2\.0( WITH LLVM-exception)?$/.test(choice))) return read("LICENSE-APACHE");
    const holders = authors.join(", ") || `the authors of ${name}`;
    if (choices.includes("MIT")) return read("LICENSE-MIT").replace(/^Copyright .*/m, () => `Copyright (c) ${holders}`);
  }
  throw new Error(`${name} comes without a licence file, and there is no standard text here for "${license}"`);
}

/**
 * Returns each distinct licence text once, under the components that it covers.
 * @param {Component[]} components
 */
function report(components) {
  /** @type {Map<string, Set<string>>} */
  const covered = new Map();
  for (const component of components) {
    const { name, license, texts } = component;
    for (const text of texts.length ? texts : [standardText(component)]) {
      covered.set(text, (covered.get(text) ?? new Set()).add(license ? `${name} (${license})` : name));
    }
  }
  const sections = [...covered].map(([text, names]) => `${RULE}\n${[...names].join("\n")}\n${RULE}\n\n${text.trimEnd()}\n`);
  return ["Splitbrain is linked with the components below. Each list is followed by a licence of theirs.\n", ...sections].join("\n");
}

const [, , destination, target] = process.argv;
if (!destination) throw new Error("usage: tools/licenses.mjs FOLDER|FILE.html [TARGET]");
/** @type {Component[]} */
const components = [
  { name: "The Rust standard library", license: "MIT OR Apache-2.0", authors: [], texts: [] },
  // The example's modules contain it. Their crates are among those of the worker.
  { name: "wasi-libc", license: "Apache-2.0 WITH LLVM-exception OR Apache-2.0 OR MIT", authors: [], texts: [] },
  { name: "The font Inter", license: "OFL-1.1", authors: [], texts: [read("www/fonts/LICENSE.txt")] },
  // The renderer is among its crates.
  ...linked("splitbrain-web", "wasm32-unknown-unknown"),
  ...linked("splitbrain-code-worker", "wasm32-unknown-unknown"),
  ...bundled(),
  ...(target ? linked("splitbrain", target, "--features=wasmtime") : []),
];
if (target?.endsWith("-musl")) {
  components.push({ name: "musl", license: "MIT", authors: ["Rich Felker, et al."], texts: [] });
}
const files = [...OWN.map((name) => [name, read(name)]), ["THIRD-PARTY-LICENSES.txt", report(components)]];
if (statSync(destination).isDirectory()) {
  for (const [name, text] of files) writeFileSync(join(destination, name), text);
} else {
  const text = files.map(([name, text]) => `${name}\n\n${text}`).join("\n\n");
  // Either of these would end the comment.
  appendFileSync(destination, `\n<!--\n${text.replace(/(--!?)>/g, "$1 >")}-->\n`);
}

#!/usr/bin/env node
// Merges the style sheets in dist/ into one, in the order in which the page links them. One file
// takes one request, and compresses better than its parts.
import { createHash } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const SITE = process.env.TRUNK_BUILD_DIST ?? "dist";
const INDEX = join(SITE, "index.html");
const LINK = /<link href="?\.\/([^" >]+)"? rel=stylesheet>/g;

const html = readFileSync(INDEX, "utf8");
const links = [...html.matchAll(LINK)];
if (!links.length) throw new Error(`${INDEX} links no style sheet`);
const files = links.map(([, name]) => join(SITE, name));
const css = files.map((file) => readFileSync(file, "utf8")).join("\n");
const merged = `styles-${createHash("sha256").update(css).digest("hex").slice(0, 16)}.css`;
for (const file of files) rmSync(file);
writeFileSync(join(SITE, merged), css);
const link = `<link href=./${merged} rel=stylesheet>`;
writeFileSync(INDEX, html.replace(LINK, (old) => (old === links[0][0] ? link : "")));

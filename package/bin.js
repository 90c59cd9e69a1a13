#!/usr/bin/env node
// The command `render` of the native program, without Rust.
import { existsSync, fstatSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { parseArgs } from "node:util";
import { decode, renderAll } from "./plugins/renderer.mjs";
import { scriptOf } from "./plugins/steps.mjs";

const USAGE = `Draw a run, or the plot of an experiment, as an SVG image

Usage: splitbrain render [OPTIONS] <SCENARIO>

SCENARIO is a name such as paxos.duel, a quoted link, a scenario file, a script, a saved SVG or a
trace; - reads standard input. A script or scenario file takes a link's keys: 'lease.sb?use=120'.

Options:
      --view <VIEW>            player, cluster, spacetime, ring, cdf, line or heatmap
      --animate                Draw the player as an SVG that plays by itself
      --at <TIME>              The time to draw: 400 (milliseconds), 1500us, 20ms or 3s
      --from <TIME>            Where the timeline starts
      --axis <AXIS>            The timeline as rows, or in proportion to time: rows or time
      --show <PARTS>           What the timeline hides by default, such as heartbeats
      --statistic <STATISTIC>  What an experiment's line plot or heat map shows, such as p99
      --width <PIXELS>         The width of the image
      --height <PIXELS>        The height of the player
      --theme <THEME>          light, dark or contrast; both writes FILE.svg and FILE-dark.svg
      --lang <LANG>            en or zh
  -o, --output <FILE>          Write the SVG to this file; - is standard output, the default
  -h, --help                   Print help
  -V, --version                Print version

The native program has the other commands, and the options for reading traces.`;

const TEXT = /** @type {const} */ ({ type: "string" });
const OPTIONS = /** @type {const} */ ({
  view: TEXT,
  animate: { type: "boolean" },
  at: TEXT,
  to: TEXT,
  from: TEXT,
  axis: TEXT,
  show: { type: "string", multiple: true },
  statistic: TEXT,
  width: TEXT,
  height: TEXT,
  theme: TEXT,
  lang: TEXT,
  output: { type: "string", short: "o" },
  help: { type: "boolean", short: "h" },
  version: { type: "boolean", short: "V" },
});

/** @type {import("node:fs").BigIntStats[]} */
const inputs = [];

/**
 * Reads a file or a descriptor, and keeps any output from replacing it.
 * @param {string | number} file
 */
function readInput(file) {
  const bytes = readFileSync(file);
  inputs.push(typeof file === "number" ? fstatSync(file, { bigint: true }) : statSync(file, { bigint: true }));
  return bytes;
}

/** @param {string} file */
function isInput(file) {
  const output = statSync(file, { bigint: true, throwIfNoEntry: false });
  return output?.isFile() && inputs.some(({ dev, ino }) => dev === output.dev && ino === output.ino);
}

/**
 * Returns the text that an argument stands for, and the name of its file with any keys.
 * @param {string} argument
 */
function read(argument) {
  const hasKeys = /^(-|[^?]*\.(json|sb|scenario))\?/.test(argument) && !argument.includes("://") && !existsSync(argument);
  const file = hasKeys ? argument.split("?")[0] : argument;
  const isFile = (existsSync(file) && !statSync(file).isDirectory()) || /\.(json|sb|scenario)$/.test(file);
  if (file !== "-" && !isFile) return { input: argument };
  const name = (isFile ? basename(file) : "") + argument.slice(file.length);
  const input = decode(readInput(isFile ? file : 0), isFile ? file : "standard input");
  const script = scriptOf(input, file);
  return { input, name, script: script && decode(readInput(script), script) };
}

/**
 * Returns each theme to draw, with its file.
 * @param {string | undefined} theme
 * @param {string | undefined} output
 */
function targets(theme, output) {
  const format = output?.match(/\.(a?png|jpe?g|gif|webp|avif|bmp|tiff?|pdf|eps|mp4)$/i)?.[1];
  if (format) {
    const advice = /gif|apng|mp4/i.test(format)
      ? "for an animation, use --animate, or open the run in the page and click Share > Image > GIF"
      : "name a .svg file and convert it";
    throw new Error(`render writes only SVG, not ${format.toUpperCase()}; ${advice}`);
  }
  if (theme !== "both") return [{ theme, file: output === "-" ? undefined : output }];
  if (!output?.endsWith(".svg")) throw new Error("--theme both needs -o with a file name that ends in .svg");
  return [{ theme: "light", file: output }, { theme: "dark", file: output.replace(/\.svg$/, "-dark.svg") }];
}

function main() {
  const { values, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  const { help, version, output, theme, to, show, ...options } = values;
  if (help) return console.log(USAGE);
  if (version) return console.log(`splitbrain ${JSON.parse(readFileSync(new URL("package.json", import.meta.url), "utf8")).version}`);
  if (positionals[0] !== "render" || positionals.length !== 2) throw new Error(`expected render and a scenario\n\n${USAGE}`);
  const wanted = targets(theme, output);
  const common = { at: to, ...options, show: show?.flatMap((parts) => parts.split(",")) };
  const { pictures, warnings, notes } = renderAll({ ...read(positionals[1]), pictures: wanted.map(({ theme }) => ({ ...common, theme })) });
  if (!pictures.length) throw new Error("this link opens in the page, but has no picture");
  const replaced = wanted.find(({ file }) => file && isInput(file));
  if (replaced) throw new Error(`${replaced.file} is an input, and the output would replace it; name another file`);
  wanted.forEach(({ file }, index) => (file ? writeFileSync(file, pictures[index].svg) : process.stdout.write(pictures[index].svg)));
  for (const warning of [...warnings, ...notes]) console.error(`warning: ${warning}`);
}

// The reader of the output, such as `head`, may close it.
process.stdout.on("error", (/** @type {NodeJS.ErrnoException} */ error) => {
  if (error.code !== "EPIPE") throw error;
});
try {
  main();
} catch (error) {
  console.error(`error: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 1;
}

// Puts an image into each <split-brain> of a page, at build time. Same rules as in splitbrain_images.py.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { OPTIONS, escaped, figure, linkParts, namedFile } from "./figure.mjs";
import { decode, hasRenderer, renderAll } from "./renderer.mjs";
import { isWritten, linesWith, scriptOf, subjectOf, titleOf } from "./steps.mjs";

/**
 * @typedef {object} Page What a plugin knows of the page that it is working on.
 * @property {string} site The address of Splitbrain's page.
 * @property {string} lang
 * @property {(name: string, svg: string) => string} store Keeps an image, and returns its address.
 * @property {(run: string | import("./steps.mjs").Step, message: string, isBroken: boolean) => void} report
 * @property {(name: string) => string} locate Returns the path of a file that a block names.
 * @property {(text: string) => string} [literal] Keeps the generator from reading a caption.
 * @property {(name: string, address: string) => string} [attribute] Writes an attribute with an address.
 */

/** The widths of the images: for a column of text, and for a phone. */
const WIDE = 720;
const NARROW = 360;
const ON_PHONES = "(max-width: 520px)";
const IN_THE_DARK = "(prefers-color-scheme: dark)";
const ON_PAPER = { media: "print", width: WIDE, theme: "light", paper: true };

const ATTRIBUTE = /([^\s"'<>/=]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'>]+)))?/g;
/** A comment, or an opening tag with its attributes, the end of its line, and its content. */
const ELEMENT = /<!--.*?-->|(<split-brain((?:\s(?:"[^"]*"|'[^']*'|[^"'>])*)?)(?<!\/)>)([ \t]*\r?\n)?(?=(.*?)<\/split-brain>)/gs;
/** @type {Record<string, string>} */
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/**
 * A generator may read a page several times.
 * @type {Map<string, import("./renderer.mjs").Rendered>}
 */
const rendered = new Map();

/** @param {string} text */
const unescaped = (text) =>
  text.replace(/&(?:#(\d{1,6})|#x([\da-f]{1,5})|(\w+));/gi, (whole, decimal, hex, name) =>
    name ? (ENTITIES[name] ?? whole) : String.fromCodePoint(decimal ? Number(decimal) : Number.parseInt(hex, 16)));

/** @param {string} path */
const readText = (path) => decode(readFileSync(path), basename(path));

/**
 * Opens the text of a file, with the script that it names.
 * @param {string} input
 * @param {string} name The file with its keys.
 * @param {Page} page
 */
function open(input, name, page) {
  const script = scriptOf(input, namedFile(name));
  return renderAll({ input, name, script: script && readText(page.locate(script)), pictures: [] });
}

/**
 * Returns the HTML of a block that is a scenario's text. Readers get the link of its run.
 * @param {string} text
 * @param {string} info
 * @param {Page} page
 */
function scenarioFigure(text, info, page) {
  const report = (/** @type {string} */ problem, /** @type {boolean} */ isBroken) => {
    const [, line = 1, message = problem] = problem.match(/^\.scenario:(\d+): (.*)/s) ?? [];
    page.report({ text, line: Number(line) }, message, isBroken);
  };
  try {
    const { link, warnings } = open(text, ".scenario", page);
    for (const warning of warnings) report(warning, false);
    /** @type {Page["report"]} */
    const ofOption = (_, ...problem) => report(...problem);
    return figure(`#${link}\n${titleOf(text)}`, page.site, `label="${subjectOf(text)}" ${info}`, ofOption, page.literal);
  } catch (error) {
    report(error instanceof Error ? error.message : String(error), true);
    return `<p>${escaped(titleOf(text) || subjectOf(text))}</p>`;
  }
}

/**
 * Returns the HTML of a block, without its image. A file that it names is drawn as its link would be.
 * @param {string} block
 * @param {string} info What follows the language.
 * @param {Page} page
 */
export function figureOf(block, info, page) {
  if (isWritten(block)) return scenarioFigure(block.trim(), info, page);
  const [first, ...rest] = block.trim().split(/\r\n?|\n/);
  const { query, run: name } = linkParts(first);
  const file = namedFile(name);
  if (!file) return figure(block, page.site, info, page.report, page.literal);
  try {
    const input = readText(page.locate(file));
    const { link, warnings } = open(input, name, page);
    if (!link) throw new Error("this is no script and no scenario");
    for (const warning of warnings) page.report(name, warning, false);
    /** @type {Page["report"]} */
    const report = (_, ...problem) => page.report(name, ...problem);
    return figure([`${query}#${link}`, ...rest].join("\n"), page.site, `label="${file}" ${info}`, report, page.literal);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    page.report(name, `the figure does not open: ${why.startsWith(file) ? "" : `${name}: `}${why}`, true);
    return `<p>${escaped(name)}</p>`;
  }
}

/**
 * Returns the HTML with an image in each figure that has none.
 * @param {string} html
 * @param {Page} page
 * @param {(before: string) => boolean} isFigure Decides by the text of the line before the element.
 */
export function withImages(html, page, isFigure = () => true) {
  if (!hasRenderer) return html;
  return html.replace(ELEMENT, (whole, tag, text, lineEnd = "", content, at) => {
    if (!tag || content.includes("data-image") || !isFigure(html.slice(html.lastIndexOf("\n", at) + 1, at))) return whole;
    /** @type {Record<string, string>} */
    const attributes = Object.fromEntries(
      [...text.matchAll(ATTRIBUTE)].map(([, name, double, single, bare]) => [name, unescaped(double ?? single ?? bare ?? "")]),
    );
    // A framework computes these attributes.
    const isDynamic = /\s(:|v-bind)[\w:-]*=|=\s*\{|\s\{\.\.\./.test(text.replace(/"[^"]*"|'[^']*'/g, '""'));
    if (isDynamic || attributes.run === undefined) return whole;
    const image = imageOf(attributes, page, !("poster" in attributes) && !/<img\b|!\[/.test(content));
    // In Markdown, a tag that is alone on its line has to stay so.
    return image ? tag + lineEnd + image + lineEnd : whole;
  });
}

/**
 * Checks a figure, and returns the HTML of its image if it needs and has one.
 * @param {Record<string, string>} attributes
 * @param {Page} page
 * @param {boolean} needsImage
 */
function imageOf(attributes, page, needsImage) {
  const { query, run } = linkParts(attributes.run);
  const options = new URLSearchParams(query);
  for (const [name, value] of Object.entries(attributes).filter(([name]) => Object.hasOwn(OPTIONS, name))) {
    const { type, inLinks } = OPTIONS[name];
    const isValid = Array.isArray(type) ? type.includes(value) : type !== "number" || /^\d+(\.\d+)?$/.test(value);
    if (!isValid) page.report(run, `${name} is "${value}", but expected ${Array.isArray(type) ? type.join(", ") : "a number"}`, false);
    if (inLinks) options.set(name, value);
  }
  const height = Number.parseInt(attributes.height, 10) > 0 ? Math.min(Math.max(Number.parseInt(attributes.height, 10), 120), 20_000) : undefined;
  const lang = (attributes.lang ?? page.lang).startsWith("zh") ? "zh" : "en";
  const themes = ["light", "dark", "contrast"].includes(attributes.theme) ? [attributes.theme] : ["dark", "light"];
  // A browser takes the first that matches, and the last is the `img`.
  const variants = [ON_PAPER, ...[NARROW, WIDE].flatMap((width) => themes.map((theme) => {
    const conditions = [width === NARROW && ON_PHONES, theme !== themes.at(-1) && IN_THE_DARK].filter(Boolean);
    return { media: conditions.length ? ["screen", ...conditions].join(" and ") : "", width, theme, paper: false };
  }))];
  const pictures = variants.map(({ width, theme, paper }) => ({ view: "player", width, height, theme, lang, paper }));
  const request = { input: `?${options}#${run}`, pictures: needsImage ? pictures : [] };
  const key = JSON.stringify(request);
  let result;
  try {
    result = rendered.get(key) ?? renderAll(request);
  } catch (error) {
    page.report(run, `the figure does not open: ${error instanceof Error ? error.message : error}`, true);
    return "";
  }
  rendered.set(key, result);
  for (const warning of result.warnings) page.report(run, warning, false);
  if (!result.pictures.length) return "";

  const [name] = run.split("?");
  const label = attributes.label && attributes.label !== name ? attributes.label : result.title;
  const alt = [label, result.description].filter(Boolean).join(lang === "zh" ? "。" : ". ");
  const { attribute = (name, address) => `${name}="${escaped(address)}"` } = page;
  const tags = result.pictures.map(({ svg, width, height }, index) => {
    const hash = createHash("sha256").update(svg).digest("hex").slice(0, 12);
    const address = page.store(`${name.match(/^[a-z][a-z0-9.]{0,39}/)?.[0] ?? "run"}-${hash}.svg`, svg);
    const size = `width="${width}" height="${height}"`;
    const { media } = variants[index];
    return media
      ? `<source media="${media}" ${attribute("srcset", address)} ${size} />`
      : `<img ${attribute("src", address)} ${size} alt="${escaped(alt)}" />`;
  });
  const start = [...options].filter(([name]) => ["t", "upto", "step", "lookup"].includes(name));
  const link = `${page.site}${start.length ? "?" : ""}${new URLSearchParams(start)}#${run}`;
  // With a target, the routers of generators leave the click to the element.
  return `<a data-image="" href="${escaped(link)}" target="_self"><picture>${tags.join("")}</picture></a>`;
}

/**
 * Returns `FILE:LINE` for each line on which a figure names this run. Generators hand a plugin a page
 * without its front matter and with other files included, so the source is searched.
 * @param {string} file
 * @param {string} source
 * @param {string | import("./steps.mjs").Step} run
 */
export function placesOf(file, source, run) {
  if (typeof run !== "string") {
    const lines = linesWith(source.split(/\r\n?|\n/), run);
    return lines.length ? lines.map((line) => `${file}:${line}`) : [`${file}, line ${run.line} of a scenario`];
  }
  const pattern = run.replace(/[.*+?^${}()|[\]\\]/g, "\\$&").replaceAll("&", "&(?:amp;)?");
  const named = new RegExp(`^[\\s>]*(?:\\S*#)?${pattern}\\s*$|\\brun=["']?(?:[^\\s"']*#)?${pattern}(?:["'\\s>]|$)`);
  const lines = source.split(/\r\n?|\n/).flatMap((line, index) => (run && named.test(line) ? [`${file}:${index + 1}`] : []));
  return lines.length ? lines : [file];
}

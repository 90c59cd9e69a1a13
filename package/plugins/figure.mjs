// What the plugins for VitePress and Docusaurus share: a fenced block as a figure, and the forms of a configuration.
import { readFileSync } from "node:fs";
import { isMarked } from "./steps.mjs";

/** Where the page is in a site that these plugins build. */
export const FOLDER = "splitbrain";

/** The attributes of the element, which are also the options of a fenced block. */
export const OPTIONS = JSON.parse(readFileSync(new URL("options.json", import.meta.url), "utf8"));

/** Escapes what HTML, Markdown, MDX or Vue would read. */
export const escaped = (text) => text.replace(/[&<>"{}[\]*_`~\\|$]/g, (letter) => `&#${letter.charCodeAt()};`);

/** Splits a link into its query, with the question mark, and its run. */
export function linkParts(link) {
  const [, query = "", run] = link.trim().match(/^(?:[^?#]*(\?[^#]*)?#)?(.*)$/s);
  return { query, run };
}

/** An option after the language of a block. Those that begin with `.` or `#` are classes and ids. */
const OPTION = /([.#][^\s{}]+|[\w-]+)(?:=(?:"([^"]*)"|'([^']*)'|([^\s{}]+)))?/g;

/** The language of a figure's block, as a word or as a class in braces. */
const LANGUAGE = /^\s*splitbrain(?![\w-])|(?<=^\s*\{(?:[^}]*\s)?)\.splitbrain(?=[\s}])/;

const MERMAID = new RegExp(LANGUAGE.source.replaceAll("splitbrain", "mermaid"));

/**
 * Returns what follows a fence without the language, or null if the block is no figure.
 * @param {string} info
 * @param {string} block
 */
export function figureInfo(info, block) {
  const language = MERMAID.test(info) && isMarked(block) ? MERMAID : LANGUAGE;
  return language.test(info) ? info.replace(language, "") : null;
}

/** The tag that opens a figure, with the id and the classes among the names of its options. */
function openingTag(names) {
  const marked = (mark) => names.filter((name) => name[0] === mark).map((name) => escaped(name.slice(1)));
  const [id, classes] = [marked("#").at(-1), marked(".").join(" ")];
  return `<figure${id ? ` id="${id}"` : ""}${classes && ` class="${classes}"`}>`;
}

/** The file that the first line of a block names, without its keys. As in crates/extras/renderer/src/open.rs. */
export const namedFile = (run) => run.match(/^[^?]*\.(?:sb|json|scenario|mmd|mermaid)(?=\?|$)/)?.[0];

/**
 * The first line of a block is the link, as the page copies it. The second is the title, and with what
 * follows it is the caption. `site` is the address of the page, and `info` what follows the language, such
 * as `{height=300 autoplay}`. `literal` keeps the generator from reading the caption.
 */
export function figure(block, site, info, report, literal = escaped) {
  const [link, title, ...text] = block.trim().split(/\r\n?|\n/);
  const { query, run } = linkParts(link);
  const given = [...info.matchAll(OPTION)].map(([, name, double, single, bare]) => [name, double ?? single ?? bare ?? ""]);
  const { label, title: caption, ...options } = Object.fromEntries(given);
  let attributes = "";
  for (const [name, value] of Object.entries(options)) {
    if (Object.hasOwn(OPTIONS, name) && name !== "run") attributes += ` ${name}="${escaped(value)}"`;
    else if (!/^[.#]/.test(name)) report(run, `a figure has no option "${name}"`, false);
  }
  const [heading, more] = [title?.trim() || caption, text.join(" ").trim().replace(/\s+/g, " ")];
  // The caption has the title already.
  if (title?.trim() && !("hide" in options) && !query.includes("hide=")) attributes += ' hide="title"';
  const name = title?.trim() || label || caption || run.split("?")[0];
  const address = escaped(`${query}#${run}`);
  // With a target, the routers of generators leave the link alone.
  const anchor = `<a href="${site}${address}" target="_self">${literal(heading || name)}</a>`;
  const opening = `${openingTag(Object.keys(options))}<split-brain run="${address}" label="${escaped(name)}"${attributes}>`;
  if (!heading && !more) return `${opening}${anchor}</split-brain></figure>`;
  return `${opening}</split-brain><figcaption>${anchor}${more && ` <br />${literal(more)}`}</figcaption></figure>`;
}

/** Returns the address of the page in a site whose own address is `base`, with or without a final slash. */
export const siteAt = (base = "/") => `${base.replace(/\/?$/, "/")}${FOLDER}/`;

/** Calls `use` with a value, or once a promise has one. A value that is there gives no promise. */
export const whenReady = (value, use) => (typeof value?.then === "function" ? value.then(use) : use(value));

/** Changes a configuration that is an object, a promise, or a function that returns either, and keeps its form. */
export function changed(config, change) {
  return whenReady(config, (ready) =>
    typeof ready === "function" ? (...args) => whenReady(ready(...args), change) : change(ready));
}

/** A line that opens a fenced block: the marks of the quotes and lists around it, and the fence. */
const OPENING = /^(\ufeff?(?:[ \t>]|(?:[-+*:]|\d{1,9}[.)]|\[\^[^\]]+\]:)[ \t])*)(`{3,}(?=[^`]*$)|~{3,})/;

const columns = (text) => [...text].reduce((column, letter) => column + (letter === "\t" ? 4 - (column % 4) : 1), 0);

/** Returns the lines of the block that opens at `start`, without quote marks, or null if no fence closes it. */
function blockAt(lines, start, prefix, fence) {
  const quotes = prefix.split(">");
  const marks = new RegExp(`^(?:[ \\t]*>){${quotes.length - 1}}`);
  const closing = new RegExp(`^([ \\t]*)${fence}${fence[0]}*\\s*$`);
  // A fence that is indented by four more columns is content.
  const indentMax = columns(quotes.at(-1)) + 3;
  const block = [];
  for (const line of lines.slice(start + 1)) {
    if (!marks.test(line)) break;
    const content = line.replace(marks, "");
    const end = content.match(closing);
    if (end && columns(end[1]) <= indentMax) return block;
    block.push(content);
  }
  return null;
}

/**
 * Returns a page of Markdown with figures in the place of fenced blocks called `splitbrain`, and of marked
 * `mermaid` blocks. Other blocks stay as they are, including examples of ours inside them. `draw` gets the
 * text of a block and what follows its language, and `finish` each stretch between blocks. Same rules as in
 * splitbrain_figure.py.
 */
export function withFigures(markdown, draw, finish) {
  const lines = markdown.split(/(?<=\n|\r(?!\n))/);
  let page = "";
  let prose = "";
  for (let index = 0; index < lines.length; index += 1) {
    const [opening, prefix, fence] = lines[index].match(OPENING) ?? [];
    const block = fence && blockAt(lines, index, prefix, fence);
    if (!block) {
      prose += lines[index];
      continue;
    }
    const last = index + block.length + 1;
    page += finish(prose);
    const info = figureInfo(lines[index].slice(opening.length), block.join(""));
    if (info !== null) {
      // A block of HTML reaches from one blank line to the next.
      const [ending] = lines[index].match(/[\r\n]*$/);
      const blank = prefix.replace(/[^>\s]/g, " ").trimEnd() + ending;
      const isText = (line = "") => /[^>\s]/.test(line);
      if (isText(lines[index - 1]) && !isText(prefix)) page += blank;
      page += prefix + draw(block.join(""), info) + lines[last].match(/[\r\n]*$/)[0];
      if (isText(lines[last + 1])) page += blank;
    } else {
      page += lines.slice(index, last + 1).join("");
    }
    prose = "";
    index = last;
  }
  return page + finish(prose);
}

/** Whether Markdown takes a tag for an element after this beginning of its line, and not for code. */
export const beginsLine = (before) => /^ {0,3}(<(div|figure)[^>]*>\s*)?$/.test(before);

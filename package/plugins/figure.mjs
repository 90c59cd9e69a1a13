// What the plugins for VitePress and Docusaurus share: a fenced block as a figure, and the forms of a configuration.

/** Where the page is in a site that these plugins build. */
export const FOLDER = "splitbrain";

/** Escapes what HTML, Markdown, MDX or Vue would read. */
const escaped = (text) => text.replace(/[&<>"{}[\]*_`~\\]/g, (letter) => `&#${letter.charCodeAt()};`);

/**
 * The first line of a block is the link, as the page copies it, and the second the title. What
 * follows is read where no script runs. `site` is the address of the page.
 */
export function figure(block, site) {
  const [link, title, ...text] = block.trim().split(/\r\n?|\n/);
  const [, query = "", run] = link.trim().match(/^(?:[^?#]*(\?[^#]*)?#)?(.*)$/);
  const [address, words] = [escaped(`${query}#${run}`), escaped(title?.trim() || run.split("?")[0])];
  const more = text.length ? ` ${escaped(text.join(" ").trim().replace(/\s+/g, " "))}` : "";
  return `<split-brain run="${address}" label="${words}"><a href="${site}${address}">${words}</a>${more}</split-brain>`;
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

/** A line that opens a fenced block: the marks of the quotes and lists around it, the fence, and the language. */
const OPENING = /^(\ufeff?(?:[ \t>]|(?:[-+*:]|\d{1,9}[.)]|\[\^[^\]]+\]:)[ \t])*)(`{3,}(?=[^`]*$)|~{3,})[ \t]*([\w-]*)/;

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
 * Returns a page of Markdown with figures in the place of fenced blocks called `splitbrain`. Other blocks
 * stay as they are, including examples of ours inside them. Same rules as in splitbrain_figure.py.
 */
export function withFigures(markdown, site) {
  const lines = markdown.split(/(?<=\n|\r(?!\n))/);
  let page = "";
  for (let index = 0; index < lines.length; ) {
    const [, prefix, fence, language] = lines[index].match(OPENING) ?? [];
    const block = fence && blockAt(lines, index, prefix, fence);
    const last = block ? index + block.length + 1 : index;
    page += block && language === "splitbrain"
      ? prefix + figure(block.join(""), site) + lines[last].match(/[\r\n]*$/)[0]
      : lines.slice(index, last + 1).join("");
    index = last + 1;
  }
  return page;
}

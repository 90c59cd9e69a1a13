// A loader that changes nothing. It tells Docusaurus's bundler which files the blocks of a page name, so that
// the page is built again when one of them is edited.
import { dirname, resolve } from "node:path";
import { linkParts, namedFile, withFigures } from "./figure.mjs";

/**
 * @this {{ resourcePath: string, addDependency(file: string): void }}
 * @param {string} markdown
 */
export default function watchFiles(markdown) {
  const watch = (/** @type {string} */ block) => {
    const { run } = linkParts(block.trim().split(/\r\n?|\n/)[0]);
    const file = namedFile(run);
    if (file) this.addDependency(resolve(dirname(this.resourcePath), file));
    return "";
  };
  withFigures(markdown, watch, () => "");
  return markdown;
}

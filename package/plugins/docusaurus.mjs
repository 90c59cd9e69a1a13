// Figures in a site of Docusaurus: in docusaurus.config.js, `export default withSplitbrain({ … })`.
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { FOLDER, beginsLine, changed, escaped, siteAt, withFigures } from "./figure.mjs";
import { figureOf, placesOf, withImages } from "./images.mjs";
import { hasRenderer } from "./renderer.mjs";

/** Docusaurus copies what is in this folder, which is the page alone. */
const STATIC = fileURLToPath(new URL("../..", import.meta.url)).replace(/[\\/]$/, "");
/** A page that the bundler has cached is not read again, so its images are kept beside that cache. */
const CACHE = resolve("node_modules/.cache/splitbrain");
const IMAGES = join(CACHE, FOLDER, "figures");
const LOADER = fileURLToPath(new URL("docusaurus-loader.mjs", import.meta.url));

export function withSplitbrain(config) {
  return changed(config, withPlugin);
}

function withPlugin(config) {
  // Docusaurus adds the first slash, too.
  let site = siteAt(config.baseUrl?.replace(/^\/?/, "/"));
  /** Docusaurus tells a plugin the address of the site that it builds, which depends on the locale and on the command. */
  function splitbrain({ baseUrl }) {
    site = siteAt(baseUrl);
    const headTags = [
      { tagName: "link", attributes: { rel: "stylesheet", href: `${site}embed.css` } },
      { tagName: "script", attributes: { src: `${site}embed.js`, async: true } },
    ];
    // The address is part of the key under which the bundler caches a page. With a `test`, Docusaurus would take the rule for a content plugin's.
    const rule = { resource: /\.mdx?$/, enforce: "pre", use: `${LOADER}?site=${site}` };
    // A page of the site at the same address would be written over Splitbrain's.
    const postBuild = ({ routesPaths, siteConfig }) => {
      const route = routesPaths.find((path) => path.replace(/\/?$/, "/") === site);
      if (route && siteConfig.trailingSlash !== false) throw new Error(`Splitbrain's page goes to ${FOLDER}/index.html, where the site has its own page ${route}; rename or move that page`);
    };
    return { name: "splitbrain", postBuild, injectHtmlTags: () => ({ headTags }), configureWebpack: () => ({ module: { rules: [rule] } }) };
  }
  const staticDirectories = [...(config.staticDirectories ?? ["static"]), STATIC];
  if (hasRenderer) {
    // Docusaurus skips a static folder that is empty when the build begins.
    mkdirSync(IMAGES, { recursive: true });
    writeFileSync(join(IMAGES, "README.txt"), "Images of figures, rendered when the site was built.\n");
    staticDirectories.push(CACHE);
  }
  return {
    ...config,
    staticDirectories,
    plugins: [...(config.plugins ?? []), splitbrain],
    markdown: {
      ...config.markdown,
      preprocessor(file) {
        const fileContent = config.markdown?.preprocessor?.(file) ?? file.fileContent;
        return withImagesOf(file, fileContent, site, config);
      },
    },
  };
}

function withImagesOf({ filePath, fileContent: source }, markdown, site, { i18n, onBrokenLinks = "throw" }) {
  const lang = process.env.DOCUSAURUS_CURRENT_LOCALE?.replace("undefined", "") || i18n?.defaultLocale || "en";
  const broken = new Set();
  const page = {
    site,
    lang,
    store(name, svg) {
      writeFileSync(join(IMAGES, name), svg);
      return `${site}figures/${name}`;
    },
    locate: (name) => resolve(dirname(filePath ?? "."), name),
    // Emojis, directives and bare addresses are looked for in the text after its entities are read.
    literal: (text) => escaped(text).replace(/[:@]|(?<=www)\./gi, "<span>$&</span>"),
    report(run, message, isBroken) {
      for (const place of placesOf(relative(".", filePath ?? "."), source, run)) {
        if (isBroken) broken.add(`${place}: ${message}`);
        else console.warn(`[WARNING] ${place}: ${message}`);
      }
    },
    // JSX has its own spelling, which HTML reads too.
    attribute: (name, address) => `${name.replace("srcset", "srcSet")}="${escaped(address)}"`,
  };
  const finish = (text) => withImages(text, page, beginsLine);
  const drawn = withFigures(markdown, (block, info) => finish(figureOf(block, info, page)), finish);
  const problems = [...broken].join("\n");
  // As with links, only a build fails.
  if (problems && onBrokenLinks === "throw" && process.env.NODE_ENV === "production") throw new Error(problems);
  if (problems && onBrokenLinks !== "ignore") console.warn(`[WARNING] ${problems}`);
  return drawn;
}

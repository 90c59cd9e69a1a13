// Figures in a site of Docusaurus: in docusaurus.config.js, `export default withSplitbrain({ … })`.
import { fileURLToPath } from "node:url";
import { changed, siteAt, withFigures } from "./figure.mjs";

/** Docusaurus copies what is in this folder, which is the page alone. */
const STATIC = fileURLToPath(new URL("../..", import.meta.url)).replace(/[\\/]$/, "");

export function withSplitbrain(config) {
  return changed(config, withPlugin);
}

function withPlugin(config) {
  // Docusaurus adds the first slash, too.
  const site = siteAt(config.baseUrl?.replace(/^\/?/, "/"));
  return {
    ...config,
    staticDirectories: [...(config.staticDirectories ?? ["static"]), STATIC],
    scripts: [...(config.scripts ?? []), { src: `${site}embed.js`, async: true }],
    markdown: {
      ...config.markdown,
      preprocessor(file) {
        const fileContent = config.markdown?.preprocessor?.(file) ?? file.fileContent;
        return withFigures(fileContent, site);
      },
    },
  };
}

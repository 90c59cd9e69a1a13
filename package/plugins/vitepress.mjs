// Figures in a site of VitePress: in .vitepress/config.mjs, `export default withSplitbrain({ … })`.
import { cp, readFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { FOLDER, changed, figure, siteAt, whenReady } from "./figure.mjs";

const PAGE = fileURLToPath(new URL("..", import.meta.url));
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml", ".wasm": "application/wasm" };

export function withSplitbrain(config = {}) {
  return changed(config, (own) => whenReady(lineage(own), withPlugin));
}

/** Returns a configuration and those that it `extends`, nearest first, or a promise of them. */
function lineage(source) {
  if (!source) return [];
  return whenReady(typeof source === "function" ? source() : source, (config) =>
    whenReady(lineage(config.extends), (bases) => [bases.length ? { ...config, extends: bases[0] } : config, ...bases]));
}

function withPlugin(configs) {
  const [config] = configs;
  // VitePress joins the lists of all of them, but takes a string or a function from the nearest one.
  const nearest = (setting) => configs.map(setting).find((value) => value != null);
  const site = siteAt(nearest(({ base }) => base));
  const { template } = config.vue ?? {};
  const isOwnElement = nearest(({ vue }) => vue?.template?.compilerOptions?.isCustomElement);
  const isCustomElement = (tag) => tag === "split-brain" || isOwnElement?.(tag);
  return {
    ...config,
    head: [...(config.head ?? []), ["script", { src: `${site}embed.js`, async: "" }]],
    markdown: {
      ...config.markdown,
      config(md) {
        // VitePress 1 does not wait for this hook, so the rule is added before anything is awaited.
        const configured = nearest(({ markdown }) => markdown?.config)?.(md);
        const { fence } = md.renderer.rules;
        md.renderer.rules.fence = (tokens, index, ...rest) => {
          const { info, content } = tokens[index];
          return /^\s*splitbrain(?![\w-])/.test(info) ? figure(content, site) : fence(tokens, index, ...rest);
        };
        return configured;
      },
    },
    vue: { ...config.vue, template: { ...template, compilerOptions: { ...template?.compilerOptions, isCustomElement } } },
    vite: { ...config.vite, plugins: [...(config.vite?.plugins ?? []), { name: "splitbrain", configureServer: serve(site) }] },
    async buildEnd(built) {
      await nearest(({ buildEnd }) => buildEnd)?.(built);
      await cp(PAGE, join(built.outDir, FOLDER), { recursive: true });
    },
  };
}

/** Serves the page while the site is being written. */
function serve(site) {
  const answer = async (request, response, next) => {
    const path = new URL(request.url, "http://localhost").pathname.replace(/\/$/, "/index.html");
    const body = await readFile(join(PAGE, path)).catch(() => null);
    if (!body) return next();
    response.setHeader("content-type", TYPES[extname(path)] ?? "application/octet-stream");
    response.end(body);
  };
  return (server) => void server.middlewares.use(site, answer);
}

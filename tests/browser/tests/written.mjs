// A Mermaid diagram in the page and in the element. `mermaid.mjs` compares its grammar with Mermaid's.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { axe, button, noOverflow, open, shareAs } from "../acts.mjs";
import { becomes, write } from "../editor-acts.mjs";
import { BASE } from "../server.mjs";
import { hand } from "./history.mjs";

const FAILOVER = readFileSync(new URL("../../inputs/failover.mmd", import.meta.url), "utf8");
const address = (text) => `input=${encodeURIComponent(text)}`;
const shows = (tab, words) => tab.until(words, (words) => document.querySelector(".written")?.textContent.includes(words), words);

export default [
  {
    name: "written: a diagram is edited, has both views, and comes back after a reload",
    async run(tab) {
      await open(tab, address(FAILOVER));
      await shows(tab, "crashes before it ships");
      await write(tab, "no rows", "nothing <b>");
      await shows(tab, "nothing <b>");
      await axe(tab);
      await tab.page.reload();
      await becomes(tab, FAILOVER.replace("no rows", "nothing <b>"));
      await tab.click(`.views >> ${button("Cluster")}`);
      await shows(tab, "Replica → Shop: nothing <b>");
      await axe(tab);

      await tab.evaluate(() => {
        URL.createObjectURL = (blob) => ((window.saved = blob), "#");
        HTMLAnchorElement.prototype.click = () => {};
      });
      await shareAs(tab, "Image");
      await tab.click(button("Timeline, GIF"));
      await tab.until("the file", () => window.saved?.size > 10_000);
    },
  },
  {
    name: "written: a diagram that no link can hold survives a reload, or the browser asks first",
    tab: { shared: false },
    async run(tab) {
      const noise = createHash("shake256", { outputLength: 70_000 }).digest("base64");
      await open(tab, "paxos.crash");
      await hand(tab, `sequenceDiagram\nA->>B: hello\n%% ${noise}`, "long.mmd");
      await shows(tab, "hello");
      await write(tab, "hello", "goodbye");
      await tab.page.reload();
      await shows(tab, "goodbye");
      await tab.click(`.editor >> ${button("Undo")}`);
      await shows(tab, "hello");

      await tab.evaluate(() => void (Storage.prototype.setItem = () => { throw new Error("full"); }));
      await write(tab, "hello", "unsaved");
      await shows(tab, "unsaved");
      assert.match(await tab.text(".banner"), /Your work is not saved/);
      const asked = tab.page.waitForEvent("dialog");
      await tab.evaluate(() => void setTimeout(() => location.reload()));
      await (await asked).dismiss();
      await shows(tab, "unsaved");
    },
  },
  {
    name: "written: a phone scrolls only a diagram with too many lanes",
    tab: { width: 360, height: 640 },
    async run(tab) {
      const wide = `sequenceDiagram\n${Array.from({ length: 20 }, (_, nth) => `Server${nth}->>Server0: hello`).join("\n")}`;
      for (const [text, scrolls] of [[FAILOVER, false], [wide, true]]) {
        await open(tab, address(text));
        await shows(tab, "not simulated");
        await noOverflow(tab, "the page");
        await tab.until("its width", (scrolls) => {
          const { scrollWidth, clientWidth } = document.querySelector(".sequence");
          return scrollWidth > clientWidth === scrolls;
        }, scrolls);
      }
    },
  },
  {
    name: "written: the element draws its text as a timeline that is as high as its rows",
    async run(tab) {
      await tab.goto("/blank.html");
      await tab.evaluate(([text, src]) => {
        document.body.append(Object.assign(document.createElement("split-brain"), { textContent: text }));
        document.head.append(Object.assign(document.createElement("script"), { src }));
      }, [FAILOVER, `${BASE}embed.js`]);
      await tab.until("all rows", () => {
        const page = document.querySelector("split-brain").shadowRoot?.querySelector("iframe")?.contentDocument;
        const rows = page?.querySelector(".scroller");
        return rows?.textContent.includes("no rows") && rows.scrollHeight <= rows.clientHeight;
      });
    },
  },
];

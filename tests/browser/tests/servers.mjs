// The view "Your servers": what needs real fields, the address bar and its chunk.
import assert from "node:assert/strict";
import { axe, noOverflow } from "../acts.mjs";
import { BASE } from "../server.mjs";
import { hand } from "./history.mjs";

const says = (tab, words) =>
  tab.until(words, (words) => document.querySelector(".servers-answer[aria-busy=false]")?.textContent.includes(words), words);

export default [
  {
    name: "servers: a list that is pasted on the ring is answered as it is edited, survives a reload, and its link opens",
    async run(tab) {
      await tab.goto(`${BASE}#ring`);
      await tab.find("a[href='#servers']");
      await hand(tab, "10.0.0.1:80\n10.0.0.2:80");
      await says(tab, "Both lists are the same");
      await tab.click("#servers-after", [0.5, 0.8]);
      for (const key of ["Enter", ..."c:80#new"]) await tab.press(key);
      await says(tab, "33.3 %");
      await axe(tab);
      await noOverflow(tab, "your servers");
      assert.equal(await tab.evaluate(() => location.hash), "#servers");
      await tab.page.reload();
      await says(tab, "33.3 %");
      assert.match(await tab.evaluate(() => document.querySelector("#servers-after").value), /#new$/);
      await tab.goto(`${BASE}?lang=zh${await tab.evaluate(() => new URL(document.querySelector(".copyable textarea").value).hash)}`);
      await says(tab, "33.3 %");
      assert.equal(await tab.evaluate(() => document.querySelector("#servers-after").value), "10.0.0.1:80\n10.0.0.2:80\nc:80\n");
    },
  },
  {
    name: "servers: one list of the user removes the example, and a button copies it",
    async run(tab) {
      await tab.goto(`${BASE}#servers`);
      await says(tab, "with h(x) mod n");
      await tab.page.fill("#servers-before", "a:80\nb:80");
      await says(tab, "Paste the other list too");
      await tab.click("role=button|~Copy other list");
      await says(tab, "Both lists are the same");
    },
  },
];

// What a frame of playback may change. Its time is measured by frame-cost.mjs.
import assert from "node:assert/strict";
import { open } from "../acts.mjs";

const FRAMES = 90;

export default ["raft", "pbft", "paxos.duel?seed=42", "sandbox"].map((link) => ({
  name: `frames: ${link} lays out no text and changes no wide shape of the diagram in most frames`,
  async run(tab) {
    await open(tab, link, "?speed=0.1");
    await tab.find(".spacetime .playhead");
    const counts = await tab.evaluate(async (frames) => {
      const seen = { moved: new Set(), text: new Set(), wide: new Set() };
      let frame = 0;
      new MutationObserver((changes) => {
        for (const { target } of changes) {
          if (target.matches(".cluster .message")) seen.moved.add(frame);
          if (target.matches("text")) seen.text.add(frame);
          if (target.matches(".spacetime :not(clipPath) > :is(rect, path)") && target.getBBox().width > 100) seen.wide.add(frame);
        }
      }).observe(document.querySelector("main"), { subtree: true, attributes: true });
      window.splitbrain.seek(26_000);
      window.splitbrain.play();
      for (; frame < frames; frame += 1) await new Promise(requestAnimationFrame);
      return { moved: seen.moved.size, text: seen.text.size, wide: seen.wide.size };
    }, FRAMES);
    assert.ok(counts.moved > FRAMES / 3 && Math.max(counts.text, counts.wide) < counts.moved / 3, JSON.stringify(counts));
  },
}));

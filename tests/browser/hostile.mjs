// The scripts of tests/hostile-scripts.txt, and ordinary ones to hold them against.
import { readFileSync } from "node:fs";

const BIG = `const eight = [1, 2, 3, 4, 5, 6, 7, 8], k = eight.map(a => eight.map(b => eight + eight).sum).sum
const big = eight.map(a => k).sum, twin = eight.map(a => k).sum`;

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");

/** Pairs of a name and a script. */
export const HOSTILE = read("../hostile-scripts.txt")
  .split("\n=== ")
  .slice(1)
  .map((entry) => {
    const [title, ...lines] = entry.split("\n");
    const repeated = (_, count, text) => Array.from({ length: count }, (_, nth) => text.replaceAll("#", nth)).join("");
    return [title.split(" -> ")[0], lines.join("\n").replace("BIG", BIG).replace(/«(\d+)\|([^»]*)»/g, repeated)];
  });

export const ORDINARY = [
  ["Paxos", read("../../crates/protocols/src/own/scripts/paxos.sb")],
  ["Raft", read("../../examples/scripts/raft.sb")],
];

import { withSplitbrain } from "splitbrain/vitepress";

// tools/docs.sh overrides the base on the command line.
export default withSplitbrain({ title: "Somebody's documentation", base: "/elsewhere/" });

// Goes to the end of the program's JavaScript half (tools/build/split.mjs), where `wasm` is what the
// program exports. Each file is linked from the page by its name, with those of the others that it needs.
const files = {};
/** A worker is told the links (www/worker.js), perhaps after this was read. */
const links = () => globalThis.splitbrainChunks ?? [...document.querySelectorAll("link[data-chunk]")];
const needed = ({ dataset }) => links().filter((link) => dataset.needs?.split(" ").includes(link.dataset.chunk));

/** A frame that is removed or reloaded aborts its downloads, which is no failure to warn of. */
let isLeaving = false;
globalThis.addEventListener?.("pagehide", ({ persisted }) => (isLeaving = !persisted));

/** Loads a chunk's file, and the others that have code of it. */
const chunk = (link) => Promise.all([link, ...needed(link)].map(file));

/** Fetches a file once; after a failure it may be asked for again. */
function file(link) {
    const name = link.dataset.chunk;
    files[name] ??= (globalThis.splitbrainBoot?.fetchFile ?? fetch)(link.href)
        .then((response) => {
            link.dataset.gone = globalThis.splitbrainBoot?.isGone(response);
            if (!response.ok) throw new Error(`${response.status} ${link.href}`);
            return __wbg_load(response, { __wasm_split: wasm, page: wasm });
        })
        .catch((error) => {
            delete files[name];
            throw error;
        });
    return files[name];
}

/** What the program imports: a loader for each chunk, which calls back whether it is there. */
function loaders() {
    const loader = (link) => (arrived, waiting) => {
        const done = (whole) => wasm.__indirect_function_table.get(arrived)(waiting, whole);
        chunk(link).then(
            () => done(true),
            (error) => {
                if (!isLeaving) console.warn(`${link.dataset.chunk}: ${error.message}`);
                if (!isLeaving) globalThis.splitbrainBoot?.fail(error);
                done(false);
            },
        );
    };
    return Object.fromEntries(
        links().map((link) => [`__wasm_split_load_${link.dataset.chunk}`, loader(link)]),
    );
}

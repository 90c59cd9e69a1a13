//! Tests of the command line, the documentation and the repository, in one binary so that they are
//! linked once.

mod cli {
    mod assumptions;
    mod broadcast;
    mod check;
    mod check_links;
    mod clocks;
    pub mod commands;
    mod encodings;
    mod evidence;
    mod explain;
    mod explore;
    mod export;
    mod figure_layout;
    mod idle_faults;
    mod inputs;
    mod isolation;
    mod judge;
    mod kafka;
    mod labels;
    mod late_inputs;
    mod mermaid;
    mod node_files;
    mod open;
    mod outputs;
    mod place;
    mod plots;
    #[cfg(unix)]
    mod progress;
    mod readme_pictures;
    mod released;
    mod render;
    mod ring;
    mod ring_words;
    mod scripts;
    mod sides;
    mod stage;
    mod step_errors;
    mod stops;
    mod stored_data;
    pub mod stored_tests;
    mod stored_traces;
    mod sweep;
    mod text_scenarios;
    pub mod timeline;
    mod topics;
    mod trace_table;
    mod traces;
    mod unknown;
    mod usage;
    mod verdicts;
    mod writer_names;
    mod written_notes;
}

mod docs {
    mod algorithms;
    mod figures;
    mod pages;
    mod reference;
    mod ring_lookup;
    mod scenarios;
    mod stories;
}

mod explorer {
    mod mutants;
    mod running_clocks;
    pub mod searches;
}

#[cfg(unix)]
mod real_code {
    mod guide;
    mod modules;
    mod nodes;
    mod processes;
    mod readme;
    mod workloads;
}

mod answer_rows;
mod answers;
mod consequences;
mod errors;
mod explanations;
mod library;
mod one_folder;
mod tidy;
mod translations;
mod unanswered;

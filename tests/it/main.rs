//! Tests of the command line, the documentation and the repository, in one binary so that they are
//! linked once.

mod cli {
    mod check;
    mod check_links;
    pub mod commands;
    mod explore;
    mod export;
    mod judge;
    mod place;
    mod render;
    mod scripts;
    mod sides;
    mod traces;
}

mod docs {
    mod pages;
    mod reference;
    mod stories;
    mod verdicts;
}

mod explorer {
    mod mutants;
    mod running_clocks;
    pub mod searches;
}

mod tidy;
mod translations;

//! The figures of the documentation, which are fenced blocks without empty lines.

use std::fs;

use splitbrain::catalog::own_scripts;
use splitbrain::experiment::link::is_experiment;
use splitbrain::lang::Lang;
use splitbrain::scenario::scenario::{Scenario, Story};
use splitbrain::scenario::text;
use splitbrain_scenario_testkit::{docs, runs};
use splitbrain_steps::{Source, resolve};

/// The line that opens a figure, without its options.
const OPENING: &str = "```splitbrain";

/// The lines between the fences, if this paragraph is a figure.
fn block(paragraph: &str) -> Option<&str> {
    paragraph.strip_prefix(OPENING)?.split_once('\n')?.1.trim_end().strip_suffix("```")
}

/// The link of the figure that this paragraph is, unless it is a text scenario or a script.
pub fn link(paragraph: &str) -> Option<&str> {
    let block = block(paragraph).filter(|block| !text::is_scenario(block))?;
    block.lines().next().filter(|line| !line.ends_with(".sb"))
}

/// The scenario of the figure that this paragraph is, unless it is an experiment.
pub fn scenario(paragraph: &str, lang: Lang) -> Option<Scenario> {
    if let Some(link) = link(paragraph) {
        return (!is_experiment(link)).then(|| runs::open(link));
    }
    let block = block(paragraph)?;
    let read =
        |file| fs::read_to_string(docs::path("index", lang).with_file_name(file)).expect(block);
    if !text::is_scenario(block) {
        return Some(own_scripts::scenario(&read(block.lines().next()?)).expect(block));
    }
    let script = text::script_file(block).map(read);
    let source = Source { text: block, script: script.as_deref(), keys: "" };
    let resolved = resolve(source).unwrap_or_else(|failure| panic!("{block}{:?}", failure.error));
    assert_eq!(resolved.warnings, [], "{block}");
    // Its title and names are in one language.
    Some(Scenario { story: Story::default(), ..resolved.scenario.to_scenario().unnamed() })
}

//! What the editor asks of the chunk with the language. Called in another way, the interpreter
//! would be part of both chunks, and so of what all others wait for.

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;
use splitbrain_base::lang::LocalizedText;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_script::error::ScriptError;

use crate::own_scripts::{self, MISTAKES};

type WithConstants = fn(&str, &[(&str, &str)]) -> Result<String, ScriptError>;

pub struct Scripts {
    /// The script of a scenario.
    pub text: fn(&Scenario) -> &str,
    /// The scenario with another script.
    pub with_text: fn(&Scenario, &str) -> Result<Scenario, ScriptError>,
    /// The scenario of a script alone.
    pub scenario: fn(&str) -> Result<Scenario, ScriptError>,
    /// The part of a script that is shown to who opens it.
    pub shown: fn(&str) -> &str,
    pub shown_in_chinese: fn(&str) -> String,
    /// What the script wants its search to allow.
    pub budget: fn(&str) -> Option<String>,
    /// Whether the script looks at clocks.
    pub uses_clocks: fn(&str) -> bool,
    pub errors: fn(&str) -> Vec<ScriptError>,
    pub constants: fn(&str) -> Vec<own_scripts::Constant>,
    pub with_constants: WithConstants,
    /// The question and the hint of an exercise.
    pub exercise: fn(&str) -> Option<[LocalizedText; 2]>,
    pub property_lines: fn(&str) -> own_scripts::PropertyLines,
    pub rules: fn(&str) -> Vec<own_scripts::Rule>,
    pub is_lesson: fn(&str) -> bool,
    pub annotates_diagram: fn(&Scenario) -> bool,
}

chunk! {
    pub static SCRIPTS: Scripts = "own" beside(crate::OWN.file, "1") of Scripts {
        text: own_scripts::text,
        with_text: own_scripts::with_text,
        scenario: own_scripts::scenario,
        shown: own_scripts::shown,
        shown_in_chinese: own_scripts::shown_in_chinese,
        budget: own_scripts::search_line,
        uses_clocks: own_scripts::uses_clocks,
        errors: own_scripts::errors,
        constants: own_scripts::constants,
        with_constants: own_scripts::with_constants,
        exercise: own_scripts::exercise,
        property_lines: own_scripts::property_lines,
        rules: own_scripts::rules,
        is_lesson: own_scripts::is_lesson,
        annotates_diagram: own_scripts::annotates_diagram,
    };
}

/// The functions for scripts that may have errors, or the file to load first.
pub fn script_reader() -> Result<&'static Scripts, &'static File> {
    let scripts = SCRIPTS.get().ok_or(SCRIPTS.file)?;
    MISTAKES.get().map(|_| scripts).ok_or(MISTAKES.file)
}

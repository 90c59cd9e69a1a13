//! What an editor needs of a script: all of its errors, and its constants.

use splitbrain_base::chunk;
pub use splitbrain_script::constants::Constant;
use splitbrain_script::error::{ScriptError, TextRange};
use splitbrain_script::program::Program;
use splitbrain_script::{self as script, Compute, interpreter};

use crate::own::program::{MISTAKES, read};

type WithConstants = fn(&str, &[(&str, &str)], Compute) -> Result<String, ScriptError>;

struct Editing {
    errors: fn(&str, Compute) -> Vec<ScriptError>,
    tolerated_errors: fn(&Program) -> Vec<ScriptError>,
    with_constants: WithConstants,
}

chunk! {
    /// Both put errors into words, which a script that only runs has no need of.
    static EDITING: Editing = "editor" beside(MISTAKES.file, "9") of Editing {
        errors: script::mistakes,
        tolerated_errors: script::survey::tolerated_errors,
        with_constants: script::constants::with_constants,
    };
}

/// Returns the errors of a script in the order of its text, or none if it is valid.
pub fn errors(text: &str) -> Vec<ScriptError> {
    let first = match (read(text), EDITING.get()) {
        (Ok(program), Some(editing)) => return (editing.tolerated_errors)(&program.script),
        (Ok(_), None) => return Vec::new(),
        (Err(first), _) => first,
    };
    let all = EDITING.get().map(|editing| (editing.errors)(text, interpreter::constant));
    all.filter(|all| !all.is_empty()).unwrap_or_else(|| vec![first])
}

/// Returns the constants of a script. Those that grade an exercise are left out.
pub fn constants(text: &str) -> Vec<Constant> {
    let shown = super::shown(text).len();
    let mut constants = script::constants::constants(text);
    constants.retain(|constant| constant.range.end as usize <= shown);
    constants
}

/// Returns the script with other values for some constants, such as `("fixed", "true")`. A value
/// must have the type of the one that it replaces. Every line keeps its number.
pub fn with_constants(text: &str, values: &[(&str, &str)]) -> Result<String, ScriptError> {
    let editing = EDITING.get().ok_or_else(|| {
        ScriptError::new(TextRange::default(), "the editor has not loaded yet", "编辑器尚未加载")
    })?;
    (editing.with_constants)(text, values, interpreter::constant)
}

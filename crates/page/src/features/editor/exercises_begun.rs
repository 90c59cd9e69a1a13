//! What somebody has written for each exercise, as the browser keeps it.

use crate::state::editor::Draft;

/// Stand between exercises, and between the id of one and its draft. No script and no link has
/// them.
const BETWEEN: char = '\u{2}';
const AFTER_ID: char = '\u{3}';

/// What was written for the exercise with this id.
pub fn begun(kept: &str, id: &str) -> Option<Draft> {
    let mut exercises = kept.split(BETWEEN).filter_map(|one| one.split_once(AFTER_ID));
    let (_, draft) = exercises.find(|(of, _)| *of == id)?;
    Draft::from_kept(draft)
}

/// The same with another draft for one exercise.
pub fn with(kept: &str, id: &str, draft: &Draft) -> String {
    let is_other = |one: &&str| one.split_once(AFTER_ID).is_some_and(|(of, _)| of != id);
    let others = kept.split(BETWEEN).filter(is_other).map(str::to_string);
    let own = format!("{id}{AFTER_ID}{}", draft.kept());
    others.chain([own]).collect::<Vec<_>>().join(BETWEEN.to_string().as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_exercise_keeps_its_own_text() {
        let draft = |text: &str| Draft {
            text: text.to_string(),
            running: String::new(),
            link: "own".to_string(),
            errors: Vec::new(),
            changes: 0,
            hidden: 0,
        };
        let kept = with("", "own.ping", &draft("a"));
        let kept = with(&kept, "own.late", &draft("b\n中"));
        let kept = with(&kept, "own.ping", &draft("c"));
        assert_eq!(begun(&kept, "own.ping"), Some(draft("c")));
        assert_eq!(begun(&kept, "own.late"), Some(draft("b\n中")));
        assert_eq!(begun(&kept, "own"), None);
    }
}

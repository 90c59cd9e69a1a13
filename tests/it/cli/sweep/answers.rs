//! Questions that operators ask of experiments, with what the answer must and must not say. The
//! cases are in `answers.tsv`.

use regex_lite::Regex;

use crate::cli::commands::splitbrain;

mod thorough {
    use super::*;

    #[test]
    fn an_answer_says_what_decides_it() {
        let cases = include_str!("answers.tsv").lines().filter(|line| !line.starts_with('#'));
        let mut wrong = Vec::new();
        for case in cases {
            let cells: Vec<&str> = case.split('\t').collect();
            let (command, input) = cells[0].split_once(" < ").unwrap_or((cells[0], ""));
            let output = splitbrain(&command.split(' ').collect::<Vec<_>>(), input);
            let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("text");
            let has = |pattern: &str| Regex::new(pattern).expect("a pattern").is_match(&text);
            let is_right = has(cells[2]) && !cells.get(3).is_some_and(|pattern| has(pattern));
            if !is_right || output.status.code() != cells[1].parse().ok() {
                wrong.push(format!("{case}\n{}\n{text}", output.status));
            }
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}

//! What only the gallery needs of each story, from a generated file beside
//! [`crate::state::story_index`].

use splitbrain_base::lang::StaticText;

const DETAILS: &str = include_str!("details.txt");

pub struct Details {
    pub id: &'static str,
    pub summary: StaticText,
}

pub fn details() -> Vec<Details> {
    let rows = DETAILS.lines().map(|line| line.split('\t').collect());
    let details = rows.filter_map(|columns: Vec<&'static str>| match *columns {
        [id, en, zh] => Some(Details { id, summary: StaticText::new(en, zh) }),
        _ => None,
    });
    details.collect()
}

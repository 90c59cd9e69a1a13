//! The colours of values, terms, transactions and owners. Red is kept for faults.

use crate::cluster::cluster_info::Hue;
use crate::shown::Tint;
use crate::topics::logs::term_hue;
use crate::topics::ring_data::dress;

const HUES: [Hue; 4] = [Hue::Blue, Hue::Orange, Hue::Green, Hue::Pink];
/// The values that are named after a colour, each with the nearest hue.
const COLOUR_NAMES: [(&str, Hue); 6] = [
    ("blue", Hue::Blue),
    ("green", Hue::Green),
    ("red", Hue::Pink),
    ("pink", Hue::Pink),
    ("orange", Hue::Orange),
    ("yellow", Hue::Orange),
];

/// The hues of a run's values. They are given out in the order in which messages first carry the
/// values, so all pictures of the run agree on them.
#[derive(Default)]
pub(crate) struct Palette {
    known: Vec<(Tint, Hue)>,
    /// The number of messages that have been read.
    read: u32,
}

impl Palette {
    /// The palette of a run with these requests. A value that is named after a colour has that
    /// colour, even if another value is sent before it.
    pub fn new(requests: &[String]) -> Palette {
        let mut palette = Palette::default();
        for word in requests.iter().flat_map(|text| text.split(|it: char| !it.is_alphabetic())) {
            let tint = Tint::name(&word);
            if fixed_hue(&tint).is_some() && palette.find(&tint).is_none() {
                palette.add(tint);
            }
        }
        palette
    }

    /// The hue of a tint. `of_message` returns a message's tint, or `None` after the last message.
    pub fn hue(&mut self, tint: &Tint, of_message: &dyn Fn(u32) -> Option<Tint>) -> Hue {
        loop {
            if let Some(hue) = self.find(tint).or_else(|| fixed_hue(tint)) {
                return hue;
            }
            let Some(next) = of_message(self.read) else { return unsent_hue(tint) };
            self.read += 1;
            if matches!(next, Tint::Name(_) | Tint::Number(_)) && self.find(&next).is_none() {
                self.add(next);
            }
        }
    }

    fn find(&self, tint: &Tint) -> Option<Hue> {
        self.known.iter().rfind(|(known, _)| known == tint).map(|(_, hue)| *hue)
    }

    fn add(&mut self, tint: Tint) {
        let is_unused = |hue: &Hue| self.known.iter().all(|(_, used)| used != hue);
        let named = fixed_hue(&tint);
        let unused = named.into_iter().chain(HUES).find(is_unused);
        let hue = unused.or(named).unwrap_or(HUES[self.known.len() % HUES.len()]);
        self.known.push((tint, hue));
    }
}

/// The hue of a tint that has the same one in every run.
pub(crate) fn fixed_hue(tint: &Tint) -> Option<Hue> {
    match tint {
        Tint::None => Some(Hue::Ink),
        Tint::Term(term) => Some(term_hue(*term)),
        Tint::Owner(node) => Some(dress(*node).hue),
        Tint::Name(name) => COLOUR_NAMES.iter().find(|it| it.0 == name).map(|it| it.1),
        Tint::Fixed(hue) => Some(*hue),
        Tint::Number(_) => None,
    }
}

/// The hue of a value that no message carries.
fn unsent_hue(tint: &Tint) -> Hue {
    match tint {
        Tint::Number(number) => HUES[number.wrapping_sub(1).rem_euclid(HUES.len() as i64) as usize],
        _ => Hue::Ink,
    }
}

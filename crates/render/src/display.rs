//! The display options in a link's query, as far as they change a picture.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use splitbrain_presentation::player::{Moment, Player, moment_at};
use splitbrain_sim::time::Time;
use splitbrain_timeline::axis::Axis;

/// The most characters of a key that is looked up, as in memcached.
pub const KEY_CHARS_MAX: usize = 250;
/// What is escaped in the value of an option.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b':').remove(b'_');

/// Where the playhead starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    At(Time),
    /// At a time, before the events of that instant.
    UpTo(Time),
    Step(u32),
}

impl Start {
    /// Reads `t`, `upto` or `step`; `None` for another key or an invalid value.
    pub fn parse(key: &str, value: &str) -> Option<Start> {
        match key {
            "t" => parse_ms(value).map(Start::At),
            "upto" => parse_ms(value).map(Start::UpTo),
            "step" => value.parse().ok().map(Start::Step),
            _ => None,
        }
    }

    /// The key and the value that [`Start::parse`] reads.
    pub fn option(self) -> (&'static str, String) {
        match self {
            Start::At(time) => ("t", time.to_string()),
            Start::UpTo(time) => ("upto", time.to_string()),
            Start::Step(step) => ("step", step.to_string()),
        }
    }

    /// The position of the playhead in a finished run that ends at `end`.
    pub fn moment(self, player: &dyn Player, end: Time) -> Moment {
        match self {
            Start::At(time) => moment_at(player, time.min(end)),
            Start::UpTo(time) if time > end => moment_at(player, end),
            Start::UpTo(time) => {
                let before = time.us().checked_sub(1);
                Moment { applied: before.map_or(0, |us| player.events_until(Time(us))), time }
            }
            Start::Step(step) => {
                let applied = step.clamp(1, player.event_count().max(1));
                let event = player.outline(applied - 1);
                event.map_or_default(|event| Moment { applied, time: event.time })
            }
        }
    }
}

/// The fragment of an address that is given without its site, such as `?t=100#paxos.duel`; any
/// other text as it is.
pub fn without_query(text: &str) -> &str {
    match text.find('#') {
        Some(hash) if text.starts_with('?') => &text[hash..],
        _ => text,
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DisplayOptions {
    pub start: Option<Start>,
    /// The value of `view`.
    pub view: String,
    pub axis: Option<Axis>,
    /// The key that a ring looks up.
    pub lookup: Option<String>,
    /// `ui=diagram`: the picture without note and transport.
    pub is_picture_alone: bool,
    pub hides_properties: bool,
    pub hides_title: bool,
}

impl DisplayOptions {
    /// Reads the query of an address. As in the page, what is unknown or invalid is ignored.
    pub fn of_link(link: &str) -> DisplayOptions {
        let (address, _) = link.split_once('#').unwrap_or((link, ""));
        let is_address = link.contains('#') || link.contains("://") || link.starts_with('?');
        let query = match address.split_once('?') {
            Some((_, query)) if is_address => query,
            _ => "",
        };
        let mut options = DisplayOptions::default();
        for (key, value) in query_pairs(query) {
            match key.as_str() {
                "view" => options.view = value,
                "lookup" => options.lookup = parse_key(&value),
                "axis" => options.axis = Axis::from_key(&value),
                "ui" => options.is_picture_alone = value == "diagram",
                "hide" => {
                    let hides = |part| value.split(',').any(|hidden| hidden == part);
                    (options.hides_properties, options.hides_title) =
                        (hides("properties"), hides("title"));
                }
                _ => options.start = Start::parse(&key, &value).or(options.start),
            }
        }
        options
    }
}

/// The keys and the decoded values of a query, which may come from HTML.
pub fn query_pairs(query: &str) -> Vec<(String, String)> {
    let read = |pair: &str| {
        let (key, value) = pair.split_once('=').unwrap_or((pair, ""));
        let value = percent_decode_str(&value.replace('+', " ")).decode_utf8_lossy().into_owned();
        (key.to_string(), value)
    };
    query.replace("&amp;", "&").split('&').map(read).collect()
}

/// The value of an option as it stands in a query.
pub fn percent_encoded(value: &str) -> String {
    utf8_percent_encode(value, ESCAPED).to_string()
}

/// The value of `lookup`; `None` if it is empty or too long.
pub fn parse_key(text: &str) -> Option<String> {
    (1..=KEY_CHARS_MAX).contains(&text.chars().count()).then(|| text.to_string())
}

/// Milliseconds with up to three decimals, as people write them.
pub fn parse_ms(text: &str) -> Option<Time> {
    let text = text.trim().trim_end_matches("ms").trim_end();
    let (whole, decimals) = text.split_once('.').unwrap_or((text, ""));
    let digits = |part: &str| part.bytes().all(|b| b.is_ascii_digit());
    if whole.is_empty() || !digits(whole) || !digits(decimals) || decimals.len() > 3 {
        return None;
    }
    let ms: u64 = whole.parse().ok()?;
    let us: u64 = format!("{decimals:0<3}").parse().ok()?;
    ms.checked_mul(1_000)?.checked_add(us).map(Time)
}

//! Picks the highlights that become notes, and those that sum up a run.

use splitbrain_base::lang::LocalizedText;
use splitbrain_presentation::comparison::identity::fingerprint;
use splitbrain_presentation::notes::Note;
use splitbrain_presentation::player::Moment;
use splitbrain_presentation::text::words::{at_time, paragraph, sentence_case};
use splitbrain_sim::sort::sort_by_number;

use crate::highlights::{Highlight, Highlights, Rank};

/// The least real time for which a generated note is shown.
pub const NOTE_MS_MIN: f64 = 4_000.0;
/// The most minor highlights narrated between two major ones. Losses, outcomes and responses may
/// take twice as many.
const BETWEEN_MAX: usize = 4;
/// Requests, and steps that are not the first of their kind, only fill a passage up to this many
/// notes.
const FILLED_TO: usize = 3;
/// The longest passage, in simulated µs. A passage is a sequence of minor highlights that compete
/// for the same few notes.
const PASSAGE_US: u64 = 300_000;
/// How many of the latest notes are searched for a repetition.
const NOTES_REMEMBERED: usize = 80;
/// The length of the summary, and the number of recent highlights that it is picked from.
const SUMMARY: usize = 6;
const RECENT: usize = 12;

/// A note before it is drawn.
struct Draft {
    moment: Moment,
    sentences: Vec<Sentence>,
}

struct Sentence {
    /// What tells it from others. A repetition has the key of the sentence that it repeats.
    key: u64,
    /// Without a full stop.
    text: LocalizedText,
    /// Whether it states an outcome or a refusal, which is a new fact even in old words.
    is_fact: bool,
    /// Whether it is marked with “again”.
    is_again: bool,
}

impl Sentence {
    fn new(text: LocalizedText) -> Sentence {
        Sentence { key: fingerprint(&text.en), text, is_fact: false, is_again: false }
    }

    fn title_of(highlight: &Highlight) -> Sentence {
        Sentence { is_fact: states_fact(highlight), ..Sentence::new(highlight.title.clone()) }
    }

    fn all_of(highlight: &Highlight) -> Vec<Sentence> {
        let mut all = Vec::from_iter(highlight.sentences().into_iter().map(Sentence::new));
        if let Some(first) = all.first_mut() {
            first.is_fact = states_fact(highlight);
        }
        all
    }

    /// The same with the time of an event before it.
    fn dated(self, of: &Highlight) -> Sentence {
        let text = LocalizedText::new(sentence_case(&self.text.en), self.text.zh);
        Sentence { text: at_time(of.at.time, &text), ..self }
    }
}

fn states_fact(highlight: &Highlight) -> bool {
    highlight.rank == Rank::Outcome || highlight.is_refusal()
}

impl Draft {
    fn drawn(self) -> Note {
        let texts = Vec::from_iter(self.sentences.into_iter().map(|sentence| sentence.text));
        Note { moment: self.moment, text: paragraph(&texts), author: None }
    }
}

impl Highlights {
    /// The notes of the run from the event `first` on. Violations, faults, refusals, changes of
    /// leader and the hash ring's reports always get a note.
    ///
    /// The highlights between them are split into passages, and the most
    /// important of each are kept. A finished passage does not depend on later events, so a growing
    /// run keeps its earlier notes. The violation in the event `explained` is left out, because it
    /// has its own explanation.
    pub fn notes(&self, first: u32, explained: Option<u32>) -> Vec<Note> {
        let counts = self.told_counts.iter().filter(|it| it.at.event >= first);
        let is_news = |it: &&Highlight| {
            it.at.event >= first && it.rank != Rank::Step && !self.is_before_its_loss(it)
        };

        let later = self.list[self.until(first).len()..].iter();
        let later = later.chain(self.reactions().iter().filter(is_news)).chain(counts);
        let later = later.filter(|highlight| {
            Some(highlight.at.event) != explained
                || highlight.report.is_some()
                || (Rank::Edit..=Rank::Fault).contains(&highlight.rank)
        });
        let mut later: Vec<&Highlight> = later.collect();

        // With faults, there is more to tell than the arrows show.
        if self.list.iter().any(|it| matches!(it.rank, Rank::Edit | Rank::QuorumLost | Rank::Fault))
        {
            later.retain(|highlight| !highlight.is_arrow);
        }
        sort_by_number(&mut later, |highlight| highlight.at.event.into());

        let mut notes: Vec<Draft> = Vec::new();
        let mut passage: Vec<&[&Highlight]> = Vec::new();
        for event in later.chunk_by(|highlight, next| highlight.at.event == next.at.event) {
            let is_major = rank(event) <= Rank::Fault
                || event.iter().any(|it| it.is_refusal() || it.report.is_some());
            let begun = passage.first().map_or(event[0].at.time, |first| first[0].at.time);
            if is_major || event[0].at.time.since(begun) > PASSAGE_US {
                narrate_passage(&mut notes, std::mem::take(&mut passage));
            }
            if is_major {
                narrate_event(&mut notes, event);
            } else {
                passage.push(event);
            }
        }
        narrate_passage(&mut notes, passage);
        notes.into_iter().map(Draft::drawn).collect()
    }

    /// Whether a server catches up before the note that tells what it had to discard first. That
    /// note waits for the other servers that do the same.
    fn is_before_its_loss(&self, reaction: &Highlight) -> bool {
        let merged = reaction.node.and_then(|node| self.merged(reaction.at.event, node));
        merged.is_some_and(|it| it.rank == Rank::Loss && it.at > reaction.at)
    }

    /// The six most important of the recent highlights among the first `applied` events, in the
    /// order of the run. The first violation stays among them however old it is.
    pub fn summary(&self, applied: u32) -> Vec<&Highlight> {
        let past = self.until(applied);
        let recent = past.iter().rev().filter(|highlight| highlight.rank < Rank::Step).take(RECENT);
        let mut picked: Vec<&Highlight> = recent.collect();
        if picked.is_empty() {
            picked.extend(past.iter().rev().take(SUMMARY));
        }
        // Further violations mostly follow from the first, and must not crowd out its causes.
        let violation = past.iter().find(|highlight| highlight.rank == Rank::Violation);
        let last = picked.iter().copied().find(|highlight| highlight.rank == Rank::Violation);
        picked.retain(|highlight| highlight.rank != Rank::Violation);
        picked.extend(violation.into_iter().chain(last.filter(|last| Some(*last) != violation)));
        picked.sort_by_key(|highlight| highlight.rank);
        picked.truncate(SUMMARY);
        // Within an event, the order of the list puts a cause before its effect.
        picked.sort_by_key(|highlight| (highlight.at, std::ptr::from_ref(*highlight)));
        picked
    }
}

fn rank(event: &[&Highlight]) -> Rank {
    event.iter().map(|highlight| highlight.rank).min().unwrap_or(Rank::Step)
}

fn narrate_passage(notes: &mut Vec<Draft>, mut passage: Vec<&[&Highlight]>) {
    passage.sort_by_key(|event| rank(event));
    let news = passage.partition_point(|event| rank(event) < Rank::Request);
    // A loss or an answer is worth more than brevity, up to a point.
    let results = passage.partition_point(|event| rank(event) <= Rank::Answer);
    let kept = news.clamp(FILLED_TO, BETWEEN_MAX).max(results.min(2 * BETWEEN_MAX));
    // The first steps of their kinds are the phases of the protocol.
    let rest = passage.split_off(kept.min(passage.len()));
    let phases = rest.into_iter().filter(|event| event.iter().any(|it| it.is_first));
    passage.extend(phases.take(2 * BETWEEN_MAX));
    passage.sort_by_key(|event| event[0].at);
    for event in passage {
        narrate_event(notes, event);
    }
}

/// Adds the note for one event, which ends with all its reports.
fn narrate_event(notes: &mut Vec<Draft>, event: &[&Highlight]) {
    let (reports, others): (Vec<&Highlight>, Vec<&Highlight>) =
        event.iter().partition(|it| it.report.is_some());
    narrate_best(notes, &others);

    let Some(first) = reports.first() else { return };
    let moment = first.moment();
    let mut sentences = notes.pop_if(|it| it.moment == moment).map_or_default(|it| it.sentences);
    for sentence in reports.iter().flat_map(|report| Sentence::all_of(report)) {
        let is_repeated_lead = sentences.is_empty() && recent(notes, sentence.key).next().is_some();
        sentences.push(if is_repeated_lead { sentence.dated(first) } else { sentence });
    }
    notes.push(Draft { moment, sentences });
}

/// Adds a note with the best highlight of an event, the title of the second best if that adds
/// anything, and its counts.
fn narrate_best(notes: &mut Vec<Draft>, event: &[&Highlight]) {
    let (others, counts) = event.split_at(event.partition_point(|it| !it.is_count));
    let (best, mut sentences) = match others {
        [] if rank(counts) == Rank::Step => return,
        [] => (counts[0], Vec::new()),
        _ => best_with_second(others),
    };
    for count in counts {
        // Without their count, new reasons for a missing reply would seem to be about the next one.
        let mut own = Sentence::all_of(count);
        if let [first, reasons @ ..] = &mut own[..] {
            first.is_fact |= reasons.iter().any(|it| recent(notes, it.key).next().is_none());
        }
        sentences.extend(own);
    }
    if let Some(sentences) = without_repetition(notes, sentences, best, event) {
        notes.push(Draft { moment: best.moment(), sentences });
    }
}

/// The best highlight of an event, and its sentences with those that add to it.
fn best_with_second<'a>(event: &[&'a Highlight]) -> (&'a Highlight, Vec<Sentence>) {
    let mut order: Vec<usize> = (0..event.len()).collect();
    order.sort_by_key(|index| event[*index].rank);
    let best = event[order[0]];
    // The steps that make up a violation or an election need no sentence of their own.
    let adds = |other: Rank| match best.rank {
        Rank::Violation => other <= Rank::Fault,
        Rank::Leader => other <= Rank::Answer,
        _ => other < Rank::Step,
    };
    // One violation is enough for a note, and leaves room for the fault that caused it.
    let second = order[1..].iter().find(|index| event[**index].rank != Rank::Violation);
    let refusal = order[1..].iter().find(|index| event[**index].is_refusal());
    let Some(&second) = refusal.or(second.filter(|second| adds(event[**second].rank))) else {
        return (best, Sentence::all_of(best));
    };
    // A node may do the same to several others at once, and the best highlight rests on all of it.
    let mut titles = vec![Sentence::title_of(event[second])];
    for alike in event[second + 1..].iter().filter(|it| it.rank == event[second].rank) {
        if alike.rank == Rank::Timeout && best.rank < alike.rank && !alike.is_refusal() {
            titles.push(Sentence::title_of(alike));
        }
    }
    // The cause comes before its effect.
    let mut sentences = Sentence::all_of(best);
    let is_cause = second < order[0] || is_timeout_behind(event[second], best);
    let place = if is_cause { 0 } else { sentences.len() };
    sentences.splice(place..place, titles);
    (best, sentences)
}

/// Whether `cause` is the timeout that leads to the refusal `effect` in the same event.
fn is_timeout_behind(cause: &Highlight, effect: &Highlight) -> bool {
    cause.rank == Rank::Timeout && !cause.is_refusal() && effect.is_refusal()
}

/// The sentences of the recent notes that have this key.
fn recent(notes: &[Draft], key: u64) -> impl Iterator<Item = &Sentence> {
    let notes = &notes[notes.len().saturating_sub(NOTES_REMEMBERED)..];
    notes.iter().flat_map(|note| &note.sentences).filter(move |it| it.key == key)
}

/// Removes the sentences that recent notes already contain, and marks a repeated first sentence
/// with "again" or its time. Returns `None` if the event is not worth repeating.
fn without_repetition(
    notes: &[Draft],
    sentences: Vec<Sentence>,
    of: &Highlight,
    event: &[&Highlight],
) -> Option<Vec<Sentence>> {
    let earlier = |key: u64| recent(notes, key);
    let mut sentences = sentences.into_iter();
    let mut lead = sentences.next()?;
    if earlier(lead.key).next().is_some() {
        lead = match of.rank {
            _ if event.iter().any(|it| it.is_refusal()) => lead.dated(of),
            Rank::Request | Rank::Step => return None,
            Rank::Timeout if earlier(lead.key).any(|it| it.is_again) => return None,
            Rank::Timeout if !of.others.is_empty() => return None,
            Rank::Timeout => {
                let zh = at_time(of.at.time, &lead.text).zh;
                let text = LocalizedText::new(format!("{} again", lead.text.en), zh);
                Sentence { text, is_again: true, ..lead }
            }
            _ => lead.dated(of),
        };
        // Two such events may fall into one millisecond.
        let is_result = matches!(of.rank, Rank::Outcome | Rank::Answer);
        if is_result && earlier(lead.key).any(|it| it.text == lead.text) {
            return None;
        }
    }
    let mut kept = vec![lead];
    for sentence in sentences {
        if sentence.is_fact || earlier(sentence.key).next().is_none() {
            kept.push(sentence);
        } else if of.loses_quorum {
            kept.push(sentence.dated(of));
        }
    }
    Some(kept)
}

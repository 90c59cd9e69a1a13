//! A ring as one node sees it, and the key that is looked up on it.

use std::rc::Rc;

use splitbrain_layout::ring::owner_index;
use splitbrain_presentation::player::{Moment, Player};
use splitbrain_presentation::request_form::{self, Entry};
use splitbrain_presentation::ring_data::{KeyMark, RingPicture, RingPoint};
use splitbrain_presentation::ring_details::{MovedArc, RingDetails};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::sort::sort_by_number;

#[derive(Clone, Debug, PartialEq)]
pub struct RingView {
    pub picture: Rc<RingPicture>,
    pub details: RingDetails,
}

impl RingView {
    /// The view whose picture the player has returned for this viewer and moment.
    pub fn new(
        player: &dyn Player,
        picture: Rc<RingPicture>,
        viewer: Option<NodeId>,
        at: Moment,
    ) -> RingView {
        RingView { picture, details: player.ring().details(viewer, at).unwrap_or_default() }
    }

    /// The number of keys: those stored from the start, and those that clients have added.
    pub fn key_count(&self) -> u64 {
        self.picture.members.iter().map(|member| member.keys).sum()
    }

    /// Whether keys have copies besides their owner's, so that a new owner may already have one.
    pub fn has_replicas(&self) -> bool {
        self.details.copies > 1
    }

    /// The members that own keys, in the order of their remainders.
    pub fn running(&self) -> Vec<NodeId> {
        self.picture.members.iter().filter(|member| member.up).map(|member| member.node).collect()
    }

    /// A view that shows only who owns what.
    pub fn without_change(&self) -> RingView {
        let mut picture = RingPicture { change: None, ..RingPicture::clone(&self.picture) };
        picture.members.retain(|member| member.up);
        for point in &mut picture.points {
            point.fresh = false;
        }

        let RingDetails { placed_by, bars, copies, mut dots, .. } = self.details.clone();
        for key in &mut dots {
            key.moved = false;
        }
        let details = RingDetails { placed_by, bars, copies, dots, ..RingDetails::default() };
        RingView { picture: Rc::new(picture), details }
    }

    /// The view that a dragged point would bring about, given the picture with that point moved.
    pub fn preview(&self, planned: RingPicture) -> RingView {
        let mut details = self.without_change().details;
        details.moved = moved_arcs(&self.picture.points, &planned.points);
        for key in &mut details.dots {
            let owner = owner_at(&planned.points, key.position);
            key.moved = owner != key.owner;
            key.owner = owner;
        }
        RingView { picture: Rc::new(planned), details }
    }
}

/// The keys that a picture lists, which are a sample if there are many.
pub fn listed_keys(picture: &RingPicture) -> &[KeyMark] {
    &picture.keys
}

/// The owner of a position on a ring that has points.
fn owner_at(points: &[RingPoint], position: u32) -> NodeId {
    points[owner_index(points, position)].owner
}

fn moved_arcs(before: &[RingPoint], after: &[RingPoint]) -> Vec<MovedArc> {
    // Between two neighbouring ends, neither ring changes its owner.
    let mut ends: Vec<u32> = before.iter().chain(after).map(|point| point.position).collect();
    ends.push(u32::MAX);
    sort_by_number(&mut ends, |end| u128::from(*end));
    ends.dedup();

    let (mut moved, mut first) = (Vec::new(), 0);
    for last in ends {
        let (from, to) = (owner_at(before, last), owner_at(after, last));
        if from != to {
            moved.push(MovedArc { first, last, from, to });
        }
        first = last.saturating_add(1);
    }
    moved
}

/// The first key that a note names, or else the key of the latest request that has one.
pub fn named_key(player: &dyn Player, note: &str, view: &RingView, at: Moment) -> Option<String> {
    let named = key_in_note(note, &view.details.dots, view.key_count());
    named.map(String::from).or_else(|| requested_key(player, at))
}

fn requested_key(player: &dyn Player, at: Moment) -> Option<String> {
    let requests = &player.clients().ledger()?.requests;
    let taken = requests.partition_point(|request| request.asked.event < at.applied);
    for request in requests[..taken].iter().rev() {
        let word = player.clients().request_word(request.asked.event)?;
        let (form, mut entries) = request_form::read(&player.cluster().requests, word);
        // The other requests have no field, or a number.
        if matches!(&form.fields[..], [field] if field.entry == Entry::Word) {
            return entries.pop();
        }
    }
    None
}

/// The first key that a text names: `key4` if there are so many, or in quotes one that has a dot, a
/// `:` or a `/`.
fn key_in_note<'a>(text: &'a str, dots: &[KeyMark], count: u64) -> Option<&'a str> {
    let is_numbered = |word: &&str| {
        let number = word.strip_prefix("key").and_then(|rest| rest.parse::<u64>().ok());
        number.is_some_and(|number| number < count)
    };
    let is_key = |word: &&str| word.contains([':', '/']) || dots.iter().any(|it| it.name == *word);
    let mut quoted = text.split('“').skip(1).filter_map(|rest| Some(rest.split_once('”')?.0));
    let numbered = text.split(|c: char| !c.is_ascii_alphanumeric()).find(is_numbered);
    numbered.or_else(|| quoted.find(is_key))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_note_names_a_key_by_number_or_in_quotes() {
        let dots = [KeyMark { name: "cart".into(), position: 0, owner: NodeId(0), moved: false }];
        let named = |note| key_in_note(note, &dots, 8);
        assert_eq!(named("key9 is none, but “key4” and key1 move."), Some("key4"));
        assert_eq!(named("“join” is none, but “cart” is a key."), Some("cart"));
        assert_eq!(named("Where is “user:42”?"), Some("user:42"));
        assert_eq!(named("D is asked to “join”."), None);
    }
}

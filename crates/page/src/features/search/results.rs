//! The results of a query: a listbox with two groups, "Answers" and "Runs".
//!
//! The list with the best hit is the upper one, so that Enter opens that hit. It starts collapsed
//! to a few rows, which keeps the top of the lower list in view.

use std::sync::OnceLock;

use splitbrain_base::lang::StaticText;
use splitbrain_scenario::sandboxes::listed;
use splitbrain_search::{Answer, Excerpts, Fit, Hit, Index, Kind, Scope, Target};
use yew::prelude::*;

use crate::features::search::field::{LIST, option_id};
use crate::features::search::strings as words;
use crate::state::msg::Msg;
use crate::state::search::{SearchMsg, SearchState};
use crate::ui::context::{SearchResults, UiContext};
use crate::ui::strings::sentences;

const STYLES: &str = include_str!("../../../../../www/styles/search-results.css");
const ANSWERS_MAX: usize = 20;
/// Enough for every story of one protocol.
const RUNS_MAX: usize = 40;
/// The number of hits in a collapsed list.
const COLLAPSED: usize = 3;

static INDEX: OnceLock<Index> = OnceLock::new();

/// One group of the listbox.
struct List<'a> {
    title: StaticText,
    hits: Vec<&'a Hit>,
    /// The number of further hits behind "Show more".
    hidden: usize,
}

impl List<'_> {
    /// Returns the number of its options, including "Show more".
    fn option_count(&self) -> usize {
        self.hits.len() + usize::from(self.hidden > 0)
    }
}

/// What all options of the listbox are drawn with.
struct Listbox<'a> {
    ui: &'a UiContext,
    excerpts: Excerpts<'a>,
    /// The address of the documentation.
    docs: &'a str,
    active: usize,
    active_row: &'a NodeRef,
}

/// Searches for the query and draws the listbox. `active_row` is attached to the row of the active
/// option, so that the field can scroll it into view.
pub fn results(ui: &UiContext, state: &SearchState, active_row: &NodeRef) -> SearchResults {
    let docs = ui.platform.docs();
    let scope = if docs.is_some() { Scope::Everything } else { Scope::WithoutDocs };

    let index = INDEX.get_or_init(Index::new);
    let answer = index.search(&state.query, scope);
    let lists = lists(&answer, state.is_expanded);

    let listbox = Listbox {
        ui,
        excerpts: index.excerpts(&state.query),
        docs: docs.as_deref().unwrap_or_default(),
        active: state.active,
        active_row,
    };
    let mut count = 0;
    let mut groups = Vec::new();
    for list in &lists {
        groups.push(listbox.group(list, count));
        count += list.option_count();
    }

    let options = html! {
        <>
            <style>{ STYLES }</style>
            <div
                id={LIST} role="listbox" tabindex="-1" data-scroll="" hidden={count == 0}
                aria-label={ui.t(words::RESULTS)}
            >
                { groups.into_iter().collect::<Html>() }
            </div>
        </>
    };
    let listed = lists.iter().map(|list| list.hits.len() + list.hidden).sum();
    SearchResults { count, options, status: status(ui, &answer, listed) }
}

/// Splits the hits into lists, from top to bottom. An empty list is left out.
fn lists(answer: &Answer, is_expanded: bool) -> Vec<List<'_>> {
    let sections = answer.sections().take(ANSWERS_MAX).collect();
    let runs: Vec<&Hit> = answer.runs().take(RUNS_MAX).collect();
    let has_tool = runs.iter().any(|hit| hit.entry.kind == Kind::Tool);
    let runs_title = if has_tool { words::RUNS_AND_TOOLS } else { words::RUNS };
    let mut lists = vec![
        List { title: words::ANSWERS, hits: sections, hidden: 0 },
        List { title: runs_title, hits: runs, hidden: 0 },
    ];
    if answer.runs().next() == answer.hits.first() {
        lists.reverse();
    }
    lists.retain(|list| !list.hits.is_empty());
    // "Show more" takes a row itself, so it never stands for a single hit.
    if let [upper, _] = &mut lists[..]
        && !is_expanded
        && upper.hits.len() > COLLAPSED + 1
    {
        upper.hidden = upper.hits.len() - COLLAPSED;
        upper.hits.truncate(COLLAPSED);
    }
    lists
}

/// Returns the text above the lists: how the query was read, and how much it found.
fn status(ui: &UiContext, answer: &Answer, shown: usize) -> String {
    if let Some(subject) = answer.not_covered {
        return words::not_covered(ui.t(subject), ui.lang);
    }
    if answer.hits.is_empty() {
        return ui.t(words::NOTHING_FOUND).to_string();
    }
    let mut sentences = Vec::new();
    sentences.extend(answer.read_as.iter().map(|query| words::read_as(query, ui.lang)));
    if answer.hits.iter().all(|hit| hit.fit != Fit::Full) {
        sentences.push(ui.t(words::NO_FULL_MATCH).to_string());
    }
    let protocols: Vec<&str> = answer.protocols.iter().map(|name| ui.t(*name)).collect();
    sentences.push(words::count(shown, answer.hits.len(), &protocols, ui.lang));
    sentences.join(ui.t(StaticText::new(" ", "")))
}

impl Listbox<'_> {
    /// Draws a list whose first option has position `start` in the listbox.
    fn group(&self, list: &List, start: usize) -> Html {
        let title = self.ui.t(list.title);
        let hits = list.hits.iter().zip(start..).map(|(hit, position)| self.hit(hit, position));
        let more = (list.hidden > 0).then(|| self.show_more(list.hidden, start + list.hits.len()));
        let rows = hits.chain(more).zip(start..).map(|(option, position)| {
            let row = (position == self.active).then(|| self.active_row.clone());
            // The title is part of the first row, so that it scrolls into view with that row.
            html! {
                <div ref={row.unwrap_or_default()} role="none">
                    if position == start {
                        <div class="find-title" aria-hidden="true">{ title }</div>
                    }
                    { option }
                </div>
            }
        });
        html! { <div role="group" aria-label={title}>{ rows.collect::<Html>() }</div> }
    }

    fn hit(&self, hit: &Hit, position: usize) -> Html {
        let ui = self.ui;
        let entry = &hit.entry;
        let address = match entry.target {
            Target::Page(fragment) => Some(match fragment.strip_suffix(".sandbox") {
                Some(name) => format!("#{}.sandbox", listed(name)),
                None => format!("#{fragment}"),
            }),
            Target::Docs(section) => Some(sentences::chapter(self.docs, ui.t(section), ui.lang)),
            Target::FilePicker => None,
        };

        let send = ui.send.clone();
        let picks_file = address.is_none();
        let on_click = Callback::from(move |_: MouseEvent| {
            send.emit(SearchMsg::Left.into());
            if picks_file {
                send.emit(Msg::FileAsked);
            }
        });

        let fit = match hit.fit {
            Fit::Full => None,
            Fit::Partial => Some(words::PARTIAL),
            Fit::Related => Some(words::RELATED),
        };
        let labels = [ui.t(entry.context), ui.t(kind_name(entry.kind))];
        let labels: Vec<&str> = labels.into_iter().filter(|label| !label.is_empty()).collect();
        let is_section = matches!(entry.target, Target::Docs(_));

        html! {
            <a
                id={option_id(position)} role="option" tabindex="-1" href={address}
                aria-selected={(position == self.active).to_string()} onclick={on_click}
            >
                <b>{ ui.t(entry.title) }</b>
                <small>
                    if let Some(fit) = fit {
                        <i>{ ui.t(fit) }</i>
                    }
                    { labels.join(" · ") }
                </small>
                <span class={classes!(is_section.then_some("find-excerpt"))}>
                    { self.excerpts.of(entry, ui.lang) }
                </span>
            </a>
        }
    }

    /// Draws the option that expands a list. The first hidden hit then takes its position.
    fn show_more(&self, hidden: usize, position: usize) -> Html {
        let send = self.ui.send.clone();
        let on_click = Callback::from(move |_: MouseEvent| {
            send.emit(SearchMsg::Expanded.into());
            send.emit(SearchMsg::Moved { to: position }.into());
        });
        html! {
            <a
                id={option_id(position)} class="find-more" role="option" tabindex="-1"
                aria-selected={(position == self.active).to_string()} onclick={on_click}
            >
                { words::show_more(hidden, self.ui.lang) }
            </a>
        }
    }
}

fn kind_name(kind: Kind) -> StaticText {
    match kind {
        Kind::Story => words::STORY,
        Kind::Challenge => words::CHALLENGE,
        Kind::Exercise => words::EXERCISE,
        Kind::Sandbox => words::SANDBOX,
        Kind::Run => words::RUN,
        Kind::Tool => words::TOOL,
        Kind::Docs => words::DOCS,
        Kind::Question => words::QUESTION,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the title, the number of hits shown and whether more are hidden, for each list.
    fn outline(query: &str, scope: Scope, is_expanded: bool) -> Vec<(&'static str, usize, bool)> {
        let answer = INDEX.get_or_init(Index::new).search(query, scope);
        let lists = lists(&answer, is_expanded);
        assert_eq!(lists.first().map(|upper| upper.hits[0]), answer.hits.first());
        lists.iter().map(|list| (list.title.en, list.hits.len(), list.hidden > 0)).collect()
    }

    #[test]
    fn the_list_with_the_best_hit_is_on_top_and_starts_collapsed() {
        let name = outline("raft", Scope::Everything, false);
        assert_eq!(name, [("Runs", 3, true), ("Answers", ANSWERS_MAX, false)]);
        let expanded = outline("raft", Scope::Everything, true);
        assert_eq!(expanded, [("Runs", RUNS_MAX, false), ("Answers", ANSWERS_MAX, false)]);
        let question = outline("when does raft reset the election timer", Scope::Everything, false);
        assert!(matches!(question[..], [("Answers", ..), ("Runs", _, false)]), "{question:?}");
    }

    #[test]
    fn the_title_of_the_runs_names_tools_if_there_are_any() {
        assert_eq!(outline("model checker", Scope::Everything, false)[0].0, "Runs and tools");
    }

    mod thorough {
        use super::*;

        #[test]
        fn an_empty_list_is_left_out_and_a_single_list_is_whole() {
            assert_eq!(outline("raft", Scope::WithoutDocs, false), [("Runs", RUNS_MAX, false)]);
            assert_eq!(outline("pizza", Scope::Everything, false), []);
        }
    }
}

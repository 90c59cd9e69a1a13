//! Which searches the model checker starts, and what becomes of their reports.

use std::rc::Rc;

use splitbrain_check::search_job::{Outcome, SearchReport, SearchRequest};
use splitbrain_page::shell::store::effect;
use splitbrain_page::state::editor::EditorMsg;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::{Cmd, Msg};

use super::{opened, run, update};
use crate::explorer::service::Command;
use crate::explorer::state::{Draft, ExplorerMsg, ROUNDS, SCRIPT_ROUNDS, task};

/// The search that the last command starts, and the one after it.
fn started(cmds: &[Cmd]) -> (&Rc<SearchRequest>, &Option<Rc<SearchRequest>>) {
    match cmds.last().and_then(effect::downcast) {
        Some(Command::Start { request, next }) => (request, next),
        _ => panic!("{cmds:?}"),
    }
}

fn set_constant(model: &mut Model, name: &str, value: &str) -> Vec<Cmd> {
    update(model, EditorMsg::ConstantSet { name: name.into(), value: value.into() }.into())
}

#[test]
fn a_search_allows_more_faults_until_it_finds_something() {
    let mut model = opened("commit.transfer");
    let draft = Draft::default().round(0).expect("a first round");
    let mut cmds = update(&mut model, Msg::from(ExplorerMsg::Started { draft: Box::new(draft) }));
    let report = |outcome| ExplorerMsg::Reported {
        report: Rc::new(SearchReport { outcome, ..SearchReport::default() }),
    };
    let mut announced = None;
    for round in ROUNDS {
        assert_eq!(cmds.len(), 1, "{round}");
        let (request, next) = started(&cmds);
        assert_eq!(Ok(request.budget), round.parse());
        assert!(announced.is_none_or(|next| next == *request), "it may begin ahead of its turn");
        announced = next.clone();
        cmds = update(&mut model, Msg::from(report(Outcome::Exhausted)));
    }
    assert_eq!(announced, None);
    assert!(cmds.is_empty(), "after the last round it is over");
    // A person's own bounds are kept.
    let own = ExplorerMsg::Started { draft: Box::default() };
    update(&mut model, Msg::from(own));
    assert!(update(&mut model, Msg::from(report(Outcome::Exhausted))).is_empty());
}

#[test]
fn the_search_is_of_what_the_script_asks_for_and_shows_what_it_finds() {
    let mut model = opened("own");
    let mut cmds = update(&mut model, Msg::Editor(EditorMsg::SearchAsked));
    for _ in SCRIPT_ROUNDS {
        started(&cmds);
        assert_eq!(cmds.len(), 1);
        assert_eq!(model.dialog, None);
        let report =
            Rc::new(SearchReport { outcome: Outcome::Exhausted, ..SearchReport::default() });
        cmds = update(&mut model, Msg::from(ExplorerMsg::Reported { report }));
    }
    let generation = model.generation;
    update(&mut model, Msg::Editor(EditorMsg::SearchAsked));
    let report = SearchReport {
        outcome: Outcome::Found,
        payload: Some("own?seed=5".to_string()),
        ..SearchReport::default()
    };
    update(&mut model, Msg::from(ExplorerMsg::Reported { report: Rc::new(report) }));
    assert!(model.generation > generation && run(&model).scenario.seed == 5);
    assert!(task(&model).is_some(), "what was found is still told");
}

#[test]
fn a_constant_runs_at_once_and_renews_a_verdict_with_the_scripts_budget() {
    let mut model = opened("own");
    let text = "const n = 3\nnode A * n { on request { } }\nask A1\nsearch crash=1".to_string();
    let cmds = update(&mut model, Msg::Editor(EditorMsg::Written { text }));
    let [Cmd::Wait(_, rested)] = &cmds[..] else { panic!("{cmds:?}") };
    update(&mut model, Msg::clone(rested));

    set_constant(&mut model, "n", "4");
    assert_eq!(run(&model).cluster.nodes.len(), 4);
    assert!(task(&model).is_none());
    update(&mut model, Msg::Editor(EditorMsg::SearchAsked));
    let cmds = set_constant(&mut model, "n", "2");
    let (request, next) = started(&cmds);
    assert_eq!(*next, None);
    assert_eq!(Ok(request.budget), "crash=1".parse());
    assert_eq!(run(&model).cluster.nodes.len(), 2);
    assert!(set_constant(&mut model, "n", "100000").is_empty());
    assert!(
        model.notices.banner.is_some()
            && model.editor.draft.as_ref().expect("a draft").text.starts_with("const n = 2\n")
    );
}

//! The request that is sent unless the user composes another.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_base::prose::capitalised;
use splitbrain_catalog as catalog;
use splitbrain_presentation::player::Status;
use splitbrain_presentation::request_form::{self, RequestForm, Requester};
use splitbrain_scenario::scenario::{Scenario, TimedRequest};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::features::faults::timing::edit_time;
use crate::features::selection::strings::ACT_ASK;
use crate::state::model::Model;

/// The request that a client of this node is offered at the playhead.
pub fn offered_request(model: &Model, node: NodeId) -> Option<TimedRequest> {
    let run = model.run()?;
    let asked: Vec<RequestText> =
        run.edited().requests.iter().map(|request| request.word).collect();
    let forms = run.forms_by_node();
    let word = request_form::offer(forms.of(&run.cluster, node), &asked)?;
    Some(TimedRequest { at: edit_time(model, None), node, word })
}

/// The entry of a node's menu for its offered request, such as "Propose…"; `None` if the node does
/// not take that request, as a Raft server takes no client's.
pub fn label(model: &Model, node: NodeId) -> Option<LocalizedText> {
    let (run, request) = (model.run()?, offered_request(model, node)?);
    let accepts = (run.whole.as_ref()?.info().accepts)(&run.edited().params);
    accepts(node, request.word).ok()?;

    let (form, _) = request_form::read(run.forms_by_node().of(&run.cluster, node), request.word);
    let Some(StaticText { en, zh }) = verb(&form) else { return Some(ACT_ASK.into()) };
    Some(localized!("{}…", "{}…", LocalizedText::new(capitalised(en), zh)))
}

/// The verb of a form. A protocol's only form has it in its sentence, before the first field.
fn verb(form: &RequestForm) -> Option<StaticText> {
    if !form.verb.en.is_empty() {
        return Some(form.verb);
    }
    let before_field = |text: &'static str| text.split('{').next().unwrap_or_default().trim();
    let verb = StaticText::new(before_field(form.sentence.en), before_field(form.sentence.zh));
    (form.requester == Requester::Client && !form.is_plain()).then_some(verb)
}

/// The offered request of the selected node, or else of the running one that has had the fewest.
/// Clients come before operators and timers.
pub fn next_request(model: &Model) -> Option<TimedRequest> {
    let (run, selected) = (model.run()?, model.selection.current.node());
    let accepts = (run.whole.as_ref()?.info().accepts)(&run.scenario.params);
    let picture = run.player.borrow().picture(run.playhead);
    let forms = run.forms_by_node();
    let offers = run.cluster.askable.iter().filter_map(|node| offered_request(model, *node));
    offers.filter(|offer| accepts(offer.node, offer.word).is_ok()).min_by_key(|offer| {
        let node = offer.node;
        let (form, _) = request_form::read(forms.of(&run.cluster, node), offer.word);
        let requester = request_form::requester(&run.cluster, node, &form);
        (
            matches!(picture.nodes[node.index()].status, Status::Crashed | Status::Paused),
            Some(node) != selected,
            matches!(requester, Requester::Operator | Requester::Timer),
            run.scenario.requests.iter().filter(|asked| asked.node == node).count(),
        )
    })
}

/// Applies a change of settings. A transaction that was the first offer becomes the first offer for
/// the new cluster, so that an added participant takes part.
pub fn keeping_first_offer(scenario: &mut Scenario, change: impl FnOnce(&mut Scenario)) {
    let first_offer = |scenario: &Scenario| {
        let empty = Scenario { requests: Vec::new(), faults: Vec::new(), ..scenario.clone() };
        request_form::offer(&catalog::open(&empty).ok()?.cluster().requests, &[])
    };
    let old = first_offer(scenario);
    change(scenario);
    let Some(new) = first_offer(scenario) else { return };
    for request in scenario.requests.iter_mut().filter(|it| Some(it.word) == old) {
        request.word = new;
    }
}

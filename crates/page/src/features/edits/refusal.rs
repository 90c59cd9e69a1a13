//! Why an edit is refused, with the fault or the request that prevents it in words.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_presentation::text::scripted;
use splitbrain_scenario::scenario::Scenario;
use splitbrain_scenario::validate::{Place, Problem, ScenarioError};

use crate::features::notices::problems;
use crate::state::edits::NotApplied;
use crate::state::model::{Model, Run};
use crate::state::notices;
use crate::ui::strings::sentences;

/// Shows why an edit is not possible; the run stays as it is.
pub fn refuse(model: &mut Model, why: LocalizedText) -> NotApplied {
    model.notices.problem = Some(notices::Problem::of_edit(problems::not_possible(), why));
    NotApplied::Refused
}

/// Says why `refused`, an edited copy of the run's scenario, is invalid.
pub fn reason(run: &Run, refused: &Scenario, error: &ScenarioError) -> LocalizedText {
    let ScenarioError::At { place, problem } = error else {
        return problems::sentence(&error.message());
    };

    // The run's cluster names the nodes by the numbers that they have before a change of settings.
    let present = run.edited();
    let counts = |it: &Scenario| (it.faults.len(), it.requests.len());
    let is_setting = present.params != refused.params && counts(present) == counts(refused);
    let inputs: &Scenario = if is_setting { present } else { refused };
    let input = match *place {
        Place::Fault(index) => scripted::fault(&run.cluster, &inputs.faults[index]),
        Place::Request(index) => {
            let (request, forms) = (&inputs.requests[index], run.forms_by_node());
            let words = |lang| sentences::request_at(&run.cluster, &forms, request, lang);
            LocalizedText::new(words(Lang::En), words(Lang::Zh))
        }
        _ => return problems::sentence(&error.message()),
    };

    if let Problem::NoSuchNode { .. } = problem {
        return localized!(
            "“{}” needs a node that the cluster would no longer have. Change or delete it under \
             Faults first.",
            "“{}”用到的节点将不在集群中。请先在“故障”列表中修改或删除它。",
            input
        );
    }
    problems::sentence(&localized!("“{}”: {}", "“{}”：{}", input, problem.message()))
}

//! Opening panels, and showing a violation in them.

use crate::model::Model;
use crate::panels::{LowerPane, PanelMsg, Tab};
use crate::playback;
use crate::selection::Selection;

pub fn update(model: &mut Model, msg: PanelMsg) {
    match msg {
        PanelMsg::ViolationShown { property } => show_violation(model, property),
        PanelMsg::RuleShown { key } => {
            model.panels.rule_shown = Some(key);
            model.panels.tab = Tab::Rules;
        }
        PanelMsg::TabPicked { sheet } => model.panels.tab = sheet,
        PanelMsg::LowerPanePicked { pane } => model.panels.lower_pane = pane,
    }
}

pub fn show_violation(model: &mut Model, property: usize) {
    let Some(run) = model.run() else { return };
    let violations = run.player.borrow().violations(model.settings.lang);
    let Some(violation) = violations.iter().find(|v| v.property == property) else { return };
    model.selection.current = Selection::Event(violation.event);
    model.panels.violation_shown = Some(property);
    model.panels.rule_shown = None;
    model.panels.lower_pane = LowerPane::Diagram;
    playback::update::seek_event(model, violation.event);
    model.notices.announcement = violation.text.clone();
}

//! The button beside a refusal that turns its rule off.

use splitbrain_base::text;
use splitbrain_narration::highlights::refusals::refusal_of;
use splitbrain_presentation::refusal::{Rule, RuleSwitch};
use yew::prelude::*;

use crate::state::edits::EditMsg;
use crate::state::model::Model;
use crate::ui::context::RenderContext;

/// The switch of the rule that the present note names, and the event of its refusal.
pub fn offered(model: &Model) -> Option<(RuleSwitch, u32)> {
    let highlight = if model.shows_answer() {
        // A lesson has a next step of its own.
        if model.telling.told.explanation.as_ref()?.point.is_some()
            || model.telling.answer()?.note.has_author()
        {
            return None;
        }
        model.key_step()?
    } else {
        let note = model.note_now().filter(|note| !note.has_author())?;
        let latest = model.telling.told.highlights.until(note.moment.applied).iter().rev();
        latest.take_while(|it| it.moment() == note.moment).find(|it| refusal_of(it).is_some())?
    };
    match refusal_of(highlight)?.rule {
        Rule::Switch(switch) => Some((switch, highlight.at.event)),
        _ => None,
    }
}

pub fn button(context: &RenderContext) -> Html {
    let RenderContext { ui, model, run, .. } = *context;
    let Some((switch, event)) = offered(model) else { return Html::default() };
    let rule = ui.t(Rule::Switch(switch).title(&run.cluster));
    let title = text!(ui.lang, "Replays this step without “{rule}”", "关闭“{rule}”，重放这一步");
    // An ending that gives its own reason does not name the rule.
    let label = if model.shows_answer() {
        text!(ui.lang, "Turn off “{rule}”", "关闭“{rule}”")
    } else {
        text!(ui.lang, "Turn the rule off", "关闭这条规则")
    };
    let onclick = ui.on_click(EditMsg::RuleTurnedOff { switch, event });
    html! {
        if ui.editable {
            <button type="button" {title} {onclick}>{ label }</button>
        }
    }
}

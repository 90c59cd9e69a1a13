//! Requests in the words of a script.

use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::player::Player;
use crate::request_form::{self, RequestForm, read, told_by};
use crate::script::requests::FormsByNode;

/// The word that the script language gives to an `ask` without one.
const UNNAMED_REQUEST: &str = "go";

pub fn forms_by_node(player: &dyn Player) -> FormsByNode {
    player.script().map_or_default(|script| script.forms_by_node())
}

/// [`FormsByNode::told`] for the forms of a player.
pub fn told(player: &dyn Player, node: NodeId, request: RequestText, lang: Lang) -> String {
    let (forms, cluster) = (forms_by_node(player), player.cluster());
    let (form, _) = read(forms.of(cluster, node), request);
    if is_unnamed(player, request) && form.is_plain() {
        let start = RequestForm { sentence: StaticText::new("start", "开始"), ..form };
        return told_by(&[start], cluster, node, request, lang);
    }
    forms.told(cluster, node, request, lang)
}

/// Whether a request is a script's `ask` without a word.
pub fn is_unnamed(player: &dyn Player, request: RequestText) -> bool {
    player.script().is_some() && request.as_str() == UNNAMED_REQUEST
}

/// A request in a few words, and whether these say all.
pub fn briefly(
    player: &dyn Player,
    node: NodeId,
    request: RequestText,
    lang: Lang,
) -> (String, bool) {
    if is_unnamed(player, request) {
        return (StaticText::new("start", "开始").get(lang).to_string(), true);
    }
    let forms = forms_by_node(player);
    let forms = forms.of(player.cluster(), node);
    if read(forms, request).0.is_plain() {
        return (request.to_string(), true);
    }
    request_form::briefly(forms, request, lang)
}

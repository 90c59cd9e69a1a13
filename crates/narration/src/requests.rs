//! The requests of clients in the ledger, and their names in a sentence.

use splitbrain_base::lang::{Lang, LocalizedText};
use splitbrain_base::localized;
use splitbrain_judge::operation::Action;
use splitbrain_presentation::clients::ledger::{Fate, Request};
use splitbrain_presentation::events::lanes::{Clients, value_word};
use splitbrain_presentation::player::Player;
use splitbrain_presentation::request_form::{self, Requester};
use splitbrain_presentation::script;
use splitbrain_presentation::text::words::name;

/// The requests that clients have made, in order. An operator's commands and forced timeouts are
/// left out.
pub fn client_requests(player: &dyn Player) -> Vec<&Request> {
    let requests = player.clients().ledger().into_iter().flat_map(|ledger| &ledger.requests);
    requests.filter(|request| is_of_client(player, request)).collect()
}

pub(super) fn is_of_client(player: &dyn Player, request: &Request) -> bool {
    if request.access.is_some() {
        return true;
    }
    let Some(word) = player.clients().request_word(request.asked.event) else { return false };
    let (form, _) = request_form::read(&player.cluster().requests, word);
    let requester = request_form::requester(player.cluster(), request.node, &form);
    matches!(requester, Requester::Client | Requester::Node)
}

/// The reads and writes that await their answers after so many events. Other protocols and scripts
/// may have requests that get none by design.
pub(super) fn waiting_requests(player: &dyn Player, applied: u32) -> Vec<Request> {
    let is_waiting = |request: &&Request| {
        let expects_answer = match player.clients().kind() {
            Clients::Nodes => request.access.is_some() || player.script().is_none(),
            Clients::Readers => true,
            Clients::Others => request.access.is_some(),
            Clients::Transactors => false,
        };
        expects_answer
            && request.asked.event < applied
            && matches!(request.fate(applied), Fate::Waiting { .. })
    };
    client_requests(player).into_iter().filter(is_waiting).cloned().collect()
}

/// A request as a noun, such as `C1’s write x = 1`.
pub(super) fn request_name(player: &dyn Player, request: &Request) -> LocalizedText {
    let who = name(player.cluster(), request.node);
    let Some(access) = request.access else {
        let words = |lang| {
            let word = player.clients().request_word(request.asked.event);
            word.map(|word| script::words::briefly(player, request.node, word, lang).0)
        };
        let [en, zh] = [Lang::En, Lang::Zh].map(|lang| words(lang).unwrap_or_default());
        return localized!("{who}’s request ({en})", "{who} 的请求（{zh}）");
    };
    let key = player.clients().lanes().key_name(access.key);
    match access.action {
        Action::Read(_) => localized!("{who}’s read of {key}", "{who} 读取 {key} 的请求"),
        Action::Update(..) => localized!("{who}’s update of {key}", "{who} 更新 {key} 的请求"),
        Action::Write(value) => {
            let value = value_word(value);
            localized!("{who}’s write {key} = {value}", "{who} 写入 {key} = {value} 的请求")
        }
    }
}

//! The words on the bar of a role.

use splitbrain_base::lang::Lang;
use splitbrain_presentation::cluster::roles::{NodeRole, TermKind};

/// The label of a role's bar, and then its shorter forms. A ballot is named with its `node`,
/// because another one may be in the same round.
pub fn role_forms(role: NodeRole, node: &str, lang: Lang) -> Vec<String> {
    match role.term.filter(|term| term.kind == TermKind::Ballot) {
        Some(term) => {
            // The node leads this ballot, and may have a writer's name.
            let role = role.in_term(term.kind, term.number);
            let word = term.kind.word().get(lang);
            [role.label(lang), format!("{word} {}", term.number), term.number.to_string()]
                .map(|round| format!("{round}·{node}"))
                .into()
        }
        None => vec![role.label(lang), role.name.get(lang).into()],
    }
}

//! The answer: the ring, the share of keys that move, a key's server, shares and flows.

use std::rc::Rc;

use splitbrain_base::lang::Lang;
use splitbrain_base::{localized, text};
use splitbrain_draw::memo::memo;
use splitbrain_draw::ring::moved_arcs::{Fact, MovedArcs, moved_arcs};
use splitbrain_draw::ring_labels::{grouped, percent, ppm};
use splitbrain_draw::svg::owner_class;
use splitbrain_page::features::ring::strings as ring_words;
use splitbrain_page::ui::context::UiContext;
use splitbrain_servers::change::{Division, Owners, round_robin_note};
use splitbrain_servers::form::Reading;
use splitbrain_sim::protocol::NodeId;
use yew::prelude::*;

use crate::servers::answer::{Answer, Found};
use crate::servers::form_view::{has_menu, on_input};
use crate::servers::state::{Field, Servers, ServersMsg, Stage};
use crate::servers::strings as words;

/// The most pairs of servers that are listed.
const FLOWS_MAX: usize = 100;

/// The props of the parts that take long to draw. The answer is compared by pointer.
struct AnswerProps(Lang, Rc<Answer>);

impl PartialEq for AnswerProps {
    fn eq(&self, other: &AnswerProps) -> bool {
        self.0 == other.0 && Rc::ptr_eq(&self.1, &other.1)
    }
}

pub fn answer(ui: &UiContext, servers: &Servers) -> Html {
    let is_refused = matches!(servers.stage, Stage::Refused);
    let is_busy = matches!(servers.stage, Stage::Edited | Stage::Placing(_));
    let reading = &servers.reading;

    let unchanged = unchanged(reading, ui.lang);
    // A bare 0 would mislead if the wrong list was read, which a list that the user chose is not.
    let (warning, aside) = if reading.is_asked { (None, unchanged) } else { (unchanged, None) };
    let is_warning = is_refused || warning.is_some();
    let status = warning.unwrap_or_else(|| match &servers.answer {
        _ if is_refused && awaits_list(servers) => ui.t(words::ONE_LIST).to_string(),
        _ if is_refused => ui.t(words::REFUSED).to_string(),
        Some(answer) => headline(ui.lang, answer),
        None => ui.t(words::PLACING).to_string(),
    });

    let note = reading.other_changes.as_ref().map(|note| ui.localized(note).to_string()).or(aside);
    let parts = servers.answer.as_ref().map(|answer| {
        let shown = || AnswerProps(ui.lang, answer.clone());
        html! {
            <div class="servers-parts" inert={is_refused}>
                <div class="servers-stage">
                    { memo(ring, (shown(), servers.found.and_then(|found| found.position))) }
                    { memo(shares, shown()) }
                </div>
                { figures(ui, servers, answer) }
                { memo(flows, shown()) }
            </div>
        }
    });

    let class = classes!("servers-headline", is_warning.then_some("reason"));
    html! {
        <div class="servers-answer" aria-busy={is_busy.to_string()}>
            <p {class} role="status">{ status }</p>
            if let Some(note) = note {
                <p class="reason">{ note }</p>
            }
            if servers.answer.as_ref().is_some_and(|answer| answer.is_method_open) {
                <p class="hint">{ ui.t(words::FOR_A_RING) }</p>
            }
            { parts }
        </div>
    }
}

/// Whether all that is wrong is that one list has not been entered yet.
fn awaits_list(servers: &Servers) -> bool {
    let missing = servers.form.missing_text();
    missing.is_some() && servers.reading.errors.iter().all(|error| error.file == missing)
}

/// Says that the texts differ only outside of the list that was read, and what to do about it.
fn unchanged(reading: &Reading, lang: Lang) -> Option<String> {
    let fields = [words::BEFORE, words::AFTER].map(|field| localized!("“{}”", "“{}”", field));
    let fact = reading.unchanged.as_ref()?.text(fields);
    if reading.is_asked {
        return Some(fact.get(lang).to_string());
    }
    let offer = if has_menu(reading) { words::CHOOSE_OR_PASTE } else { words::PASTE_ALONE };
    Some(text!(lang, "{} {}", "{}{}", fact.get(lang), offer.get(lang)))
}

fn headline(lang: Lang, answer: &Answer) -> String {
    let (moved, keys) = (grouped(answer.moved), grouped(answer.keys));
    let counted = if answer.is_sample {
        text!(lang, "{moved} of {keys} sample keys move", "{keys} 个示例键中有 {moved} 个迁移")
    } else {
        text!(lang, "{moved} of your {keys} keys move", "你的 {keys} 个键中有 {moved} 个迁移")
    };
    if !answer.is_method_open {
        return counted;
    }

    let by_modulo = grouped(answer.moved_by_modulo);
    let [ring, modulo] =
        [answer.moved, answer.moved_by_modulo].map(|it| percent(ppm(it, answer.keys)));
    text!(
        lang,
        "{counted} on a ring ({ring}), or {by_modulo} with h(x) mod n ({modulo})",
        "使用哈希环时，{counted}（{ring}）；使用 h(x) mod n 时有 {by_modulo} 个（{modulo}）"
    )
}

/// The short name of a server on the ring and in its row: `A` to `Z`, and then its number.
fn letter(server: NodeId) -> String {
    match server.0 {
        0..26 => char::from(b'A' + server.0 as u8).to_string(),
        number => (number + 1).to_string(),
    }
}

fn ring((AnswerProps(lang, answer), key): &(AnswerProps, Option<u32>)) -> Html {
    let (count, tail) = (percent(ppm(answer.moved, answer.keys)), words::OF_KEYS_MOVE.get(*lang));
    let only = |side: fn(&Owners) -> Option<u16>| {
        let first = side(&answer.flows.first()?.0);
        let is_same = answer.flows.iter().all(|(owners, _)| side(owners) == first);
        if is_same { first.map(|id| letter(NodeId(id))) } else { None }
    };
    let whither = match (only(|owners| owners.to), only(|owners| owners.from)) {
        (Some(to), _) => text!(*lang, "to {to}", "都迁到 {to}"),
        (None, Some(from)) => text!(*lang, "from {from}", "都来自 {from}"),
        (None, None) => String::new(),
    };
    let sentences = vec![format!("{count} {tail} {whither}").trim_end().to_string()];
    let fact = Fact { count, tails: vec![[tail.to_string(), whither]], sentences };
    let (arcs, has_zero) = (&answer.arcs[..], answer.has_arcs);
    let caption = if answer.has_arcs { words::ARCS } else { words::SLICES };
    html! {
        <figure>
            { moved_arcs(MovedArcs { arcs, has_zero, name: &letter, fact: &fact, key: *key }) }
            <figcaption class="hint">{ caption.get(*lang) }</figcaption>
        </figure>
    }
}

fn figures(ui: &UiContext, servers: &Servers, answer: &Answer) -> Html {
    let row = |label: &'static str, ppm: u32| {
        html! {
            <li>
                <span>{ label }</span><b>{ percent(ppm) }</b>
                <i aria-hidden="true" style={format!("width:{}%", ppm / 10_000)} />
            </li>
        }
    };

    let round_robin = answer.flows.iter().filter(|(owners, _)| owners.is_round_robin());
    let is_same = servers.form.texts[0] == servers.form.texts[1];
    let note = round_robin_note(round_robin.map(|(_, keys)| keys).sum())
        .or(is_same.then(|| words::UNCHANGED.into()));

    let method = if answer.is_method_open { words::RING } else { words::THIS_CHANGE };
    let can_save = matches!(servers.stage, Stage::Answered(_)) && answer.moved > 0;

    html! {
        <div class="servers-figures">
            <ul>
                { row(ui.t(method), ppm(answer.moved, answer.keys)) }
                { row(ui.t(words::LEAST), answer.least_ppm) }
                { row("h(x) mod n", ppm(answer.moved_by_modulo, answer.keys)) }
            </ul>
            if let Some(note) = note {
                <p>{ ui.localized(&note).to_string() }</p>
            }
            <div class="servers-field">
                <label for="servers-key">{ ui.t(ring_words::FOLLOW) }</label>
                <input
                    id="servers-key" type="text" class="mono" placeholder="user:42"
                    spellcheck="false" autocapitalize="off" autocomplete="off"
                    value={servers.key.clone()} oninput={on_input(ui, Field::Key)}
                />
                <output for="servers-key">
                    { servers.found.map(|found| whereabouts(ui.lang, answer, found)) }
                </output>
            </div>
            <button type="button" disabled={!can_save} onclick={ui.on_click(ServersMsg::SaveAsked)}>
                { ui.t(words::SAVE) }
            </button>
        </div>
    }
}

/// Says where a key goes, and below that the numbers which decide it.
fn whereabouts(lang: Lang, answer: &Answer, found: Found) -> Html {
    let [from, to] = [found.owners.from, found.owners.to].map(|id| answer.membership.address(id));
    let sentence = if found.owners.moves() {
        text!(lang, "Moves from {from} to {to}", "从 {from} 迁移到 {to}")
    } else {
        text!(lang, "Stays on {to}", "留在 {to}")
    };
    let mut numbers = Vec::new();
    if let Some(divisions) = found.divisions {
        let [before, after] = divisions.map(|Division { hash, divisor }| {
            format!("{hash} mod {divisor} = {}", hash % divisor.max(1))
        });
        numbers.push(text!(lang, "Before: {before}", "之前：{before}"));
        numbers.push(text!(lang, "After: {after}", "之后：{after}"));
    }
    numbers.extend(found.position.map(|hash| text!(lang, "Hash: {hash}", "哈希值：{hash}")));
    html! { <>{ sentence }for line in numbers { <small>{ line }</small> }</> }
}

/// The column beside the ring. It is a list, because addresses are too long for a stage's nodes.
fn shares(AnswerProps(lang, answer): &AnswerProps) -> Html {
    let longest = answer.shares.iter().map(|(share, _)| share.ppm.max(share.fair_ppm)).max();
    let width = |part: u32| format!("width:{}%", part * 100 / longest.unwrap_or_default().max(1));
    let fair = ring_words::FAIR_SHARE.get(*lang);
    let rows = answer.shares.iter().map(|(share, before_ppm)| {
        let class = classes!(owner_class(share.node), (!share.is_up).then_some("gone"));
        html! {
            <li {class}>
                <b class="letter">{ letter(share.node) }</b>
                <b class="name">{ answer.membership.address(Some(share.node.0)) }</b>
                <b class="part">{ format!("{} → {}", percent(*before_ppm), percent(share.ppm)) }</b>
                <span class="bar" aria-hidden="true">
                    <i style={width(share.ppm)} />
                    if share.is_up {
                        <u style={width(share.fair_ppm)} title={fair} />
                    }
                </span>
                <span class="delta">{ share.change() }</span>
            </li>
        }
    });
    let title = words::SHARES.get(*lang);
    html! {
        <section class="servers-card shares" tabindex="0" aria-label={title}>
            <h2>{ title }</h2>
            <ul>{ for rows }</ul>
        </section>
    }
}

fn flows(AnswerProps(lang, answer): &AnswerProps) -> Html {
    let rows = answer.flows.iter().take(FLOWS_MAX).map(|(owners, keys)| {
        let [from, to] = [owners.from, owners.to].map(|id| answer.membership.address(id));
        html! { <tr><td>{ from }</td><td>{ to }</td><td>{ grouped(*keys) }</td></tr> }
    });
    let heads = [words::FROM, words::TO, ring_words::KEYS]
        .map(|head| html! { <th scope="col">{ head.get(*lang) }</th> });
    let (title, pairs) = (words::FLOWS.get(*lang), grouped(answer.flows.len() as u64));
    let left_out = text!(
        *lang,
        "The largest {FLOWS_MAX} of {pairs} pairs. The CSV file has all keys.",
        "共 {pairs} 对，这里列出最大的 {FLOWS_MAX} 对。CSV 文件包含所有键。"
    );
    html! {
        <section class="servers-card" tabindex="0" aria-label={title}>
            <h2>{ title }</h2>
            if answer.flows.len() > FLOWS_MAX {
                <p class="hint">{ left_out }</p>
            }
            <table><thead><tr>{ for heads }</tr></thead><tbody>{ for rows }</tbody></table>
        </section>
    }
}

//! Requests as sentences with fields: "to move 30 from a at R1 to b at R2" for `t1a2b30`. Each
//! protocol lists its forms in its `view`.

use splitbrain_base::lang::{Lang, LocalizedText, Piece, StaticText, pieces};
use splitbrain_base::text;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;

use crate::cluster::cluster_info::ClusterInfo;

/// A kind of request, with templates for its sentence and for its text in a scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestForm {
    pub requester: Requester,
    /// What a client asks a node to do, such as `propose {0}`. Fields are in braces, by their
    /// numbers; `{verb}` is [`RequestForm::verb`]. An input that no client sends is a whole
    /// sentence about `{node}`. The [plain](RequestForm::plain) form has none.
    pub sentence: StaticText,
    /// The word by which people choose among the forms of a protocol.
    pub verb: StaticText,
    /// The request's text with the same fields, for instance `t{0}{1}{2}`.
    pub text: &'static str,
    pub fields: Vec<RequestField>,
    /// A hint for the user who fills in the form; may be empty.
    pub hint: StaticText,
    /// Example requests of this form to suggest, the best one first.
    pub offers: Vec<&'static str>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RequestField {
    pub name: StaticText,
    pub entry: Entry,
}

/// The type of a field's value.
#[derive(Clone, Debug, PartialEq)]
pub enum Entry {
    /// Lower-case letters and digits.
    Word,
    /// A whole number from 1 on.
    Number,
    /// The same as an amount of money, whose sign is in the form's sentence.
    Dollars,
    /// One of these texts, each with its display name. No two fields of a request may take the same
    /// choice.
    Choice(Vec<(String, LocalizedText)>),
}

impl RequestForm {
    /// The form of a request that no other form fits: its text is the only field.
    pub fn plain() -> RequestForm {
        RequestForm {
            requester: Requester::Client,
            sentence: StaticText::default(),
            verb: StaticText::default(),
            text: "{0}",
            fields: vec![RequestField {
                name: StaticText::new("Request", "请求"),
                entry: Entry::Word,
            }],
            hint: StaticText::default(),
            offers: Vec::new(),
        }
    }

    /// Whether the request is just a word, which the protocol does not describe.
    pub fn is_plain(&self) -> bool {
        self.sentence.en.is_empty()
    }

    /// The sentence as it follows “a client asks P1”, or the whole one if no client asks.
    pub fn template(&self, lang: Lang) -> String {
        let sentence = self.sentence.get(lang);
        match self.requester {
            _ if self.is_plain() => text!(lang, "for {{0}}", "{{0}}"),
            Requester::Client | Requester::Node => text!(lang, "to {sentence}", "{sentence}"),
            Requester::Operator | Requester::Timer => sentence.to_string(),
        }
    }

    /// Parses a request's text into the values of its fields; `None` if it does not match this
    /// form.
    pub fn read(&self, text: &str) -> Option<Vec<String>> {
        let mut rest = text;
        let mut entries = Vec::new();
        for piece in pieces(self.text) {
            match piece {
                Piece::Text(letters) => rest = rest.strip_prefix(letters)?,
                Piece::Field(_) => {
                    let field = self.fields.get(entries.len())?;
                    let (entry, after) = rest.split_at(field.entry.length_in(rest)?);
                    entries.push(entry.to_string());
                    rest = after;
                }
            }
        }
        rest.is_empty().then_some(entries)
    }

    /// Builds the request with these field values; `None` if it is too long or has invalid
    /// characters.
    pub fn write(&self, entries: &[String]) -> Option<RequestText> {
        let mut entries = entries.iter();
        let parts = pieces(self.text).map(|piece| match piece {
            Piece::Text(letters) => Some(letters),
            Piece::Field(_) => entries.next().map(|entry| entry.trim()),
        });
        RequestText::new(&parts.collect::<Option<String>>()?)
    }
}

impl Entry {
    /// The length of the entry that `text` begins with.
    fn length_in(&self, text: &str) -> Option<usize> {
        let length = match self {
            Entry::Word => text.len(),
            Entry::Number | Entry::Dollars => {
                text.len() - text.trim_start_matches(|c: char| c.is_ascii_digit()).len()
            }
            Entry::Choice(choices) => {
                choices.iter().find(|(choice, _)| text.starts_with(choice))?.0.len()
            }
        };
        (length > 0).then_some(length)
    }
}

/// Finds the first form that matches a request, or else the plain form, and returns it with the
/// values of its fields.
pub fn read(forms: &[RequestForm], request: RequestText) -> (RequestForm, Vec<String>) {
    let found = forms.iter().find_map(|form| Some((form.clone(), form.read(request.as_str())?)));
    found.unwrap_or_else(|| (RequestForm::plain(), vec![request.to_string()]))
}

/// What a client asks of a node, in words: `for “blue”`.
pub fn sentence(forms: &[RequestForm], request: RequestText, lang: Lang) -> String {
    let (form, entries) = read(forms, request);
    filled(
        &form.template(lang),
        &form,
        &entries,
        StaticText::new("the node", "该节点").get(lang),
        lang,
    )
}

/// Where an input of the simulator comes from, in the protocol's terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Requester {
    /// A client outside of the cluster.
    Client,
    /// The node is a client, and acts by itself.
    Node,
    Operator,
    /// A story triggers a timeout with the request.
    Timer,
}

/// The origin of a form's requests to this node.
pub fn requester(cluster: &ClusterInfo, node: NodeId, form: &RequestForm) -> Requester {
    let is_client = cluster.nodes.get(node.index()).is_some_and(|node| node.is_client);
    if is_client && form.requester == Requester::Client { Requester::Node } else { form.requester }
}

impl Requester {
    /// The template that wraps a form's sentence, which replaces `{what}`.
    pub fn frame(self) -> StaticText {
        match self {
            Requester::Client => {
                StaticText::new("a client asks {node} {what}", "客户端请求 {node} {what}")
            }
            Requester::Node => StaticText::new("{node} asks {what}", "{node} 请求{what}"),
            Requester::Operator | Requester::Timer => StaticText::same("{what}"),
        }
    }
}

/// A request as a sentence without capital and full stop: `S1’s election timeout fires`.
pub fn told(cluster: &ClusterInfo, node: NodeId, request: RequestText, lang: Lang) -> String {
    told_by(&cluster.requests, cluster, node, request, lang)
}

pub(crate) fn told_by(
    forms: &[RequestForm],
    cluster: &ClusterInfo,
    node: NodeId,
    request: RequestText,
    lang: Lang,
) -> String {
    let (form, entries) = read(forms, request);
    let name = cluster.nodes.get(node.index()).map_or("", |node| &node.name);
    let frame = requester(cluster, node, &form).frame().get(lang);
    frame
        .replace("{node}", name)
        .replace("{what}", &filled(&form.template(lang), &form, &entries, name, lang))
}

/// The most letters of a request that [`briefly`] tells whole.
const BRIEF_LETTERS_MAX: usize = 20;

/// A request in a few words, such as `propose “blue”`, and whether these say all. A long one, and
/// one about its node, has only its verb, and its only field or its only number.
pub fn briefly(forms: &[RequestForm], request: RequestText, lang: Lang) -> (String, bool) {
    let (form, entries) = read(forms, request);
    let words = filled(form.sentence.get(lang), &form, &entries, "", lang);
    if form.requester == Requester::Client && words.trim().chars().count() <= BRIEF_LETTERS_MAX {
        return (words.trim().to_string(), true);
    }
    match form.verb.get(lang) {
        "" => (StaticText::new("request", "请求").get(lang).to_string(), false),
        verb if entries.len() == 1 => {
            (format!("{verb} {}", filled("{0}", &form, &entries, "", lang)), false)
        }
        verb => match only_number(&form, &entries) {
            Some(number) => (format!("{verb} {number}"), false),
            None => (verb.to_string(), false),
        },
    }
}

/// The entry of a form's only number.
fn only_number(form: &RequestForm, entries: &[String]) -> Option<String> {
    let mut numbers =
        form.fields.iter().zip(entries).filter_map(|(field, entry)| match field.entry {
            Entry::Number => Some(entry.clone()),
            Entry::Dollars => Some(format!("${entry}")),
            Entry::Word | Entry::Choice(_) => None,
        });
    let (Some(number), None) = (numbers.next(), numbers.next()) else { return None };
    Some(number)
}

fn filled(
    template: &str,
    form: &RequestForm,
    entries: &[String],
    node: &str,
    lang: Lang,
) -> String {
    let entry = |index: usize| -> Option<String> {
        let entry = entries.get(index)?;
        let field = form.fields.get(index)?;
        Some(match &field.entry {
            Entry::Word => format!("“{entry}”"),
            Entry::Number | Entry::Dollars => entry.clone(),
            Entry::Choice(choices) => {
                let choice = choices.iter().find(|(text, _)| text == entry);
                choice.map_or(entry.as_str(), |(_, name)| name.get(lang)).to_string()
            }
        })
    };
    let parts = pieces(template).map(|piece| match piece {
        Piece::Text(text) => text.to_string(),
        Piece::Field("node") => node.to_string(),
        Piece::Field(field) => {
            let index = field.parse().ok();
            index.and_then(entry).unwrap_or_else(|| form.verb.get(lang).to_string())
        }
    });
    parts.collect()
}

/// A request to suggest: the first offer that is not in `asked`, or else the first offer.
pub fn offer(forms: &[RequestForm], asked: &[RequestText]) -> Option<RequestText> {
    let offers = forms.iter().flat_map(|form| &form.offers);
    let offers: Vec<RequestText> = offers.filter_map(|offer| RequestText::new(offer)).collect();
    let fresh = offers.iter().find(|offer| !asked.contains(offer));
    fresh.or(offers.first()).copied()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn transfer() -> RequestForm {
        let account = |at: &str| (at.to_string(), LocalizedText::same(at));
        let accounts = Entry::Choice(vec![account("1a"), account("2b")]);
        let field = |entry| RequestField { name: StaticText::default(), entry };
        RequestForm {
            text: "t{0}{1}x{2}",
            fields: vec![field(accounts.clone()), field(accounts), field(Entry::Number)],
            offers: vec!["t1a2bx30", "t2b1ax30"],
            ..RequestForm::plain()
        }
    }

    #[test]
    fn entries_are_read_from_a_request_and_make_it_again() {
        let entries = transfer().read("t1a2bx30").expect("a transfer");
        assert_eq!(entries, ["1a", "2b", "30"]);
        assert_eq!(transfer().write(&entries), RequestText::new("t1a2bx30"));
        for other in ["t1a2b", "t1a2bx", "t1a3cx5", "t1a2bx5r", "blue", ""] {
            assert_eq!(transfer().read(other), None, "{other}");
        }
        let (form, entries) = read(&[transfer()], RequestText::new("r1a").expect("a word"));
        assert_eq!((form.text, entries), ("{0}", vec!["r1a".to_string()]));
        assert_eq!(RequestForm::plain().write(&["two words".to_string()]), None);
    }

    #[test]
    fn what_was_asked_for_is_not_offered_again() {
        let [first, second] = ["t1a2bx30", "t2b1ax30"].map(RequestText::new);
        let forms = [transfer()];
        assert_eq!(offer(&forms, &[]), first);
        assert_eq!(offer(&forms, &[first.expect("a word")]), second);
        assert_eq!(offer(&forms, &[first, second].map(|word| word.expect("a word"))), first);
    }
}

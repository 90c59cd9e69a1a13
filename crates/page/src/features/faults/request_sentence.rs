//! A client's request as a sentence: "A client asks P1 to propose green", where node and value can
//! be changed.

use splitbrain_base::lang::{Piece, pieces};
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_presentation::request_form::{
    Entry, RequestForm, Requester, offer, read, requester,
};
use splitbrain_presentation::script::requests::FormsByNode;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::request_text::RequestText;
use yew::prelude::*;

use crate::features::faults::strings as words;
use crate::ui::context::UiContext;
use crate::ui::controls::sentence::{Takes, input, select, sentence};
use crate::ui::strings;
use crate::ui::strings::faults::node_name;

/// A request that is being entered.
#[derive(Clone)]
pub struct Draft {
    pub node: NodeId,
    pub form: RequestForm,
    pub entries: Vec<String>,
}

impl Draft {
    pub fn of(forms: &[RequestForm], node: NodeId, word: RequestText) -> Draft {
        let (form, entries) = read(forms, word);
        Draft { node, form, entries }
    }
}

pub struct RequestSentence<'a> {
    pub ui: &'a UiContext,
    pub cluster: &'a ClusterInfo,
    pub forms: &'a FormsByNode,
    pub draft: &'a Draft,
    /// The requests of the scenario.
    pub asked: &'a [RequestText],
    /// Called with the draft as it was changed.
    pub on_change: Callback<Draft>,
}

impl RequestSentence<'_> {
    pub fn draw(&self) -> Html {
        let form = &self.draft.form;
        let requester = requester(self.cluster, self.draft.node, form);
        // The sentence needs a verb, because that is the control that selects the kind of request.
        let has_verb = pieces(form.sentence.en).any(|piece| piece == Piece::Field("verb"));
        let what = if requester == Requester::Operator && !has_verb {
            self.ui.t(words::OPERATOR_ASKS).into()
        } else {
            form.template(self.ui.lang)
        };
        let framed = self.ui.t(requester.frame()).replace("{what}", &what);
        sentence(&framed, |key| match (key, key.parse()) {
            ("node", _) => self.node(),
            (_, Ok(index)) => self.field(index),
            (_, Err(_)) => self.verb(),
        })
    }

    /// The forms that the request's node takes.
    fn forms(&self) -> &[RequestForm] {
        self.forms.of(self.cluster, self.draft.node)
    }

    /// Returns a field's handler, which applies `change` and emits the changed draft, unless
    /// `change` returns `None`.
    fn on_entry(
        &self,
        change: impl Fn(&mut Draft, String) -> Option<()> + 'static,
    ) -> impl Fn(String) + 'static {
        let (draft, on_change) = (self.draft.clone(), self.on_change.clone());
        move |text| {
            let mut changed = draft.clone();
            if change(&mut changed, text).is_some() {
                on_change.emit(changed);
            }
        }
    }

    /// Draws the choice of the target node.
    fn node(&self) -> Html {
        // A story may have a request for a node that the form does not offer.
        let mut nodes = self.cluster.askable.clone();
        if !nodes.contains(&self.draft.node) {
            nodes.push(self.draft.node);
        }
        let nodes = nodes.iter().map(|node| (node.0.to_string(), node_name(self.cluster, *node)));
        let all_forms = self.forms.clone();
        let on_entry = self.on_entry(move |draft, text| {
            draft.node = NodeId(text.parse().ok()?);
            if let Some(forms) = all_forms.own(draft.node)
                && !forms.contains(&draft.form)
            {
                *draft = Draft::of(forms, draft.node, offer(forms, &[])?);
            }
            Some(())
        });
        select(self.ui, self.ui.t(strings::NODE), nodes, &self.draft.node.0.to_string(), on_entry)
    }

    /// Draws the choice of the kind of request. Each option defaults to a request that the scenario
    /// does not have yet.
    fn verb(&self) -> Html {
        let form = &self.draft.form;
        if form.offers.is_empty() {
            return html! { <span>{ self.ui.t(form.verb) }</span> };
        }
        let best = |form| Some(offer(std::slice::from_ref(form), self.asked)?.to_string());
        let options = self.forms().iter();
        let options = options.filter_map(|it| Some((best(it)?, self.ui.t(it.verb).to_string())));
        let forms = self.forms().to_vec();
        let on_entry = self.on_entry(move |draft, text| {
            *draft = Draft::of(&forms, draft.node, RequestText::new(&text)?);
            Some(())
        });
        let chosen = best(form).unwrap_or_default();
        select(self.ui, self.ui.t(words::REQUEST_KIND), options, &chosen, on_entry)
    }

    fn field(&self, index: usize) -> Html {
        let Draft { form, entries, .. } = self.draft;
        let (Some(field), Some(entry)) = (form.fields.get(index), entries.get(index)) else {
            return Html::default();
        };
        let name = self.ui.t(field.name);
        // As in a text, case and a sign of currency are ignored.
        let on_entry = self.on_entry(move |draft, text| {
            draft.entries[index] = text.trim().trim_start_matches('$').to_ascii_lowercase();
            Some(())
        });
        let (takes, rule) = match &field.entry {
            Entry::Word => (Takes::Word, words::BAD_WORD),
            Entry::Number | Entry::Dollars => (Takes::Number, words::BAD_NUMBER),
            // A form offers three registers, but any letter names one.
            Entry::Choice(choices)
                if choices.iter().all(|(text, name)| is_letter(text, &name.en)) =>
            {
                (Takes::Letter, words::BAD_LETTER)
            }
            Entry::Choice(choices) => {
                let is_free = |text: &String| text == entry || !entries.contains(text);
                let choices = choices.iter().filter(|(text, _)| is_free(text));
                let choices =
                    choices.map(|(text, name)| (text.clone(), self.ui.localized(name).to_string()));
                return select(self.ui, name, choices, entry, on_entry);
            }
        };
        input(self.ui, (name, self.ui.t(rule)), takes, entry.clone(), on_entry)
    }
}

/// Whether a choice is a letter that stands for itself.
fn is_letter(text: &str, name: &str) -> bool {
    text == name && matches!(text.as_bytes(), [b'a'..=b'z'])
}

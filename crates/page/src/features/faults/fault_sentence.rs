//! A fault as a sentence: "At 48 ms: crash C1", whose time, verb, nodes and amounts can be
//! changed.

use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_scenario::fault_table::field::{Field, Value};
use splitbrain_scenario::fault_table::{FaultKind, FaultParts};
use splitbrain_sim::fault::TimedFault;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::time::Time;
use yew::prelude::*;

use crate::features::faults::draft::Draft;
use crate::features::faults::strings as words;
use crate::features::faults::verbs::{self, Verb};
use crate::ui::context::UiContext;
use crate::ui::controls::sentence::{Takes, input, select, sentence};
use crate::ui::strings::{self, faults};

/// The largest cluster whose nodes each get a button in the side of a partition or a twin.
const SIDE_BUTTONS_MAX: usize = 16;
/// The value of the verb "crash before it sends", which is no kind of fault.
const UNSENT: &str = "crash-unsent";

pub struct FaultSentence<'a> {
    pub ui: &'a UiContext,
    pub cluster: &'a ClusterInfo,
    pub timed: &'a TimedFault,
    /// The text of the message that the fault acts on, where it is known.
    pub label: Option<&'a str>,
    /// Whether it is a crash before sending.
    pub is_unsent: bool,
    /// The id of the time's field.
    pub time_id: String,
    /// Called with the fault as it was changed, and whether that is to be a crash before sending.
    pub on_change: Callback<(TimedFault, bool)>,
    /// When it changes, the choices show the fault's own values again.
    pub choices_key: u32,
}

impl FaultSentence<'_> {
    pub fn draw(&self) -> Html {
        let on_time = self.on_entry(|draft, text| draft.at = text);
        let what = html! { <span key={self.choices_key}>{ self.what() }</span> };
        with_time(self.ui, (&self.time_id, self.timed.at), on_time, what)
    }

    /// Draws the sentence without its time.
    fn what(&self) -> Html {
        let (fault, lang) = (&self.timed.fault, self.ui.lang);
        let draft = Draft::of(self.timed);
        let verbs = verbs::choices(draft.kind);
        let template = match verbs.iter().find(|verb| verb.kind == draft.kind) {
            Some(verb) => verb.sentence,
            None => faults::sentence_of(fault).get(lang),
        };

        let fields = FaultParts::of(fault).spec.fields;
        let is_small = self.cluster.nodes.len() <= SIDE_BUTTONS_MAX;
        sentence(template, |key| match fields.iter().find(|field| field.key == key) {
            Some(field) if field.value != Value::Nodes || is_small => self.field(&draft, *field),
            None if key == "verb" => self.verb(&draft, verbs),
            // Messages and large sides have too many parts for a sentence.
            _ => Html::from(faults::value_of(self.cluster, fault, key, self.label, lang)),
        })
    }

    /// Draws the choice of what happens to the fault's target.
    fn verb(&self, draft: &Draft, verbs: &'static [Verb]) -> Html {
        let ui = self.ui;
        let mut options = Vec::new();
        for verb in verbs {
            options.push((verb.kind.spec().key.into(), ui.t(verb.name).into()));
            if verb.kind == FaultKind::Crash {
                options.push((UNSENT.into(), ui.t(words::CRASH_BEFORE_SENDING).into()));
            }
        }

        let (known, on_change) = (draft.clone(), self.on_change.clone());
        let on_entry = move |key: String| {
            let verb = verbs.iter().find(|it| it.kind.spec().key == key);
            let kind = verb.map_or(FaultKind::Crash, |verb| verb.kind);
            if let Some(fault) = (Draft { kind, ..known.clone() }).finish() {
                on_change.emit((fault, key == UNSENT));
            }
        };
        let chosen = if self.is_unsent { UNSENT } else { draft.kind.spec().key };
        select(ui, ui.t(words::FAULT_KIND), options.into_iter(), chosen, on_entry)
    }

    /// Draws a button for each node, which is pressed if the node is on the fault's side.
    fn side(&self, draft: &Draft) -> Html {
        let buttons = self.cluster.nodes.iter().map(|node| {
            let id = node.id;
            let toggle = self.on_entry(move |draft, _| draft.toggle(id));
            html! {
                <button
                    type="button" class="blank" aria-pressed={draft.side.contains(&id).to_string()}
                    onclick={move |_| toggle(String::new())}
                >
                    { &node.name }
                </button>
            }
        });
        let name = self.ui.t(words::SIDE);
        html! { <span class="side" role="group" aria-label={name}>{ for buttons }</span> }
    }

    /// Returns a field's handler, which applies `set` and emits the changed fault. Invalid input is
    /// ignored.
    fn on_entry(&self, set: impl Fn(&mut Draft, String) + 'static) -> impl Fn(String) + 'static {
        let draft = Draft::of(self.timed);
        let (on_change, is_unsent) = (self.on_change.clone(), self.is_unsent);
        move |text| {
            let mut changed = draft.clone();
            set(&mut changed, text);
            if let Some(fault) = changed.finish() {
                on_change.emit((fault, is_unsent));
            }
        }
    }

    fn field(&self, draft: &Draft, field: Field) -> Html {
        let amount = |name: StaticText, takes, value: &String, set: fn(&mut Draft, String)| {
            let names = (self.ui.t(name), self.ui.t(words::BAD_NUMBER));
            input(self.ui, names, takes, value.clone(), self.on_entry(set))
        };
        match field.value {
            Value::Node => self.node(strings::NODE, draft.node, |draft, node| draft.node = node),
            Value::Nodes => self.side(draft),
            Value::From => self.node(words::FROM, draft.from, Draft::set_from),
            Value::To => self.node(words::TO, draft.to, Draft::set_to),
            Value::Nth => {
                amount(words::NTH, Takes::Number, &draft.nth, |draft, text| draft.nth = text)
            }
            Value::DurationUs => {
                amount(words::BY_MS, Takes::Milliseconds, &draft.by, |draft, text| draft.by = text)
            }
            Value::ShiftUs => {
                amount(words::BY_MS, Takes::Shift, &draft.by, |draft, text| draft.by = text)
            }
            Value::RatePermille => {
                amount(words::RATE, Takes::Number, &draft.rate, |draft, text| draft.rate = text)
            }
            Value::Index => {
                amount(words::index(field), Takes::Number, &draft.index, |draft, text| {
                    draft.index = text
                })
            }
        }
    }

    /// Draws a drop-down list of nodes.
    fn node(&self, name: StaticText, node: NodeId, set: fn(&mut Draft, NodeId)) -> Html {
        let nodes = self.cluster.nodes.iter().map(|it| (it.id.0.to_string(), it.name.clone()));
        let on_entry = self.on_entry(move |draft, text| {
            if let Ok(id) = text.parse() {
                set(draft, NodeId(id));
            }
        });
        select(self.ui, self.ui.t(name), nodes, &node.0.to_string(), on_entry)
    }
}

/// Puts the field of a fault's or a request's time before its sentence. It gets this id.
pub fn with_time(
    ui: &UiContext,
    (id, at): (&str, Time),
    on_entry: impl Fn(String) + 'static,
    what: Html,
) -> Html {
    let names = (ui.t(words::TIME_MS), ui.t(words::BAD_TIME));
    let mut time = input(ui, names, Takes::Milliseconds, at.to_string(), on_entry);
    if let Html::VTag(tag) = &mut time {
        Rc::make_mut(tag).add_attribute("id", id.to_string());
    }
    sentence(
        ui.t(words::FAULT_SENTENCE),
        |key| if key == "at" { time.clone() } else { what.clone() },
    )
}

//! The form with the options of a test. Each field shows the flag that it has on the command line.

use std::fmt::Display;
use std::rc::Rc;

use splitbrain_base::lang::StaticText;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_maelstrom::{Consistency, LatencyDistribution, Nemesis, Topology, Workload};
use splitbrain_page::state::model::Model;
use splitbrain_page::ui::context::UiContext;
use yew::functional::Hook;
use yew::prelude::*;

use crate::code::form::{ARGS, ENV, Form, NEMESIS, WORKLOAD};
use crate::code::msg::CodeMsg;
use crate::code::state::{State, is_editable};
use crate::code::strings as words;

const MISTAKE_ID: &str = "test-mistake";
const COMMAND_EXAMPLE: &str = "maelstrom test -w broadcast --node-count 5 --nemesis partition";

/// A text field: its flag, its label, and the default that applies while it is empty.
type TextField = (&'static str, StaticText, &'static str);

const COMMON_FIELDS: [TextField; 5] = [
    ("--node-count", words::NODES, "5"),
    ("--time-limit", words::TIME_LIMIT, "60"),
    ("--rate", words::REQUEST_RATE, "5"),
    ("--latency", words::LATENCY, "0"),
    ("--seed", words::SEED, "1"),
];
const ADVANCED_FIELDS: [TextField; 10] = [
    ("--nemesis-interval", words::NEMESIS_INTERVAL, "10"),
    ("--availability", words::AVAILABILITY_MIN, ""),
    ("--key-count", words::KEYS, "10"),
    ("--max-txn-length", words::TXN_LENGTH, "4"),
    ("--max-writes-per-key", words::WRITES_PER_KEY, "16"),
    ("--max-events", words::EVENT_LIMIT, ""),
    ("--epoch", words::EPOCH, "2"),
    ("--plan", words::PLAN, ""),
    (ARGS, words::ARGUMENTS, ""),
    (ENV, words::ENVIRONMENT, ""),
];

#[derive(PartialEq)]
struct FormProps {
    ui: UiContext,
    form: Rc<Form>,
    is_editable: bool,
    /// Whether the page shows nothing else, so that the form takes the focus.
    is_alone: bool,
}

pub fn options_form(ui: &UiContext, model: &Model, state: &State) -> Html {
    let form = state.form.clone();
    let is_alone = state.shown.is_none() && !model.options.embed;
    let props = FormProps { ui: ui.clone(), form, is_editable: is_editable(model), is_alone };
    memo_with_hooks("test-options".into(), |props, ctx| use_form(props).run(ctx), props)
}

/// Returns a callback that sends a field's text on every keystroke, because the form is redrawn
/// from the model.
pub fn on_input(ui: &UiContext, msg: impl Fn(String) -> CodeMsg + 'static) -> Callback<InputEvent> {
    let ui = ui.clone();
    Callback::from(move |event: InputEvent| ui.send.emit(msg(ui.platform.value(&event)).into()))
}

pub fn on_submit(ui: &UiContext, msg: CodeMsg) -> Callback<SubmitEvent> {
    ui.send.reform(move |event: SubmitEvent| {
        event.prevent_default();
        msg.clone().into()
    })
}

fn id(flag: &str) -> String {
    format!("test{flag}")
}

#[hook]
fn use_form(props: &FormProps) -> Html {
    let FormProps { ui, form, is_editable, is_alone } = props;
    let platform = ui.platform.clone();
    let is_alone = *is_alone;
    use_effect_with((), move |()| {
        if is_alone {
            platform.focus(&id(WORKLOAD));
        }
    });

    let fields = Fields { ui, form };
    let clients = if form.text(WORKLOAD) == Workload::LinKv.name() { "2n" } else { "1n" };

    html! {
        <form class="test-form" onsubmit={on_submit(ui, CodeMsg::OptionsSubmitted)}>
            <fieldset disabled={!is_editable}>
                <div class="fields">
                    { fields.select(WORKLOAD, words::WORKLOAD, ui.t(words::CHOOSE), Workload::ALL) }
                    { for COMMON_FIELDS.map(|field| fields.input(field)) }
                </div>
                { fields.nemeses() }
                <details open={fields.has_rare_options()}>
                    <summary>{ ui.t(words::MORE_OPTIONS) }</summary>
                    <div class="fields">
                        { fields.input(("--concurrency", words::CLIENTS, clients)) }
                        { fields.rare_choices() }
                        { for ADVANCED_FIELDS.map(|field| fields.input(field)) }
                    </div>
                </details>
                if *is_editable {
                    { fields.command() }
                    <div class="submit">
                        <button type="submit" class="primary">{ ui.t(words::RUN) }</button>
                        if let Some(mistake) = &form.mistake {
                            <p class="reason" id={MISTAKE_ID} role="alert">
                                { ui.localized(&mistake.text) }
                            </p>
                        }
                    </div>
                }
            </fieldset>
        </form>
    }
}

struct Fields<'a> {
    ui: &'a UiContext,
    form: &'a Form,
}

impl Fields<'_> {
    /// Whether a field under "More options" was filled in, so that the section must be open.
    fn has_rare_options(&self) -> bool {
        let is_usual = |flag| {
            flag == WORKLOAD || flag == NEMESIS || COMMON_FIELDS.iter().any(|field| field.0 == flag)
        };
        self.form.flags().any(|flag| !is_usual(flag))
    }

    fn mistake_id(&self, flag: &'static str) -> Option<&'static str> {
        self.form.mistake.as_ref().filter(|mistake| mistake.flag == Some(flag)).map(|_| MISTAKE_ID)
    }

    fn labeled(&self, flag: &'static str, label: StaticText, control: Html) -> Html {
        html! {
            <label>
                <span>
                    { self.ui.t(label) }
                    if flag != ARGS {
                        { " " }<code>{ flag }</code>
                    }
                </span>
                { control }
            </label>
        }
    }

    fn input(&self, (flag, label, default): TextField) -> Html {
        let mistake = self.mistake_id(flag);
        let control = html! {
            <input
                type="text" id={id(flag)} autocomplete="off" autocapitalize="off" spellcheck="false"
                placeholder={default} value={self.form.text(flag).to_string()}
                aria-invalid={mistake.map(|_| "true")} aria-describedby={mistake}
                oninput={on_input(self.ui, move |text| CodeMsg::OptionTyped { flag, text })}
            />
        };
        self.labeled(flag, label, control)
    }

    /// Draws a drop-down list of `values`. Its first option is labelled `empty` and clears the
    /// field.
    fn select(
        &self,
        flag: &'static str,
        label: StaticText,
        empty: &str,
        values: &[impl Display],
    ) -> Html {
        let text = self.form.text(flag).trim();
        let chosen = if text == empty { "" } else { text };
        let names = values.iter().map(ToString::to_string).filter(|name| name != empty);
        let mut names: Vec<String> = [String::new()].into_iter().chain(names).collect();

        // A command may have given a list, or a name with a typo.
        let place = names.iter().position(|name| name == chosen).unwrap_or_else(|| {
            names.push(chosen.into());
            names.len() - 1
        }) as u32;
        let offers = names.iter().map(|name| {
            let shown = if name.is_empty() { empty } else { name };
            html! { <option value={name.clone()} selected={name == chosen}>{ shown }</option> }
        });

        let mistake = self.mistake_id(flag);
        let pick = move |text| Some(CodeMsg::OptionTyped { flag, text }.into());
        let control = html! {
            <select
                id={id(flag)} ~selectedIndex={place}
                aria-invalid={mistake.map(|_| "true")} aria-describedby={mistake}
                onchange={self.ui.on_value(pick)}
            >
                { for offers }
            </select>
        };
        self.labeled(flag, label, control)
    }

    fn rare_choices(&self) -> Html {
        let constant = LatencyDistribution::Constant;
        let strict = Consistency::StrictSerializable;
        let choices = [
            self.select(
                "--latency-dist",
                words::DISTRIBUTION,
                constant.name(),
                LatencyDistribution::ALL,
            ),
            self.select("--topology", words::TOPOLOGY, Topology::Grid.name(), Topology::ALL),
            self.select("--consistency-models", words::ISOLATION, strict.name(), Consistency::ALL),
        ];
        choices.into_iter().collect()
    }

    fn nemeses(&self) -> Html {
        let chosen = self.form.text(NEMESIS).split(',').map(str::trim);
        let chosen: Vec<&str> = chosen.filter(|name| !name.is_empty()).collect();
        let mut names: Vec<&str> = Nemesis::ALL.iter().map(|nemesis| nemesis.name()).collect();
        // A name with a typo gets a box too, so that it can be cleared.
        names.extend(chosen.iter().filter(|name| name.parse::<Nemesis>().is_err()));
        let boxes = names.iter().map(|name| {
            let is_kept = |other: &&str| chosen.contains(other) != (other == name);
            let text = names.iter().copied().filter(is_kept).collect::<Vec<_>>().join(",");
            let switch =
                move |_| Some(CodeMsg::OptionTyped { flag: NEMESIS, text: text.clone() }.into());
            html! {
                <label class="check">
                    <input
                        type="checkbox" name={name.to_string()} checked={chosen.contains(name)}
                        onchange={self.ui.on_value(switch)}
                    />
                    { name.to_string() }
                </label>
            }
        });
        html! {
            <fieldset class="boxes">
                <legend>{ self.ui.t(words::RANDOM_FAULTS) }{ " " }<code>{ NEMESIS }</code></legend>
                { for boxes }
            </fieldset>
        }
    }

    fn command(&self) -> Html {
        let Fields { ui, form } = self;
        html! {
            <>
                <label class="command">
                    <span>{ ui.t(words::PASTE_COMMAND) }</span>
                    <textarea
                        class="mono" name="command" rows="2" autocapitalize="off" spellcheck="false"
                        placeholder={COMMAND_EXAMPLE} value={form.command.clone()}
                        oninput={on_input(ui, |text| CodeMsg::CommandTyped { text })}
                    />
                </label>
                { match &form.command_note {
                    Some(Ok(note)) => html! { <p class="hint">{ ui.localized(note) }</p> },
                    Some(Err(why)) => html! { <p class="reason">{ ui.localized(why) }</p> },
                    None => Html::default(),
                } }
            </>
        }
    }
}

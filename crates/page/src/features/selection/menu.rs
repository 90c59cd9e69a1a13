//! The context menu of a node or a message.

use splitbrain_base::lang::LocalizedText;
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_presentation::player::Status;
use splitbrain_scenario::fault_table::menu::{self as fault_menu, Offer, Target, When};
use splitbrain_sim::fault::{Fault, MessageName};
use splitbrain_sim::protocol::NodeId;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::edits::rename::RENAME_ACT;
use crate::features::faults::timing::is_in_flight;
use crate::features::faults::{idle, lookup, offer, unsent};
use crate::features::ring::strings::{JOIN, LEAVE};
use crate::features::ring::{self, ring_tools};
use crate::features::selection::{last_change, strings as words};
use crate::state::faults::FaultMsg;
use crate::state::model::Dialog;
use crate::state::msg::Msg;
use crate::state::ring::{RingAct, RingMsg, leave_word};
use crate::state::selection::{FaultMenu, Menu, Point, Selection, SelectionMsg};
use crate::ui::context::{RenderContext, UiContext};
use crate::ui::strings;
use crate::ui::strings::faults::node_name;

/// The node or message that a menu is for, with the state that decides which actions it offers.
#[derive(Clone, Debug, PartialEq)]
enum Subject {
    /// A node's most common actions.
    Node(NodeState),
    /// Its other actions.
    MoreOfNode(NodeState),
    /// The crash of a node that has just sent messages.
    Crash(NodeId),
    Message {
        name: MessageName,
        in_flight: bool,
        /// The lies that a Byzantine sender could send instead, indexed by variant.
        lies: Vec<String>,
    },
}

#[derive(Clone, Debug, PartialEq)]
struct NodeState {
    node: NodeId,
    status: Status,
    slow: bool,
    cut_off: bool,
    askable: bool,
    /// The label of the request that it takes, such as "Propose…".
    own_request: Option<LocalizedText>,
    /// The list that has the fault whose sign it shows.
    own_fault: Option<FaultMenu>,
    /// Where there is a ring, whether the node is a member of it.
    member: Option<bool>,
    /// The node has a twin or is one.
    has_twin: bool,
    is_twin: bool,
    /// Whether it has sent messages in the instant at the playhead.
    has_just_sent: bool,
    /// Whether Details can show its state.
    has_inspector: bool,
}

type Act = (LocalizedText, Msg);

fn act(label: impl Into<LocalizedText>, msg: impl Into<Msg>) -> Act {
    (label.into(), msg.into())
}

#[derive(PartialEq)]
struct MenuProps {
    ui: UiContext,
    title: AttrValue,
    /// All items of a node, including those that the stage has no room for.
    items: Vec<String>,
    subject: Subject,
    acts: Vec<Act>,
    at: Option<Point>,
}

/// Draws the open menu of a node or a message, or else the reply to a click on a value.
pub fn menu(context: &RenderContext) -> Html {
    let Some(props) = props(context) else { return last_change::origin(context) };
    memo_with_hooks("act_menu".into(), |props, ctx| use_act_menu(props).run(ctx), props)
}

fn props(context: &RenderContext) -> Option<MenuProps> {
    let RenderContext { ui, model, run, derived, .. } = *context;
    let name = |node| node_name(&run.cluster, node);
    let mut items = Vec::new();
    let (title, subject, at) = match model.selection.menu? {
        Menu::Actions { of: Selection::Node(node), at } => {
            (name(node), Subject::Node(node_state(context, node, at)?), at)
        }
        Menu::MoreActions { node, at } => {
            let described = derived.content.description(true).nodes.get(node.index());
            items.extend(described.into_iter().flat_map(|it| it.item_texts(&run.cluster, ui.lang)));
            (name(node), Subject::MoreOfNode(node_state(context, node, at)?), at)
        }
        Menu::WhenToCrash { node, at } => {
            let kind = unsent::first_kind(run, node, run.playhead);
            (words::when_to_crash(&name(node), &kind, ui.lang), Subject::Crash(node), at)
        }
        Menu::Actions { of: Selection::Message(id), at } => {
            let message = run.player.borrow().message(id)?;
            let in_flight = is_in_flight(&message, run.playhead);
            let lies = run.player.borrow().simulation().lies(id, run.playhead);
            let title = format!("{} → {}", message.label, name(message.name.to));
            (title, Subject::Message { name: message.name, in_flight, lies }, at)
        }
        Menu::Actions { .. } | Menu::Faults(_) => return None,
    };

    let mut acts = acts(&subject);
    acts.retain(|(_, msg)| match msg {
        Msg::Fault(FaultMsg::FaultInjected { fault }) => !idle::is_idle_now(model, fault),
        _ => true,
    });
    Some(MenuProps { ui: ui.clone(), title: title.into(), items, subject, acts, at })
}

fn acts(subject: &Subject) -> Vec<Act> {
    match subject {
        Subject::Node(state) => common_acts(state),
        Subject::MoreOfNode(state) => other_acts(state),
        Subject::Crash(node) => vec![
            act(words::BEFORE_SENDING, FaultMsg::CrashedBeforeSending { node: *node }),
            act(words::AFTER_SENDING, inject(Fault::Crash { node: *node })),
        ],
        Subject::Message { name, in_flight, .. } => message_acts(*name, *in_flight),
    }
}

fn node_state(context: &RenderContext, node: NodeId, at: Option<Point>) -> Option<NodeState> {
    let RenderContext { model, run, derived, .. } = *context;
    let picture = derived.picture.as_ref()?;
    let look = picture.nodes.get(node.index())?;
    let has_sign =
        matches!(look.status, Status::Crashed | Status::Paused) || look.slow || look.clock_off;
    let during = if has_sign { lookup::of_node(run, node) } else { None };
    Some(NodeState {
        node,
        status: look.status,
        slow: look.slow,
        cut_off: picture.cuts.iter().any(|(a, b)| *a == node || *b == node),
        askable: run.cluster.askable.contains(&node),
        own_request: offer::label(model, node),
        own_fault: during.map(|during| FaultMenu { during: Some(during), at }),
        member: derived.ring.picture.as_ref().map(|ring| ring_tools::is_member(ring, node)),
        has_twin: run.player.borrow().byzantine(run.playhead).twin(node).is_some(),
        is_twin: node.index() >= run.cluster.originals().len(),
        has_just_sent: !unsent::at_playhead(run, node).is_empty(),
        has_inspector: model.has_inspector(),
    })
}

#[hook]
fn use_act_menu(props: &MenuProps) -> Html {
    let ui = &props.ui;
    let frame = use_node_ref();
    {
        let frame = frame.clone();
        let platform = ui.platform.clone();
        let at = props.at;
        use_effect_with(
            (props.subject.clone(), at.map(|(x, y)| (x as i64, y as i64))),
            move |_| platform.float(&frame, at),
        );
    }
    let items = props.acts.iter().map(|(label, msg)| {
        html! {
            <li key={label.en.as_str()}>
                <button type="button" onclick={ui.on_click(msg.clone())}>
                    { ui.localized(label) }
                </button>
            </li>
        }
    });
    html! {
        <div ref={frame} class="menu" role="group" tabindex="-1" aria-label={&props.title}>
            <b class="title">{ &props.title }</b>
            if !props.items.is_empty() {
                <ul class="node-items">
                    { for props.items.iter().map(|it| html! { <li>{ it }</li> }) }
                </ul>
            }
            <ul class="of-acts">{ for items.chain(lies(ui, &props.subject)) }</ul>
            <button
                type="button" class="quiet small"
                onclick={ui.on_click(SelectionMsg::MenuClosed)}
            >
                { ui.t(strings::CLOSE) }
            </button>
        </div>
    }
}

fn lies(ui: &UiContext, subject: &Subject) -> Vec<Html> {
    let Subject::Message { name, lies, .. } = subject else { return Vec::new() };
    let item = |(lie, variant): (&String, u32)| {
        let fault = Fault::Lie { message: *name, variant };
        html! {
            <li key={variant}>
                <button type="button" onclick={ui.on_click(FaultMsg::FaultInjected { fault })}>
                    { ui.t(words::ACT_LIE) }{ lie }
                </button>
            </li>
        }
    };
    lies.iter().zip(0..).map(item).collect()
}

fn common_acts(state: &NodeState) -> Vec<Act> {
    let NodeState { node, status, .. } = *state;
    let mut acts = own_acts(state);

    if status == Status::Crashed {
        acts.push(act(words::RESTART, inject(Fault::Restart { node })));
    } else {
        acts.push(act(strings::CRASH, inject(Fault::Crash { node })));
        if state.has_just_sent {
            acts.push(act(
                words::ACT_CRASH_BEFORE_SENDING,
                FaultMsg::CrashedBeforeSending { node },
            ));
        }
        if status == Status::Paused {
            acts.push(act(words::RESUME, inject(Fault::Resume { node })));
        } else {
            acts.push(act(words::PAUSE_NODE, inject(Fault::Pause { node })));
        }
    }
    if state.cut_off {
        acts.push(act(words::ACT_HEAL, inject(Fault::HealCuts)));
    } else {
        acts.push(act(words::ACT_CUT_OFF, inject(Fault::Partition { side: vec![node] })));
    }
    if let Some(menu) = state.own_fault {
        acts.push(act(words::ACT_EDIT_FAULT, SelectionMsg::FaultsAsked { menu }));
    }

    if !state.is_twin {
        let dialog = Dialog::Rename { node, refusal: None };
        acts.push(act(RENAME_ACT, Msg::DialogOpened { dialog }));
    }
    if state.has_inspector {
        acts.push(act(strings::STATE, SelectionMsg::NodeSelected { node }));
    }
    acts.push(act(words::ACT_MORE, SelectionMsg::MoreActionsAsked));
    acts
}

/// What the node does in its protocol, as opposed to what can happen to it.
fn own_acts(state: &NodeState) -> Vec<Act> {
    let node = state.node;
    if state.status == Status::Crashed || !state.askable {
        return Vec::new();
    }
    let request = state.own_request.clone().map(|label| act(label, ask(node)));
    let of_ring = |label, word| act(label, RingMsg::RequestMade { node, word });
    match state.member {
        None => Vec::from_iter(request),
        Some(false) => Vec::from_iter(RingAct::Join.word("").map(|it| of_ring(JOIN, it))),
        Some(true) => {
            request.into_iter().chain(leave_word().map(|it| of_ring(LEAVE, it))).collect()
        }
    }
}

fn other_acts(state: &NodeState) -> Vec<Act> {
    let NodeState { node, status, slow, .. } = *state;
    let is_up = status != Status::Crashed;
    let mut acts = Vec::new();
    if state.member == Some(true) && state.askable && is_up {
        let form = |act| Msg::DialogOpened { dialog: Dialog::RingRequest { act, node } };
        acts.push(act(ring::strings::WEIGHT_ACT, form(RingAct::Weight)));
        acts.push(act(ring::strings::ADD_KEY_ACT, form(RingAct::Put)));
    }

    if is_up {
        acts.push(act(words::LOSE_DISK, FaultMsg::DiskLost { node }));
    }
    let holds = |when: When| match when {
        When::NodeCrashed => !is_up,
        When::NodeWriting => status == Status::Writing,
        When::NodeClock => is_up,
        When::NodeSlow => is_up && slow,
        When::NodeAtFullSpeed => is_up && !slow,
        _ => false,
    };
    acts.extend(faults(fault_menu::offers(holds), Target::Node(node)));
    acts.retain(|(_, msg)| !is_restart(msg));
    let twin = if state.has_twin { words::ACT_TWIN_SIDE } else { words::ACT_TWIN };
    acts.push(act(twin, SelectionMsg::TwinBegun { node }));

    let is_offered = own_acts(state).iter().any(|(_, msg)| *msg == ask(node));
    if state.askable && !is_offered {
        acts.push(act(words::ACT_ASK, ask(node)));
    }
    acts
}

fn ask(node: NodeId) -> Msg {
    Msg::DialogOpened { dialog: Dialog::Request { node } }
}

/// Returns the actions on a message. One that has arrived can no longer be dropped, but its link
/// can still be cut.
fn message_acts(message: MessageName, in_flight: bool) -> Vec<Act> {
    let holds = |when: When| match when {
        When::MessageInFlight => in_flight,
        When::LinkSpeed | When::LinkCut => true,
        _ => false,
    };
    faults(fault_menu::offers(holds), Target::Message(message))
}

fn faults(entries: Vec<Offer>, target: Target) -> Vec<Act> {
    let mut acts = Vec::new();
    for (spec, entry) in entries {
        acts.push(act(entry.label, inject(spec.build_at(target, entry.amount))));
    }
    acts
}

fn inject(fault: Fault) -> Msg {
    FaultMsg::FaultInjected { fault }.into()
}

fn is_restart(msg: &Msg) -> bool {
    matches!(msg, Msg::Fault(FaultMsg::FaultInjected { fault: Fault::Restart { .. } }))
}

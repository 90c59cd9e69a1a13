//! Scripts on the page. Colours and shapes come from what a script declares.

mod colours;
mod doubts;
mod fault_model;
mod fault_remarks;
mod history;
mod items;
mod measures;
mod missed_goals;
mod named_forms;
mod remarks;
mod shown;
mod table;
mod texts;
mod variables;
mod variables_read;
mod warnings;

use splitbrain_base::lang::StaticText;
use splitbrain_base::localized;
use splitbrain_presentation::cluster::roles::{MessageClass, NodeRole, Quorum, RoleStyle};
use splitbrain_presentation::events::lanes::Holding;
use splitbrain_presentation::naming::Naming;
use splitbrain_presentation::note_text::{NoteContext, NoteText};
use splitbrain_presentation::player::{
    ClusterInfo, ClusterNode, Glyph, Hue, LocalizedText, MessageKind, PropertyText,
};
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ProtocolView};
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_presentation::request_form::{RequestForm, Requester};
use splitbrain_presentation::script::view::{
    HISTORY_UNDECIDED, NEITHER_TRUE_NOR_FALSE, NODE_HALTED, SCRIPT_RUNS_ID, ScriptView,
};
use splitbrain_presentation::shown::{Shown, ShownMessage, Slots};
use splitbrain_presentation::verdict::checks::{READS_BYZANTINE_STATE, SoFar, unless};
use splitbrain_presentation::views::{ClientView, LogView, MeasureView};
use splitbrain_script::display::listed;
use splitbrain_script::interpreter;
use splitbrain_script::program::{REQUEST_WORD, Role};
use splitbrain_script::requests::handlers;
use splitbrain_script::value::Value;
use splitbrain_sim::protocol::{Goal, NodeId, Property, Protocol};
use splitbrain_sim::world_view::WorldView;

use crate::own::history::observer::HAS_READ;
use crate::own::{Finding, Memory, Message, Note, OwnProtocol, SCRIPT_RUNS, State, goals};
use crate::register_clients::{PROGRESS, view as clients};
use crate::view::unchecked;

const HUES: [Hue; 6] = [Hue::Blue, Hue::Green, Hue::Orange, Hue::Pink, Hue::Sky, Hue::Red];
const GLYPHS: [Glyph; 5] =
    [Glyph::Disc, Glyph::Square, Glyph::Diamond, Glyph::Triangle, Glyph::Ring];
const CLASSES: [(&str, MessageClass, Glyph); 4] = [
    ("request", MessageClass::Request, Glyph::Disc),
    ("reply", MessageClass::Reply, Glyph::Ring),
    ("vote", MessageClass::Vote, Glyph::Diamond),
    ("heartbeat", MessageClass::Heartbeat, Glyph::Disc),
];
/// The most that is shown of a value in the picture, and beside a line of the script, in bytes.
const LABEL_BYTES_MAX: usize = 100;
/// A message in flight shows its values if they are this short, and otherwise its name.
const PAYLOAD_BYTES_MAX: usize = 12;

/// The role of a node that leads the others of its type.
const LEADER: StaticText = StaticText::new("Leader", "领导者");
const UNTITLED: StaticText = crate::facts::own::PROTOCOL;
const CLOCKS_STAND_STILL: StaticText = StaticText::new(
    "The model checker keeps the durations of timers, but the readings of clocks stand still.",
    "模型检查考虑定时器的时长，但时钟的读数是静止的。",
);
const RUNS_TEXT: StaticText = StaticText::new(
    "The script runs — no runtime error in a handler or property",
    "脚本正常运行 — 处理函数和性质都没有运行时错误",
);

impl ProtocolView for OwnProtocol {
    fn cluster(&self) -> ClusterInfo {
        let (program, script) = (&self.program, &self.program.script);
        let ids = || (0..self.nodes()).map(NodeId);
        let role = |id: NodeId| usize::from(script.role_of[id.index()]);

        let talk = |a: NodeId, b: NodeId| {
            script.talks_to(role(a), role(b)) || script.talks_to(role(b), role(a))
        };
        let pairs = ids().flat_map(|a| ids().filter(move |b| a < *b).map(move |b| (a, b)));

        let own = program.properties.iter().chain([&program.goal]);
        let own = own.map(|(property, text)| own_property(*property, program.fixed(text)));
        let mut properties: Vec<PropertyText> = own.collect();
        let runs = PropertyText { id: SCRIPT_RUNS_ID, ..PropertyText::new(SCRIPT_RUNS, RUNS_TEXT) };
        // The liveness goal is the last.
        properties.insert(program.properties.len(), runs);

        let is_judged = script.roles.iter().any(Role::is_client);
        if is_judged {
            let promises = clients::PROPERTIES.into_iter().filter(|text| text.property != PROGRESS);
            properties.splice(0..0, promises);
        }

        let kinds = (0..script.messages.len()).map(|kind| {
            let name = program.message(kind as u16).0;
            let declared = self.declared_class(name);
            let glyph = declared.map_or(GLYPHS[kind % GLYPHS.len()], |(_, glyph)| glyph);
            let hue = if self.is_coloured_by_words() { Hue::Ink } else { HUES[kind % HUES.len()] };
            MessageKind::new(name, hue, glyph)
        });
        let title = program.title;

        ClusterInfo {
            nodes: ids().map(|id| self.cluster_node(id)).collect(),
            links: pairs.filter(|(a, b)| talk(*a, *b)).collect(),
            message_kinds: kinds.collect(),
            properties,
            protocol: if title.is_empty() { UNTITLED } else { program.fixed(title) },
            caveats: if is_judged {
                vec![CLOCKS_STAND_STILL, clients::LIMITS_OF_JUDGING, NODES_ONLY_STOP]
            } else {
                vec![CLOCKS_STAND_STILL, NODES_ONLY_STOP]
            },
            askable: ids().filter(|id| script.takes_requests(id.0)).collect(),
            requests: self.forms(),
            ..ClusterInfo::default()
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        message.kind as u8
    }

    fn slots(&self, me: NodeId, _: &[&Self::Request]) -> Slots {
        items::slots(self, me)
    }

    fn show_node(&self, me: NodeId, state: Option<&State>, disk: &Vec<Value>) -> Shown {
        items::node(self, me, state, disk)
    }

    fn show_message(&self, message: &Message, _: Naming) -> ShownMessage {
        items::message(self, message)
    }

    fn message_class(&self, message: &Message) -> Option<MessageClass> {
        Some(self.declared_class(message.name.0).map_or(MessageClass::Data, |(class, _)| class))
    }

    fn node_role(&self, me: NodeId, state: &State) -> Option<NodeRole> {
        let script = &self.program.script;
        let role = script.role(me.0);
        let leads = role.leads.as_ref().is_some_and(|formula| {
            let (value, steps) =
                interpreter::look_with_steps(script, script.node(me.0), &state.variables, formula);
            self.meter.count(steps, Vec::new());
            value.is_ok_and(|value| value.holds())
        });
        let draws = |shape| script.appearance.draws(&role.name, shape);
        let style = match (role.is_client() || draws("client"), leads) {
            (true, true) => RoleStyle::LockHolder,
            (true, false) => RoleStyle::Client,
            (false, true) => RoleStyle::Leader,
            (false, false) if draws("service") => RoleStyle::Service,
            (false, false) => RoleStyle::Member,
        };
        let name = match style {
            RoleStyle::Leader if role.count > 1 => LEADER,
            _ => self.program.fixed(self.program.role(me.0).name),
        };
        Some(NodeRole::named(style, name))
    }

    fn quorums(&self, _: &dyn WorldView<OwnProtocol>) -> Vec<Quorum> {
        shown::quorums(self)
    }

    fn holding(&self, me: NodeId, state: Option<&State>, disk: &Vec<Value>) -> Option<Holding> {
        shown::holding(self, me, state, disk)
    }

    fn why_unchecked(
        &self,
        property: Property,
        so_far: &SoFar,
        seen: Option<&Self::Observer>,
    ) -> Option<StaticText> {
        if seen.is_some_and(|seen| self.is_among(property, seen.unknown)) {
            return Some(NEITHER_TRUE_NOR_FALSE);
        }
        if seen.is_some_and(|seen| self.is_among(property, seen.undecided)) {
            return Some(HISTORY_UNDECIDED);
        }
        if seen.is_some_and(|seen| seen.has_halted) && property != SCRIPT_RUNS {
            return Some(NODE_HALTED);
        }
        let is_skipped = seen.is_some_and(|seen| self.is_among(property, seen.skipped));
        let own = is_skipped.then_some(READS_BYZANTINE_STATE);
        if self.program.levels.iter().any(|level| level.property == property) {
            let has_read = so_far.has_evidence_for(HAS_READ);
            return own.or(unless(has_read, "no read has completed yet", "尚无读取完成"));
        }
        unchecked::of_clients(property, so_far, seen.map(|seen| &seen.clients), own)
    }

    fn note(&self, note: &Note, _: &NoteContext<Self>) -> NoteText {
        remarks::note(self, note)
    }

    fn remark(&self, on: Remarked<Self>, naming: Naming) -> Option<Remark> {
        remarks::remark(self, on, naming)
    }

    fn finding(&self, finding: &Finding, _: Naming) -> LocalizedText {
        if let Finding::Answer { client, broken } = finding {
            return clients::finding_of(client.name(), *broken);
        }
        LocalizedText { en: finding.to_string(), zh: finding.zh() }
    }

    fn goal_text(
        &self,
        world: &dyn WorldView<OwnProtocol>,
        goal: Goal,
        _: Naming,
    ) -> LocalizedText {
        match goal {
            Goal::Idle if goals::is_idle(&self.program, &Memory::default(), world) => {
                localized!("no goal yet", "尚无目标")
            }
            Goal::Idle => localized!("the goal is neither true nor false", "目标既非真也非假"),
            Goal::Reached => localized!("the goal is reached", "目标已达成"),
            Goal::Possible | Goal::Impossible => {
                let unanswered = self.program.unanswered_text(world).map(|(_, text)| text);
                let why =
                    unanswered.or_else(|| Some(missed_goals::missed(&self.program, world)?.text()));
                why.unwrap_or_else(|| localized!("the goal does not last", "目标无法保持"))
            }
        }
    }

    fn measure_view(&self) -> &dyn MeasureView<Self> {
        self
    }

    fn log_view(&self) -> &dyn LogView<Self> {
        self
    }

    fn script(&self) -> Option<&dyn ScriptView<Self>> {
        Some(self)
    }

    fn client_view(&self) -> &dyn ClientView<Self> {
        self
    }
}

impl OwnProtocol {
    /// The class and glyph that the script declares for the message of this name.
    fn declared_class(&self, name: &str) -> Option<(MessageClass, Glyph)> {
        let appearance = &self.program.script.appearance;
        let (_, class, glyph) = CLASSES.iter().find(|(shape, ..)| appearance.draws(name, shape))?;
        Some((*class, *glyph))
    }

    fn cluster_node(&self, id: NodeId) -> ClusterNode {
        let index = usize::from(self.program.script.role_of[id.index()]);
        let role = self.program.roles[index].name;
        ClusterNode {
            id,
            name: self.name(id),
            role: self.program.fixed(role),
            hue: HUES[index % HUES.len()],
            // Only its type's identifier tells a client that neither reads nor writes.
            is_client: role.eq_ignore_ascii_case("client"),
        }
    }

    /// What can be asked for: to read, to write, or whatever else the script takes.
    fn forms(&self) -> Vec<RequestForm> {
        let roles = &self.program.script.roles;
        let mut forms = Vec::new();

        if roles.iter().any(Role::can_write) {
            forms.push(RequestForm {
                requester: Requester::Client,
                sentence: StaticText::new("{verb} {0}", "{verb} {0}"),
                verb: clients::WRITE,
                text: "write{0}",
                fields: vec![clients::WRITTEN],
                hint: clients::NEW_VALUE,
                offers: vec!["write1", "write2", "write3", "write4", "write5", "write6"],
            });
        }
        if roles.iter().any(Role::can_read) {
            forms.push(RequestForm {
                requester: Requester::Client,
                sentence: StaticText::new("{verb}", "{verb}"),
                verb: clients::READ,
                text: "read",
                fields: Vec::new(),
                hint: StaticText::default(),
                offers: vec!["read"],
            });
        }

        let by_node = named_forms::by_node(&self.program).unwrap_or_default();
        let named = roles.iter().filter_map(|role| by_node.own(NodeId(role.first)));
        let (open, named): (Vec<_>, Vec<_>) =
            named.flatten().cloned().partition(|form| form.text.starts_with('{'));
        // The first form that matches a word describes it, and one without a name matches any.
        forms.extend(named.into_iter().chain(open));

        let takes_any = |role: &Role| role.takes_words() && handlers(role).is_empty();
        if roles.iter().any(takes_any) || forms.is_empty() {
            forms.push(self.form());
        }
        forms
    }

    /// What a client asks for: any word, or just that something begins.
    fn form(&self) -> RequestForm {
        if self.program.script.reads_requests() {
            return RequestForm { offers: self.program.words.clone(), ..RequestForm::plain() };
        }
        RequestForm {
            sentence: StaticText::new("start", "开始"),
            text: REQUEST_WORD,
            fields: Vec::new(),
            offers: vec![REQUEST_WORD],
            ..RequestForm::plain()
        }
    }
}

fn label(value: Value) -> String {
    listed(&[value], LABEL_BYTES_MAX)
}

/// A consistency level that the script promises has the id that built-in protocols give it.
fn own_property(property: Property, text: StaticText) -> PropertyText {
    let own = PropertyText::new(property, text);
    let is_declared = text.en == property.name;
    let level = clients::PROPERTIES
        .into_iter()
        .find(|it| it.property == property && it.property != PROGRESS);
    match level {
        Some(level) if !is_declared => PropertyText { id: level.id, ..own },
        _ => own,
    }
}

//! Scripts on the page. Places, colours and shapes come from what a script declares.

#![expect(clippy::disallowed_types, reason = "positions in a picture are no part of a run")]

use std::f32::consts::TAU;
use std::sync::Arc;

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
use splitbrain_presentation::checks::{READS_BYZANTINE_STATE, SoFar, unless};
use splitbrain_presentation::lanes::Holding;
use splitbrain_presentation::model_check::report::Warning;
use splitbrain_presentation::player::{
    ClusterInfo, ClusterNode, Glyph, Hue, LocalizedText, MessageKind, PropertyText, RanPart, Unit,
};
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ProtocolView, along};
use splitbrain_presentation::remark::{Remark, Remarked};
use splitbrain_presentation::request_form::RequestForm;
use splitbrain_presentation::roles::{MessageClass, NodeRole, Quorum, RoleStyle};
use splitbrain_presentation::script::view::{
    HISTORY_UNDECIDED, NEITHER_TRUE_NOR_FALSE, NODE_HALTED, ScriptView,
};
use splitbrain_presentation::shown::{Shown, ShownMessage, Slots};
use splitbrain_presentation::views::{ClientView, LogView, MeasureView};
use splitbrain_script::coverage::Coverage;
use splitbrain_script::display::listed;
use splitbrain_script::error::position;
use splitbrain_script::interpreter;
use splitbrain_script::program::{PropertyKind, REQUEST_WORD, Role, Storage};
use splitbrain_script::requests::handlers;
use splitbrain_script::value::Value;
use splitbrain_sim::params::Params;
use splitbrain_sim::protocol::{Configured, Goal, NodeId, Property, Protocol};
use splitbrain_sim::world_view::WorldView;

use crate::own::formulas::View;
use crate::own::history::levels;
use crate::own::history::observer::HAS_READ;
use crate::own::values::{MESSAGE_BYTES_MAX, said};
use crate::own::{Finding, Memory, Message, Note, OwnProtocol, SCRIPT_RUNS, State, TEXT, goals};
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
/// With more kinds of nodes than this, all stand in one circle.
const COLUMNS_MAX: usize = 4;
/// The most that is shown of a value in the picture, and beside a line of the script, in bytes.
const LABEL_BYTES_MAX: usize = 100;
/// A message in flight shows its values if they are this short, and otherwise its name.
const PAYLOAD_BYTES_MAX: usize = 12;

/// Added to a script that does not say what it assumes, so that a counterexample's link has it too.
const REORDERED_WRITES: &str =
    "writes reordered  // added by the model checker: a forced write need not flush lazy ones";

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
        let own = own.map(|(property, text)| PropertyText {
            property: *property,
            text: program.fixed(text),
        });
        let mut properties: Vec<PropertyText> = own.collect();
        let runs = PropertyText { property: SCRIPT_RUNS, text: RUNS_TEXT };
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
            nodes: ids().map(|id| self.placed(id)).collect(),
            links: pairs.filter(|(a, b)| talk(*a, *b)).collect(),
            message_kinds: kinds.collect(),
            params: Vec::new(),
            properties,
            protocol: if title.is_empty() { UNTITLED } else { program.fixed(title) },
            caveats: if is_judged {
                vec![CLOCKS_STAND_STILL, clients::LIMITS_OF_JUDGING, NODES_ONLY_STOP]
            } else {
                vec![CLOCKS_STAND_STILL, NODES_ONLY_STOP]
            },
            askable: ids().filter(|id| script.takes_requests(id.0)).collect(),
            requests: self.forms(),
            state_labels: &[],
            unit: Unit::Ms,
        }
    }

    fn message_kind(&self, message: &Message) -> u8 {
        message.kind as u8
    }

    fn slots(&self, me: NodeId, _: &[&Self::Request]) -> Option<Slots> {
        Some(items::slots(self, me))
    }

    fn show_node(&self, me: NodeId, state: Option<&State>, disk: &Vec<Value>) -> Option<Shown> {
        Some(items::node(self, me, state, disk))
    }

    fn show_message(&self, message: &Message) -> Option<ShownMessage> {
        Some(items::message(self, message))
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
        Some(NodeRole { style, name, term: None })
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

    fn variables_read(
        &self,
        property: Property,
        seen: &Self::Observer,
        world: &dyn WorldView<OwnProtocol>,
    ) -> Vec<(NodeId, &'static str)> {
        let view = View::new(&self.program, world, seen);
        variables_read::read_by(&self.program, &self.program.declarations_of(property), view)
    }

    fn note(&self, note: &Note) -> LocalizedText {
        let zh = match note {
            Note::Said(value) => {
                let text = listed(std::slice::from_ref(said(value)), MESSAGE_BYTES_MAX);
                let text = self.program.translated(text);
                return match shown::mark(self, note) {
                    Some(Err(why)) => localized!("{} ({})", "{}（{}）", text, why),
                    _ => text,
                };
            }
            Note::Ignores => String::from("忽略该消息"),
            Note::Stops(error) => format!("脚本在此停止：{}", error.zh),
        };
        LocalizedText { en: note.to_string(), zh }
    }

    fn remark(&self, on: Remarked<Self>) -> Option<Remark> {
        remarks::remark(self, on)
    }

    fn finding(&self, finding: &Finding) -> LocalizedText {
        if let Finding::Answer { client, broken } = finding {
            return clients::finding_of(client.name(), *broken);
        }
        LocalizedText { en: finding.to_string(), zh: finding.zh() }
    }

    fn goal_text(&self, world: &dyn WorldView<OwnProtocol>, goal: Goal) -> LocalizedText {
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

    fn ran(&self, react: &mut dyn FnMut()) -> Vec<RanPart> {
        let ran = self.trace(react).into_iter();
        let parts = ran.map(|part| RanPart {
            range: (part.range.start, part.range.end),
            value: part.value.map(label),
        });
        parts.collect()
    }

    fn examples(&self) -> Option<(OwnProtocol, Vec<Property>)> {
        let program = Arc::new(self.program.examples()?);
        let properties = program.properties.iter().map(|(property, _)| *property).collect();
        Some((OwnProtocol { program, ..self.clone() }, properties))
    }

    fn uses_clocks(&self) -> bool {
        self.program.script.uses_clocks()
    }

    fn weaken_disk(&self, params: &mut Params) {
        let script = &self.program.script;
        let mixes = |role: &Role| {
            let has = |storage| role.variables.iter().any(|variable| variable.storage == storage);
            has(Storage::Disk) && has(Storage::LazyDisk)
        };
        if script.assumptions.reordered_writes.is_none() && script.roles.iter().any(mixes) {
            let text = format!("{}\n{REORDERED_WRITES}\n", script.text.trim_end());
            // Any text is a valid value.
            let _ = params.set(Self::PARAMS, TEXT, &text);
        }
    }

    fn watch_coverage(&self) {
        self.meter.watch(Coverage::new(&self.program.script));
    }

    fn script_warnings(&self) -> Vec<Warning> {
        let script = &self.program.script;
        let uncovered = self.meter.coverage().map(|coverage| coverage.uncovered(script));
        warnings::warnings(script, uncovered.unwrap_or_default())
    }

    fn is_exercise(&self) -> bool {
        self.program.script.exercise.is_some()
    }

    fn line_of(&self, property: &str) -> Option<u32> {
        let script = &self.program.script;
        let mut all = script.properties.iter().chain(&script.examples);
        // All goals together have one name, and the line of the first.
        let is_goal = property == self.program.goal.0.name;
        let first_goal =
            || script.properties.iter().find(|one| one.kind == PropertyKind::Eventually);
        let found = all
            .find(|one| one.name == property)
            .or_else(|| if is_goal { first_goal() } else { None });
        let level = self.program.levels.iter().find(|level| level.property.name == property);
        let range = found.map(|one| one.range).or_else(|| levels::range(script, level?.property));
        let awaited = if is_goal { self.program.awaited } else { None };
        let range = range.or(awaited)?;
        Some(position(&script.text, range.start).line)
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

fn label(value: Value) -> String {
    listed(&[value], LABEL_BYTES_MAX)
}

impl OwnProtocol {
    /// The class and glyph that the script declares for the message of this name.
    fn declared_class(&self, name: &str) -> Option<(MessageClass, Glyph)> {
        let appearance = &self.program.script.appearance;
        let (_, class, glyph) = CLASSES.iter().find(|(shape, ..)| appearance.draws(name, shape))?;
        Some((*class, *glyph))
    }

    /// Each kind of node has a column, in the order of the script; one kind alone has a circle.
    fn placed(&self, id: NodeId) -> ClusterNode {
        let script = &self.program.script;
        let (column, columns) = (usize::from(script.role_of[id.index()]), script.roles.len());
        let role = &script.roles[column];
        let place = if columns == 1 || columns > COLUMNS_MAX {
            let turn = TAU * (f32::from(id.0) / script.nodes.len() as f32 - 0.25);
            match script.nodes.len() {
                1 => (0.5, 0.5),
                _ => (0.5 + 0.38 * libm::cosf(turn), 0.5 + 0.38 * libm::sinf(turn)),
            }
        } else {
            (along(column as u16, columns as u16), along(id.0 - role.first, role.count))
        };
        ClusterNode {
            id,
            name: self.name(id),
            role: self.program.fixed(self.program.roles[column].name),
            hue: HUES[column % HUES.len()],
            place,
        }
    }

    /// What can be asked for: to read, to write, or whatever else the script takes.
    fn forms(&self) -> Vec<RequestForm> {
        let roles = &self.program.script.roles;
        let mut forms = Vec::new();
        if roles.iter().any(Role::can_write) {
            forms.push(RequestForm {
                sentence: StaticText::new("to {verb} {0}", "{verb} {0}"),
                verb: clients::WRITE,
                text: "write{0}",
                fields: vec![clients::WRITTEN],
                hint: clients::NEW_VALUE,
                offers: vec!["write1", "write2", "write3", "write4", "write5", "write6"],
            });
        }
        if roles.iter().any(Role::can_read) {
            forms.push(RequestForm {
                sentence: StaticText::new("to {verb}", "{verb}"),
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
            sentence: StaticText::new("to start", "开始"),
            text: REQUEST_WORD,
            fields: Vec::new(),
            offers: vec![REQUEST_WORD],
            ..RequestForm::plain()
        }
    }
}

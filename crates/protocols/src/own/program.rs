//! A script with the names that the simulator and the page need of it.

use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use splitbrain_base::chunk;
use splitbrain_script::conditions::{Use, misused_condition};
use splitbrain_script::error::{ScriptError, TextRange};
use splitbrain_script::program::{Program, PropertyKind, Role, Storage};
use splitbrain_script::requests::{awaits_answer, handlers};
use splitbrain_script::value::Value;
use splitbrain_script::{self as script, Compute, interpreter};
use splitbrain_sim::params::ParamError;
use splitbrain_sim::protocol::{Property, StateRows};

use crate::own::TEXT;
use crate::own::history::levels::{self, Level};
use crate::own::names::lasting;
use crate::own::values::Label;
use crate::register_clients::LINEARIZABLE;

/// The programs that were read last. Checking a scenario asks for the same one many times.
const KEPT: usize = 8;
static LATEST: Mutex<Vec<Arc<NamedProgram>>> = Mutex::new(Vec::new());

/// The id by which the page is asked for [`MISTAKES`].
pub const MISTAKES_PART: &str = "own.mistakes";

chunk! {
    /// Says what is wrong with a script. A script that is right runs without it.
    pub static MISTAKES: fn(&str, Compute) -> Option<ScriptError> = "editor" of script::mistake;
}

/// The name of the liveness goal of a script without `eventually`. It has no text and is not shown.
const NO_GOAL: &str = "the script has no goal";

/// The goal of a script with requests that wait for an answer.
pub(super) const ANSWERED: &str = "Every request is answered";

#[derive(Debug)]
pub struct NamedProgram {
    pub script: Program,
    pub title: &'static str,
    messages: Vec<Label>,
    branches: Vec<Label>,
    pub roles: Vec<RoleNames>,
    /// In the order of the script: a name for each property, and the whole text.
    pub properties: Vec<(Property, &'static str)>,
    /// The levels at which the history is judged, which are the last of `properties`.
    pub(super) levels: Vec<&'static Level>,
    /// All of the script's `eventually` as one.
    pub goal: (Property, &'static str),
    /// The words that the script asks for.
    pub words: Vec<&'static str>,
    /// The duration of the script's run.
    pub run_ms: u64,
    /// The first value of every variable of each node.
    first_values: Vec<Vec<Value>>,
    /// The title, the node types, their variables and the properties in both languages.
    pub(super) chinese: Vec<(&'static str, &'static str)>,
    /// Computed on first use, so that the code that only reads scripts does without it.
    misused: OnceLock<Vec<Misused>>,
    /// For each role, the indices of the variables in the picture. Computed on first use.
    pub(super) shown_variables: OnceLock<Vec<Vec<usize>>>,
    pub(super) has_lasting_goal: bool,
    /// The place of the first named request that waits for an answer.
    pub(super) awaited: Option<TextRange>,
    /// Whether it is the result of [`NamedProgram::examples`].
    pub(super) has_examples_as_properties: bool,
}

/// A formula that uses a count or a collection as a condition.
#[derive(Debug)]
pub(super) struct Misused {
    pub formula: TextRange,
    pub condition: TextRange,
    /// The name by which reports know its property; `None` for a `remember`.
    pub property: Option<String>,
}

#[derive(Debug)]
pub struct RoleNames {
    pub name: &'static str,
    pub variables: Vec<&'static str>,
    timers: Vec<Label>,
}

/// Reads a script, unless it is one of the latest. The error says where it is wrong.
pub fn read(text: &str) -> Result<Arc<NamedProgram>, ScriptError> {
    let mut latest = LATEST.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(place) = latest.iter().position(|known| *known.script.text == *text) {
        return Ok(latest[place].clone());
    }
    let nowhere = |en: &str, zh: &str| ScriptError::new(TextRange::default(), en, zh);
    let program = script::program(text).ok_or_else(|| {
        let mistake = MISTAKES.get().and_then(|mistake| mistake(text, interpreter::constant));
        mistake.unwrap_or_else(|| nowhere("the script has an error", "脚本有错误"))
    })?;
    let program = Arc::new(NamedProgram::new(program).ok_or_else(|| {
        nowhere(
            "too many scripts have been loaded in this tab; reload the page",
            "当前标签页加载的脚本过多，请刷新页面",
        )
    })?);
    latest.truncate(KEPT - 1);
    latest.insert(0, program.clone());
    Ok(program)
}

/// Reads the parameter of a scenario. Mistakes are put into words by a chunk of their own.
pub(crate) fn read_parameter(text: &str) -> Result<Arc<NamedProgram>, ParamError> {
    read(text).map_err(|mistake| {
        if !MISTAKES.file.is_here() {
            return ParamError::Unexplained { part: MISTAKES_PART };
        }
        let [en, zh] = mistake.with_place(text);
        ParamError::Text { key: TEXT, en, zh }
    })
}

impl NamedProgram {
    /// The lines behind a property: its own, or every `eventually` for the goal.
    pub(super) fn declarations_of(&self, property: Property) -> Vec<&script::program::Property> {
        let meant = self.script.properties.iter().filter(|declared| match declared.kind {
            PropertyKind::Eventually => property == self.goal.0,
            _ => declared.name == property.name,
        });
        meant.collect()
    }

    /// `None` if there is no room for more names.
    fn new(script: Program) -> Option<NamedProgram> {
        let label = |name: &str| lasting(name).map(Label);
        let role = |role: &Role| {
            Some(RoleNames {
                name: lasting(&role.name)?,
                variables: role
                    .variables
                    .iter()
                    .map(|v| lasting(&v.name))
                    .collect::<Option<_>>()?,
                timers: role
                    .timers
                    .iter()
                    .map(|timer| label(&timer.name))
                    .collect::<Option<_>>()?,
            })
        };

        let mut properties = Vec::new();
        let mut goals = Vec::new();
        for property in &script.properties {
            match property.kind {
                PropertyKind::Eventually => goals.push(property.text.as_str()),
                PropertyKind::Always | PropertyKind::Final => {
                    let name = Property::safety(lasting(&property.name)?);
                    properties.push((name, lasting(&property.text)?));
                }
            }
        }
        let awaited = first_awaited(&script);
        goals.extend((goals.is_empty() && awaited.is_some()).then_some(ANSWERED));

        let levels = judged_levels(&script);
        properties.extend(levels.iter().map(|level| (level.property, level.text.en)));

        let goal = goals.join("; ");
        let name = if goals.is_empty() { NO_GOAL } else { goal.split(" — ").next()? };

        let first_values =
            script.nodes.iter().map(|node| interpreter::first_values(&script, *node));
        let first_values: Vec<Vec<Value>> = first_values.collect();

        let names = script.roles.iter().map(|role| &role.name).chain([&script.title, &goal]);
        let names = names.chain(script.properties.iter().map(|property| &property.text));
        let variables = script.roles.iter().flat_map(|role| &role.variables);
        let names = names.chain(variables.map(|variable| &variable.name));
        let chinese =
            names.map(|en| Some((lasting(en)?, lasting(&script.appearance.in_chinese(en))?)));
        let of_levels = levels.iter().map(|level| Some((level.text.en, level.text.zh)));

        Some(NamedProgram {
            chinese: chinese.chain(of_levels).collect::<Option<_>>()?,
            levels,
            misused: OnceLock::new(),
            shown_variables: OnceLock::new(),
            has_lasting_goal: !script.lasting_goals.is_empty(),
            awaited,
            has_examples_as_properties: false,
            title: lasting(&script.title)?,
            messages: script
                .messages
                .iter()
                .map(|kind| label(&kind.name))
                .collect::<Option<_>>()?,
            branches: script.branch_names().map(label).collect::<Option<_>>()?,
            roles: script.roles.iter().map(role).collect::<Option<_>>()?,
            properties,
            goal: (Property::liveness(lasting(name)?), lasting(&goal)?),
            words: asked_words(&script).into_iter().map(lasting).collect::<Option<_>>()?,
            run_ms: script.run_ms(),
            first_values,
            script,
        })
    }

    /// The same script with its `sometimes` in place of its properties; `None` if it has none.
    pub(super) fn examples(&self) -> Option<NamedProgram> {
        if self.script.examples.is_empty() {
            return None;
        }
        let mut script = script::program(&self.script.text)?;
        script.properties = std::mem::take(&mut script.examples);
        let mut program = NamedProgram::new(script)?;
        program.properties.truncate(program.properties.len() - program.levels.len());
        Some(NamedProgram { has_examples_as_properties: true, levels: Vec::new(), ..program })
    }

    pub(super) fn misused(&self) -> &[Misused] {
        self.misused.get_or_init(|| misused(&self.script, self.goal.0.name))
    }

    pub fn message(&self, kind: u16) -> Label {
        self.messages[usize::from(kind)]
    }

    pub fn branch(&self, branch: u16) -> Label {
        self.branches[usize::from(branch)]
    }

    pub fn role(&self, node: u16) -> &RoleNames {
        &self.roles[usize::from(self.script.role_of[usize::from(node)])]
    }

    pub fn timer(&self, node: u16, timer: u16) -> Label {
        self.role(node).timers[usize::from(timer)]
    }

    /// All variables of a node, with those on disk as the disk has them. The others are as in
    /// `memory`, or `none` if the node is down.
    pub(crate) fn with_disk(
        &self,
        node: u16,
        memory: Option<&[Value]>,
        disk: &[Value],
    ) -> Vec<Value> {
        let mut disk = disk.iter();
        let variables = self.script.role(node).variables.iter().enumerate();
        let value = |(index, variable): (usize, &script::program::Variable)| {
            if variable.storage == Storage::Memory {
                return memory.and_then(|memory| memory.get(index)).cloned().unwrap_or_default();
            }
            disk.next().cloned().unwrap_or_else(|| self.first_value(node, index))
        };
        variables.map(value).collect()
    }

    /// What a node has on its disk in a variable.
    pub fn on_disk(&self, node: u16, variable: usize, disk: &[Value]) -> Value {
        let before = self.script.role(node).variables[..variable].iter();
        let place = before.filter(|variable| variable.storage != Storage::Memory).count();
        disk.get(place).cloned().unwrap_or_else(|| self.first_value(node, variable))
    }

    fn first_value(&self, node: u16, variable: usize) -> Value {
        self.first_values[usize::from(node)].get(variable).cloned().unwrap_or_default()
    }

    /// The variables that are on disk, or those that are not, with their names.
    pub fn rows(&self, node: u16, on_disk: bool, values: &[Value]) -> StateRows {
        let variables = self.script.role(node).variables.iter().zip(&self.role(node).variables);
        let rows = variables
            .zip(values)
            .filter(|((variable, _), _)| (variable.storage != Storage::Memory) == on_disk);
        rows.map(|((_, name), value)| (*name, value.to_string())).collect()
    }
}

/// The different words of `ask`, sorted.
fn asked_words(script: &Program) -> Vec<&str> {
    let mut words: Vec<&str> = Vec::new();
    for asked in &script.requests {
        if let Err(place) = words.binary_search(&&*asked.word) {
            words.insert(place, &asked.word);
        }
    }
    words
}

fn first_awaited(script: &Program) -> Option<TextRange> {
    let awaiting = script.roles.iter().filter(|role| awaits_answer(role));
    awaiting.flat_map(handlers).map(|handler| handler.range).min()
}

/// The levels of `judge`. The clients of a register are checked for linearizability in any case.
fn judged_levels(script: &Program) -> Vec<&'static Level> {
    let has_clients = script.roles.iter().any(Role::is_client);
    levels::declared(script)
        .filter(|level| !has_clients || level.property != LINEARIZABLE)
        .collect()
}

/// `goal` is the name of all goals together.
fn misused(script: &Program, goal: &str) -> Vec<Misused> {
    let properties = script.properties.iter().chain(&script.examples).chain(&script.limits);
    let properties = properties.map(|property| match property.kind {
        PropertyKind::Always => (&property.condition, Use::Condition, Some(&*property.name)),
        PropertyKind::Final => (&property.condition, Use::Value, Some(&*property.name)),
        PropertyKind::Eventually => (&property.condition, Use::Condition, Some(goal)),
    });
    let remembered = script.remembered.iter().map(|one| (&one.next, Use::Value, None));
    let found = properties.chain(remembered).filter_map(|(formula, used, name)| {
        let condition = misused_condition(script, formula, used)?;
        Some(Misused {
            formula: formula.value.range,
            condition,
            property: name.map(str::to_string),
        })
    });
    found.collect()
}

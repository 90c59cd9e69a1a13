//! The variables that a node shows in the picture, unless its script says what to show.

use splitbrain_base::lang::Lang;
use splitbrain_base::localized;
use splitbrain_presentation::shown::{Cell, ChipStyle, Shown, ShownMark, Slot};
use splitbrain_script::display::listed;
use splitbrain_script::interpreter::{self, PROPERTY_STEPS_MAX};
use splitbrain_script::lexer::tokens;
use splitbrain_script::program::{Program, Property as Declared, PropertyKind, Role, Storage};
use splitbrain_script::value::Value;
use splitbrain_sim::protocol::{NodeId, Property};
use splitbrain_sim::sort::sort_by_number;
use splitbrain_sim::world_view::WorldView;

use super::items::decorations;
use super::variables_read::read_by;
use crate::own::formulas::View;
use crate::own::program::NamedProgram;
use crate::own::{Memory, OwnProtocol};

const SHOWN_MAX: usize = 3;
/// An exercise shows more, also beside its own cells, because its bug may be in any variable.
const EXERCISE_SHOWN_MAX: usize = 4;
/// More than any picture has room for. The layout shortens a value further if it has to.
const VALUE_BYTES_MAX: usize = 200;
/// The longest name of a property that a mark has room for on a phone.
const NAME_LETTERS_MAX: usize = 28;

type World<'a> = &'a dyn WorldView<OwnProtocol>;

/// The rank of the first variable's slot, after those of a script's own cells.
const FIRST_RANK: u8 = 3;

/// The slots of the variables that a node shows, each with the variable's index.
pub fn slots(program: &NamedProgram, node: NodeId) -> impl Iterator<Item = (usize, Slot)> {
    let by_role = program.shown_variables.get_or_init(|| chosen(&program.script));
    let indices = &by_role[usize::from(program.script.role_of[node.index()])];
    indices.iter().zip(FIRST_RANK..).map(move |(index, rank)| {
        let name = program.fixed(program.role(node.0).variables[*index]);
        (*index, Slot::ranked(rank, name).with_chips(ChipStyle::Silent))
    })
}

/// Adds the cells of a node's variables. One that is not running has only those on its disk.
pub fn put(
    shown: &mut Shown,
    program: &NamedProgram,
    node: NodeId,
    values: &[Value],
    is_running: bool,
) {
    for (index, slot) in slots(program, node) {
        let is_kept = program.script.role(node.0).variables[index].storage != Storage::Memory;
        if let Some(value) = values.get(index)
            && (is_running || is_kept)
        {
            shown.put(slot, Cell::of(&listed(std::slice::from_ref(value), VALUE_BYTES_MAX)));
        }
    }
}

/// See `ScriptView::marks`.
pub fn marks(
    program: &NamedProgram,
    world: World,
    seen: &Memory,
    violated: &[Property],
) -> Vec<ShownMark> {
    let mut marks = Vec::new();
    for property in violated {
        let mut items = Vec::new();
        for (node, name) in culprits(program, world, seen, *property) {
            let mut all = decorations(program, node);
            all.extend(slots(program, node).map(|(_, slot)| slot));
            let slot = all.iter().find(|slot| slot.heading.en == name);
            items.extend(slot.map(|slot| (node, slot.place())));
        }
        let mut declared = program.properties.iter().chain([&program.goal]);
        if let Some((_, text)) = declared.find(|(known, _)| known == property)
            && !items.is_empty()
        {
            let [en, zh] = [Lang::En, Lang::Zh].map(|lang| program.fixed(text).name(lang));
            let text = if en.chars().count() <= NAME_LETTERS_MAX {
                localized!("violates “{en}”", "违反“{zh}”")
            } else {
                localized!("violates a property", "违反性质")
            };
            marks.push(ShownMark::violation(text, items));
        }
    }
    marks
}

/// See `ScriptView::values`.
pub fn values(program: &NamedProgram, world: World, node: NodeId) -> Vec<(String, String)> {
    // A twin is no node of the script.
    if node.index() >= program.script.role_of.len() {
        return Vec::new();
    }
    let names = program.role(node.0).variables.iter().enumerate();
    let known = names.filter_map(|(at, name)| Some((name, value(program, world, node, at)?)));
    known.map(|(name, value)| (name.to_string(), listed(&[value], VALUE_BYTES_MAX))).collect()
}

/// For each role, the indices of the variables to show. A formula reads a variable behind a dot, so
/// those in a property come first, then those in other formulas.
fn chosen(script: &Program) -> Vec<Vec<usize>> {
    let tokens = tokens(&script.text);
    let members = tokens.array_windows().filter(|[before, _]| before.range.of(&script.text) == ".");
    let (in_properties, elsewhere): (Vec<_>, Vec<_>) =
        members.map(|[_, member]| member.range).partition(|member| {
            let mut conditions = script.properties.iter().map(|it| it.condition.value.range);
            conditions.any(|range| (range.start..range.end).contains(&member.start))
        });
    let of_role = |role: &Role| {
        let is_decorated = role.caption.is_some() || role.badge.is_some() || role.holding.is_some();
        let is_exercise = script.exercise.is_some();
        if is_decorated && !is_exercise || script.appearance.table.is_some() {
            return Vec::new();
        }
        let own = [&role.caption, &role.badge].into_iter().flatten();
        let own = Vec::from_iter(own.map(|formula| formula.value.range.of(&script.text)));
        let mut indices: Vec<usize> = (0..role.variables.len()).collect();
        indices.retain(|index| !own.contains(&role.variables[*index].name.as_str()));
        sort_by_number(&mut indices, |index| {
            let mut read = in_properties.iter().chain(&elsewhere);
            let first = read.position(|it| it.of(&script.text) == role.variables[*index].name);
            first.map_or(u128::MAX, |first| first as u128)
        });
        indices.truncate(if is_exercise { EXERCISE_SHOWN_MAX - own.len() } else { SHOWN_MAX });
        indices
    };
    script.roles.iter().map(of_role).collect()
}

/// A variable in the node's memory, or on its disk while it is down; `None` if a crash took it.
fn value(program: &NamedProgram, world: World, id: NodeId, index: usize) -> Option<Value> {
    let node = world.node(id);
    match node.state {
        Some(state) => state.variables.get(index).cloned(),
        None if program.script.role(id.0).variables[index].storage == Storage::Memory => None,
        None => program.with_disk(id.0, None, node.synced).get(index).cloned(),
    }
}

/// The variables behind a property that has been violated and is not known to be true again.
fn culprits(
    program: &NamedProgram,
    world: World,
    seen: &Memory,
    violated: Property,
) -> Vec<(NodeId, &'static str)> {
    let mut steps_left = PROPERTY_STEPS_MAX;
    let mut is_true = |declared: &Declared| {
        let view = View::new(program, world, seen);
        let truth = view.truth(&declared.condition, &mut steps_left);
        declared.kind != PropertyKind::Final
            && matches!(truth, Ok(true))
            && !view.has_read_past.get()
    };
    let declared = program.declarations_of(violated).into_iter();
    let broken: Vec<&Declared> = declared.filter(|it| !is_true(it)).collect();
    let read = read_by(program, &broken, View::new(program, world, seen));
    // A count reads every node, but its evidence names only those that it has counted.
    let view = View::new(program, world, seen);
    let evidence: String = broken
        .iter()
        .map(|it| interpreter::evidence(&program.script, &it.condition, &view, &mut steps_left))
        .collect();
    let is_witness = |(node, name): &(NodeId, &str)| {
        evidence.contains(&format!("{}.{name} ", program.script.node(node.0)))
    };
    let has_witness = |name| read.iter().any(|other| other.1 == name && is_witness(other));
    read.iter().copied().filter(|it| is_witness(it) || !has_witness(it.1)).collect()
}

//! Nondeterministic choices whose outcomes a scenario fixes, because no seed is likely to draw them
//! all.

use std::fmt;

use crate::node_id::NodeId;
use crate::params::{ParamError, ParamKind, ParamSpec, Params};

/// Fixed outcomes of nondeterministic choices, which the scheduler takes instead of drawing at
/// random. The model checker still tries all options.
///
/// As a parameter, `0-1-2.0-2-0` says that node 0 takes option 2 in its first choice, and option 0
/// in its second. If a choice has no such option, its outcome is drawn at random.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct FixedChoices(Vec<[u64; 3]>);

impl FixedChoices {
    /// The protocol parameter `choices`, which lists the fixed outcomes.
    pub const PARAM: ParamSpec =
        ParamSpec { key: "choices", kind: ParamKind::Text, default: "", is_rule: false };

    /// Parses the fixed choices from the parameter [`FixedChoices::PARAM`].
    pub fn from_params(params: &Params) -> Result<FixedChoices, ParamError> {
        let mut choices = FixedChoices::default();
        for item in params.get(&Self::PARAM).split_terminator('.') {
            choices.add(item).ok_or_else(|| ParamError::Text {
                key: Self::PARAM.key,
                en: format!("choices is \"{item}\", expected NODE-NTH-OPTION, such as 0-1-2"),
                zh: format!("参数 choices 的值“{item}”无效（应为：节点-序号-选项，例如 0-1-2）"),
            })?;
        }
        Ok(choices)
    }

    /// Parses one `NODE-NTH-OPTION` item and fixes that choice. Returns `None` if the item is
    /// malformed.
    fn add(&mut self, item: &str) -> Option<()> {
        let (node, rest) = item.split_once('-')?;
        let (nth, option) = rest.split_once('-')?;
        self.fix(NodeId(node.parse().ok()?), nth.parse().ok()?, option.parse().ok()?);
        Some(())
    }

    /// Fixes the outcome of the node's `nth` choice (counted from 1) to `option` (counted from 0).
    pub fn fix(&mut self, node: NodeId, nth: u64, option: u64) {
        self.0.insert(self.position(node, nth), [node.0.into(), nth, option]);
    }

    /// Returns the option fixed for the node's `nth` choice, if any.
    pub(crate) fn option(&self, node: NodeId, nth: u64) -> Option<u64> {
        let [found_node, found_nth, option] = *self.0.get(self.position(node, nth))?;
        ((found_node, found_nth) == (node.0.into(), nth)).then_some(option)
    }

    /// Returns the index in the sorted list at which the node's `nth` choice is or would be.
    fn position(&self, node: NodeId, nth: u64) -> usize {
        self.0.partition_point(|it| (it[0], it[1]) < (node.0.into(), nth))
    }
}

impl fmt::Display for FixedChoices {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().enumerate().try_for_each(|(at, [node, nth, option])| {
            write!(f, "{}{node}-{nth}-{option}", if at == 0 { "" } else { "." })
        })
    }
}

//! Superseded items, kept for programs that use them under their released paths.

use splitbrain_base::lang::StaticText;

use crate::json::{Json, JsonError};

/// The type of [`parse`](crate::json::parse).
#[deprecated(note = "call `parse` directly")]
pub type ParseJson = fn(&str) -> Result<Json, JsonError>;

/// The button of an experiment that turns a rule off.
#[deprecated(note = "label the button with the story's question")]
pub const SWITCH_OFF: StaticText = StaticText::new("Turn it off and play", "关闭该规则再播放");

/// The button of an experiment that turns a rule on.
#[deprecated(note = "label the button with the story's question")]
pub const SWITCH_ON: StaticText = StaticText::new("Turn it on and play", "启用该规则再播放");

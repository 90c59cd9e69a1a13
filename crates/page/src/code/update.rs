//! Applies the messages of a test.

use crate::model::Model;
use crate::msg::{Cmd, Msg};

pub fn update(_model: &mut Model, msg: Msg) -> Result<Vec<Cmd>, Msg> {
    match msg {
        Msg::Code(_) => Ok(Vec::new()),
        other => Err(other),
    }
}

//! The messages of the chunk `code`.

use crate::code::Opaque;
use crate::code::work::Event;
use crate::msg::Msg;

#[derive(Clone, Debug)]
pub enum CodeMsg {
    /// The user has stopped what the worker was doing.
    Canceled,
    Work(Event),
}

impl From<CodeMsg> for Msg {
    fn from(msg: CodeMsg) -> Msg {
        Msg::Code(Opaque::new(msg))
    }
}

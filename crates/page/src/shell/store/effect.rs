//! The effects that a tool carries out itself, such as starting its workers.

use std::any::Any;
use std::rc::Rc;

use crate::shell::store::Store;
use crate::state::msg::{Cmd, Opaque};

pub trait Effect: Any {
    /// Carries it out. The model is borrowed meanwhile, and a message waits for its turn. An effect
    /// that needs a browser leaves this empty in the native build.
    fn run(&self, _: &Rc<Store>) {}
}

pub fn command(effect: impl Effect) -> Cmd {
    Cmd::Tool(Opaque::new(Box::new(effect) as Box<dyn Effect>))
}

/// The effect of a command that [`command`] has made.
pub fn of(cmd: &Cmd) -> Option<&dyn Effect> {
    match cmd {
        Cmd::Tool(effect) => effect.get::<Box<dyn Effect>>().map(|effect| &**effect),
        _ => None,
    }
}

/// The same, if it has this type.
pub fn downcast<T: Effect>(cmd: &Cmd) -> Option<&T> {
    (of(cmd)? as &dyn Any).downcast_ref()
}

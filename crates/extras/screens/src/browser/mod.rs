//! The workers that the tools share. Each tool has its own calls of the browser in a module with
//! this name.

pub(crate) mod messages;
pub(crate) mod spawn;
mod worker;

/// In a worker, starts to serve the page. Returns whether this is one.
pub fn serve_if_worker() -> bool {
    let is_worker = web_sys::window().is_none();
    if is_worker {
        worker::serve();
    }
    is_worker
}

//! What the page and a worker tell each other, besides requests and reports.

use wasm_bindgen::JsValue;
use web_sys::DedicatedWorkerGlobalScope;

/// Messages from the page besides its request.
pub const PAUSE: &str = "pause";
pub const RESUME: &str = "resume";
/// The prefix of a request to check an imported history.
pub const HISTORY: &str = "history ";
/// Messages to the page besides reports.
pub const READY: &str = "ready";
pub const FAILED: &str = "failed";

pub fn post(scope: &DedicatedWorkerGlobalScope, text: &str) {
    // Posting text does not fail.
    let _ = scope.post_message(&JsValue::from_str(text));
}

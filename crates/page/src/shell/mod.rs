//! What joins the features: the router, the store, the layout, the chunks and the browser.
//!
//! A message that is dispatched during a command waits for its turn.

pub mod app;
#[cfg(all(browser, not(test)))]
pub mod browser;
pub mod chunks;
#[cfg(any(test, feature = "headless"))]
pub mod headless;
pub mod host_events;
pub mod input;
pub mod keyboard;
pub mod router;
pub mod store;
#[cfg(test)]
mod tests;

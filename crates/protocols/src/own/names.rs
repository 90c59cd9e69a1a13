//! Names of scripts that live as long as the program. The simulator and the page know nodes'
//! variables, messages and properties by `&'static str`, as protocols in Rust have them.

use std::sync::{Mutex, PoisonError};

/// The memory for names, in bytes: enough for days of typing, and too little to fill a browser.
const BYTES_MAX: usize = 16 << 20;

struct Names {
    /// Sorted: a B-tree would add to the page's download.
    known: Vec<&'static str>,
    bytes: usize,
}

static NAMES: Mutex<Names> = Mutex::new(Names { known: Vec::new(), bytes: 0 });

/// The name as a text that is never freed. Equal names share one; `None` if there is no room.
pub fn lasting(name: &str) -> Option<&'static str> {
    let mut names = NAMES.lock().unwrap_or_else(PoisonError::into_inner);
    let place = match names.known.binary_search_by(|known| (**known).cmp(name)) {
        Ok(place) => return Some(names.known[place]),
        Err(place) => place,
    };
    if names.bytes + name.len() > BYTES_MAX {
        return None;
    }
    names.bytes += name.len();
    let name: &'static str = Box::leak(Box::from(name));
    names.known.insert(place, name);
    Some(name)
}

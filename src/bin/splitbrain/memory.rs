//! How much memory the process may use, and a clean end when an input needs more.
//!
//! A trace takes 6 to 200 times its size, depending on its form, so no estimate could tell whether
//! it fits. Instead the allocator reports the first allocation that fails.

use std::alloc::{GlobalAlloc, Layout, System};
use std::fs;
use std::io::{self, Write};
use std::sync::OnceLock;

/// How the process ends when an allocation fails. Without it, Rust aborts.
static REFUSAL: OnceLock<Refusal> = OnceLock::new();

/// Its texts are prepared in advance, because nothing can be allocated when they are needed.
struct Refusal {
    /// For standard output.
    result: String,
    /// For standard error.
    message: String,
    status: u8,
}

#[global_allocator]
static ALLOCATOR: Allocator = Allocator;

/// The system's allocator, which ends the process with [`REFUSAL`] when it has no memory left.
struct Allocator;

// SAFETY: Each method passes its arguments to `System` and returns its result, or does not return.
// `checked` neither allocates nor unwinds.
unsafe impl GlobalAlloc for Allocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        checked(unsafe { System.alloc(layout) })
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        checked(unsafe { System.alloc_zeroed(layout) })
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        checked(unsafe { System.realloc(block, layout, size) })
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        unsafe { System.dealloc(block, layout) }
    }
}

fn checked(block: *mut u8) -> *mut u8 {
    if block.is_null()
        && let Some(Refusal { result, message, status }) = REFUSAL.get()
    {
        if !result.is_empty() {
            let _ = io::stdout().write_all(result.as_bytes());
        }
        let _ = io::stderr().write_all(message.as_bytes());
        std::process::exit((*status).into());
    }
    block
}

/// From now on, running out of memory prints `result` and ends with this exit status.
pub fn refuse_beyond_limit(status: u8, result: String) {
    let available = available_bytes();
    let limit =
        available.map_or("memory".to_string(), |bytes| format!("{} MB of memory", bytes >> 20));
    let message = format!(
        "splitbrain: the input does not fit in the {limit} that this process may use; open a part \
         of it, or allow more memory\n"
    );
    let _ = REFUSAL.set(Refusal { result, message, status });
    // Beyond the memory of a machine or a container, Linux kills the process instead of failing.
    #[cfg(target_os = "linux")]
    if let Some(bytes) = physical_bytes() {
        use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
        let old = getrlimit(Resource::Data);
        let current = Some(old.current.unwrap_or(u64::MAX).min(bytes / 10 * 9));
        let _ = setrlimit(Resource::Data, Rlimit { current, ..old });
    }
}

/// The memory that the process has now. Only Linux tells.
pub fn resident_bytes() -> Option<u64> {
    number_in("/proc/self/status", "VmRSS:").map(|kilobytes| kilobytes << 10)
}

/// The least of the machine's memory, the container's, and the address space of `ulimit -v`.
pub fn available_bytes() -> Option<u64> {
    let address_space = number_in("/proc/self/limits", "Max address space");
    physical_bytes().into_iter().chain(address_space).min()
}

fn physical_bytes() -> Option<u64> {
    let machine = number_in("/proc/meminfo", "MemTotal:").map(|kilobytes| kilobytes << 10);
    machine.into_iter().chain(number_in("/sys/fs/cgroup/memory.max", "")).min()
}

fn number_in(path: &str, label: &str) -> Option<u64> {
    number_after(&fs::read_to_string(path).ok()?, label)
}

/// The number after the label of a line. A word such as `unlimited` is none.
fn number_after(text: &str, label: &str) -> Option<u64> {
    text.lines().find_map(|line| line.strip_prefix(label))?.split_whitespace().next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_soft_limit_counts_and_words_are_no_limit() {
        let limits =
            "Max processes   95  95  processes\nMax address space  600  unlimited  bytes\n";
        assert_eq!(number_after(limits, "Max address space"), Some(600));
        assert_eq!(number_after("Max address space unlimited 9 bytes", "Max address space"), None);
        assert_eq!((number_after("max\n", ""), number_after("512\n", "")), (None, Some(512)));
    }
}

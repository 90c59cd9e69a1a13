//! Which modules the browser remembers, and under which keys.

use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::code::work::Remembered;

const MODULES_MAX: usize = 8;
const BYTES_MAX: usize = 128 << 20;
/// The keys of a cache have to be URLs. They are never fetched.
const PREFIX: &str = "https://modules.invalid/";

/// Returns a module's cache key. It encodes the name, hash and size, so that listing modules reads
/// none of them.
pub fn key(Remembered { name, hash, size }: &Remembered) -> String {
    format!("{PREFIX}{hash}/{size}?{}", utf8_percent_encode(name, NON_ALPHANUMERIC))
}

pub fn from_key(key: &str) -> Option<Remembered> {
    let (hash, rest) = key.strip_prefix(PREFIX)?.split_once('/')?;
    let (size, name) = rest.split_once('?')?;
    let name = percent_decode_str(name).decode_utf8().ok()?.into_owned();
    Some(Remembered { name, hash: hash.to_string(), size: size.parse().ok()? })
}

/// Returns the `old` modules that survive eviction when `new` is stored, or `None` if `new` alone
/// is too large. Both lists have the latest first.
pub fn kept<'a>(new: &Remembered, old: &'a [Remembered]) -> Option<Vec<&'a Remembered>> {
    let mut room = BYTES_MAX.checked_sub(new.size)?;
    let others = old.iter().filter(|module| module.hash != new.hash).take(MODULES_MAX - 1);
    let fitting = others.map_while(|module| {
        room = room.checked_sub(module.size)?;
        Some(module)
    });
    Some(fitting.collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn module(number: usize, size: usize) -> Remembered {
        Remembered { name: "节点 #1?/..%41.wasm".into(), hash: format!("{number:016x}"), size }
    }

    #[test]
    fn any_name_survives_in_a_key() {
        assert_eq!(from_key(&key(&module(7, 9))), Some(module(7, 9)));
    }

    #[test]
    fn the_oldest_modules_make_room() {
        let old: Vec<_> = (0..MODULES_MAX).map(|number| module(number, 10)).collect();
        let stay = |new| kept(&new, &old).map(|kept| kept.into_iter().cloned().collect::<Vec<_>>());
        assert_eq!(stay(module(99, 10)).as_deref(), Some(&old[..MODULES_MAX - 1]));
        assert_eq!(stay(module(0, 10)).as_deref(), Some(&old[1..]));
        assert_eq!(stay(module(99, BYTES_MAX - 25)).as_deref(), Some(&old[..2]));
        assert_eq!(stay(module(99, BYTES_MAX + 1)), None);
    }
}

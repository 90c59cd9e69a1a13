//! The checksum of a link, `c=LENGTH.CHECKSUM`: the length of the rest of the link and its CRC-32.
//! The page puts it in front of all other pairs. A damaged link is refused, with a message that
//! says what is missing or changed.
//!
//! Both numbers are in base 36 with upper-case letters. Of the other pairs only packed texts have
//! upper-case letters, so that none is mistaken for this one when its key is damaged.

const DIGITS: &[u8; 36] = b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";
const CHECKSUM_LEN: usize = 7;

/// The damage to a link with a checksum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Damage {
    /// The end is missing. Both numbers count characters of the whole link.
    Cut { arrived: usize, expected: Option<usize> },
    /// `at` is the first changed byte of the payload, where it can be computed.
    Changed { arrived: usize, expected: Option<usize>, at: Option<usize> },
}

impl std::fmt::Display for Damage {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Damage::Cut { arrived, .. } => {
                write!(f, "the link was truncated after {arrived} characters")
            }
            Damage::Changed { at: Some(at), .. } => write!(f, "the link was changed at byte {at}"),
            Damage::Changed { at: None, .. } => f.write_str("the link was changed"),
        }
    }
}

impl std::error::Error for Damage {}

/// Adds the checksum in front of the pairs: `id?c=…&pairs`.
pub fn seal(id: &str, pairs: &str) -> String {
    let body = format!("{id}?{pairs}");
    let (length, checksum) = (body.chars().count(), crc32(body.as_bytes()));
    format!("{id}?c={}.{}&{pairs}", base36(length, 1), base36(checksum as usize, CHECKSUM_LEN))
}

/// Checks the checksum, if `payload` has one, and returns the place where the other pairs begin.
pub fn unseal(payload: &str) -> Result<Option<usize>, Damage> {
    let arrived = payload.chars().count();
    let cut = |expected| Err(Damage::Cut { arrived, expected });

    let Some(query) = payload.find('?').map(|index| index + 1) else {
        return Ok(None);
    };
    let first = payload[query..].split('&').next().unwrap_or_default();
    let is_last = query + first.len() == payload.len();
    let Some(value) = first.strip_prefix("c=") else {
        return if is_last && "c=".starts_with(first) { cut(None) } else { Ok(None) };
    };
    let seal_at = query + "c=".len();
    let changed = |expected, at| Err(Damage::Changed { arrived, expected, at });

    let (length, checksum) = value.split_once('.').unwrap_or((value, ""));
    let Some(body_len) = parse_length(length) else {
        return if is_last && value.is_empty() { cut(None) } else { changed(None, Some(seal_at)) };
    };
    if is_last && !value.contains('.') {
        return cut(None);
    }
    let expected = body_len.saturating_add(seal_len(length));

    let digits_are_right = checksum.bytes().all(|byte| DIGITS.contains(&byte));
    if is_last && checksum.len() <= CHECKSUM_LEN && digits_are_right && arrived < expected {
        return cut(Some(expected));
    }
    let checksum_at = seal_at + length.len() + 1;
    let sum = if checksum.len() == CHECKSUM_LEN { parse_base36(checksum) } else { None };
    let Some(sum) = sum else {
        return changed(Some(expected), Some(checksum_at));
    };

    if is_last {
        return changed(Some(expected), Some(checksum_at + CHECKSUM_LEN));
    }
    let pairs = query + first.len() + 1;
    let body = format!("{}{}", &payload[..query], &payload[pairs..]);
    let fits = u32::try_from(sum).is_ok_and(|sum| sum == crc32(body.as_bytes()));

    match (fits, body.chars().count()) {
        (true, found) if found == body_len => Ok(Some(pairs)),
        (true, _) => changed(Some(expected), Some(seal_at)),
        (false, found) if found < body_len => cut(Some(expected)),
        (false, found) if found > body_len => changed(Some(expected), None),
        (false, _) => {
            let at = changed_byte(body.as_bytes(), sum as u32);
            let in_payload = |at| if at < query { at } else { at - query + pairs };
            changed(Some(expected), at.map(in_payload))
        }
    }
}

/// The sealed link that a text begins with, if its length and its checksum fit.
pub fn sealed_link(text: &str) -> Option<&str> {
    let (_, seal) = text.split_once("?c=")?;
    let (length, _) = seal.split_once('.')?;
    let body_len = parse_length(length)?;
    let link = text.get(..body_len.checked_add(seal_len(length))?)?;
    matches!(unseal(link), Ok(Some(_))).then_some(link)
}

/// The packed link that a text begins with (see [`crate::link::compressed`]), if its
/// length and its checksum fit.
pub(crate) fn packed_link(text: &str) -> Option<&str> {
    let (version, rest) = text.split_once('.')?;
    let (length, rest) = rest.split_once('.')?;
    let body = rest.get(..parse_base36(length)?)?;
    let sum = format!(".{:08x}", crc32(body.as_bytes()));
    let is_whole = version.len() == 1 && rest[body.len()..].starts_with(&sum);
    is_whole.then(|| &text[..text.len() - rest.len() + body.len() + sum.len()])
}

/// The length of the seal, given the digits of the length in it.
fn seal_len(length: &str) -> usize {
    "c=&".len() + length.len() + ".".len() + CHECKSUM_LEN
}

/// Parses a length in base 36. A leading zero is rejected, so that a length has only one spelling.
pub(super) fn parse_length(digits: &str) -> Option<usize> {
    if digits == "0" || !digits.starts_with('0') { parse_base36(digits) } else { None }
}

pub(super) fn base36(mut number: usize, len_min: usize) -> String {
    let mut digits = Vec::new();
    while number > 0 || digits.len() < len_min {
        digits.push(DIGITS[number % 36]);
        number /= 36;
    }
    digits.iter().rev().map(|digit| char::from(*digit)).collect()
}

pub(super) fn parse_base36(text: &str) -> Option<usize> {
    if text.is_empty() || text.len() > CHECKSUM_LEN {
        return None;
    }
    let digit = |byte| DIGITS.iter().position(|digit| *digit == byte);
    let number = text.bytes().try_fold(0_u64, |sum, byte| Some(sum * 36 + digit(byte)? as u64))?;
    usize::try_from(number).ok()
}

/// The CRC-32 that zip and PNG use.
pub fn crc32(bytes: &[u8]) -> u32 {
    !bytes.iter().fold(u32::MAX, |crc, byte| (crc >> 8) ^ feed(crc as u8 ^ byte))
}

/// The table entry of a byte: eight steps of the polynomial division.
fn feed(byte: u8) -> u32 {
    (0..8).fold(
        u32::from(byte),
        |crc, _| {
            if crc & 1 == 1 { (crc >> 1) ^ 0xEDB8_8320 } else { crc >> 1 }
        },
    )
}

/// The position of the byte whose change explains the wrong checksum, if one byte below 128 does.
///
/// A CRC is linear: the difference of two checksums is the checksum of the difference, and for one
/// changed byte the difference is that byte followed by zeros. The loop undoes the zeros one by one
/// until the rest could have come from one byte.
pub(super) fn changed_byte(bytes: &[u8], sum: u32) -> Option<usize> {
    let fed: Vec<u32> = (0..=u8::MAX).map(feed).collect();
    // Every entry of the table has another upper byte, so that the entry can be found by it.
    let mut by_upper = [0; 256];
    for (byte, fed) in (0..=u8::MAX).zip(&fed) {
        by_upper[(fed >> 24) as usize] = byte;
    }
    let mut left = crc32(bytes) ^ sum;
    let mut found = Vec::new();
    for at in (0..bytes.len()).rev() {
        let byte = by_upper[(left >> 24) as usize];
        let before = left ^ fed[usize::from(byte)];
        if before == 0 && (1..=127).contains(&byte) {
            found.push(at);
        }
        left = (before << 8) | u32::from(byte);
    }
    match found.as_slice() {
        [at] => Some(*at),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksum_is_the_common_one() {
        assert_eq!(crc32(b"123456789"), 0xCBF4_3926);
        assert_eq!(base36(crc32(b"123456789") as usize, 7), "1KL8MJQ".to_string());
        assert_eq!(parse_base36("1KL8MJQ"), Some(0xCBF4_3926));
    }

    #[test]
    fn a_changed_character_is_found() {
        let sealed = seal("paxos.duel", "n=5&seed=42&e=1.0123abcd");
        assert_eq!(unseal(&sealed), Ok(Some(sealed.find("n=5").unwrap_or_default())));
        for at in (0..10).chain(sealed.find("n=5").unwrap_or_default()..sealed.len()) {
            let mut bytes = sealed.clone().into_bytes();
            bytes[at] = if bytes[at] == b'x' { b'y' } else { b'x' };
            let text = String::from_utf8(bytes).unwrap_or_default();
            let arrived = sealed.len();
            let damage = Damage::Changed { arrived, expected: Some(arrived), at: Some(at) };
            assert_eq!(unseal(&text), Err(damage), "{text}");
        }
    }

    #[test]
    fn a_cut_link_says_how_much_arrived() {
        let sealed = seal("paxos", "seed=42&e=1.0123abcd");
        let known_from = sealed.find('.').unwrap_or_default() + 1;
        for arrived in "paxos?".len()..sealed.len() {
            let expected = (arrived >= known_from).then_some(sealed.len());
            assert_eq!(unseal(&sealed[..arrived]), Err(Damage::Cut { arrived, expected }));
        }
    }
}

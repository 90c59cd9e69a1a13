//! The check bits that each disk stores with its byte.

use crc::{CRC_32_ISCSI, Crc, NoTable};

use crate::disks::secded::Secded;

const SECDED: Secded = Secded { data_bits: 8 };

/// Returns the CRC-32C (Castagnoli) checksum.
pub fn crc32c(bytes: &[u8]) -> u32 {
    Crc::<u32, NoTable>::new(&CRC_32_ISCSI).checksum(bytes)
}

/// An error-detecting or error-correcting code for one byte. Except with SECDED, the byte takes
/// bits 0 to 7 of the stored word, and the check bits follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Check {
    None,
    Parity,
    Secded,
    Crc,
}

/// The result of decoding a stored word. After too many flips, a value may be wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Reading<T = u8> {
    Clean(T),
    /// The syndrome points to `bit`, and `value` has that bit flipped back.
    Corrected {
        value: T,
        bit: u32,
    },
    /// The check detects an error that it cannot correct.
    Unreadable,
}

impl<T> Reading<T> {
    pub fn value(self) -> Option<T> {
        match self {
            Reading::Clean(value) | Reading::Corrected { value, .. } => Some(value),
            Reading::Unreadable => None,
        }
    }
}

impl Check {
    pub fn stored_bits(self) -> u32 {
        match self {
            Check::None => 8,
            Check::Parity => 9,
            Check::Secded => SECDED.stored_bits(),
            Check::Crc => 40,
        }
    }

    pub(crate) fn is_check_bit(self, position: u32) -> bool {
        if self == Check::Secded { Secded::is_check_bit(position) } else { position >= 8 }
    }

    pub fn encode(self, value: u8) -> u64 {
        let check_bits = match self {
            Check::None => 0,
            Check::Parity => value.count_ones() % 2,
            Check::Secded => return SECDED.encode(value.into()) as u64,
            Check::Crc => crc32c(&[value]),
        };
        u64::from(check_bits) << 8 | u64::from(value)
    }

    pub fn decode(self, word: u64) -> Reading {
        match self {
            Check::Secded => match SECDED.decode(word.into()) {
                Reading::Clean(value) => Reading::Clean(value as u8),
                Reading::Corrected { value, bit } => Reading::Corrected { value: value as u8, bit },
                Reading::Unreadable => Reading::Unreadable,
            },
            _ if self.encode(word as u8) == word => Reading::Clean(word as u8),
            _ => Reading::Unreadable,
        }
    }
}

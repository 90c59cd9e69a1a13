//! The extended Hamming code: single error correction, double error detection (SECDED).
//!
//! Bit 0 of a word is the parity of all others. Bits 1, 2, 4, … are Hamming's check bits, and data
//! fills the rest, lowest bit first. The check bits make the positions of all set bits XOR to 0.

use crate::disks::check::Reading;

/// The code for a number of data bits, from 1 to 64.
#[derive(Clone, Copy, Debug)]
pub struct Secded {
    pub data_bits: u32,
}

impl Secded {
    /// Whether a position holds a check bit rather than data.
    pub(crate) fn is_check_bit(position: u32) -> bool {
        position.count_ones() <= 1
    }

    fn data_positions(self) -> impl Iterator<Item = u32> {
        (0..).filter(|position| !Secded::is_check_bit(*position)).take(self.data_bits as usize)
    }

    /// The length of a word: 13 for 8 data bits, 72 for 64.
    pub fn stored_bits(self) -> u32 {
        self.data_positions().last().map_or(0, |last| last + 1)
    }

    pub fn encode(self, value: u64) -> u128 {
        let bits = self.data_positions().enumerate();
        let data: u128 = bits.map(|(bit, position)| u128::from(value >> bit & 1) << position).sum();
        let syndrome = syndrome(data);
        let checks: u128 = (0..7).map(|bit| u128::from(syndrome >> bit & 1) << (1 << bit)).sum();
        data | checks | u128::from((data | checks).count_ones() % 2)
    }

    /// Corrects one flipped bit and detects two. Three often look like one, at another position.
    pub fn decode(self, word: u128) -> Reading<u64> {
        let value = |word: u128| {
            let bits = self.data_positions().enumerate();
            bits.map(|(bit, position)| ((word >> position & 1) as u64) << bit).sum()
        };
        match (syndrome(word), word.count_ones() % 2 == 1) {
            (0, false) => Reading::Clean(value(word)),
            (bit, true) if bit < self.stored_bits() => {
                Reading::Corrected { value: value(word ^ 1 << bit), bit }
            }
            _ => Reading::Unreadable,
        }
    }
}

/// The XOR of the positions of all set bits. After one flip, it is the position of that bit.
pub(crate) fn syndrome(word: u128) -> u32 {
    let positions = 0..u128::BITS - word.leading_zeros();
    positions.filter(|position| word >> position & 1 == 1).fold(0, |sum, position| sum ^ position)
}

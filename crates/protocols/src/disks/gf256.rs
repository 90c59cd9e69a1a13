//! Polynomials over GF(2⁸), modulo x⁸ + x⁴ + x³ + x² + 1. Addition and subtraction are XOR.

const MODULUS: u16 = 0x11D;
/// The order of the multiplicative group, which 2 generates.
const ORDER: usize = 255;

/// The powers of 2, and the logarithm of each nonzero element.
static TABLES: ([u8; ORDER], [u8; 256]) = {
    let (mut powers, mut logs) = ([0; ORDER], [0; 256]);
    let (mut exponent, mut power) = (0, 1_u16);
    while exponent < ORDER {
        powers[exponent] = power as u8;
        logs[power as usize] = exponent as u8;
        power = (power << 1) ^ if power & 0x80 == 0 { 0 } else { MODULUS };
        exponent += 1;
    }
    (powers, logs)
};

fn log(a: u8) -> usize {
    TABLES.1[usize::from(a)].into()
}

/// Returns the product of two elements.
pub fn mul(a: u8, b: u8) -> u8 {
    if a == 0 || b == 0 { 0 } else { TABLES.0[(log(a) + log(b)) % ORDER] }
}

/// Returns the multiplicative inverse, which 0 does not have.
pub fn inverse(a: u8) -> Option<u8> {
    (a != 0).then(|| TABLES.0[(ORDER - log(a)) % ORDER])
}

/// Evaluates a polynomial whose constant coefficient comes first.
pub(crate) fn evaluate(coefficients: &[u8], x: u8) -> u8 {
    coefficients.iter().rev().fold(0, |y, coefficient| mul(y, x) ^ coefficient)
}

/// Evaluates the polynomial of least degree through `points`, which have distinct x, by Lagrange's
/// formula.
pub fn interpolate(points: &[(u8, u8)], x: u8) -> u8 {
    if let Some((_, y)) = points.iter().find(|(at, _)| *at == x) {
        return *y;
    }
    let term = |&(xi, yi): &(u8, u8)| {
        // The point itself drops out, because 0 has no inverse.
        let factors = points.iter().filter_map(|(xj, _)| Some(mul(x ^ xj, inverse(xi ^ xj)?)));
        factors.fold(yi, mul)
    };
    points.iter().map(term).fold(0, |sum, term| sum ^ term)
}

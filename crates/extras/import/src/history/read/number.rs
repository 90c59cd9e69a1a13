//! Decimal numbers of any length, without the rounding of floats.

use crate::history::read::form::Form;

/// A number with more zeros than this before or after its digits is written with an exponent.
const ZEROS_MAX: i64 = 24;

/// The number `digits` × 10^`exponent`. The digits neither begin nor end with a zero.
pub struct Decimal {
    is_negative: bool,
    digits: String,
    exponent: i64,
}

impl Decimal {
    pub fn parse(text: &str) -> Option<Decimal> {
        let unsigned = text.trim_prefix(['-', '+']);
        let (mantissa, exponent) = match unsigned.split_once(['e', 'E']) {
            Some((mantissa, exponent)) => (mantissa, i64::from(exponent.parse::<i32>().ok()?)),
            None => (unsigned, 0),
        };
        let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
        let all = [whole, fraction].concat();
        if whole.is_empty() || !all.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        let zeros = all.len() - all.trim_end_matches('0').len();
        let digits = all.trim_matches('0').to_string();
        if digits.is_empty() {
            return Some(Decimal { is_negative: false, digits, exponent: 0 });
        }
        let exponent = exponent - fraction.len() as i64 + zeros as i64;
        Some(Decimal { is_negative: text.starts_with('-'), digits, exponent })
    }

    /// The number times 10^`places`, without what remains of its fraction.
    pub fn scaled(&self, places: i64) -> Option<i128> {
        let exponent = self.exponent + places;
        let kept = (self.digits.len() as i64 + exponent.min(0)).max(0) as usize;
        let digits: i128 = if kept == 0 { 0 } else { self.digits[..kept].parse().ok()? };
        let size = digits.checked_mul(10_i128.checked_pow(exponent.max(0).try_into().ok()?)?)?;
        Some(if self.is_negative { -size } else { size })
    }

    /// Formats the number canonically. `whole_end` is appended to a whole number, as in `.0`.
    fn text(&self, whole_end: &str) -> String {
        let Decimal { digits, exponent, .. } = self;
        let sign = if self.is_negative { "-" } else { "" };
        let point = digits.len() as i64 + exponent;
        let zeros = |count: i64| "0".repeat(count as usize);
        if digits.is_empty() {
            format!("0{whole_end}")
        } else if *exponent > ZEROS_MAX || point < -ZEROS_MAX {
            format!("{sign}{digits}e{exponent}")
        } else if *exponent >= 0 {
            format!("{sign}{digits}{}{whole_end}", zeros(*exponent))
        } else if point > 0 {
            format!("{sign}{}.{}", &digits[..point as usize], &digits[point as usize..])
        } else {
            format!("{sign}0.{}{digits}", zeros(-point))
        }
    }
}

/// Parses a number that is not a plain `i64` into its canonical form. EDN keeps integers, floats
/// and exact decimals (`1.5M`) apart, while JSON has one type of number.
pub fn form(token: &str, is_json: bool) -> Option<Form> {
    let number = token.trim_end_matches(['N', 'M']);
    let decimal = Decimal::parse(number)?;
    let text = match (token.ends_with('M'), number.contains(['.', 'e', 'E']) && !is_json) {
        (true, _) => decimal.text("") + "M",
        (false, true) => decimal.text(".0"),
        (false, false) => decimal.text(""),
    };
    Some(text.parse().map_or(Form::Other(text), Form::Whole))
}

/// Returns the value as an integer, also if it is written as `20.0` or `"20"`.
pub fn integer(form: &Form) -> Option<i64> {
    form.whole().or_else(|| {
        let decimal = Decimal::parse(form.word()?).filter(|decimal| decimal.exponent >= 0)?;
        decimal.scaled(0)?.try_into().ok()
    })
}

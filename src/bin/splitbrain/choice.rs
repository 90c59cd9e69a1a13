//! Parsers for arguments that name one of a list of values.

use clap::builder::{PossibleValuesParser, TypedValueParser};

/// Parses the name of one of `values`. The library's enums do not implement clap's `ValueEnum`.
pub fn one_of<T: Copy + Send + Sync + 'static, const N: usize>(
    values: [T; N],
    name: fn(T) -> &'static str,
) -> impl TypedValueParser<Value = T> {
    PossibleValuesParser::new(values.map(name)).try_map(move |text| {
        values.into_iter().find(|value| name(*value) == text).ok_or("not a possible value")
    })
}

//! The three ways to write a text in both languages.

/// Declares constant texts. One without Chinese awaits its translation, and is shown in English.
///
/// ```
/// splitbrain_base::words! {
///     BOTH: "node", "节点";
///     ALONE: "node";
/// }
/// assert_eq!([BOTH.en, BOTH.zh, ALONE.en, ALONE.zh], ["node", "节点", "node", "node"]);
/// ```
#[macro_export]
macro_rules! words {
    ($($name:ident: $en:literal $(, $zh:literal)?;)*) => {
        $(pub const $name: $crate::lang::StaticText = $crate::words!(@text $en $(, $zh)?);)*
    };
    (@text $en:literal) => {
        $crate::lang::StaticText::en($en)
    };
    (@text $en:literal, $zh:literal) => {
        $crate::lang::StaticText::new($en, $zh)
    };
}

/// Formats a text in both languages. Further arguments are texts in both languages, too.
///
/// ```
/// use splitbrain_base::localized;
///
/// let (term, role) = (2, localized!("leader", "领导者"));
/// let text = localized!("the {} of term {term}", "任期 {term} 的{}", role);
/// assert_eq!([text.en, text.zh], ["the leader of term 2", "任期 2 的领导者"]);
/// ```
#[macro_export]
macro_rules! localized {
    ($en:literal, $zh:literal $(, $text:expr)* $(,)?) => {
        $crate::lang::LocalizedText {
            en: format!($en $(, $text.en)*),
            zh: format!($zh $(, $text.zh)*),
        }
    };
}

/// Formats a text in one language: `text!(lang, "term {term}", "任期 {term}")`.
#[macro_export]
macro_rules! text {
    ($lang:expr, $en:literal, $zh:literal $(, $value:expr)* $(,)?) => {
        match $lang {
            $crate::lang::Lang::En => format!($en $(, $value)*),
            $crate::lang::Lang::Zh => format!($zh $(, $value)*),
        }
    };
}

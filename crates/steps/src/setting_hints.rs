//! The setting that a wrong `key=value` in the first line probably means.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_catalog as catalog;
use splitbrain_catalog::hints::is_title;
use splitbrain_scenario::settings::with_settings;
use splitbrain_scenario::text::{Diagnostic, Word, most_like};
use splitbrain_scenario::validate::ValidScenario;

use crate::titles::{Titled, key_described, listed, with_choices};
use crate::vocabulary::Setting;

/// The values that a user might give to any setting: to turn it on, and others.
const ON_VALUES: [&str; 4] = ["on", "true", "yes", "1"];
const OTHER_COMMON_VALUES: [&str; 5] = ["off", "false", "no", "all", "none"];

/// The most settings that an error lists.
const LISTED_MAX: usize = 8;

/// A `key=value` as it is written.
#[derive(Clone, Copy)]
pub(crate) struct Pair<'a> {
    pub key: Word<'a>,
    pub value: Word<'a>,
}

impl Pair<'_> {
    /// Suggests a setting with a value, and gives its title if the key is another one.
    fn suggesting(self, error: Diagnostic, setting: &Setting, value: &str) -> Diagnostic {
        let title = if self.key.is(&setting.key) {
            LocalizedText::default()
        } else {
            setting.meaning.clone()
        };
        self.replaced_by(error, &format!("{}={value}", setting.key), title)
    }

    fn replaced_by(self, error: Diagnostic, meant: &str, title: LocalizedText) -> Diagnostic {
        let span = self.key.span().start..self.value.span().end;
        with_choices(Diagnostic { span, ..error }, Some(meant), &[(meant, title)])
    }
}

/// The error of a key that is no setting. `link_keys` has further keys, such as `until`.
pub(crate) fn unknown_key(
    pair: Pair,
    settings: &[Setting],
    start: &ValidScenario,
    link_keys: &[&str],
) -> Diagnostic {
    let Pair { key, value } = pair;
    let error = key.error(localized!("There is no setting “{key}”.", "没有“{key}”这个设置项。"));
    let takers =
        Vec::from_iter(settings.iter().filter(|it| takes(start, &it.key, spelt(it, value))));
    let suggesting = |error, setting| pair.suggesting(error, setting, spelt(setting, value));

    let pairs = Vec::from_iter(takers.iter().map(|it| format!("{}={}", it.key, spelt(it, value))));

    // The best guess fits both the key and the value. A rare value is surer than a key's spelling.
    if let Some(setting) = named_like(key, &takers).or_else(|| by_effect(pair, &takers)) {
        return suggesting(error, setting);
    }
    if !is_common(value.text) && (1..=LISTED_MAX).contains(&takers.len()) {
        return match takers[..] {
            [only] => suggesting(error, only),
            _ => with_choices(error, None, &with_titles(&pairs, &takers)),
        };
    }
    if ON_VALUES.iter().any(|on| value.is(on))
        && let Some((setting, meant)) = setting_with_value(key.text, settings)
    {
        return pair.suggesting(error, setting, meant);
    }

    // Only the key is recognised.
    if let Some(setting) = named_like(key, &Vec::from_iter(settings)) {
        return match value_like(setting, value) {
            Some(meant) => pair.suggesting(error, setting, meant),
            None => {
                with_values(with_choices(error, Some(&setting.key), &titled(&[setting])), setting)
            }
        };
    }
    if let Some(meant) = most_like(key.text, link_keys) {
        return pair.replaced_by(
            error,
            &format!("{meant}={}", value.text),
            LocalizedText::default(),
        );
    }

    // The likeliest are those that take the value.
    let all = titled(&Vec::from_iter(settings));
    let mut likely = if takers.is_empty() { all } else { with_titles(&pairs, &takers) };
    likely.truncate(LISTED_MAX);
    let count = settings.len();
    error.and(localized!(
        "There are {count} settings, such as {}. Completion and “splitbrain gallery” list all.",
        "共有 {count} 个设置项，例如 {}。自动补全和“splitbrain gallery”会列出全部。",
        listed(&likely)
    ))
}

/// Adds a suggestion to the error of a value that its setting does not take: the value is misspelt,
/// or belongs to another setting.
pub(crate) fn wrong_value(error: Diagnostic, pair: Pair, settings: &[Setting]) -> Diagnostic {
    let own = settings.iter().find(|setting| pair.key.is(&setting.key));
    if own.is_some_and(|own| own.values.iter().any(|value| value.name == pair.value.text)) {
        return error;
    }
    let misspelt = own.and_then(|own| Some((own, value_like(own, pair.value)?)));
    match setting_with_value(pair.value.text, settings).or(misspelt) {
        Some((setting, value)) => pair.suggesting(error, setting, value),
        None => error,
    }
}

/// The only setting that has this word among its values, and the value as it is spelt.
pub(crate) fn setting_with_value<'a>(
    word: &str,
    settings: &'a [Setting],
) -> Option<(&'a Setting, &'a str)> {
    let mut found =
        settings.iter().filter_map(|setting| Some((setting, value_named(setting, word)?)));
    match (found.next(), found.next()) {
        (only, None) if !is_common(word) => only,
        _ => None,
    }
}

fn is_common(value: &str) -> bool {
    let mut common = ON_VALUES.iter().chain(&OTHER_COMMON_VALUES);
    !value.starts_with(char::is_alphabetic) || common.any(|it| is_title(value, it))
}

fn value_named<'a>(setting: &'a Setting, word: &str) -> Option<&'a str> {
    setting.values.iter().map(|value| value.name.as_str()).find(|name| is_title(word, name))
}

fn value_like<'a>(setting: &'a Setting, word: Word) -> Option<&'a str> {
    most_like(word.text, &Vec::from_iter(setting.values.iter().map(|value| value.name.as_str())))
}

/// A value as the setting spells it.
fn spelt<'a>(setting: &'a Setting, value: Word<'a>) -> &'a str {
    value_named(setting, value.text).unwrap_or(value.text)
}

fn takes(start: &ValidScenario, key: &str, value: &str) -> bool {
    with_settings(start, &format!("{key}={value}"), &catalog::protocols()).is_ok()
}

/// The setting whose key a word misspells, or whose title has that word.
fn named_like<'a>(word: Word, settings: &[&'a Setting]) -> Option<&'a Setting> {
    let keys = Vec::from_iter(settings.iter().map(|setting| setting.key.as_str()));
    let key = key_described(word.text, &titled(settings)).or(most_like(word.text, &keys))?;
    settings.iter().copied().find(|setting| setting.key == key)
}

/// The setting in which the written value does what the written key says: for `timeout=abort`, the
/// one in which `abort` “aborts on timeout”.
fn by_effect<'a>(pair: Pair, settings: &[&'a Setting]) -> Option<&'a Setting> {
    settings.iter().copied().find(|setting| {
        let mut named = setting.values.iter().filter(|it| is_title(pair.value.text, &it.name));
        named.any(|it| key_described(pair.key.text, &[("", it.meaning.clone())]).is_some())
    })
}

pub(crate) fn titled<'a>(settings: &[&'a Setting]) -> Vec<Titled<'a>> {
    settings.iter().map(|setting| (setting.key.as_str(), setting.meaning.clone())).collect()
}

/// Lists the values of a setting, or gives its present one as an example.
fn with_values(error: Diagnostic, setting: &Setting) -> Diagnostic {
    let Setting { key, value, values, .. } = setting;
    if values.is_empty() {
        return error.and(localized!("It is now “{key}={value}”.", "当前为“{key}={value}”。"));
    }
    let pairs = Vec::from_iter(values.iter().map(|value| format!("{key}={}", value.name)));
    error.listing(&Vec::from_iter(pairs.iter().map(String::as_str)))
}

/// Gives each `key=value` the title of its setting.
fn with_titles<'a>(pairs: &'a [String], settings: &[&Setting]) -> Vec<Titled<'a>> {
    pairs.iter().zip(settings).map(|(pair, it)| (pair.as_str(), it.meaning.clone())).collect()
}

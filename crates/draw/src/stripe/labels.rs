//! Texts of the stripe picture, in both languages.

use splitbrain_base::lang::{Lang, LocalizedText, StaticText};
use splitbrain_base::{localized, text};
use splitbrain_presentation::topics::stripe::{
    Bit, BitColumn, CodeCost, ReadOutcome, Shard, Stripe,
};

use crate::stripe::BitCells;

pub(super) const BITS: StaticText = StaticText::new("Stored bits", "存储位");
pub(super) const EDITABLE_BITS: StaticText = StaticText::new(
    "Stored bits. Arrow keys move between bits, and Enter flips one.",
    "存储位。按方向键在各位之间移动，按 Enter 翻转。",
);
const KEY: StaticText = StaticText::new("Check bits are round.", "圆形是校验位。");

/// The result of a read behind a sign, so that color is not the only cue.
pub(super) fn reading(shard: &Shard, lang: Lang) -> String {
    let sign = match shard.outcome {
        ReadOutcome::Correct => "✓ ",
        ReadOutcome::SilentlyWrong => "≠ ",
        ReadOutcome::Detected => "✗ ",
        ReadOutcome::Unavailable => "",
    };
    let reading = shard.reading.get(lang);
    match (shard.outcome, shard.expected) {
        (ReadOutcome::SilentlyWrong, Some(value)) => {
            text!(lang, "{sign}{reading}, expected {value}", "{sign}{reading}，正确值是 {value}")
        }
        _ => format!("{sign}{reading}"),
    }
}

pub(super) fn cost(name: &LocalizedText, code: &CodeCost, lang: Lang) -> String {
    let factor = format!("{}.{:02}", code.space_percent / 100, code.space_percent % 100);
    let factor = factor.trim_end_matches('0').trim_end_matches('.');
    let (name, reads) = (name.get(lang), code.repair_reads);
    let s = if reads == 1 { "" } else { "s" };
    text!(
        lang,
        "{name}: {factor}× space, {reads} read{s} per repair",
        "{name}：{factor}× 空间，每次修复读取 {reads} 个分片"
    )
}

/// What someone learns who reads the selected disks.
pub(super) fn secrets(cells: &BitCells) -> String {
    let names: Vec<&str> = cells.selected.disks.iter().map(|node| cells.name(*node)).collect();
    let known = match cells.selected.secrets[..] {
        [] => LocalizedText::new(
            "no secret fits: the shares conflict",
            "份额相互矛盾，没有秘密与之相符",
        ),
        [secret] => localized!("the secret can only be {secret}", "秘密只能是 {secret}"),
        ref some => LocalizedText::new(
            format!("{} of 256 secrets are still possible", some.len()),
            format!("256 个秘密中仍有 {} 个是可能的", some.len()),
        ),
    };
    let known = known.get(cells.lang);
    if names.is_empty() {
        return text!(cells.lang, "With no disk selected, {known}.", "未选择磁盘时，{known}。");
    }
    let names = names.join(StaticText::new(", ", "、").get(cells.lang));
    text!(cells.lang, "Given {names}, {known}.", "已知 {names} 的内容，{known}。")
}

/// The accessible name of a bit.
pub(super) fn bit(disk: &str, column: &BitColumn, bit: Bit, lang: Lang) -> String {
    let (name, value) = (&column.label, u8::from(bit.is_set));
    let kind = match column.is_check {
        true => StaticText::new("check bit", "校验位").get(lang),
        false => StaticText::new("data bit", "数据位").get(lang),
    };
    let flipped =
        if bit.is_flipped { StaticText::new(", flipped", "，已翻转").get(lang) } else { "" };
    text!(
        lang,
        "{disk}, {kind} {name}: {value}{flipped}",
        "{disk}，{kind} {name}：{value}{flipped}"
    )
}

/// The accessible name of the checkbox that selects a share.
pub(super) fn share(disk: &str, lang: Lang) -> String {
    text!(lang, "Use the share on {disk}", "使用 {disk} 上的份额")
}

/// How many shards are good, and what follows from that.
pub(super) fn summary(stripe: &Stripe, lang: Lang) -> String {
    let mut parts = vec![stripe.summary.get(lang)];
    parts.extend(stripe.details.iter().map(|detail| detail.get(lang)));
    parts.extend(stripe.columns.iter().any(|column| column.is_check).then(|| KEY.get(lang)));
    parts.join(if lang == Lang::En { " " } else { "" })
}

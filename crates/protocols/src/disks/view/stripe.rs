//! The picture of every stored bit, with what each disk reads and what the code costs.

use splitbrain_presentation::localized;
use splitbrain_presentation::player::LocalizedText;
use splitbrain_presentation::topics::durability::{self, Redundancy};
use splitbrain_presentation::topics::stripe::{
    Bit, BitColumn, CodeCost, ReadOutcome, Shard, Stripe,
};
use splitbrain_presentation::views::StripeView;
use splitbrain_sim::protocol::NodeId;
use splitbrain_sim::world_view::WorldView;

use crate::disks::check::{Check, Reading};
use crate::disks::code::{Code, CodeKind, Shards};
use crate::disks::{CONTROLLER, DiskId, Disks, Finding, secded};

const THREE_REPLICAS: Code = Code { kind: CodeKind::Replicas, k: 1, m: 2 };
const FOUR_PLUS_TWO: Code = Code { kind: CodeKind::ReedSolomon, k: 4, m: 2 };

impl StripeView for Disks {
    fn has_stripe(&self) -> bool {
        true
    }

    fn stripe(&self, world: &dyn WorldView<Disks>, findings: &[&Finding]) -> Option<Stripe> {
        let expected = findings.iter().rev().find_map(|finding| match finding {
            Finding::Expected(stripes) => Some(stripes.as_slice()),
            _ => None,
        });
        let expected = expected.unwrap_or(std::slice::from_ref(&self.initial));
        let shards: Vec<Shard> =
            self.disks().iter().map(|disk| self.shard(disk, world, expected)).collect();
        let column = |place: u32| BitColumn {
            label: place.to_string(),
            place,
            is_check: self.check.is_check_bit(place),
        };
        let other = if self.code == THREE_REPLICAS { FOUR_PLUS_TWO } else { THREE_REPLICAS };
        Some(Stripe {
            title: localized!("{}, {}", "{}，{}", code_name(self.code), check_name(self.check)),
            columns: (0..self.check.stored_bits()).map(column).collect(),
            summary: self.summary(&shards),
            details: self.details(world, &shards),
            shards,
            costs: vec![cost(self.code), cost(other)],
            has_shares: self.code.kind == CodeKind::Shamir,
        })
    }

    fn possible_secrets(&self, world: &dyn WorldView<Disks>, nodes: &[NodeId]) -> Vec<u8> {
        let disks = self.disks().iter().filter(|disk| nodes.contains(&disk.node()));
        self.code.possible_secrets(&self.values(disks, world))
    }
}

impl Disks {
    /// The shards that these disks can read, each with its index.
    fn values(
        &self,
        disks: impl Iterator<Item = DiskId>,
        world: &dyn WorldView<Disks>,
    ) -> Vec<(u8, u8)> {
        let value = |disk: DiskId| Some((disk.0, self.stored(disk, world).value(self.check)?));
        disks.filter_map(value).collect()
    }

    pub(super) fn shard(
        &self,
        disk: DiskId,
        world: &dyn WorldView<Disks>,
        expected: &[Shards],
    ) -> Shard {
        let contents = self.stored(disk, world);
        let value = contents.value(self.check);
        let is_right = expected.iter().any(|stripe| Some(stripe[disk.index()]) == value);
        let is_stale = world.node(CONTROLLER).synced.metadata().stale.contains(disk);

        let unavailable = |text| (text, ReadOutcome::Unavailable);
        let (reading, outcome) = match contents.word {
            None => unavailable(localized!("empty", "空盘")),
            _ if world.node(disk.node()).state.is_none() => {
                unavailable(localized!("down", "已崩溃"))
            }
            _ if is_stale => unavailable(localized!("stale: missed a write", "已过期：错过了写入")),
            Some(word) => {
                let outcome = match value {
                    None => ReadOutcome::Detected,
                    Some(_) if is_right => ReadOutcome::Correct,
                    Some(_) => ReadOutcome::SilentlyWrong,
                };
                (reading_text(self.check, word.bits(self.check)), outcome)
            }
        };

        let bits = contents.word.into_iter().flat_map(|word| {
            let bits = word.bits(self.check);
            (0..self.check.stored_bits()).map(move |place| Bit {
                is_set: bits >> place & 1 == 1,
                is_flipped: word.flipped >> place & 1 == 1,
            })
        });
        let newest = expected.last().map(|stripe| stripe[disk.index()]);

        Shard {
            node: disk.node(),
            name: self.shard_name(disk),
            bits: bits.collect(),
            reading,
            outcome,
            expected: if is_right { value } else { newest },
        }
    }

    fn summary(&self, shards: &[Shard]) -> LocalizedText {
        let right = shards.iter().filter(|shard| shard.outcome == ReadOutcome::Correct).count();
        let (all, k) = (shards.len(), self.code.k);
        localized!(
            "Good shards: {right} of {all}. Needed: {k}.",
            "{all} 个分片中有 {right} 个完好可用，需要 {k} 个。"
        )
    }

    fn details(&self, world: &dyn WorldView<Disks>, shards: &[Shard]) -> Vec<LocalizedText> {
        let with = |outcome| {
            self.disks().iter().filter(move |disk| shards[disk.index()].outcome == outcome)
        };
        let good = self.values(with(ReadOutcome::Correct), world);
        let spare = good.len().checked_sub(self.code.k.into());
        let is_torn = spare.is_some() && {
            let stripe = self.code.reconstruct(&good);
            good.iter().any(|(index, value)| stripe[usize::from(*index)] != *value)
        };
        let mut details = vec![match spare {
            _ if is_torn => localized!(
                "A write has reached only some disks, so the shards disagree.",
                "写入只到达了部分磁盘，各分片互不一致。"
            ),
            None => localized!("The stripe cannot be reconstructed.", "条带无法恢复。"),
            Some(0) => localized!("There is no redundancy.", "已经没有冗余。"),
            Some(1) => localized!("It can lose one more shard.", "还能再承受丢失 1 个分片。"),
            Some(spare) => {
                localized!("It can lose {spare} more shards.", "还能再承受丢失 {spare} 个分片。")
            }
        }];
        if with(ReadOutcome::SilentlyWrong).next().is_some() {
            details.push(localized!(
                "A disk returns a wrong value without an error, and the controller trusts it.",
                "有磁盘返回错误的值却不报错，控制器会信以为真。"
            ));
        }
        details.push(annual_loss(self.code));
        details
    }
}

fn reading_text(check: Check, word: u64) -> LocalizedText {
    match (check.decode(word), check) {
        (Reading::Clean(value), _) => LocalizedText::same(value),
        (Reading::Corrected { value, bit }, _) => {
            localized!(
                "{value}: the syndrome points to bit {bit}",
                "{value}：校正子指向第 {bit} 位"
            )
        }
        (Reading::Unreadable, Check::Secded) if word.count_ones().is_multiple_of(2) => {
            localized!("double error: can’t locate it", "两位错误：无法定位")
        }
        (Reading::Unreadable, Check::Secded) => {
            let syndrome = secded::syndrome(word.into());
            localized!("syndrome {syndrome} points to no bit", "校正子 {syndrome} 不指向任何一位")
        }
        (Reading::Unreadable, Check::Crc) => localized!("checksum mismatch", "校验和不匹配"),
        (Reading::Unreadable, _) => localized!("parity error", "奇偶校验错误"),
    }
}

fn code_name(code: Code) -> LocalizedText {
    let (k, m, n) = (code.k, code.m, code.shard_count());
    match code.kind {
        _ if n == 1 => localized!("One disk", "单个磁盘"),
        CodeKind::Replicas => localized!("{n} replicas", "{n} 副本"),
        CodeKind::Xor => localized!("RAID 5, {k} + 1", "RAID 5（{k} + 1）"),
        CodeKind::ReedSolomon => localized!("Reed–Solomon {k} + {m}", "Reed–Solomon {k} + {m}"),
        CodeKind::Shamir => localized!("Shamir {k} of {n}", "Shamir（{k}/{n} 门限）"),
    }
}

fn check_name(check: Check) -> LocalizedText {
    match check {
        Check::None => localized!("no check bits", "没有校验位"),
        Check::Parity => localized!("with a parity bit", "带奇偶校验位"),
        Check::Secded => localized!("with SECDED", "带 SECDED"),
        Check::Crc => localized!("with CRC-32C", "带 CRC-32C"),
    }
}

/// The check bits are left out: on a real sector they take far less room than on one byte.
fn cost(code: Code) -> CodeCost {
    let (shards, blocks) = (u32::from(code.shard_count()), u32::from(code.block_count()));
    CodeCost {
        name: code_name(code),
        space_percent: (100 * shards + blocks / 2) / blocks,
        repair_reads: code.k.into(),
    }
}

fn annual_loss(code: Code) -> LocalizedText {
    let (rate, days) = (durability::ANNUAL_FAILURE_RATE, durability::REPAIR_DAYS);
    let redundancy = Redundancy { k: code.k.into(), m: code.m.into() };
    let (loss, percent) = (redundancy.annual_loss_by_windows(rate, days), 100.0 * rate);
    localized!(
        "Annual loss probability: {loss:.1e}, in Backblaze’s model (independent failures, \
         {percent:.3}% a year, {days} days to repair).",
        "按 Backblaze 的模型（故障相互独立，年故障率 {percent:.3}%，修复需 {days} 天），\
         年丢失概率为 {loss:.1e}。"
    )
}

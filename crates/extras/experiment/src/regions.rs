//! Regions: groups of nodes with a long latency between them, such as data centers.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_presentation::player::ClusterInfo;
use splitbrain_scenario::link::syntax::{NONE, SourceSpan};
use splitbrain_scenario::validate::LINKS_MAX;
use splitbrain_sim::world::network::{Latency, LinkConfig, Network};

use crate::error::ExperimentError;
use crate::link::values::number;
use crate::nodes::ranks;

pub(crate) const KEY: &str = "regions";
pub const COUNT_MAX: u32 = 9;
const LATENCY_MS_MAX: u32 = 1_000_000;

/// The nodes of each role are dealt to the regions in turn, so the first region has the most.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Regions {
    pub count: u32,
    /// Of a message from one region to another.
    pub latency_ms: u32,
}

impl Regions {
    /// Parses `2-40`.
    pub(crate) fn parse(value: SourceSpan) -> Result<Option<Regions>, ExperimentError> {
        match value.split('-').collect::<Vec<_>>()[..] {
            _ if value.text == NONE => Ok(None),
            [count, latency] => Ok(Some(Regions {
                count: number(KEY, count, 2, COUNT_MAX)?,
                latency_ms: number(KEY, latency, 1, LATENCY_MS_MAX)?,
            })),
            _ => Err(ExperimentError::expected(
                KEY,
                value,
                "a number of regions and the latency between them in ms, such as 2-40",
                "区域数和区域之间以毫秒计的延迟，例如 2-40",
            )),
        }
    }

    pub(crate) fn print(self) -> String {
        format!("{KEY}={}-{}", self.count, self.latency_ms)
    }

    /// The region of each node.
    fn placement(self, cluster: &ClusterInfo) -> Vec<u32> {
        ranks(cluster).into_iter().map(|(_, rank)| u32::from(rank) % self.count).collect()
    }

    /// Gives the links between regions their latency, unless they have settings of their own.
    pub(crate) fn apply(
        self,
        network: &mut Network,
        cluster: &ClusterInfo,
    ) -> Result<(), ExperimentError> {
        let error = |text: LocalizedText| Err(ExperimentError::of(KEY, text));
        if !(2..=COUNT_MAX).contains(&self.count)
            || !(1..=LATENCY_MS_MAX).contains(&self.latency_ms)
        {
            return error(localized!(
                "there can be 2 to {COUNT_MAX} regions, 1 to {LATENCY_MS_MAX} ms apart",
                "区域可以有 2 至 {COUNT_MAX} 个，相距 1 至 {LATENCY_MS_MAX} 毫秒"
            ));
        }

        let placement = self.placement(cluster);
        if placement.iter().all(|region| *region == 0) {
            return error(localized!(
                "no two nodes have the same role, so all are in one region; give links their own \
                 latency with \"ln\"",
                "没有角色相同的节点，所有节点都在同一区域；请用“ln”为各条链路设置延迟"
            ));
        }

        let latency = Latency::Fixed { us: u64::from(self.latency_ms) * 1_000 };
        let nodes = || cluster.nodes.iter().map(|node| node.id).zip(&placement);
        for (from, here) in nodes() {
            for (to, _) in nodes().filter(|(_, there)| *there != here) {
                network
                    .links
                    .entry((from, to))
                    .or_insert(LinkConfig { latency, ..network.default });
            }
            if network.links.len() > LINKS_MAX {
                return error(localized!(
                    "more than {LINKS_MAX} links would cross regions; use fewer nodes",
                    "跨区域的链路将超过 {LINKS_MAX} 条；请减少节点"
                ));
            }
        }
        Ok(())
    }

    /// The nodes of each region: `S1 S3 C1; S2 C2`.
    pub fn members(self, cluster: &ClusterInfo) -> String {
        let placement = self.placement(cluster);
        let regions = (0..self.count).map(|region| {
            let nodes = cluster.nodes.iter().zip(&placement).filter(|(_, its)| **its == region);
            Vec::from_iter(nodes.map(|(node, _)| &*node.name)).join(" ")
        });
        Vec::from_iter(regions.filter(|names| !names.is_empty())).join("; ")
    }
}

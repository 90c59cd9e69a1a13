//! Shards: an experiment split by seeds, to run on several machines and merge again.

use std::ops::Range;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use splitbrain_presentation::measures::{Measure, Row};
use splitbrain_scenario::scenario::ENGINE_EPOCH;

use crate::table::{Batch, Table};
use crate::valid::ValidExperiment;

pub(crate) const SHARDS_MAX: u32 = 10_000;

/// One of `count` parts of an experiment, numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Shard {
    index: u32,
    count: u32,
}

impl Shard {
    /// Its share of the seeds, with which it runs every setting. That makes shards equally costly.
    pub fn seeds(self, experiment: &ValidExperiment) -> Range<u64> {
        self.part(experiment.scenario.seed, experiment.runs)
    }

    /// Its share of `seeds` consecutive seeds from `first` on.
    pub fn part(self, first: u64, seeds: u32) -> Range<u64> {
        let end = |index: u32| first + u64::from(seeds) * u64::from(index) / u64::from(self.count);
        end(self.index - 1)..end(self.index)
    }
}

impl FromStr for Shard {
    type Err = String;

    fn from_str(text: &str) -> Result<Shard, String> {
        let numbers =
            text.split_once('/').and_then(|(i, n)| Some((i.parse().ok()?, n.parse().ok()?)));
        match numbers {
            Some((index, count)) if (1..=count).contains(&index) && count <= SHARDS_MAX => {
                Ok(Shard { index, count })
            }
            _ => Err(format!(
                "expected I/N with I from 1 to N and N up to {SHARDS_MAX}, such as 2/8"
            )),
        }
    }
}

impl TryFrom<String> for Shard {
    type Error = String;

    fn try_from(text: String) -> Result<Shard, String> {
        text.parse()
    }
}

impl From<Shard> for String {
    fn from(shard: Shard) -> String {
        format!("{}/{}", shard.index, shard.count)
    }
}

/// The results of one shard, as they travel between machines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ShardFile {
    pub shard: Shard,
    /// The version of the program and of its engine. Others may measure differently.
    pub version: String,
    /// The experiment's link.
    pub link: String,
    /// The rows of each setting.
    pub rows: Vec<Vec<Row>>,
}

impl ShardFile {
    /// `table` is that of a finished sweep of the shard's seeds.
    pub fn new(experiment: &ValidExperiment, shard: Shard, table: &Table) -> ShardFile {
        let rows = (0..table.settings().len()).map(|it| table.rows(it).to_vec()).collect();
        ShardFile {
            shard,
            version: version(experiment.epoch()),
            link: experiment.link().to_string(),
            rows,
        }
    }
}

fn version(epoch: u32) -> String {
    format!("{} (engine {epoch})", env!("CARGO_PKG_VERSION"))
}

/// Why shards can't be merged. The texts are the names of files.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MergeError {
    #[error(
        "{file} is from version {found}, but this is {}; run that shard again",
        version(ENGINE_EPOCH)
    )]
    OtherVersion { file: String, found: String },
    #[error("{file} is a shard of another experiment than {first}")]
    OtherExperiment { file: String, first: String },
    #[error("{file} is one of {found} shards, but {first} is one of {expected}")]
    OtherCount { file: String, found: u32, first: String, expected: u32 },
    #[error("{file} and {other} are both shard {index}")]
    Duplicate { file: String, other: String, index: u32 },
    #[error("{} of {count} shards missing: {}", .indices.len(), listed(.indices))]
    Missing { indices: Vec<u32>, count: u32 },
    #[error("{file} is damaged: some of its runs or measures are missing")]
    Damaged { file: String },
}

fn listed(indices: &[u32]) -> String {
    const SHOWN_MAX: usize = 20;
    let shown: Vec<String> = indices.iter().take(SHOWN_MAX).map(u32::to_string).collect();
    shown.join(", ") + if indices.len() > SHOWN_MAX { ", …" } else { "" }
}

/// Returns the table of the whole experiment from its shards, each with the name of its file. They
/// may be in any order, but every shard must be there exactly once.
pub fn merge(
    experiment: &ValidExperiment,
    shards: Vec<(String, ShardFile)>,
) -> Result<Table, MergeError> {
    let (first, count) =
        shards.first().map_or((String::new(), 1), |(name, it)| (name.clone(), it.shard.count));
    let mut files: Vec<Option<String>> = vec![None; count as usize];

    let mut table = Table::new(experiment.grid().clone(), experiment.scenario.seed);
    // Another version's shards are accepted together, if this engine can open their runs.
    let epoch = experiment.epoch();
    let engine = format!("(engine {epoch})");
    let needed = experiment.needed_measures();
    let is_mixed = shards.iter().any(|(_, it)| it.version != shards[0].1.version);

    for (file, ShardFile { shard, version: found, link, rows }) in shards {
        if (is_mixed && found != version(epoch)) || !found.ends_with(&engine) {
            return Err(MergeError::OtherVersion { file, found });
        }
        if link != experiment.link() {
            return Err(MergeError::OtherExperiment { file, first });
        }
        if shard.count != count {
            return Err(MergeError::OtherCount {
                file,
                found: shard.count,
                first,
                expected: count,
            });
        }
        if let Some(other) = files[shard.index as usize - 1].replace(file.clone()) {
            return Err(MergeError::Duplicate { file, other, index: shard.index });
        }
        let seeds = shard.seeds(experiment);
        // The measures of the first release end with `lost`, and its shards have no others.
        let measures = || {
            experiment.measures().iter().filter(|it| **it <= Measure::Lost || needed.contains(it))
        };
        let is_whole = |rows: &Vec<Row>| {
            rows.len() as u64 == seeds.end - seeds.start
                && rows.iter().all(|row| measures().all(|measure| row.has(*measure)))
        };
        if rows.len() != experiment.settings().len() || !rows.iter().all(is_whole) {
            return Err(MergeError::Damaged { file });
        }
        for (setting, rows) in rows.into_iter().enumerate() {
            table.accept(&Batch { setting, seeds: seeds.clone() }, rows);
        }
    }

    let indices: Vec<u32> =
        (1..=count).filter(|index| files[*index as usize - 1].is_none()).collect();
    if indices.is_empty() { Ok(table) } else { Err(MergeError::Missing { indices, count }) }
}

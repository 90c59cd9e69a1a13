//! How keys are placed: as a configuration says, like some software, or by an algorithm.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::router::Routing;
use splitbrain_placement::software::Software;
use splitbrain_placement::{Algorithm, Member};

use crate::error::Error;
use crate::file::ServerFile;

/// A choice of software or algorithm.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Method {
    /// What the files configure, or else `ring` beside `modulo`.
    #[default]
    Automatic,
    Software(Software),
    /// One of [`Algorithm::NAMES`].
    Algorithm(&'static str),
}

impl Method {
    pub fn software() -> impl Iterator<Item = Method> {
        let mut all = [&Software::ALL[..], &[Software::Twemproxy { md5: true }]].concat();
        all.sort_by_key(|software| software.name());
        all.into_iter().map(Method::Software)
    }

    pub fn algorithms() -> impl Iterator<Item = Method> {
        Algorithm::NAMES.into_iter().map(Method::Algorithm)
    }

    /// The name in links.
    pub fn name(self) -> &'static str {
        match self {
            Method::Automatic => "automatic",
            Method::Software(Software::Twemproxy { md5: true }) => "twemproxy (md5)",
            Method::Software(software) => software.name(),
            Method::Algorithm(name) => name,
        }
    }

    pub fn named(name: &str) -> Option<Method> {
        let mut all = Method::software().chain(Method::algorithms()).chain([Method::Automatic]);
        all.find(|method| method.name() == name)
    }
}

/// The settings of a software for each file: the file's own, or else the defaults.
pub fn routings_like<const N: usize>(
    software: Software,
    files: [&ServerFile; N],
) -> Result<[Routing; N], Error> {
    let mut routings = [Routing::of(software); N];
    for (at, routing) in routings.iter_mut().enumerate() {
        *routing = files[at].routing(software).map_err(Error::in_file(at))?.unwrap_or(*routing);
    }
    Ok(routings)
}

/// The routings that the files configure. A plain list takes the settings of the other file.
pub fn configured_routings<const N: usize>(
    files: [&ServerFile; N],
) -> Result<Option<[Routing; N]>, Error> {
    if !files.iter().any(|file| file.chooses_servers()) {
        return Ok(None);
    }
    let mut configured = [None; N];
    for (at, file) in files.iter().enumerate() {
        if let Some(software) = file.software() {
            configured[at] = file.routing(software).map_err(Error::in_file(at))?;
        }
    }
    let first = configured.into_iter().flatten().next();
    Ok(first.map(|first| configured.map(|routing| routing.unwrap_or(first))))
}

/// A warning if one of the lists has weights, and the algorithm ignores them.
pub fn ignored_weights(algorithm: &Algorithm, lists: &[Vec<Member>]) -> Option<LocalizedText> {
    let mut pairs = lists.iter().flat_map(|members| members.array_windows());
    let name = algorithm.name();
    (!algorithm.has_weights() && pairs.any(|[a, b]| a.weight != b.weight)).then(|| {
        localized!(
            "{name} ignores weights: all nodes are treated equally",
            "{name} 会忽略权重：所有节点被同等对待"
        )
    })
}

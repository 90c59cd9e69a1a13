//! Links to imported traces: `2.LENGTH.BODY.CHECKSUM`, where the link of a scenario begins with 1.
//! The body is a JSON object with the text of the trace and the present search.

use splitbrain_base::lang::{LocalizedText, StaticText};
use splitbrain_base::localized;
use splitbrain_scenario::address;
use splitbrain_scenario::file::error::{FileError, Shape};
use splitbrain_scenario::file::reader::At;
use splitbrain_scenario::file::upgrade::{Upgrade, upgraded, version};
use splitbrain_scenario::json::{self, Json, JsonError};
use splitbrain_scenario::link::PAYLOAD_BYTES_MAX;
use splitbrain_scenario::link::compressed;
use splitbrain_scenario::link::error::{LinkError, LinkErrorKind};

use crate::trace::read::formats::Rule;
use crate::trace::read::options::{Options, Setting};
use crate::trace::read::origin::Origin;
use crate::trace::read::problem::{Problem, TraceError};
use crate::trace::read::source::Source;
use crate::trace::read::trace::FileStart;

/// The migrations of a link's JSON from older versions. There is only one version so far.
const UPGRADES: &[Upgrade] = &[];
const FIELDS: &[&str] = &[
    "v",
    "trace",
    "name",
    "text",
    "part",
    "find",
    "only",
    "expression",
    "delimiter",
    "time",
    "files",
    "lanes",
    "from",
    "beside",
    "options",
];

/// The content of a link to a trace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TraceLink {
    pub source: Source,
    /// The search query.
    pub find: String,
    /// Only the events found are shown.
    pub only: bool,
    /// The hosts that are shown, in this order; empty for all.
    pub lanes: Vec<String>,
    /// The number of the first event that is shown.
    pub from: u32,
}

/// The trace is too long for a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EncodeError {
    /// The link's JSON is too long before compression.
    File {
        bytes: usize,
    },
    Link {
        bytes: usize,
    },
}

impl EncodeError {
    /// The error as a sentence without its full stop.
    pub fn message(self) -> LocalizedText {
        let (bytes, max) = match self {
            EncodeError::File { bytes } => (bytes, compressed::UNPACKED_BYTES_MAX),
            EncodeError::Link { bytes } => (bytes, PAYLOAD_BYTES_MAX),
        };
        let what = match self {
            EncodeError::File { .. } => StaticText::new("the trace's text", "轨迹文本"),
            EncodeError::Link { .. } => StaticText::new("a link with the trace", "包含轨迹的链接"),
        };
        localized!(
            "{} is {bytes} bytes, but the limit for a link is {max}; send the file instead",
            "{}有 {bytes} 字节，链接最多容纳 {max} 字节；请改为发送文件",
            what
        )
    }
}

impl std::fmt::Display for EncodeError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.message().en)
    }
}

impl std::error::Error for EncodeError {}

/// Whether a link, or an address with a link, holds a trace.
pub fn is_linked(link: &str) -> bool {
    compressed::is_version(&address::payload_of(link), compressed::TRACE)
}

pub fn encode(linked: &TraceLink) -> Result<String, EncodeError> {
    encode_with(linked, &Options::default())
}

/// Like [`encode`], with the user's overrides.
pub fn encode_with(linked: &TraceLink, options: &Options) -> Result<String, EncodeError> {
    let source = &linked.source;
    if source.text.len() > compressed::UNPACKED_BYTES_MAX {
        return Err(EncodeError::File { bytes: source.text.len() });
    }
    let json = to_json(linked, options);
    if json.len() > compressed::UNPACKED_BYTES_MAX {
        return Err(EncodeError::File { bytes: json.len() });
    }
    match compressed::pack_as(compressed::TRACE, &json) {
        payload if payload.len() > PAYLOAD_BYTES_MAX => {
            Err(EncodeError::Link { bytes: payload.len() })
        }
        payload => Ok(payload),
    }
}

/// The JSON in a trace's link, of any length.
pub fn to_json(linked: &TraceLink, options: &Options) -> String {
    let TraceLink { source, find, only, lanes, from } = linked;
    let mut fields = vec![("v", Json::Whole(version(UPGRADES).into()))];
    fields.extend(source.origin.map(|origin| ("trace", Json::text(origin.name()))));
    fields.push(("name", Json::text(&source.name)));

    let texts = |texts: &[String]| Json::List(texts.iter().map(|text| Json::text(text)).collect());
    let rule = source.rule.as_ref();
    let files = source.files.iter().map(|file| {
        Json::object(vec![
            ("name", Json::text(&file.name)),
            ("line", Json::Whole(file.line.into())),
        ])
    });
    let options: Vec<_> =
        options.iter().map(|(setting, value)| (setting.name(), Json::text(value))).collect();

    let optional = [
        ("part", source.part.as_ref().map(|part| Json::text(part))),
        ("beside", source.beside.as_ref().map(|part| Json::text(part))),
        ("expression", rule.map(|rule| Json::text(&rule.expression))),
        ("delimiter", rule.map(|rule| Json::text(&rule.delimiter))),
        ("time", source.by_time.then_some(Json::Bool(true))),
        ("files", (!source.files.is_empty()).then(|| Json::List(files.collect()))),
        ("find", (!find.is_empty()).then(|| Json::text(find))),
        ("only", only.then_some(Json::Bool(true))),
        ("lanes", (!lanes.is_empty()).then(|| texts(lanes))),
        ("from", (*from > 0).then_some(Json::Whole((*from).into()))),
        ("options", (!options.is_empty()).then(|| Json::object(options))),
    ];
    fields.extend(optional.into_iter().filter_map(|(name, value)| Some((name, value?))));

    fields.push(("text", Json::text(&source.text)));
    Json::object(fields).to_string()
}

/// Reads a link: a payload with or without its `#`, or a whole address.
pub fn decode(link: &str) -> Result<TraceLink, LinkError> {
    decode_with(link).map(|(linked, _)| linked)
}

/// Like [`decode`], with the user's overrides.
pub fn decode_with(link: &str) -> Result<(TraceLink, Options), LinkError> {
    let payload = address::payload_of(link);
    let payload = address::without_appended(&payload);
    if payload.len() > PAYLOAD_BYTES_MAX {
        let bytes = payload.len();
        let max = PAYLOAD_BYTES_MAX;
        return Err(LinkError::of_whole(LinkErrorKind::TooLong { bytes, max }));
    }
    let text = compressed::unpack_as(compressed::TRACE, payload)?;
    let (linked, options) =
        from_json(&text).map_err(|error| LinkError::of_whole(LinkErrorKind::File(error)))?;
    let options = without_ignored_host(&linked.source, options);
    Ok((linked, options))
}

/// Drops a `host` that is no variable of a counterexample. Older versions ignored that setting for
/// states, so their links may hold any value.
fn without_ignored_host(source: &Source, options: Options) -> Options {
    let is_unknown = |error: TraceError| {
        matches!(error.problem, Problem::UnknownValue { setting: Setting::Host, .. })
    };
    if options.get(Setting::Host).is_none() || !source.read_with(&options).is_err_and(is_unknown) {
        return options;
    }
    let without = options.clone().with(Setting::Host, "");
    let has_states = source.read_with(&without).is_ok_and(|read| read.trace.origin.has_states());
    if has_states { without } else { options }
}

/// Reads what [`to_json`] writes.
pub fn from_json(text: &str) -> Result<(TraceLink, Options), FileError> {
    let json = json::parse(text).map_err(|error| {
        let JsonError { line, column, message } = error;
        FileError::Syntax { line, column, message }
    })?;
    let json = upgraded(json, UPGRADES)?;
    let fields = At::whole_file(&json).object(FIELDS)?;

    let text = |key: &str| fields.find(key).map(|at| at.text().map(str::to_string)).transpose();
    let list = |key: &str| fields.find(key).map_or(Ok(Vec::new()), |at| at.list());
    let unknown = || FileError::Shape { path: "trace".to_string(), expected: Shape::Text };
    let origin = |name: String| Origin::ALL.into_iter().find(|known| known.name() == name);

    let origin = text("trace")?.map(|name| origin(name).ok_or_else(unknown)).transpose()?;
    let rule = text("expression")?.map(|expression| {
        Ok::<Rule, FileError>(Rule { expression, delimiter: fields.text("delimiter")? })
    });

    let file = |at: At| {
        let file = at.object(&["name", "line"])?;
        Ok::<FileStart, FileError>(FileStart {
            name: file.text("name")?,
            line: file.needed_u32("line")?,
        })
    };
    let source = Source {
        origin,
        name: fields.text("name")?,
        text: fields.text("text")?.into(),
        part: text("part")?,
        beside: text("beside")?,
        rule: rule.transpose()?,
        by_time: fields.bool("time")?.unwrap_or(false),
        files: list("files")?.into_iter().map(file).collect::<Result<_, _>>()?,
    };

    let lanes = list("lanes")?.into_iter().map(|lane| lane.text().map(str::to_string));
    let linked = TraceLink {
        source,
        find: fields.text("find")?,
        only: fields.bool("only")?.unwrap_or(false),
        lanes: lanes.collect::<Result<_, _>>()?,
        from: fields.u32("from")?.unwrap_or(0),
    };
    Ok((linked, fields.find("options").map(options).transpose()?.unwrap_or_default()))
}

fn options(at: At) -> Result<Options, FileError> {
    let fields = at.object(Setting::NAMES)?;
    Setting::ALL.iter().try_fold(Options::default(), |options, setting| {
        Ok(options.with(*setting, &fields.text(setting.name())?))
    })
}

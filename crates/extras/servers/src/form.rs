//! Turns what is typed in the page into a change, within limits that keep the page responsive.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::router::Routing;
use splitbrain_placement::software::Software;
use splitbrain_placement::{Algorithm, ketama};

use crate::change::{Change, Membership};
use crate::detect::is_servers;
use crate::error::Error;
use crate::file::ServerFile;
use crate::file::choice::Choice;
use crate::file::unchanged::Unchanged;
use crate::link;
use crate::method::{Method, configured_routings, ignored_weights, routings_like};

const TEXT_BYTES_MAX: usize = 1 << 20;
const SERVERS_MAX: usize = 1_000;
/// nginx gives each unit of weight 160 points.
const NGINX_WEIGHT_MAX: u64 = 5_000;

/// What the user has entered, apart from keys.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Form {
    /// The servers before and after.
    pub texts: [String; 2],
    pub method: Method,
    /// The pool or upstream, for a text that has several.
    pub pool: Option<String>,
}

/// How a form was understood.
#[derive(Default)]
pub struct Reading {
    /// The pools to choose from, and the chosen one, unless that is for the user to say.
    pub pools: Vec<String>,
    pub pool: Option<String>,
    /// Whether the user has chosen that pool.
    pub is_asked: bool,
    /// The note on changes that the answer leaves out.
    pub other_changes: Option<LocalizedText>,
    pub unchanged: Option<Unchanged>,
    /// What was read in each text, and how it is used.
    pub notes: [Vec<LocalizedText>; 2],
    pub warning: Option<LocalizedText>,
    pub errors: Vec<Error>,
    /// What places the keys after the change.
    pub method: Method,
    /// Neither a configuration nor the user has chosen `method`, so the client may use another.
    pub is_method_open: bool,
    /// The payload of the link, unless there are errors or it would be too long.
    pub link: Option<String>,
    /// Whether both lists are surely servers. Any word, even a password, can name a host.
    pub is_recognized: bool,
}

impl Form {
    /// A fifth server joins four.
    pub fn example() -> Form {
        let list = |count| (1..=count).map(|host| format!("10.0.1.{host}:11211\n")).collect();
        Form { texts: [list(4), list(5)], ..Form::default() }
    }

    /// Sets one of the texts. If that is the user's own list and the other is our example, the
    /// other is emptied, because comparing them would mean nothing. Returns whether it was.
    pub fn set_text(&mut self, at: usize, text: &str) -> bool {
        self.texts[at] = text.to_string();
        let other = &mut self.texts[1 - at];
        let is_mixed = is_example(other) && is_own_list(text);
        if is_mixed {
            other.clear();
        }
        is_mixed
    }

    /// The text that is blank while the other is not.
    pub fn missing_text(&self) -> Option<usize> {
        let blank = self.texts.each_ref().map(|text| text.trim().is_empty());
        (0..2).find(|at| blank[*at] && !blank[1 - at])
    }

    /// Reads the form for this many keys. There is a change unless the reading has errors.
    pub fn read(&self, keys: u64) -> (Reading, Option<Change>) {
        let mut reading = Reading::default();
        let [Some(before), Some(after)] = self.files(&mut reading) else { return (reading, None) };
        let change = self.change([&before, &after], keys, &mut reading);
        reading.is_recognized = is_servers(&before.write()) && is_servers(&after.write());
        match &change {
            Ok(_) if *self == Form::example() => reading.link = Some(link::ADDRESS.to_string()),
            Ok(_) => reading.link = link::encode(self.method, [&before, &after]),
            Err(error) => reading.errors.push(error.clone()),
        }
        (reading, change.ok())
    }

    fn files(&self, reading: &mut Reading) -> [Option<ServerFile>; 2] {
        let texts = self.texts.each_ref().map(|text| check_length(text).map_or("", |()| text));
        let choice = Choice::new(texts, self.pool.as_deref()).or_first();
        (reading.pools, reading.pool) = (choice.names(), choice.chosen().map(String::from));
        reading.is_asked = choice.is_asked;
        let files = [0, 1].map(|at| {
            let pool = choice.in_text(at);
            let text = &self.texts[at];
            let file = check_length(text).and_then(|()| ServerFile::read(text, pool));
            match &file {
                Ok(file) => reading.notes[at].push(file.summary()),
                Err(error) => {
                    // The reader's own error asks for a flag.
                    let error = choice.undecided(at).unwrap_or_else(|| error.clone());
                    reading.errors.push(Error::in_file(at)(error));
                }
            }
            file.ok()
        });
        if !reading.errors.is_empty() {
            return files;
        }

        reading.unchanged = choice.unchanged();
        if let Err(error) = choice.check() {
            reading.errors.push(error);
            reading.pool = None;
            return [None, None];
        }
        reading.other_changes = choice.note();
        files
    }

    fn change(
        &self,
        files: [&ServerFile; 2],
        keys: u64,
        reading: &mut Reading,
    ) -> Result<Change, Error> {
        let routings = match self.method {
            Method::Automatic => configured_routings(files)?,
            Method::Software(software) => Some(routings_like(software, files)?),
            Method::Algorithm(_) => None,
        };
        for (at, file) in files.iter().enumerate() {
            let routing = routings.map(|both| both[at]);
            check_size(file, routing).map_err(Error::in_file(at))?;
            reading.notes[at].extend(file.caveat(routing));
        }
        if let Some((old, new)) = files[0].differing_keys(files[1]) {
            return Err(Error::in_file(1)(localized!(
                "this upstream hashes {new} instead of {old}, so any key may move",
                "这个 upstream 哈希的是 {new} 而不是 {old}，所以任何键都可能迁移"
            )));
        }
        if let Some(routings) = routings {
            reading.method = Method::Software(routings[1].software);
            return Change::of_software(files, routings);
        }
        let name = if let Method::Algorithm(name) = self.method { name } else { "ring" };
        let membership = Membership::new(files, None, ketama::POINTS)?;
        let algorithm = Algorithm::usual(name, membership.nodes_max(), keys)
            .ok_or_else(|| localized!("unknown algorithm {name}", "未知的算法 {name}"))?;
        reading.method = Method::Algorithm(name);
        reading.is_method_open = self.method == Method::Automatic;
        reading.warning = ignored_weights(&algorithm, &membership.members);
        Change::of_algorithm(algorithm, membership)
    }
}

/// Whether a text has some of the example's servers, and nothing else.
pub fn is_example(text: &str) -> bool {
    let [_, example] = Form::example().texts;
    let mut words = text.split_whitespace().peekable();
    words.peek().is_some() && words.all(|word| example.lines().any(|server| server == word))
}

/// Whether a text is a list of the user's, and not the example with a few edits.
fn is_own_list(text: &str) -> bool {
    let [_, example] = Form::example().texts;
    let kept = example.lines().filter(|server| text.contains(server)).count();
    // Part of an address is left while its line is being deleted.
    let has_others = text.split_whitespace().any(|word| !example.contains(word));
    has_others && 2 * kept < example.lines().count()
}

/// Refuses a text of servers that is too long for the page.
pub fn check_length(text: &str) -> Result<(), LocalizedText> {
    let megabytes = TEXT_BYTES_MAX >> 20;
    let limit = || localized!("{megabytes} MB of servers", "{megabytes} MB 的服务器列表");
    if text.len() > TEXT_BYTES_MAX { Err(beyond(limit())) } else { Ok(()) }
}

fn check_size(file: &ServerFile, routing: Option<Routing>) -> Result<(), LocalizedText> {
    if file.servers.len() > SERVERS_MAX {
        return Err(beyond(localized!("{SERVERS_MAX} servers", "{SERVERS_MAX} 台服务器")));
    }
    let weight: u64 = file.servers.iter().map(|server| u64::from(server.node.weight)).sum();
    if weight > NGINX_WEIGHT_MAX && routing.is_some_and(|it| it.software == Software::Nginx) {
        return Err(beyond(localized!(
            "a total weight of {NGINX_WEIGHT_MAX} for nginx",
            "{NGINX_WEIGHT_MAX} 的 nginx 总权重"
        )));
    }
    Ok(())
}

fn beyond(limit: LocalizedText) -> LocalizedText {
    localized!(
        "the page takes at most {}; use splitbrain moved for more",
        "页面最多处理 {}；更多请用 splitbrain moved",
        limit
    )
}

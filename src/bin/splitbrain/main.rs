//! The command line: parses arguments, calls the library and prints the results.

mod check;
mod costs;
mod explore;
mod export;
mod foreign;
mod json_lines;
mod judge;
mod keys;
mod links;
mod place;
mod posters;
mod render;

use std::io::{self, BufWriter, ErrorKind, Read, Write};
use std::process::ExitCode;

use splitbrain::catalog::{self, PROTOCOLS};
use splitbrain::lang::Lang;
use splitbrain::presentation::comparison::{self, Played};
use splitbrain::scenario::file;
use splitbrain::scenario::link::{self, Comparison, Provenance};
use splitbrain::scenario::scenario::{ENGINE_EPOCH, Scenario};
use splitbrain::scenario::validate::ValidScenario;
use splitbrain::sim::time::Time;

use self::foreign::Input;

const HELP: &str = "\
splitbrain: break a distributed system and watch it happen message by message

  splitbrain run SCENARIO [--until T] [--costs] [--json] [--check]
                                  runs it and prints its time line, one line an event, and at the
                                  end `trace HASH`; with --json one object an event; of runs side
                                  by side all time lines, and `all traces HASH`; with --costs what
                                  it took: messages, delays, writes, time with locks; with --check
                                  the exit status is 1 if a property is violated or progress stalls
  splitbrain check FILE... [--junit FILE] [--github] [--limit STATES]
                                  runs what the files list and prints what differs; each line has a
                                  scenario, and behind it `holds` or `breaks PROPERTY [by T]`; of a
                                  protocol of your own, FILE.sb, every property has to hold, and in
                                  every schedule that its line `search` allows, if it has one; the
                                  exit status is 1 if something differs, and 2 for bad input;
                                  --junit writes a report for CI systems, --github annotations
  splitbrain export FORMAT SCENARIO [--from T] [--to T]
                                  prints its run as a sequence diagram (mermaid), as a log with
                                  vector clocks (shiviz), as the states after each event (itf), as
                                  one JSON object an event (events) or as the clients' history in
                                  EDN, for Jepsen's checkers (history); of runs side by side the
                                  first
  splitbrain render SCENARIO [--view cluster|spacetime|ring] [--at T] [-o FILE.svg]
                                  draws its run as the page does: the diagram, the cluster or the
                                  ring at a time, or at the end; --from T --to T for a part of the
                                  diagram, --width PIXELS, --theme light|dark|contrast,
                                  --lang en|zh; the picture can be opened on the page again
                                  --theme both -o FILE.svg draws the posters of a figure, FILE.svg
                                  and FILE-dark.svg
  splitbrain judge HISTORY [--json] [--model NAME] [--initial VALUE] [--level NAME] [--cas-tells]
                                  says whether one order explains what clients of a real system were
                                  told, or which answer it does not, with the lines that prove it;
                                  HISTORY is a file of Jepsen, Knossos or Porcupine, or has a line
                                  for each question and each answer (type invoke, ok, fail or info):
                                  {\"process\": 1, \"type\": \"invoke\",
                                   \"f\": \"write\", \"value\": 1}
                                  - is standard input; the exit status is 0 if all is explained, 1
                                  if not, 2 for bad input, 3 if there are too many orders to tell
  splitbrain check-links FILE...  looks into files and folders of documentation for links, and says
                                  which can't be opened any more or show another run than the one
                                  they were made of; --base ADDRESS takes every link that begins so
  splitbrain gallery              lists the scenarios that are built in
  splitbrain link encode SCENARIO prints its link's payload, the part behind the #
  splitbrain link decode SCENARIO prints it as a scenario file
  splitbrain explore [MODEL [KEY=VALUE]...]
                                  goes through every state that a reference model can reach, and
                                  prints a shortest run to each violation, `distinct N generated G
                                  depth D` and `violated PROPERTY in S steps`; without a model, the
                                  models and what can be set
  splitbrain explore SCENARIO --budget LIST
                                  looks for a violation in every schedule of its protocol and
                                  requests, with so many faults (crash=1,lose=2; lose, duplicate,
                                  crash, torn, restart, disk, pause, cut, timer), and prints the
                                  link of a run that shows it; --property NAME to break that
                                  one, --from T after the first T milliseconds of its own run
  splitbrain place ALGORITHM --nodes FILE --keys FILE
                                  prints key, hash, point and node of each key, with tabs between
  splitbrain moved NODES NODES [ALGORITHM] [--keys FILE]
                                  prints for each algorithm the keys that change their node, of how
                                  many, and their share; then the least share that is possible

SCENARIO is a payload such as paxos.duel?n=5, a whole link in quotes, a scenario file, a protocol of
your own in a file that ends with .sb, or - for any of these on standard input. In its place run,
export (mermaid and events), render (cluster and spacetime) and link take a trace of somebody else's
system: a log with vector clocks as ShiViz reads it, or states in the Informal Trace Format (itf). T
is a time in milliseconds; 1500us, 20ms and 3s are understood too.

explore goes breadth first, so that runs are shortest, unless told otherwise, and may be limited:
  --depth-first    soon far away; --walks N walks at random, so often, --steps N of each, --seed N
  --symmetry       of states that differ by the names of members alone, one stands for all
  --every-state    of a scenario, also those that differ by nothing that matters
  --threads N      as many as the machine has; what is found doesn't depend on it
  --first          ends at the first violation
  --limit N        states
  --memory N       megabytes for states and what they consist of; 2048. The program itself, and
                   what threads work on, take about a fifth more
  --time N         seconds

ALGORITHM is ring, bounded, rendezvous, jump, maglev, anchor or modulo. A list of nodes has one a
line, host[:port] [weight] [rack], with comments behind #; a list of keys has one a line, and - is
standard input; moved does without and takes key-0 to key-99999.
  --label FORM     what a node's points are hashed from: '{host}', '{host}:{port}', '/{host}:{port}'
                   and the like; if not given, the node as written
  --hash HASH      md5, sha1, xxh64, murmur3 or poor; number for keys that are their own hash
  --points N       of a node of average weight, for ring and bounded; 160 as ketama has it
  --epsilon E      how far above the mean a load may be, for bounded; 0.25
  --size N         of maglev's table, a prime number; 65537
  --capacity N     the nodes that an anchor has room for; twice as many as there are
  --seed N         of murmur3, for rendezvous; 0
";
/// The number of events simulated at a time.
const EVENTS_AT_ONCE: u32 = 1 << 16;

/// The reason why the program stops early.
enum Stop {
    /// An error message of one line.
    Said(String),
    /// The same, with an exit status of its own.
    BadInput(String),
    /// All is printed, and the exit status tells more.
    Ended(u8),
    /// The output is closed, for instance by `head`.
    Unread,
}

impl From<io::Error> for Stop {
    fn from(error: io::Error) -> Stop {
        match error.kind() {
            ErrorKind::BrokenPipe => Stop::Unread,
            _ => said(error),
        }
    }
}

fn said(error: impl ToString) -> Stop {
    Stop::Said(error.to_string())
}

fn main() -> ExitCode {
    let arguments = std::env::args_os().skip(1).map(|text| text.to_string_lossy().into_owned());
    let arguments: Vec<String> = arguments.collect();
    let mut out = BufWriter::new(io::stdout().lock());
    let done = obey(&arguments, &mut out).and_then(|()| Ok(out.flush()?));
    match done {
        Ok(()) | Err(Stop::Unread) => ExitCode::SUCCESS,
        Err(Stop::Said(sentence)) => fail(&sentence, 1, &mut out),
        Err(Stop::BadInput(sentence)) => fail(&sentence, 2, &mut out),
        Err(Stop::Ended(status)) => {
            let _ = out.flush();
            ExitCode::from(status)
        }
    }
}

/// Prints the output so far before the error. If both streams are closed, there is nowhere to
/// report it.
fn fail(sentence: &str, status: u8, out: &mut impl Write) -> ExitCode {
    let _ = out.flush();
    let _ = writeln!(io::stderr(), "splitbrain: {}", sentence.replace('\n', " "));
    ExitCode::from(status)
}

fn obey(arguments: &[String], out: &mut impl Write) -> Result<(), Stop> {
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match arguments.as_slice() {
        ["--help" | "-h" | "help", ..] | [_, "--help" | "-h", ..] => {
            Ok(out.write_all(HELP.as_bytes())?)
        }
        ["--version" | "-V"] => {
            writeln!(out, "splitbrain {}", env!("CARGO_PKG_VERSION"))?;
            Ok(writeln!(out, "script language {}", catalog::own_scripts::LANGUAGE_VERSION)?)
        }
        ["run", options @ ..] => run(options, out),
        ["check", options @ ..] => check::check(options, out),
        ["export", format, options @ ..] => export::export(format, options, out),
        ["export"] => Err(said("export wants a format and a scenario (see splitbrain --help)")),
        ["judge", options @ ..] => judge::judge(options, out),
        ["render", options @ ..] => posters::render(options, out),
        ["check-links", options @ ..] => links::check_links(options, out),
        ["gallery"] => list_gallery(out),
        ["link", "encode", input] => encode(input, out),
        ["link", "decode", input] => decode(input, out),
        ["link", "encode" | "decode", ..] | ["link"] => {
            Err(said("link wants encode or decode, and one scenario (see splitbrain --help)"))
        }
        ["explore", options @ ..] => explore::explore(options, out),
        ["place", options @ ..] => place::place(options, out),
        ["moved", options @ ..] => place::moved(options, out),
        ["gallery", more, ..] => Err(said(format!("gallery takes no \"{more}\""))),
        ["link", other, ..] | [other, ..] => {
            Err(said(format!("there is no command \"{other}\" (see splitbrain --help)")))
        }
        [] => Err(said(
            "a command is missing: run, check, export, render, judge, check-links, gallery, link, explore, place or moved (see splitbrain --help)",
        )),
    }
}

/// The arguments of `run` and `export`.
struct Order<'a> {
    input: &'a str,
    until: Option<Time>,
    /// The part to export.
    from: Option<Time>,
    to: Option<Time>,
    json: bool,
    costs: bool,
    check: bool,
}

fn order<'a>(command: &str, options: &[&'a str]) -> Result<Order<'a>, Stop> {
    let (mut input, mut until, mut from, mut to) = (None, None, None, None);
    let (mut json, mut costs, mut check) = (false, false, false);
    let mut options = options.iter();
    while let Some(option) = options.next() {
        match *option {
            "--json" if command == "run" => json = true,
            "--costs" if command == "run" => costs = true,
            "--check" if command == "run" => check = true,
            "--until" => until = Some(time_behind(option, options.next())?),
            "--from" if command == "export" => from = Some(time_behind(option, options.next())?),
            "--to" if command == "export" => to = Some(time_behind(option, options.next())?),
            option if option.starts_with("--") => {
                return Err(said(format!("{command} has no option \"{option}\"")));
            }
            text if input.is_none() => input = Some(text),
            text => {
                return Err(said(format!("{command} takes one scenario, \"{text}\" is a second")));
            }
        }
    }
    let missing = || said(format!("{command} wants a scenario (see splitbrain --help)"));
    Ok(Order { input: input.ok_or_else(missing)?, until, from, to, json, costs, check })
}

/// Runs a scenario to its end. The second part is a warning if the runs may differ from those that
/// the link was made from.
fn played(order: &Order, input: Input) -> Result<(Vec<Played>, Option<String>), Stop> {
    let (mut scenario, made) = decoded(input)?;
    let made = made.filter(|_| order.until.is_none());
    if let Some(until) = order.until {
        let shorter = Scenario { until, ..scenario.to_scenario() };
        scenario = catalog::validate(shorter).map_err(said)?;
    }
    let sides = finish(&scenario)?;
    let warning = made.and_then(|made| made_warning(made, comparison::trace_hash(&sides)));
    Ok((sides, warning))
}

fn run(options: &[&str], out: &mut impl Write) -> Result<(), Stop> {
    let order = order("run", options)?;
    let input = foreign::input(order.input)?;
    if let Input::Trace(linked) = &input {
        return foreign::run(linked, &order, out);
    }
    let (sides, warning) = played(&order, input)?;
    if order.json {
        json_lines::print(&sides, out)?;
    } else {
        out.write_all(comparison::timeline(&sides).as_bytes())?;
    }
    for (index, side) in sides.iter().enumerate().filter(|_| order.costs && !order.json) {
        let of_side = if sides.len() > 1 { format!(" of side {}", index + 1) } else { "".into() };
        writeln!(out, "costs{of_side}")?;
        costs::print(side.player.cluster(), &costs::of(&*side.player), out)?;
    }
    warn(warning, out)?;
    if order.check { check(&sides) } else { Ok(()) }
}

/// Fails if a run violates a property, and names all that are violated.
fn check(sides: &[Played]) -> Result<(), Stop> {
    let mut violated = Vec::new();
    for side in sides {
        let properties = &side.player.cluster().properties;
        let violations = side.player.violations(Lang::En).into_iter();
        violated.extend(violations.map(|violation| properties[violation.property].text.en));
    }
    if violated.is_empty() {
        Ok(())
    } else {
        Err(said(format!("violated: {}", violated.join("; "))))
    }
}

/// Prints a warning on standard error, after all other output.
fn warn(warning: Option<String>, out: &mut impl Write) -> Result<(), Stop> {
    out.flush()?;
    match warning {
        Some(warning) => Ok(writeln!(io::stderr(), "splitbrain: {warning}")?),
        None => Ok(()),
    }
}

/// The warning if this run may differ from the one that the link was made from.
fn made_warning(made: Provenance, trace_hash: u64) -> Option<String> {
    let epoch = made.epoch;
    match made.compare(trace_hash) {
        Comparison::Same | Comparison::Unsaid => None,
        Comparison::Differs => Some("not the run that was shared: edited since, or a bug".into()),
        Comparison::OlderEngine => Some(format!(
            "the link was made with engine {epoch}, this is {ENGINE_EPOCH}: the run may differ"
        )),
        Comparison::NewerEngine => Some(format!(
            "the link was made with engine {epoch}, newer than {ENGINE_EPOCH}: the run may differ"
        )),
    }
}

fn finish(scenario: &ValidScenario) -> Result<Vec<Played>, Stop> {
    let mut sides = catalog::open_sides(scenario).map_err(said)?;
    for side in &mut sides {
        while !side.player.progress().finished {
            side.player.advance(EVENTS_AT_ONCE);
        }
    }
    Ok(sides)
}

fn list_gallery(out: &mut impl Write) -> Result<(), Stop> {
    let width = catalog::entries().map(|entry| entry.id.len()).max().unwrap_or_default();
    for entry in catalog::entries() {
        writeln!(out, "{:width$}  {}", entry.id, (entry.make)().story.title.en)?;
    }
    Ok(())
}

fn encode(input: &str, out: &mut impl Write) -> Result<(), Stop> {
    let input = foreign::input(input)?;
    if let Input::Trace(linked) = &input {
        foreign::open(linked)?;
        let payload = splitbrain::scenario::imported_trace::encode(linked).map_err(said)?;
        return Ok(writeln!(out, "{payload}")?);
    }
    let (scenario, _) = decoded(input)?;
    let hash = comparison::trace_hash(&finish(&scenario)?);
    let payload = link::encode(&scenario, Some(hash), PROTOCOLS).map_err(said)?;
    Ok(writeln!(out, "{payload}")?)
}

fn decode(input: &str, out: &mut impl Write) -> Result<(), Stop> {
    let input = foreign::input(input)?;
    if let Input::Trace(linked) = &input {
        return Ok(out.write_all(linked.source.text.as_bytes())?);
    }
    let (scenario, _) = decoded(input)?;
    let hash = comparison::trace_hash(&finish(&scenario)?);
    Ok(writeln!(out, "{}", file::to_json(&scenario, Some(hash), PROTOCOLS).map_err(said)?)?)
}

fn read_scenario(input: &str) -> Result<(ValidScenario, Option<Provenance>), Stop> {
    decoded(foreign::input(input)?)
}

fn decoded(input: Input) -> Result<(ValidScenario, Option<Provenance>), Stop> {
    let text = match input {
        Input::Text(text) => text,
        Input::Script(scenario) => {
            return Ok((catalog::validate(*scenario).map_err(said)?, None));
        }
        Input::Trace(_) => return Err(said("this is a trace, and a scenario is wanted")),
    };
    if text.trim_start().starts_with('{') {
        let decoded = file::from_json(&text, PROTOCOLS).map_err(said)?;
        return Ok((decoded.scenario, decoded.provenance));
    }
    let decoded = link::decode(&text, PROTOCOLS).map_err(said)?;
    Ok((decoded.scenario, decoded.provenance))
}

/// Reads at most one byte more than allowed, which is enough to notice that the input is too long.
fn read(source: impl Read, name: &str, bytes_max: usize) -> Result<String, Stop> {
    let bytes = foreign::read(source, name, bytes_max)?;
    String::from_utf8(bytes).map_err(|_| said(format!("{name} is not text")))
}

/// The time behind an option.
fn time_behind(option: &str, text: Option<&&str>) -> Result<Time, Stop> {
    parse_until(text.ok_or_else(|| said(format!("{option} wants a time")))?)
}

/// Parses milliseconds, or a number with its unit.
fn parse_until(text: &str) -> Result<Time, Stop> {
    let units = [("us", 1), ("ms", 1_000), ("s", 1_000_000), ("", 1_000)];
    let time = units.into_iter().find_map(|(unit, us)| {
        let number = text.strip_suffix(unit)?.parse::<u64>().ok()?;
        Some(Time(number.checked_mul(us)?))
    });
    time.ok_or_else(|| said(format!("\"{text}\" is not a time such as 400, 1500us, 20ms or 3s")))
}

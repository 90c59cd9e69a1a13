//! The command `gallery`: lists the built-in scenarios, or the names that one of them has.

use std::io::Write;

use clap::Args;
use splitbrain::catalog;
use splitbrain::protocols::listing::successor;
use splitbrain::scenario::text::common_verbs;
use splitbrain_steps::{Setting, Term, vocabulary};

use crate::constants::Constants;
use crate::error::{CliError, invalid};
use crate::input::read_scenario;

const EXAMPLES: &str = "\
Examples:
  splitbrain gallery | grep raft
  splitbrain gallery paxos
  splitbrain gallery 'raft?n=5'";

/// List the built-in scenarios, or the nodes, settings, requests and messages of one
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct GalleryArgs {
    /// A protocol, a topic, a story, a link or a file
    scenario: Option<String>,
}

pub fn gallery(args: &GalleryArgs, out: &mut impl Write) -> Result<(), CliError> {
    let Some(argument) = &args.scenario else { return list(out) };
    let (scenario, _) = read_scenario(argument, &Constants::default(), &Constants::default())?;
    let words = vocabulary(&scenario).map_err(invalid)?;
    let roles = words.nodes.chunk_by(|one, next| one.meaning == next.meaning).map(|nodes| {
        let names = Vec::from_iter(nodes.iter().map(|node| node.name.clone()));
        [shortened(&names), nodes[0].meaning.en.clone()]
    });
    let setting = |Setting { key, value, values, meaning, .. }: Setting| {
        let values = Vec::from_iter(values.into_iter().map(|value| value.name));
        let choice =
            if values.is_empty() { String::new() } else { format!("({})", values.join(", ")) };
        [format!("{key}={value}"), format!("{} {choice}", meaning.en)]
    };
    let requests = words.requests.iter().map(|it| {
        [format!("{}: {}", it.nodes[0], it.example), format!("for {}", shortened(&it.nodes))]
    });
    let term = |term: Term| [term.name, term.meaning.en];
    section("Nodes", roles.collect(), out)?;
    section("\nSettings", words.settings.into_iter().map(setting).collect(), out)?;
    section("\nRequests", requests.collect(), out)?;
    section("\nMessages", words.messages.into_iter().map(term).collect(), out)?;
    let verbs = common_verbs().into_iter().chain(words.verbs);
    section("\nEvents", verbs.map(|verb| [verb.to_string(), String::new()]).collect(), out)?;
    section("\nProperties", words.properties.into_iter().map(term).collect(), out)
}

fn shortened(names: &[String]) -> String {
    match names {
        [first, .., last] if names.len() > 9 => format!("{first} … {last}"),
        _ => names.join(" "),
    }
}

fn section(title: &str, rows: Vec<[String; 2]>, out: &mut impl Write) -> Result<(), CliError> {
    writeln!(out, "{title}:")?;
    let width = rows.iter().map(|[name, _]| name.chars().count()).max().unwrap_or_default().min(60);
    for [name, meaning] in rows {
        writeln!(out, "  {}", format!("{name:width$}  {}", meaning.trim()).trim_end())?;
    }
    Ok(())
}

fn list(out: &mut impl Write) -> Result<(), CliError> {
    let width = catalog::entries().map(|entry| entry.id.len()).max().unwrap_or_default();
    for entry in catalog::entries().filter(|entry| successor(entry.id).is_none()) {
        writeln!(out, "{:width$}  {}", entry.id, (entry.make)().story.title.en)?;
    }
    for sandbox in catalog::sandboxes::sandboxes() {
        let player = catalog::open(&(sandbox.start)()).map_err(invalid)?;
        writeln!(out, "{:width$}  {}", sandbox.name, player.cluster().protocol.en)?;
    }
    for entry in catalog::entries() {
        if let Some(successor) = successor(entry.id) {
            let title = (entry.make)().story.title.en;
            writeln!(out, "{:width$}  {title} (replaced by {successor})", entry.id)?;
        }
    }
    Ok(())
}

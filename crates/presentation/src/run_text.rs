//! A run as readable text: one event per line, with its effects indented below. Used by golden
//! files and the command line, always in English.

use std::fmt::Write;

use splitbrain_base::lang::Lang;
use splitbrain_sim::event::Event;
use splitbrain_sim::protocol::Protocol;
use splitbrain_sim::recording::run::Run;
use splitbrain_sim::recording::unhashed::unhashed_simulation;

use crate::text::event_text::{details, summary};

const INDENT: &str = "               ";

/// Writes the whole run. Findings of the observer follow their event, marked with `=` or `✗`.
pub fn write<P: Protocol>(run: &Run<P>) -> String {
    let mut text = String::new();
    let mut findings = run.trace().observations.iter().peekable();
    let mut simulation = unhashed_simulation(run.setup());
    for index in 0..run.event_count() {
        let Some(event) = simulation.step(run.setup()) else {
            break;
        };
        text.push_str(&line(run, &event));
        text.push('\n');
        for detail in details(run, &event, Lang::En, &P::Note::to_string) {
            let _ = writeln!(text, "{INDENT}{detail}");
        }
        while let Some((_, observation)) = findings.next_if(|(at, _)| *at == index) {
            let sign = if observation.violates.is_some() { "✗" } else { "=" };
            let _ = writeln!(text, "{INDENT}{sign} {}", observation.finding);
        }
    }
    text
}

fn line<P: Protocol>(run: &Run<P>, event: &Event<P>) -> String {
    let node = event.kind.node().map_or(String::from("–"), |node| run.setup().name(node));
    let sign = if event.fault.is_some() { "! " } else { "" };
    format!("{:>8}  {node:<4} {sign}{}", event.time.to_string(), summary(run, event, Lang::En))
}

//! What a line without a keyword means, such as `C1 crashes` or a request without its colon.

use splitbrain_base::localized;
use splitbrain_scenario::text::{self, Diagnostic, StepKind, Word, common_verbs, keywords, words};
use splitbrain_sim::protocol::NodeId;

use super::{Resolver, state_named};
use crate::names::{is_one_word, write_id};
use crate::verbs;

/// Other words for `crashes`.
const CRASH_VERBS: [&str; 2] = ["dies", "fails"];

impl Resolver<'_> {
    /// Improves on the `error` of the parser, which knows neither nodes nor requests.
    pub fn explain_unknown_step(&self, line: Word, error: Diagnostic) -> Diagnostic {
        let is_node = |word: &Word| {
            self.nodes().has(*word) || word.is("leader") || word.is("follower") || word.is("and")
        };
        if let Some(error) = self.begins_with_long_name(line) {
            return error;
        }
        // The parser takes any line with one word before a colon for a request.
        if let Some((before, _)) = line.text.split_once([':', '：'])
            && (is_node(&line.first()) || error.replacement.is_none())
        {
            let before = if before.trim().is_empty() { line } else { line.part(before.trim()) };
            return before.error(localized!(
                "A request has exactly one node before its colon.",
                "请求的冒号前必须恰好有一个节点。"
            ));
        }

        let all = words(line.text).map(|word| line.part(word));
        let first = line.first();
        if !first.is("and")
            && let Some(last) = all.take_while(is_node).last()
        {
            let (nodes, rest) = line.text.split_at(last.span().end - line.span().start);
            return self.begins_with_nodes(line, line.part(nodes), line.part(rest.trim()));
        }

        // A misspelt keyword or node, or a request without its node.
        let mut askable = self.cluster.askable.iter().copied();
        let request = askable.find_map(|node| {
            Some(format!("{}: {}", self.nodes().word(node), self.request_meant(node, line)?))
        });
        if let Some(request) = request {
            let lack = localized!("A request begins with its node.", "请求要以节点开头。");
            return line.error(lack).suggesting(&request);
        }
        if error.replacement.is_some() {
            return error;
        }
        self.nodes().misspelling(first).unwrap_or_else(|| self.with_example(error, None))
    }

    /// The error of a line that begins with a writer's name of several words.
    fn begins_with_long_name(&self, line: Word) -> Option<Diagnostic> {
        self.cluster.nodes.iter().find_map(|node| {
            let name = self.scenario.names.get(&node.name).filter(|name| !is_one_word(name))?;
            let typed = line.text.get(..name.len()).filter(|it| it.eq_ignore_ascii_case(name))?;
            let error = line.part(typed).error(write_id(&node.name, name));
            Some(Diagnostic { replacement: Some(node.name.clone()), ..error })
        })
    }

    fn begins_with_nodes(&self, line: Word, nodes: Word, rest: Word) -> Diagnostic {
        let first = nodes.first();
        let error = line
            .error(localized!("“{first}” is a node, not a step.", "“{first}”是节点，不是步骤。"));

        // Before the run has begun, a role stands for no node.
        let node = self.nodes().find(&[nodes]).ok().map(|found| found[0]);
        let request = || Some(format!("{}: {}", nodes.text, self.request_meant(node?, rest)?));
        let wait = || self.is_event(rest).then(|| format!("wait until {}", line.text));
        match fault_meant(nodes, rest).or_else(request).or_else(wait) {
            Some(meant) => error.suggesting(&meant),
            None => {
                let fault = localized!(
                    "A fault begins with its keyword, as in “crash {first}”.",
                    "故障要以关键字开头，例如“crash {first}”。"
                );
                self.with_example(error.and(fault), node)
            }
        }
    }

    /// The request that a phrase spells or misspells. A single word is too often a value.
    fn request_meant(&self, node: NodeId, phrase: Word) -> Option<String> {
        let (requests, names) = (self.requests(), &self.scenario.names);
        let is_example = || requests.examples(node).iter().any(|example| phrase.is(example));
        if words(phrase.text).count() < 2 && !is_example() {
            return None;
        }
        match requests.read(node, phrase, names) {
            Ok(_) => Some(phrase.text.to_string()),
            Err(error) => error.replacement,
        }
    }

    fn is_event(&self, phrase: Word) -> bool {
        let is_common = common_verbs().iter().any(|verb| phrase.first().is(verb));
        let has_words = words(phrase.text).next().is_some();
        is_common
            || state_named(phrase).is_some()
            || has_words && verbs::is_declared(self.scenario.protocol, phrase)
    }

    /// Adds a request of this protocol, if possible one that the node takes.
    fn with_example(&self, error: Diagnostic, node: Option<NodeId>) -> Diagnostic {
        let requests = self.requests();
        let mut nodes = node.into_iter().chain(self.cluster.askable.iter().copied());
        let example = |node| requests.named_examples(node, &self.scenario.names).into_iter().next();
        let Some((node, phrase)) = nodes.find_map(|node| Some((node, example(node)?))) else {
            return error;
        };
        let name = self.nodes().word(node);
        error.and(localized!(
            "A request has a colon after its node, as in “{name}: {phrase}”.",
            "请求要在节点后加冒号，例如“{name}: {phrase}”。"
        ))
    }
}

/// The step for a sentence whose verb is a fault: `crash S1` for `S1 crashes`.
fn fault_meant(nodes: Word, rest: Word) -> Option<String> {
    let verb = rest.first();
    let spelled = verb.text.to_ascii_lowercase();
    let inflects = |keyword: &&str| matches!(spelled.strip_prefix(keyword), Some("" | "s" | "es"));
    let other = CRASH_VERBS.contains(&spelled.as_str()).then_some("crash");
    let keyword = keywords().into_iter().find(inflects).or(other)?;

    let after = &rest.text[verb.span().end - rest.span().start..];
    let step = format!("{keyword} {}{after}", nodes.text);
    let whole = format!("scenario\n{step}");
    let kind = text::steps(&whole).0.pop()?.kind;
    matches!(kind, StepKind::Fault { .. } | StepKind::CrashBeforeSending { .. }).then_some(step)
}

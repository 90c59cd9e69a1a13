//! The reasons not to trust a list that was found inside a text.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_placement::node_list::NodeListProblem;
use splitbrain_placement::node_list::servers::Server;
use splitbrain_placement::node_list::state::inactive_state;

use crate::error::of_line;
use crate::file::embedded::brackets;
use crate::file::embedded::runs::{field_of, is_alike, is_certain, records};
use crate::file::words::{QUOTES, Word};

/// The first characters of a placeholder, such as `$HOST`, `{{ host }}` or YAML's `*alias`.
const SIGILS: [char; 5] = ['$', '{', '%', '<', '*'];
/// The most words of a neighbouring line that are looked at.
const LINE_WORDS_MAX: usize = 100;

/// Why a list is not certain.
pub struct Doubt {
    pub line: usize,
    pub cause: LocalizedText,
}

impl Doubt {
    fn of_stray(word: &Word) -> Doubt {
        let text = word.text;
        let cause = localized!(
            "\"{text}\" may belong to the servers: write each as host:port or host:port:weight",
            "“{text}”可能属于服务器列表：请把每台服务器写成 host:port 或 host:port:weight"
        );
        Doubt { line: word.line, cause }
    }
}

/// What is doubtful in or beside a run of addresses.
pub fn of_run(words: &[Word], run: &[usize]) -> Option<Doubt> {
    (of_printed_keys(&words[run[0]]))
        .or_else(|| of_records(words, run))
        .or_else(|| stray(words, run).map(Doubt::of_stray))
        .or_else(|| other_item(words, run).map(Doubt::of_stray))
        .or_else(|| of_nesting(words, run))
}

/// Whether the addresses stand between one pair of quotes, so that other strings are no items.
fn is_one_string(words: &[Word], run: &[usize]) -> bool {
    let is_quoted = |at: &usize| words[*at].gap.contains(QUOTES);
    run.len() > 1 && is_quoted(&run[0]) && !run[1..].iter().any(is_quoted)
}

/// The first word of an item between the list's brackets that has none of its addresses. A call
/// may have named arguments, too.
fn other_item<'a>(words: &'a [Word<'a>], run: &[usize]) -> Option<&'a Word<'a>> {
    if run.len() < 2 || is_one_string(words, run) {
        return None;
    }
    let brackets = brackets::around(words, run[0], run[run.len() - 1])?;
    let (listed, others): (Vec<_>, Vec<_>) = brackets.items.into_iter().partition(|item| {
        run.get(run.partition_point(|at| *at < item.start)).is_some_and(|at| *at < item.end)
    });
    if listed.len() < 2 {
        return None;
    }
    let is_named = |word: &Word| word.is_key() && word.next != Some('(');
    let mut firsts = others.iter().map(|item| &words[item.start]);
    firsts.find(|word| brackets.opening == '[' || !is_named(word))
}

/// Addresses that stand in groups, such as the replicas of shards, are not one list.
fn of_nesting(words: &[Word], run: &[usize]) -> Option<Doubt> {
    let begins_group = |word: &&Word| {
        let is_bracketed = word.gap.split_once(']').is_some_and(|(_, rest)| rest.contains('['));
        is_bracketed && !word.gap.contains('+') || word.gap.matches("- ").count() > 1
    };
    let neighbours = run.array_windows().filter(|&&[a, b]| b == a + 1).map(|&[_, b]| &words[b]);
    let (firsts, others): (Vec<_>, Vec<_>) = neighbours.partition(begins_group);
    if others.is_empty() {
        return None;
    }
    let line = firsts.first()?.line;
    let texts = Vec::from_iter(firsts.iter().map(|word| word.text)).join(", ");
    let cause = localized!(
        "the list has lists inside it (new ones begin at {texts}): give one list of servers alone",
        "列表中还嵌套着列表（新的列表始于 {texts}）：请只提供一个服务器列表"
    );
    Some(Doubt { line, cause })
}

/// A setting that gives the servers' weights or their port apart from their hosts.
pub fn of_settings(words: &[Word], servers: &[Server]) -> Option<Doubt> {
    let lacks_port = servers.iter().any(|server| server.node.port.is_none());
    let setting = words.iter().filter(|word| word.is_key()).find(|word| {
        let name = word.text.to_ascii_lowercase();
        name.trim_end_matches('s').ends_with("weight") || lacks_port && name.ends_with("port")
    });
    setting.map(Doubt::of_stray)
}

/// Keys as `redis-cli` prints them, such as `1) "user:1"`, have the form of addresses.
fn of_printed_keys(first: &Word) -> Option<Doubt> {
    first.prefix.trim_start().strip_suffix(") \"")?.parse::<u32>().ok()?;
    first.server.as_ref().filter(|server| !is_certain(server))?;
    let text = first.text;
    let cause = localized!(
        "\"{text}\" looks like a key, not a server: give keys one per line, without numbers and \
         quotes, as redis-cli --raw prints them",
        "“{text}”像是键而不是服务器：键应每行一个，不带序号和引号，即 redis-cli --raw 的输出"
    );
    Some(Doubt { line: first.line, cause })
}

/// A record whose address is not one, or whose server is out of service.
fn of_records(words: &[Word], run: &[usize]) -> Option<Doubt> {
    let address = field_of(words, run[0])?.text;
    for at in records(words, run)? {
        let (Some(key), value) = (field_of(words, at), &words[at]) else { continue };
        if key.text == address && run.binary_search(&at).is_err() {
            return Some(Doubt::of_stray(value));
        }
        if let Some(state) = inactive_state(key.text, value.text) {
            let cause = of_line(0, NodeListProblem::Inactive { state });
            return Some(Doubt { line: value.line, cause });
        }
    }
    None
}

/// A word beside an address of the run that may be a mistyped server, a weight or a remark.
fn stray<'a>(words: &'a [Word<'a>], run: &[usize]) -> Option<&'a Word<'a>> {
    let (first, last) = (&words[run[0]], &words[run[run.len() - 1]]);
    if let Some(before) = words[..run[0]].last().filter(|before| !introduces(before, first)) {
        return Some(before);
    }
    let is_one_string = is_one_string(words, run);
    for (index, at) in run.iter().enumerate() {
        let Some(next) = words.get(at + 1) else { break };
        let is_stray = match run.get(index + 1) {
            Some(following) if *following == at + 1 => false,
            _ if !next.gap.contains('\n') => run[0] == 0 || is_remark(next, is_one_string),
            Some(_) => false,
            None => run[0] == 0 && !next.gap.contains(']') || is_item(next, last),
        };
        if is_stray {
            return Some(next);
        }
    }
    // A statement like those of the run, whose address is mistyped.
    let is_twin = |word: &&Word| {
        (word.line + 1 == first.line || word.line == last.line + 1)
            && last.prefix.contains(char::is_alphanumeric)
            && word.prefix.len() == last.prefix.len()
            && is_alike(word.prefix, last.prefix)
            && word.server.is_none()
    };
    let end = words.len().min(run[run.len() - 1] + LINE_WORDS_MAX);
    words[run[0].saturating_sub(LINE_WORDS_MAX)..end].iter().find(is_twin)
}

/// Whether the word before a list's first address is outside the list.
fn introduces(before: &Word, first: &Word) -> bool {
    let opens = first.gap.contains(['[', ']', '(', '{', '=', '>']) || before.gap.ends_with("```");
    let is_label = !first.gap.contains(['\n', ',', ';', '，']);
    let is_symbol = before.gap.ends_with(" :");
    before.is_key() || (opens || is_label || is_symbol) && !before.resembles_address()
}

/// Whether the word after an address, on its line, says something about it or is another item.
fn is_remark(word: &Word, is_one_string: bool) -> bool {
    if word.resembles_address() || word.is_number() {
        return !word.gap.contains(']') || word.gap.contains('[');
    }
    if word.gap.contains('+') {
        return true;
    }
    let is_listed = word.gap.contains(',') && !is_one_string;
    let ends_string = word.gap.matches(QUOTES).count() == 1 && !is_listed;
    let is_outside = ends_string || word.gap.contains([']', ')', '}', '<']);
    let is_value = !word.is_key() || is_listed && word.next == Some('(');
    !is_outside && is_value && !word.text.starts_with('-')
}

/// Whether the word on the line after a list's last address is written like another item.
fn is_item(word: &Word, last: &Word) -> bool {
    let is_aligned = word.prefix == last.prefix && word.next != Some('=');
    let is_open = word.gap.contains([',', '\\']) && !word.gap.contains([']', ')', '}']);
    word.resembles_address()
        || is_aligned
        || is_variable_item(word, last)
        || is_open
            && !word.is_key()
            && (word.gap.matches(QUOTES).count() != 1 || last.gap.contains('\n'))
            && !word.text.starts_with('-')
}

/// Whether a word names a variable that stands where another item would: `- ${HOST}:11211`.
fn is_variable_item(word: &Word, last: &Word) -> bool {
    let Some(signs) = word.prefix.strip_prefix(last.prefix.trim_end_matches(QUOTES)) else {
        return false;
    };
    signs.trim_start_matches(QUOTES).starts_with(SIGILS)
        && !signs.contains(char::is_alphanumeric)
        && !word.is_key()
}

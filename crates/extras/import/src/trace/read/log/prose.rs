//! Finds nodes and messages in the free text of a log, such as `S1 -> S2 sending AppendEntries`.

/// The words and letters that may precede a node's number. A single letter must touch the number.
const NODE_WORDS: [&str; 19] = [
    "s",
    "n",
    "p",
    "r",
    "c",
    "node",
    "server",
    "peer",
    "replica",
    "raft",
    "srv",
    "member",
    "process",
    "client",
    "me",
    "id",
    "leader",
    "follower",
    "candidate",
];
/// The messages of common protocols, each with the words that logs use for it.
const KINDS: [(&str, &[&str]); 8] = [
    ("snapshot", &["snapshot"]),
    ("vote", &["vote", "votes", "voted", "rv"]),
    ("append", &["append", "appendentries", "app", "ae", "heartbeat", "heartbeats", "hb"]),
    ("prepare", &["prepare"]),
    ("promise", &["promise"]),
    ("accept", &["accept"]),
    ("ping", &["ping"]),
    ("pong", &["pong"]),
];
const SENDS: [&str; 14] = [
    "send",
    "sends",
    "sent",
    "sending",
    "tx",
    "out",
    "outgoing",
    "outbound",
    "broadcast",
    "broadcasts",
    "broadcasting",
    "replies",
    "replying",
    "responds",
];
const RECEIVES: [&str; 19] = [
    "recv",
    "rcv",
    "recvd",
    "receive",
    "receives",
    "received",
    "receiving",
    "recieve",
    "recieved",
    "rx",
    "got",
    "gets",
    "deliver",
    "delivers",
    "delivered",
    "in",
    "incoming",
    "inbound",
    "handles",
];
const LOSSES: [&str; 7] = ["drop", "drops", "dropped", "dropping", "lost", "failed", "cannot"];
/// The words for a reply, besides those that end in one of `REPLY_ENDINGS`.
const REPLIES: [&str; 14] = [
    "ack",
    "acks",
    "acked",
    "nack",
    "acknowledges",
    "acknowledgment",
    "acknowledgement",
    "answer",
    "replies",
    "replied",
    "replying",
    "responds",
    "responded",
    "rsp",
];
const REPLY_ENDINGS: [&str; 4] = ["reply", "response", "responses", "resp"];
const CHINESE_REPLIES: [&str; 3] = ["回复", "响应", "应答"];
/// What only a reply reports.
const VERDICTS: [&str; 12] = [
    "grant",
    "granted",
    "granting",
    "reject",
    "rejected",
    "rejecting",
    "denied",
    "refused",
    "accepted",
    "success",
    "ok",
    "result",
];
/// What makes a vote a request: `RequestVote`, `RV`, `PreVote`, `MsgVote`.
const ASKS_FOR_VOTE: [&str; 9] =
    ["request", "requests", "requesting", "req", "rv", "ask", "asks", "pre", "msg"];
/// The words after which the text of a send is no longer about the message itself.
const ASIDES: [&str; 6] = ["args", "wait", "waiting", "awaiting", "expect", "expecting"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Send,
    Receive,
    /// The event reports a message that did not get through.
    Loss,
}

/// The words of a text. `SendRequestVote` and `send_request_vote` have three each.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphabetic()).flat_map(|word| {
        let mut rest = word;
        std::iter::from_fn(move || {
            let is_hump = |[a, b]: &[u8; 2]| a.is_ascii_lowercase() && b.is_ascii_uppercase();
            let end =
                rest.as_bytes().array_windows().position(is_hump).map_or(rest.len(), |at| at + 1);
            let word;
            (word, rest) = rest.split_at(end);
            Some(word).filter(|word| !word.is_empty())
        })
    })
}

pub fn is_among(word: &str, known: &[&str]) -> bool {
    known.iter().any(|known| known.eq_ignore_ascii_case(word))
}

/// What the first verb of communication in a text says.
pub fn direction(text: &str) -> Option<Direction> {
    // These are ordinary words unless they stand alone.
    let is_verb = |word: &&str| !is_among(word, &["in", "out"]) || word.len() == text.trim().len();
    words(text.lines().next()?).filter(is_verb).find_map(|word| match word {
        _ if is_among(word, &SENDS) || word.contains("发送") => Some(Direction::Send),
        _ if is_among(word, &RECEIVES) || word.contains("收到") => Some(Direction::Receive),
        _ => is_among(word, &LOSSES).then_some(Direction::Loss),
    })
}

/// The kind of message that a text names first, if it is a well-known one.
pub fn kind(text: &str) -> Option<&'static str> {
    words(text)
        .find_map(|word| KINDS.iter().find(|(_, names)| is_among(word, names)))
        .map(|(kind, _)| *kind)
}

/// Whether the text of a receive is about a reply. What the node then does or sends doesn't count.
pub fn receives_reply(text: &str) -> bool {
    let line = text.lines().next().unwrap_or_default();
    let own = Vec::from_iter(words(line).take_while(|word| !is_among(word, &SENDS)));
    let first_clause = line.split([',', ';', '，', '；']).next().unwrap_or_default();
    let mut message = words(first_clause).take_while(|word| !is_among(word, &["from", "and"]));
    own.iter().any(|word| is_reply(word))
        || message.any(|word| is_among(word, &VERDICTS))
        || is_of_replies(kind(line), &own)
}

/// Whether the text of a send is plainly about a request: nothing in it suggests a reply.
pub fn sends_request(text: &str) -> bool {
    let clause = text.split(['\n', ';', '；']).next().unwrap_or_default();
    let own = Vec::from_iter(words(clause).take_while(|word| !is_among(word, &ASIDES)));
    !own.iter().any(|word| is_reply(word) || is_among(word, &VERDICTS))
        && !is_of_replies(kind(clause), &own)
}

/// Whether a kind of message is a reply by nature. A vote is one, unless the words ask for it.
fn is_of_replies(kind: Option<&str>, words: &[&str]) -> bool {
    match kind {
        Some("vote") => !words.iter().any(|word| is_among(word, &ASKS_FOR_VOTE)),
        kind => matches!(kind, Some("promise" | "pong")),
    }
}

fn is_reply(word: &str) -> bool {
    let lower = word.to_ascii_lowercase();
    is_among(word, &REPLIES)
        || REPLY_ENDINGS.iter().any(|ending| lower.ends_with(ending))
        || CHINESE_REPLIES.iter().any(|reply| word.contains(reply))
}

/// What a text says besides its verb and its hosts: `ping` for `n1 sends a ping to n2`.
pub fn object(text: &str) -> Vec<String> {
    let line = text.lines().next().unwrap_or_default();
    let plain = line.split_whitespace().filter(|word| node(word).is_none()).flat_map(words);
    let before_peer = plain.take_while(|word| !is_among(word, &["to", "from"]));
    let kept = before_peer
        .filter(|word| direction(word).is_none() && !is_among(word, &["a", "an", "the"]));
    kept.map(str::to_lowercase).collect()
}

/// The first term that a text names, as in `T3` or `term=3`.
pub fn term(text: &str) -> Option<&str> {
    starts(text).find_map(|at| {
        let (word, number, _) = word_and_number(&text[at..])?;
        is_among(word, &["t", "term"]).then_some(number)
    })
}

/// The positions at which words and numbers start.
pub fn starts(text: &str) -> impl Iterator<Item = usize> {
    let is_part = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let bytes = text.as_bytes();
    (0..bytes.len())
        .filter(move |at| is_part(&bytes[*at]) && !bytes[..*at].last().is_some_and(is_part))
}

/// The letters that a text starts with, the number after them, and the length of both. Signs may
/// stand between them, as in `node-1`, `Server 2`, `me=3` and `Raft[4]`.
pub fn word_and_number(text: &str) -> Option<(&str, &str, usize)> {
    let rest = text.trim_start_matches(|c: char| c.is_ascii_alphabetic());
    let word = &text[..text.len() - rest.len()];
    let digits = rest.trim_start_matches([' ', '-', '_', '=', ':', '#', '[', '(', '{']);
    let after = digits.trim_start_matches(|c: char| c.is_ascii_digit());
    let number = &digits[..digits.len() - after.len()];
    let gap = rest.len() - digits.len();
    let is_decimal = matches!(after.as_bytes(), [b'.' | b':', b'0'..=b'9', ..]);
    let is_end = !after.starts_with(|c: char| c.is_ascii_alphanumeric()) && !is_decimal;
    let is_close = gap <= if word.len() > 1 { 2 } else { 0 };
    (!number.is_empty() && is_end && is_close).then_some((word, number, text.len() - after.len()))
}

/// The name of a node at the start of a text, such as `S1`, `n2` or `KVServer 3`.
pub fn node(text: &str) -> Option<&str> {
    let (word, number, length) = word_and_number(text)?;
    let ends_in = |end: &str| word.to_ascii_lowercase().ends_with(end);
    let is_node = is_among(word, &NODE_WORDS) || ends_in("node") || ends_in("server");
    (is_node && number.len() <= 3).then(|| &text[..length])
}

/// What different spellings of a node have in common: `S1`, `Server 1` and `server-1` are
/// `(Some('s'), "1")`. A word that fits any node, such as `peer`, has no letter.
pub fn node_key(name: &str) -> Option<(Option<char>, &str)> {
    let prefix = name.trim_end_matches(|c: char| c.is_ascii_digit());
    let word = prefix.trim_matches(|c: char| !c.is_alphanumeric());
    let is_any = is_among(word, &["peer", "me", "id", "raft", "leader", "follower", "candidate"]);
    let letter = if is_any { None } else { word.chars().next().map(|c| c.to_ascii_lowercase()) };
    let number = &name[prefix.len()..];
    (!number.is_empty() && word.chars().all(char::is_alphabetic)).then_some((letter, number))
}

/// Whether the letter of a [`node_key`] stands for one of the usual words for a server.
pub fn is_server(letter: Option<char>) -> bool {
    letter.is_none_or(|letter| "nsr".contains(letter))
}

/// How a text refers to another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Link {
    To,
    From,
    /// `votes for`, which is a reply.
    VoteFor,
    RightArrow,
    LeftArrow,
}

/// Each `to`, `from` and arrow in a text, with what stands before and after it.
pub fn links(text: &str) -> impl Iterator<Item = (Link, &str, &str)> {
    const MARKS: [(&str, Link); 11] = [
        ("->", Link::RightArrow),
        ("→", Link::RightArrow),
        ("=>", Link::RightArrow),
        ("<-", Link::LeftArrow),
        ("←", Link::LeftArrow),
        ("to", Link::To),
        ("To", Link::To),
        ("votes for", Link::VoteFor),
        ("voted for", Link::VoteFor),
        ("from", Link::From),
        ("From", Link::From),
    ];
    text.char_indices().filter_map(move |(at, _)| {
        let (before, rest) = text.split_at(at);
        let (mark, link) = MARKS.into_iter().find(|(mark, _)| rest.starts_with(mark))?;
        let after = &rest[mark.len()..];
        let is_inside =
            before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric);
        let after = after.trim_start_matches(|c: char| " -:=[({'\"".contains(c));
        (!is_inside || !matches!(link, Link::To | Link::From)).then_some((link, before, after))
    })
}

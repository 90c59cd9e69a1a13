//! Links: what is printed is read back, and what is damaged is refused.

use splitbrain_catalog as catalog;
use splitbrain_scenario::gallery::Gallery;
use splitbrain_scenario::link::error::{LinkError, LinkErrorKind};
use splitbrain_scenario::link::{self, Comparison, Decoded, Provenance};
use splitbrain_scenario::scenario::{ENGINE_EPOCH, Scenario, Story};
use splitbrain_scenario::validate::{self};
use splitbrain_scenario_testkit::beacon::Beacon;
use splitbrain_scenario_testkit::scenarios::{from_gallery, generated, protocols, valid};
use splitbrain_scenario_testkit::strategies::scenario_or_entry;
use splitbrain_testkit::property::{check, text_of};
use splitbrain_testkit::slow;

fn encode(scenario: &Scenario, hash: Option<u64>) -> String {
    link::encode(&valid(scenario), hash, &protocols()).expect("a well-formed scenario")
}

fn decode(text: &str) -> Result<Decoded, LinkError> {
    link::decode(text, &protocols())
}

fn refusal(text: &str) -> LinkError {
    match decode(text) {
        Ok(decoded) => panic!("{text} was read as {decoded:?}"),
        Err(error) => error,
    }
}

#[test]
fn scenarios_that_come_with_the_program_are_well_formed() {
    let entries = catalog::entries().map(|entry| (entry.id, (entry.make)()));
    let plain = catalog::PROTOCOLS.iter().map(|info| (info.id, (info.plain)()));
    for (id, scenario) in entries.chain(plain) {
        assert_eq!(catalog::built_in(id), Some(valid(&scenario)), "{id}");
    }
}

fn plain_story(scenario: &Scenario) -> Story {
    let protocols = protocols();
    let info = protocols.iter().find(|info| info.id == scenario.protocol);
    info.map_or_default(|info| (info.plain)().story)
}

/// The scenarios whose links are damaged in every way.
/// Scripts have `crates/protocols/tests/it/script_damaged.rs`: their links are too long to change
/// every letter.
fn victims() -> Vec<Scenario> {
    let few = generated(8).filter(|scenario| scenario.faults.len() < 6);
    let all = few.chain(from_gallery(2).into_iter().step_by(4));
    all.filter(|scenario| scenario.protocol != "own").collect()
}

/// What one may type instead of a character: some of each kind, or all with slow tests.
pub fn characters() -> Vec<char> {
    let others = ['é', '中', '\u{0}', '\u{a0}', '🙂'];
    let ascii =
        (' '..='~').filter(|one| slow::is_asked_for() || " #%&+,-./059=?_AZaz~".contains(*one));
    ascii.chain(others).collect()
}

/// Every way to change one character of an ASCII text, with the changed byte.
pub fn changed<'a>(
    text: &'a str,
    others: &'a [char],
) -> impl Iterator<Item = (String, usize)> + use<'a> {
    (0..text.len()).flat_map(move |at| {
        let new = others.iter().filter(move |c| !text[at..].starts_with(**c));
        new.map(move |c| (format!("{}{c}{}", &text[..at], &text[at + 1..]), at))
    })
}

fn says_something(error: &LinkError, link: &str) {
    let said = error.message();
    for said in [said.en, said.zh] {
        assert!((1..400).contains(&said.chars().count()) && !said.contains('\n'), "{link}: {said}");
    }
}

#[test]
fn refusals_say_what_and_where() {
    let cases = [
        ("", "the link contains no scenario"),
        ("beac", "the link was truncated: only its first 4 characters arrived (at character 1)"),
        ("nothing", "unknown scenario \"nothing\" (at character 1)"),
        ("beacon?", "the link was truncated: only its first 7 characters arrived"),
        ("beacon?seed", "\"seed\" has no value (at character 8)"),
        ("beacon?seed=", "\"seed\" has no value (at character 8)"),
        ("beacon?seed=1&seed=1", "\"seed\" is set twice (at character 15)"),
        ("beacon?seed=-1", "in \"seed\", \"-1\" should be a number, at least 0 (at character 13)"),
        (
            "beacon?loss=9999999",
            "in \"loss\", \"9999999\" should be a number from 0 to 1000000 \
          (at character 13)",
        ),
        ("beacon?n=1", "n is \"1\", expected a number from 2 to 40 (at character 10)"),
        ("beacon?quorum=4", "a quorum of more nodes than there are (at character 8)"),
        (
            "beacon?f=900c3",
            "fault 1: node 3 does not exist (there are 3, numbered from 0) \
          (at character 10); a text scenario (.scenario) takes words, as in \"crash A2\"",
        ),
        (
            "beacon?f=900c2.1500x0-1-2",
            "fault 2: a partition needs at least one node on each side \
          (at character 16); a text scenario (.scenario) takes words, as in \"crash A2\"",
        ),
        (
            "beacon?f=900q2",
            "in \"f\", \"q2\" should be one of the fault letters c t r w p g x b o \
          h d l m z k j s i a y v e (at character 13); \
          a text scenario (.scenario) takes words, as in \"crash A2\"",
        ),
        (
            "beacon?q=0-0-Blue",
            "in \"q\", \"Blue\" should be a word of 1 to 12 characters a-z and \
          0-9 (at character 14)",
        ),
        ("beacon?f=900c2&x=%2", "unexpected character \"%\" in the link (at character 18)"),
        (
            "beacon?seed=1&f=9c9&e=99",
            "the link was made with a newer engine (99); reload the page to update \
             (at character 17)",
        ),
        ("6.2s.abcdef", "the link uses a newer format; reload the page to update (at character 1)"),
        ("beacon?fifo=2", "in \"fifo\", \"2\" should be 0 or 1 (at character 13)"),
        (
            "beacon?until=0",
            "end of the run: the time 0 ms is out of range (0.001 ms to 1000000000 ms) \
          (at character 14)",
        ),
        ("beacon?ln=0-1-f5.0-1-f6", "\"0-1-f6\" is set twice (at character 18)"),
        ("beacon?ln=0-0-f5", "link from node 0 to 0: both ends are node 0 (at character 11)"),
    ];
    for (link, sentence) in cases {
        assert_eq!(refusal(link).to_string(), sentence, "{link}");
    }
    let unknown = refusal("beacon?sead=1").to_string();
    assert!(unknown.starts_with("unknown setting \"sead\" (known: n, beats, "), "{unknown}");
    let long = format!("beacon?f={}", "1c1.".repeat(20_000));
    assert!(refusal(&long).to_string().starts_with("the link is too long: 80009 bytes"));
}

#[test]
fn a_fault_may_name_a_message_to_oneself_but_no_link_to_oneself() {
    assert!(decode("beacon?f=1l0-0-1-5.2d1-1-1.3m0-0-2").is_ok());
    assert!(refusal("beacon?f=1o0-0").to_string().contains("both ends are node 0"));
}

#[test]
fn only_the_network_that_draws_ties_may_have_no_latency() {
    assert!(decode("beacon?net=u0-0").is_ok());
    assert!(refusal("beacon?net=f0").to_string().contains("out of range"));
}

#[test]
fn a_cut_link_says_how_much_of_it_arrived() {
    let payload = encode(&Beacon::plain(), Some(1));
    let error = refusal(&payload[..payload.len() - 3]);
    let (arrived, whole) = (payload.len() - 3, payload.len());
    assert_eq!(
        error.to_string(),
        format!("the link was truncated: {arrived} of {whole} characters arrived")
    );
    assert_eq!(error.message().zh, format!("链接被截断：应有 {whole} 个字符，只收到 {arrived} 个"));
    let longer = format!("{payload}0");
    let sentence = refusal(&longer).to_string();
    assert!(sentence.starts_with("the link was changed: "), "{sentence}");
}

#[test]
fn what_chat_programs_do_to_a_link_is_undone() {
    let scenario = generated(1).next().expect("one");
    let payload = encode(&scenario, Some(1));
    let escaped = payload.replace('?', "%3F").replace('&', "%26").replace('=', "%3D");
    let forms = [
        format!("#{payload}"),
        format!(" {payload}\n"),
        format!("{payload}&appinstall=0"),
        format!("{payload}&utm_source=chat&utm_medium=a.b"),
        format!("?s={escaped}"),
        format!("?embed=1&s={escaped}&theme=dark"),
        format!("?embed=1&s={payload}"),
        format!("https://example.org/a/?embed=1#{payload}"),
        format!("https://example.org/a/?s={escaped}"),
        format!("https://example.org/a/?embed=1&s={escaped}&appinstall=0"),
    ];
    for form in forms {
        let decoded = decode(&form).map(|decoded| decoded.scenario);
        assert_eq!(decoded, Ok(valid(&scenario)), "{form}");
    }
    assert_eq!(refusal("https://example.org/").kind, LinkErrorKind::Empty);
    assert_eq!(decode("beacon?utm_source=x").map(|d| d.scenario), Ok(valid(&Beacon::plain())));
}

#[test]
fn a_link_by_hand_may_leave_things_out_and_be_out_of_order() {
    let link = "beacon?f=900r1.800c1.900c0.950x2-0&seed=3&e=1";
    let decoded = decode(link).expect(link);
    assert_eq!(decoded.provenance, Some(Provenance { epoch: 1, hash: None }));
    let spelled = link::spell_out(&decoded.scenario, &protocols());
    assert!(spelled.ends_with("&q=none&f=800c1.900r1.900c0.950x0-2"), "{spelled}");
    assert!(spelled.starts_with("beacon?n=3&beats=10&mood=calm&quorum=majority&seed=3&"));
}

#[test]
fn the_maker_of_a_link_is_compared_with_this_engine() {
    let made = |epoch, hash| Provenance { epoch, hash };
    let hash = 0x1234_5678_9abc_def0;
    let cases = [
        (made(ENGINE_EPOCH, Some(0x1234_5678)), Comparison::Same),
        (made(ENGINE_EPOCH, Some(0x1234_5679)), Comparison::Differs),
        (made(ENGINE_EPOCH, None), Comparison::Unsaid),
        (made(ENGINE_EPOCH - 1, Some(1)), Comparison::OlderEngine),
        (made(ENGINE_EPOCH + 1, None), Comparison::NewerEngine),
    ];
    for (made, comparison) in cases {
        assert_eq!(made.compare(hash), comparison, "{made:?}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn what_is_printed_is_read_back() {
        let round_trip = |scenario: Scenario| {
            let payload = encode(&scenario, Some(0x0123_4567_89ab_cdef));
            let decoded = decode(&payload).unwrap_or_else(|error| panic!("{payload}: {error}"));
            assert_eq!(decoded.scenario, scenario, "{payload}");
            assert_eq!(
                decoded.provenance,
                Some(Provenance {
                    hash: Some(0x0123_4567),
                    ..Provenance::of(&decoded.scenario, None)
                })
            );
            assert_eq!(encode(&decoded.scenario, Some(0x0123_4567_89ab_cdef)), payload);

            let spelled = link::spell_out(&valid(&scenario), &protocols());
            let alone = Scenario { base: None, story: plain_story(&scenario), ..scenario };
            assert_eq!(
                decode(&spelled).map(|decoded| decoded.scenario),
                Ok(valid(&alone)),
                "{spelled}"
            );
        };
        from_gallery(4).into_iter().for_each(round_trip);
        check(6_000, scenario_or_entry(), round_trip);
    }

    #[test]
    fn links_hold_only_what_every_program_leaves_alone() {
        let is_plain = |scenario: Scenario| {
            let payload = encode(&scenario, None);
            assert!(payload.ends_with(|c: char| c.is_ascii_alphanumeric()), "{payload}");
            let belongs = |c: char| c.is_ascii_alphanumeric() || "-._~?&=".contains(c);
            assert!(payload.chars().all(belongs), "{payload}");
        };
        from_gallery(0).into_iter().for_each(is_plain);
        check(1_000, scenario_or_entry(), is_plain);
    }

    #[test]
    fn every_changed_character_of_a_sealed_link_is_refused() {
        let others = characters();
        for scenario in victims() {
            let payload = encode(&scenario, Some(0xfeed_beef_0000_0001));
            for (mutant, position) in changed(&payload, &others) {
                match decode(&mutant) {
                    Ok(decoded) => assert_eq!(decoded.scenario, scenario, "{mutant}"),
                    Err(error) => {
                        says_something(&error, &mutant);
                        let in_seal = payload[..position].contains("?c=");
                        let after_seal = payload[..position].contains('&');
                        let is_byte = mutant.len() == payload.len() && !mutant.contains(' ');
                        if is_byte && in_seal && after_seal && error.position.is_some() {
                            assert_eq!(error.position, Some(position + 1), "{mutant}: {error}");
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn a_damaged_link_by_hand_is_refused_or_well_formed() {
        let others = characters();
        for scenario in victims() {
            let text = link::spell_out(&valid(&scenario), &protocols());
            let prefixes = (0..text.len()).map(|len| text[..len].to_string());
            let changed = changed(&text, &others).map(|(mutant, _)| mutant);
            for mutant in prefixes.chain(slow::half(changed)) {
                match decode(&mutant) {
                    Ok(decoded) => {
                        validate::well_formed(&decoded.scenario, &protocols()).expect(&mutant);
                    }
                    Err(error) => says_something(&error, &mutant),
                }
            }
        }
    }

    #[test]
    fn garbage_is_refused() {
        check(20_000, text_of("beacon?&=.-cnrfq0123456789u#%/ 中", 0..41), |tail| {
            for link in [tail.clone(), format!("beacon?{tail}"), format!("beacon?f={tail}")] {
                match decode(&link) {
                    Ok(decoded) => {
                        validate::well_formed(&decoded.scenario, &protocols()).expect(&link);
                    }
                    Err(error) => says_something(&error, &link),
                }
            }
        });
    }

    #[test]
    fn every_prefix_of_a_sealed_link_is_refused() {
        for scenario in victims() {
            let payload = encode(&scenario, Some(0xfeed_beef_0000_0001));
            let id = payload.split('?').next().unwrap_or_default();
            for len in 0..payload.len() {
                let prefix = &payload[..len];
                match decode(prefix) {
                    Ok(decoded) => {
                        // A bare id is a whole link.
                        assert!(len <= id.len(), "{prefix} was read");
                        validate::well_formed(&decoded.scenario, &protocols()).expect(prefix);
                    }
                    Err(error) => {
                        let kind = &error.kind;
                        let says_so =
                            matches!(kind, LinkErrorKind::Cut { .. } | LinkErrorKind::Empty);
                        assert!(says_so, "{prefix}: {error}");
                        says_something(&error, prefix);
                    }
                }
            }
        }
    }
}

//! Packed links: stories of one's own travel with the run, and what is damaged is refused.

use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate;
use proptest::prelude::*;
use splitbrain_base::lang::LocalizedText;
use splitbrain_scenario::annotation::is_annotated;
use splitbrain_scenario::file;
use splitbrain_scenario::gallery::Gallery;
use splitbrain_scenario::link::error::{LinkError, LinkErrorKind};
use splitbrain_scenario::link::{self, Decoded, Provenance};
use splitbrain_scenario::scenario::{Author, Scenario, Story, StoryNote};
use splitbrain_scenario::validate;
use splitbrain_scenario_testkit::beacon::Beacon;
use splitbrain_scenario_testkit::scenarios::{from_gallery, generated, protocols, valid};
use splitbrain_scenario_testkit::strategies::{scenario_or_entry, with_own_story};
use splitbrain_sim::time::Time;
use splitbrain_testkit::property::check;

const HASH: u64 = 0xfeed_beef_0000_0001;

fn decode(link: &str) -> Result<Decoded, LinkError> {
    link::decode(link, &protocols())
}

fn pack(scenario: &Scenario) -> String {
    link::encode(&valid(scenario), Some(HASH), &protocols()).expect("a well-formed scenario")
}

fn told(mut scenario: Scenario) -> Scenario {
    scenario.story.title = LocalizedText::new("Two \"values\"\nchosen", "选定了两个值");
    let text = LocalizedText::new("<b>not HTML</b>", "🙂");
    scenario.story.notes = vec![StoryNote::new(Time(3), text, Author::BuiltIn)];
    scenario
}

#[test]
fn a_stored_note_gets_its_author_when_it_is_decoded() {
    let json = r#"{"scenario": "paxos", "title": {"en": "Mine"}, "summary": {"en": "S", "zh": "S"},
        "notes": [{"at_us": 1, "en": "a", "zh": "a"}, {"at_us": 2, "en": "b"},
                  {"at_us": 3, "en": "c", "zh": "丙"}]}"#;
    let scenario = file::from_json(json, &protocols()).expect("a scenario").scenario;

    let authors = Vec::from_iter(scenario.story.notes.iter().map(|note| note.author));
    assert_eq!(authors, [Author::Annotator, Author::Storyteller, Author::BuiltIn]);
    assert_eq!(scenario.story.users_answer(), Some(&LocalizedText::same("S")));
    assert_eq!(decode(&pack(&scenario)).expect("a link").scenario.story, scenario.story);
}

#[test]
fn an_untranslated_note_of_ours_is_no_annotation() {
    let story = |author| Story {
        notes: vec![StoryNote::new(Time(3), LocalizedText::en("A1 crashes."), author)],
        ..Story::default()
    };
    assert!(is_annotated(&story(Author::Annotator)));
    assert!(!is_annotated(&story(Author::BuiltIn)));
}

/// A third client makes S3 node 5. The entry's faults name S3 too, as node 4.
#[test]
fn faults_stay_with_their_nodes_when_parameters_renumber_them() {
    let json = r#"{"scenario": "dynamo.repair", "title": {"en": "Mine"},
        "params": {"clients": 3, "spare": 0},
        "faults": [{"at_us": 50000, "crash": {"node": "S3"}},
                   {"at_us": 100000, "restart": {"node": "S3"}}]}"#;
    let scenario = file::from_json(json, &protocols()).expect("a scenario").scenario;
    let opened = decode(&pack(&scenario)).expect("a link").scenario;
    assert_eq!(opened.faults, scenario.faults);
}

#[test]
fn every_prefix_of_a_packed_link_is_refused() {
    let payload = pack(&told(Beacon::plain()));
    for len in 0..payload.len() {
        let error = decode(&payload[..len]).expect_err("a part of a link");
        let says_so = matches!(error.kind, LinkErrorKind::Cut { .. } | LinkErrorKind::Empty);
        assert!(says_so, "{len} characters: {error}");
        let body_at = payload.match_indices('.').nth(1).expect("two dots").0;
        if len > body_at {
            let whole = payload.len();
            assert_eq!(
                error.to_string(),
                format!("the link was truncated: {len} of {whole} characters arrived")
            );
        }
    }
}

/// A packed link around anything.
fn packed(deflated: &[u8]) -> String {
    // Length and checksum as the format has them, computed here again.
    let body = Base64UrlUnpadded::encode_string(deflated);
    let mut crc = u32::MAX;
    for byte in body.bytes() {
        crc ^= u32::from(byte);
        for _ in 0..8 {
            crc = if crc & 1 == 1 { (crc >> 1) ^ 0xEDB8_8320 } else { crc >> 1 };
        }
    }
    let mut digits = Vec::new();
    let mut left = body.len();
    while left > 0 || digits.is_empty() {
        digits.insert(0, b"0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ"[left % 36]);
        left /= 36;
    }
    let length = String::from_utf8(digits).expect("digits");
    format!("1.{length}.{body}.{:08x}", !crc)
}

/// It was once given out.
const LECTURE: &str = "1.BG.jZDBSsNAFEX3_YrHLFyFkhalNDs_wC8QkTF9pYE0U2Ym1loCVYvUlbgt2XSnICjqQoLox5iMfoYviUarLppFZua-O_dcZlwDYPvMgYaV75SLAZeeIIEN-IFQ9QFyF1kx1J72kSZjOtARg9y1NQIfXR1KdEAECK7kqlf4yXLYyy1mdvE2n77fPDvp48RcL7KHK5OcMLJEJTTs97kc_U7ebIKnoCOGAXSFBA7DnucjrEEg9kRnRIv2XFT1ZRjdyo7iNDklVvo0z6YvlrlbmPgsTRJzf2mm59ns9nVy_I2nHFR0dbuIKSuQzPVumMtNmz7rS_1TLRBDVk1_VjBxwgo9ov9OQery0Ncro8qXdCpbUbWDJYF9ilGJsP4PbC8FSlSaS71iZNW6z0tHo96211v2ht1itegD.2465e0a8";

#[test]
fn an_old_packed_link_tells_its_story() {
    let decoded = decode(LECTURE).expect(LECTURE);
    let story = &decoded.scenario.story;
    assert_eq!(story.title, LocalizedText::new("My lecture: one crash", "我的课:一次崩溃"));
    let en = "A2 is down for a while & nobody notices.";
    assert_eq!(story.summary, LocalizedText::new(en, "A2 停了一会儿,没有人注意到。"));
    let text = LocalizedText::new("A2 is down now", "A2 停机");
    assert_eq!(story.notes, [StoryNote::new(Time::from_ms(20), text, Author::BuiltIn)]);
    assert_eq!(decoded.scenario.base, Some("paxos.peace"));
    assert_eq!(decoded.scenario.faults.len(), 2);
}

mod thorough {
    use super::*;

    #[test]
    fn what_is_packed_is_unpacked() {
        let round_trip = |scenario: Scenario| {
            let payload = pack(&scenario);
            assert!(payload.starts_with("1."), "{payload}");
            let is_unreserved = |c: char| c.is_ascii_alphanumeric() || "-._~".contains(c);
            assert!(payload.chars().all(is_unreserved), "{payload}");
            assert!(payload.ends_with(|c: char| c.is_ascii_alphanumeric()), "{payload}");
            let provenance =
                Some(Provenance { hash: Some(0xfeed_beef), ..Provenance::of(&scenario, None) });
            let decoded = Decoded { scenario: valid(&scenario), provenance };
            assert_eq!(decode(&payload), Ok(decoded.clone()), "{payload}");
            let address = format!("https://example.org/splitbrain/?lang=en#{payload}");
            assert_eq!(decode(&address), Ok(decoded), "{address}");
        };
        from_gallery(0).into_iter().map(told).for_each(round_trip);
        check(2_000, with_own_story(), round_trip);
    }

    #[test]
    fn only_prose_is_worth_packing() {
        let is_readable = |scenario: Scenario| {
            let payload = pack(&scenario);
            assert!(payload.starts_with(|c: char| c.is_ascii_lowercase()), "{payload}");
        };
        from_gallery(0).into_iter().for_each(is_readable);
        check(800, scenario_or_entry(), is_readable);
    }

    #[test]
    fn every_changed_character_of_a_packed_link_is_refused() {
        let others = crate::link::characters();
        for scenario in generated(3).map(told) {
            let payload = pack(&scenario);
            let body_at = payload.match_indices('.').nth(1).expect("two dots").0 + 1;
            let body = body_at..payload.rfind('.').expect("a checksum");
            for (mutant, position) in crate::link::changed(&payload, &others) {
                match decode(&mutant) {
                    // An escape that says the same, or a blank at the end.
                    Ok(decoded) => assert_eq!(decoded.scenario, scenario, "{mutant}"),
                    Err(error) => {
                        assert!(!error.to_string().is_empty());
                        let is_byte =
                            mutant.len() == payload.len() && !mutant.contains(['%', '&', '.']);
                        if is_byte && body.contains(&position) && error.position.is_some() {
                            assert_eq!(error.position, Some(position + 1), "{mutant}: {error}");
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn garbage_is_refused() {
        check(20_000, prop::collection::vec(any::<u8>(), 0..=60), |bytes| {
            let body = Base64UrlUnpadded::encode_string(&bytes);
            for link in [packed(&bytes), format!("1.{body}"), format!("7{body}")] {
                let error = decode(&link).expect_err(&link);
                assert!(error.to_string().len() < 300, "{error}");
            }

            // Any printable text may have a valid link behind a `#`.
            let text: String = bytes.iter().map(|byte| char::from(b' ' + byte % 95)).collect();
            for link in [format!("1.{text}"), format!("7{text}")] {
                match decode(&link) {
                    Ok(decoded) => {
                        validate::well_formed(&decoded.scenario, &protocols()).expect(&link);
                    }
                    Err(error) => assert!(error.to_string().len() < 300, "{error}"),
                }
            }
        });
    }

    #[test]
    fn what_is_packed_wrongly_is_refused() {
        let deflated = |text: &[u8]| deflate::compress_to_vec(text, 6);
        let whole = packed(&deflated(br#"{"scenario": "beacon", "seed": 9}"#));
        assert_eq!(decode(&whole).map(|decoded| decoded.scenario.seed), Ok(9));
        let bomb = deflated(&vec![b' '; 20 << 20]);
        assert!(bomb.len() < 48 * 1024, "fits in a link");
        let cases = [
            (packed(&bomb), "can't be decompressed"),
            (packed(b""), "can't be decompressed"),
            (packed(&[7; 40]), "can't be decompressed"),
            (packed(&deflated(b"\xff\xfe")), "can't be decompressed"),
            (packed(&deflated(b"[]")), "in the packed link: a scenario file must be a JSON object"),
            (
                packed(&deflated(br#"{"v": 2, "x": 1}"#)),
                "in the packed link: the file is version 2",
            ),
            (packed(&deflated(br#"{"sead": 2}"#)), "in the packed link: unknown field sead"),
            (packed(&deflated(br#"{"made": "1.xyz"}"#)), "in the packed link: made is \"1.xyz\""),
            (whole.replacen("1.", "2.", 1), "can't be decompressed"),
            (whole.replacen("1.", "6.", 1), "uses a newer format"),
            (whole.replacen("1.", "1x.", 1), "the link was changed: \"x\""),
            (format!("{whole}0"), "the link was changed"),
        ];
        for (link, said) in cases {
            let error = decode(&link).expect_err(said);
            assert!(error.to_string().contains(said), "{error}");
        }
    }
}

//! An export is whole, or is refused with the command that makes it.

use splitbrain_presentation::export::Format;

use super::headless::Page;
use crate::features::sharing::exports::check_length;
use crate::state::msg::Msg;
use crate::state::sharing::ExportMsg;

#[test]
fn only_what_exceeds_the_limit_is_refused() {
    assert_eq!(check_length(Format::Events, 100_000, String::new), Ok(()));
    let why = check_length(Format::Events, 100_001, || "a.log".into()).expect_err("a refusal");
    assert!(why.en.ends_with(": splitbrain export events a.log"), "{why:?}");
}

mod thorough {
    use super::*;

    fn page_with(name: &str, text: &str) -> Page {
        let page = Page::open("paxos.peace");
        page.send(Msg::FileRead { name: name.into(), bytes: text.into() });
        page
    }

    fn exported(page: &Page, format: Format) -> String {
        page.send(ExportMsg::ExportAsked { format });
        page.platform.download.take().1
    }

    #[test]
    fn a_long_run_is_exported_with_the_violation_at_its_end() {
        let text = include_str!("../../../../../tests/inputs/long-run.scenario");
        let page = page_with("long-run.scenario", text);
        let events = page.run().events as usize;
        assert!(events > 20_000);

        let log = exported(&page, Format::Events);
        assert_eq!(log.lines().count(), events + 1);
        assert!(!log.trim_end().ends_with("\"violations\":[]}"));
        assert_eq!(exported(&page, Format::History).matches(":type :ok").count(), 3);

        assert_eq!(exported(&page, Format::Itf), "");
        let why = page.model().notices.problem.clone().expect("a refusal").text.en;
        let (_, link) = why.split_once("splitbrain export itf ").expect("a command");
        let run = Page::open(link.trim_matches('\''));
        assert_eq!(run.model().trace_hash(), page.model().trace_hash());
    }

    #[test]
    fn a_trace_of_states_that_would_fill_the_memory_is_refused() {
        let writes = |count| "C1: write x = 1\nwait until C1 answers\n".repeat(count);
        let page = page_with("few.scenario", &format!("scenario multipaxos\n{}", writes(10)));
        assert!(exported(&page, Format::Itf).ends_with("]}\n"));

        let page = page_with("many.scenario", &format!("scenario multipaxos\n{}", writes(120)));
        assert_eq!(exported(&page, Format::Itf), "");
        let why = page.model().notices.problem.clone().expect("a refusal").text.en;
        assert!(why.contains("250 MB") && why.contains("splitbrain export itf '"), "{why}");
    }
}

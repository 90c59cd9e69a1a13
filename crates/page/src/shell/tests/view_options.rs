//! What the options in the address's query show and hide.

use splitbrain_sim::time::Time;

use super::headless::Page;
use crate::state::panels::Tab;

#[test]
fn ui_full_opens_a_story_paused_at_its_start() {
    let page = Page::visit("?ui=full#paxos.crash");
    assert_eq!((page.model().playback.is_playing(), page.run().playhead.time), (false, Time::ZERO));
    assert!(page.link().starts_with("paxos.crash") && page.run().events > 20);
}

#[test]
fn keys_can_be_switched_off() {
    let page = Page::visit("?ui=full&keys=off#paxos.crash");
    page.press("ArrowRight");
    page.press(" ");
    assert_eq!((page.model().playback.is_playing(), page.run().playhead.time), (false, Time::ZERO));
}

#[test]
fn hide_takes_away_tabs_tools_checks_and_the_note() {
    let tabs = ".side-panel [role=tab]";
    let whole = Page::visit("?ui=full#paxos.crash").details(Tab::Setup);
    assert_eq!(whole.texts(tabs), ["State", "Events", "Checks", "Rules", "Setup"]);
    let address = "?ui=full&hide=story,rules,faults,state,properties,tools,log#paxos.crash";
    let bare = Page::visit(address).details(Tab::Setup);
    assert_eq!((bare.texts(tabs), bare.count(".setup")), (vec!["Setup"], 1));
    for part in [".told-note", ".toolbar", ".properties", ".faults-panel"] {
        assert_eq!(bare.count(part), 0, "{part}");
    }
}

#[test]
fn view_table_lists_the_events_in_place_of_the_timeline() {
    let document = Page::visit("?ui=full&view=table#paxos.crash").document();
    assert!(document.count("main .log li") > 0);
    assert_eq!(document.count(".time"), 0);
}

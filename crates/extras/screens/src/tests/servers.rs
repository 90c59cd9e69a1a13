//! The view "Your servers": its answers, errors, files and links.

use std::fs;

use serde_json::{Value, json};
use splitbrain_page::shell::headless::Page;
use splitbrain_page::state::model::Place;
use splitbrain_page::state::msg::{Cmd, Msg};
use splitbrain_page::ui::platform::Platform;
use splitbrain_servers::form::Form;
use splitbrain_servers::link::decode;
use splitbrain_testkit::repo_path;

use super::{open, opened, update};
use crate::servers::state::{Field, ServersMsg, shown};

const AFTER: Field = Field::Servers(1);

fn released(name: &str) -> String {
    fs::read_to_string(repo_path("tests/compat").join(name)).expect(name)
}

fn sample(name: &str) -> String {
    fs::read_to_string(repo_path("tests/readers").join(name)).expect(name)
}

fn edit(field: Field, text: &str) -> Msg {
    ServersMsg::Edited { field, text: text.to_string() }.into()
}

fn paste(text: &str) -> Msg {
    Msg::FileRead { name: String::new(), bytes: text.into() }
}

/// Sends a message, and returns the page once it has answered.
fn answer(page: &Page, msg: Msg) -> String {
    page.send(msg);
    while shown(&page.model()).expect("the view").is_scheduled {
        page.send(ServersMsg::Continued);
    }
    page.html().replace('\u{202f}', "")
}

#[track_caller]
fn assert_says(html: &str, texts: &[&str]) {
    texts.iter().for_each(|text| assert!(html.contains(text), "{text}"));
}

fn texts(page: &Page) -> [String; 2] {
    shown(&page.model()).expect("the view").form.texts.clone()
}

#[test]
fn servers_that_are_pasted_on_the_ring_get_the_answer_of_moved() {
    let page = open("ring");
    assert_says(&page.html(), &["href=\"#servers\""]);
    let [before, after] = ["three", "four"].map(|it| sample(&format!("../compat/cli/{it}.txt")));
    page.send(paste(&before));
    page.send(edit(Field::Method, "modulo"));
    let html = answer(&page, paste(&after));
    assert_says(&html, &["75244 of 100000 sample", "mod n</span><b>75.2 %", "<b>20.0 %"]);
    assert_says(&html, &["modulo ignores weights"]);
    // The first eight bytes of the key's MD5, little-endian.
    let html = answer(&page, edit(Field::Key, "user:42"));
    assert_says(&html, &["3799564087501773398 mod 3 = 2", "3799564087501773398 mod 4 = 2"]);
}

#[test]
fn a_bare_list_gets_both_answers_until_a_method_is_chosen() {
    let page = open("servers");
    let clients = |count| {
        let hosts = Vec::from_iter((1..=count).map(|host| format!("\"10.0.0.{host}:11211\"")));
        format!("mc = memcache.Client([{}])", hosts.join(", "))
    };
    let headline = |msg| {
        answer(&page, msg);
        page.document().text(".servers-headline").replace('\u{202f}', "")
    };
    page.send(edit(Field::Servers(0), &clients(3)));
    let both =
        "21643 of 100000 sample keys move on a ring (21.6 %), or 75244 with h(x) mod n (75.2 %)";
    assert_eq!(headline(edit(AFTER, &clients(4))), both);

    page.send(edit(Field::Keys, "a\nb"));
    assert!(headline(edit(Field::Method, "ring")).ends_with("of your 2 keys move"));
    page.send(edit(Field::Method, "automatic"));
    assert!(headline(edit(AFTER, &sample("upstream.conf"))).ends_with("of your 2 keys move"));
}

#[test]
fn a_list_of_the_user_is_not_compared_with_the_example() {
    for at in [0, 1] {
        let page = open("servers");
        page.send(edit(Field::Keys, "k"));
        let html = answer(&page, edit(Field::Servers(at), "a:1\n10.0.1.1:11211"));
        assert_says(&html, &["Paste the other list too", "Copy other list"]);
        assert!(!html.contains("of the keys move"));
        assert_eq!(texts(&page)[1 - at], "");

        // A list that is pasted next goes to the empty field.
        let page = page.reload();
        answer(&page, paste("10.0.0.1:80\n10.0.0.2:80"));
        assert_eq!(texts(&page)[at], "a:1\n10.0.1.1:11211");
    }

    // The example can still be edited.
    let [before, after] = Form::example().texts;
    for edited in [&format!("{after}cache:1"), "10.0.1.1:11211\n10.0.1.2:112"] {
        let page = open("servers");
        page.send(edit(AFTER, edited));
        assert_eq!(texts(&page)[0], before);
    }
}

/// The numbers are those of the real proxies.
#[test]
fn dropped_configurations_and_their_links_move_the_same_keys() {
    for (before, after, keys, moved) in [
        ("pool-11211.yml", "pool-11211-named.yml", "keys-500.txt", "321 of your 500"),
        ("pool.yml", "pool-md5.yml", "keys-120.txt", "78 of your 120"),
        ("upstream.conf", "upstream-down.conf", "keys-120.txt", "35 of your 120"),
    ] {
        let files = [before, keys, after].map(|name| (name.into(), sample(name).into())).into();
        let page = open("gallery");
        assert_says(&answer(&page, Msg::FilesRead { files }), &[moved]);
        assert_says(&answer(&open(&page.link()), paste(&sample(keys))), &[moved]);
    }
}

#[test]
fn a_link_has_only_servers_and_settings_and_back_restores_the_rest() {
    let pool = "p:\n  hash_tag: \"{}\"\n  servers:\n   - a:11211:2 one\n";
    let upstream = "upstream u {\n  hash $key consistent;\n  server a:80 weight=2;\n}\n";
    for (pasted, linked) in [
        (format!("{pool}  redis_auth: secret\nq:\n  servers: ['secret:1:1']"), pool),
        (upstream.replace("$key", "secret$uri") + "server { set $token secret; }", upstream),
        ("10.0.0.1:80 1 secret # secret".to_string(), "10.0.0.1:80\n"),
        ("host,weight,password\na,1234,secret".to_string(), "host,weight\na,1234\n"),
    ] {
        let page = open("servers");
        page.send(edit(Field::Keys, "secret"));
        answer(&page, paste(&pasted));
        let payload = page.link();
        assert_eq!(decode(&payload).expect("a link").texts, [linked; 2]);
        page.send(paste("10.9.9.9:80"));
        page.go(-1);
        assert_eq!(texts(&page), [&*pasted; 2]);
    }
}

#[test]
fn a_refusal_has_its_line_and_cause_and_keeps_the_text() {
    let page = open("servers");
    page.send(edit(Field::Servers(0), "a:1"));
    let many: String = (0..1_001).map(|host| format!("h{host}\n")).collect();
    for (text, cause) in [
        ("a:1\nb:x", "line 2: \"x\" is not a port"),
        ("backend b\n  server one 10.0.0.1:80 check", "line 2: this configures HAProxy"),
        ("hash $uri consistent; server a:1 weight=9999;", "a total weight of 5000"),
        (&many, "at most 1000 servers"),
    ] {
        assert_says(&answer(&page, edit(AFTER, text)), &[cause, "Fix the marked field"]);
        assert_eq!(texts(&page)[1], text);
    }
}

#[test]
fn a_key_is_looked_up_again_after_an_edit() {
    let page = open("servers");
    page.send(paste(&sample("pool-11211-named.yml")));
    page.send(edit(Field::Keys, "another"));
    assert_says(&answer(&page, edit(Field::Key, "user:0")), &["Stays on 127.0.8.3:11211"]);
    let html = answer(&page, edit(AFTER, "new:1"));
    assert_says(&html, &["Moves from 127.0.8.3:11211 to new:1", "0.0 % → 100.0 %"]);
}

#[test]
fn a_key_stays_text_in_the_csv_file() {
    let mut model = opened("servers");
    let keys = edit(Field::Keys, "=1+1\r\n\r\n007\n+86138\n-2+3\na,=b\na,\"b\"");
    let work = || ServersMsg::Continued.into();
    for msg in [edit(Field::Servers(0), "a"), edit(AFTER, "b"), keys, work(), work()] {
        update(&mut model, msg);
    }
    let rows = ["'=1+1", "007", "+86138", "'-2+3", "a,=b", "a,\"\"b\"\""]
        .map(|key| format!("\"{key}\",\"a\",\"b\"\n"));
    let (name, text) = ("moved-keys.csv".into(), format!("key,from,to\n{}", rows.concat()));
    assert_eq!(update(&mut model, ServersMsg::SaveAsked.into()), [Cmd::Download { name, text }]);
}

#[test]
fn a_chosen_file_goes_to_its_field_and_a_log_still_opens() {
    let page = open("servers");
    page.send(ServersMsg::FileAsked { field: Field::Keys });
    let clients = Msg::FileRead { name: "clients.txt".into(), bytes: "1.1.1.1\n2.2.2.2".into() };
    assert_says(&answer(&page, clients), &["of your 2 keys"]);
    page.send(Msg::FileRead { name: "node1.log".into(), bytes: sample("node1.log").into() });
    assert_eq!(page.model().place, Place::Run);
}

#[test]
fn unrecognized_text_enters_no_address_and_no_draft() {
    for view in ["servers", "gallery"] {
        for text in [
            "secret",
            "[db]\nuser = me\npassword = secret",
            "host=a password=secret\nhost=b password=secret",
            "{\"user\":\"a\",\"password\":\"secret\"}\n{\"user\":\"b\",\"password\":\"secret\"}",
            "# 2024-01-02 10:00:00\nserver1 a\nserver2 b\npassword secret",
            "password secret;\nnode a {\n}",
        ] {
            let profile = Default::default();
            let page = Page::open_in(&profile, view);
            page.send(paste(text));
            (0..2).for_each(|_| page.rest());
            let address = page.fragment();
            assert!(
                [view, "trace"].contains(&&*address) || address.starts_with("own"),
                "{text}: {address}"
            );
            assert!(profile.items.borrow().is_empty(), "{text}");
        }
    }
}

/// The file has a tab's storage, and for each entry of its history the fields that were typed.
#[test]
fn forms_of_version_0_5_come_back_after_a_reload_and_at_the_bare_address() {
    let json = released("4e9d69f7/servers-form.json").replace("\"splitbrain.", "\"");
    let stored: Value = serde_json::from_str(&json).expect("JSON");
    let open = |payload| {
        let page = open(payload);
        let items = serde_json::from_value(stored["session_storage"].clone()).expect("texts");
        page.platform.session.items.replace(items);
        page
    };
    let fields = |page: &Page| {
        let all = [Field::Servers(0), AFTER, Field::Method, Field::Pool, Field::Key, Field::Keys];
        json!(all.map(|field| shown(&page.model()).expect("the view").text(field).to_string()))
    };
    let [earlier, latest] = [0, 1].map(|index| &stored["entries"][index]);
    for entry in [earlier, latest] {
        let page = open(entry["payload"].as_str().expect("a payload"));
        page.platform.set_entry_state(entry["state"].as_str().expect("a state"));
        assert_eq!(fields(&page.reload()), entry["fields"]);
    }
    let page = open("gallery");
    page.follow("servers");
    assert_eq!(fields(&page), latest["fields"]);
}

#[test]
fn the_form_survives_a_reload_and_enters_no_address() {
    let page = open("servers");
    page.send(edit(Field::Keys, "k1\nk2"));
    page.send(edit(AFTER, "10.0.0.2:80"));
    answer(&page, edit(Field::Servers(0), "10.0.0.1:80 # old"));
    page.rest();
    assert_eq!(page.fragment(), "servers");
    assert_eq!(decode(&page.link()).expect("a link").texts[0], "10.0.0.1:80\n");
    assert_eq!(open(&page.link()).fragment(), page.link());
    page.send(edit(AFTER, "10.0.0.2:oops"));
    let page = page.reload();
    assert_eq!(texts(&page), ["10.0.0.1:80 # old", "10.0.0.2:oops"]);
    page.follow("gallery");
    let page = page.reload();
    page.follow("servers");
    assert_says(&answer(&page, edit(AFTER, "10.0.0.2:80")), &["2 of your 2 keys"]);
    page.platform.session.is_full.set(true);
    assert_says(&answer(&page, edit(Field::Keys, "k")), &["a reload will lose"]);
}

mod thorough {
    use super::*;

    #[test]
    fn the_pool_that_differs_is_shown_or_named() {
        let files =
            ["pools-before.yml", "pools-after.yml"].map(|it| (it.into(), sample(it).into()));
        let page = open("servers");
        assert_says(&answer(&page, Msg::FilesRead { files: files.into() }), &["28320 of 100000"]);
        assert_says(
            &answer(&page, edit(Field::Pool, "sessions")),
            &[">0 of 100000", "changes in: cache"],
        );
    }

    #[test]
    fn a_list_that_is_unchanged_is_the_headline_until_the_user_chooses_it() {
        let page = open("servers");
        let open = |names: [&str; 2]| {
            let files = names.map(|it| (it.into(), sample(it).into()));
            answer(&page, Msg::FilesRead { files: files.into() })
        };
        assert_says(&open(["call-before.py.txt", "call-after.py.txt"]), &["sample keys move"]);

        open(["ipv6-before.yml", "ipv6-after.yml"]);
        let headline = "^The list .*syslog_host.* is unchanged.*line 5 of “Servers after”.*alone";
        page.document().assert_says(".servers-headline", headline);

        let lists = "a = x:80,y:80\nb = v:80,w:80\nc = ";
        answer(&page, edit(Field::Servers(0), &format!("{lists}1")));
        answer(&page, edit(AFTER, &format!("{lists}2")));
        page.document().assert_says(".servers-headline", "is unchanged.*in the menu");
        assert_says(&answer(&page, edit(Field::Pool, "b")), &[">0 of 100000", "is unchanged"]);
    }

    #[test]
    fn pasted_text_goes_to_the_fields_and_a_link_still_opens() {
        for (text, said) in [
            (&*sample("service.conf"), "3 nodes from line 2"),
            ("MEMCACHED_URL=a:11211,b:11211", "2 nodes from line 1"),
            ("10.0.0.1:80，10.0.0.2:80", "2 nodes, separated by commas"),
            ("{\"nodes\": [\"a:80\", \"b:80\"]}", "2 nodes from line 1"),
            ("cache1\ncache2\ncache3", "3 nodes, one per line"),
            ("user = me\npassword = secret", "line 1: this is no server"),
        ] {
            let page = open("servers");
            assert_says(&answer(&page, paste(text)), &[said]);
            assert_eq!(texts(&page), [text; 2]);
            page.send(paste("paxos.crash"));
            assert_eq!(page.model().place, Place::Run);
        }
    }
}

//! Opens the view with a link or with files.
//!
//! [`takes_all`] runs before the chunk `servers` has loaded, so it reads no servers.

use splitbrain_base::lang::LocalizedText;
use splitbrain_base::localized;
use splitbrain_catalog as catalog;
use splitbrain_page::features::notices::problems::sentence;
use splitbrain_page::features::open::fail;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_renderer::destination::Destination;
use splitbrain_renderer::input::{InputKind, is_surely_trace};
use splitbrain_scenario::address::payload_of;
use splitbrain_scenario::encoding::DecodedFile;
use splitbrain_scenario::link::repair::sealed_link_in;
use splitbrain_servers::detect::is_servers;
use splitbrain_servers::form::{Form, check_length, is_example};
use splitbrain_servers::link::{ADDRESS, decode};

use crate::files::File;
use crate::servers::state::{Field, Servers, Visit, shown};
use crate::servers::update::{edit, read, schedule};
use crate::servers::{INFO, PLACE};

const LINES_LOOKED_AT: usize = 100;
/// More bare names than this are taken for keys.
const BARE_HOSTS_MAX: usize = 32;

/// Whether a file has servers. While the view is shown, it takes all text that is not clearly
/// something else.
fn takes(model: &Model, kind: &InputKind, name: &str) -> bool {
    let is_other = match kind {
        InputKind::Servers(_) => return true,
        _ if model.place != PLACE => return false,
        InputKind::Link(text) => is_link(text),
        InputKind::Trace(source) => is_surely_trace(name, &source.text),
        InputKind::Invalid(_) => false,
        InputKind::Scenario(text) => return !text.contains("\"scenario\""),
        _ => return false,
    };
    !is_other || chosen_field(model, name).is_some()
}

/// Whether the view takes each file, or some of them have servers and the others keys.
pub fn takes_all(model: &Model, files: &[File], kinds: &[InputKind]) -> bool {
    let mut all = files.iter().zip(kinds);
    if model.place == PLACE {
        return all.all(|((name, _), kind)| takes(model, kind, name));
    }
    let is_list = |kind: &InputKind| matches!(kind, InputKind::Servers(_));
    kinds.iter().any(is_list) && all.all(|((_, file), kind)| is_list(kind) || has_keys(file))
}

fn is_link(text: &str) -> bool {
    let is_known = || {
        text.contains("/#")
            || !matches!(Destination::of(text), Destination::Run)
            || catalog::decode_link(text).is_ok()
    };
    sealed_link_in(text).is_some() || !text.trim().contains(char::is_whitespace) && is_known()
}

/// Whether a text that was meant for no particular field is servers rather than keys.
fn may_be_list(name: &str, file: &DecodedFile, text: &str) -> bool {
    let is_host = |line: &str| line.trim().chars().all(|c| c.is_alphanumeric() || ".-".contains(c));
    // Keys in Base64, and URLs, have such signs too.
    let is_setting = |line: &str| {
        let line = line.trim_end_matches('=');
        line.contains(['=', ',', '"', '\'', '<']) && !line.contains('?')
    };
    let are_hosts = || text.lines().nth(BARE_HOSTS_MAX).is_none() && text.lines().all(is_host);
    let lines = text.split_whitespace().take(LINES_LOOKED_AT);
    let are_settings = lines.clone().filter(|it| is_setting(it)).count() * 2 >= lines.count();
    !name.contains("keys") && (!has_keys(file) || are_hosts() || are_settings)
}

/// Whether each line is one word, and not JSON.
fn has_keys(file: &DecodedFile) -> bool {
    let is_key = |line: &str| !line.trim().contains(char::is_whitespace) && !line.contains("{\"");
    file.content().lines().take(LINES_LOOKED_AT).all(is_key)
}

/// The field that a file was chosen for. Pasted text has no name.
fn chosen_field(model: &Model, name: &str) -> Option<Field> {
    if name.is_empty() {
        return None;
    }
    shown(model)?.awaits_file
}

pub fn link(model: &mut Model, text: &str, is_pasted: bool) -> Vec<Cmd> {
    let linked = match decode(text) {
        Ok(form) => form,
        Err(error) => return fail(model, sentence(&error.message()), error.arrived(), text),
    };
    show(model, is_pasted, |servers| {
        servers.link = payload_of(text);
        servers.visit = Visit::Linked { payload: servers.link.clone() };
        servers.form = linked;
    })
}

/// Two lists are the servers before and after. One list is both, unless the view already shows the
/// user's other list.
pub fn files(model: &mut Model, files: &[File]) -> Vec<Cmd> {
    let chosen = if let [(name, _)] = files { chosen_field(model, name) } else { None };
    let (lists, keys) = match lists_and_keys(files, chosen) {
        Ok(texts) => texts,
        Err(why) => return fail(model, sentence(&why), None, ""),
    };
    let awaited = shown(model).and_then(awaited_list);
    show(model, !lists.is_empty(), |servers| {
        keys.iter().for_each(|text| edit(servers, Field::Keys, text));
        match (&lists[..], chosen.or(awaited)) {
            ([], _) => return,
            ([list], Some(field)) => edit(servers, field, list),
            ([first, rest @ ..], _) => {
                let texts = [first, rest.first().unwrap_or(first)].map(String::clone);
                servers.form = Form { texts, ..Form::default() };
            }
        }
        (servers.link, servers.visit) = (ADDRESS.to_string(), Visit::Pasted);
        servers.edits += 1;
    })
}

/// The field for a single list, if the other field has the user's own servers.
fn awaited_list(servers: &Servers) -> Option<Field> {
    let has_before = !is_example(&servers.form.texts[0])
        && servers.reading.errors.iter().all(|error| error.file != Some(0));
    servers.form.missing_text().or(has_before.then_some(1)).map(Field::Servers)
}

fn lists_and_keys(
    files: &[File],
    chosen: Option<Field>,
) -> Result<(Vec<String>, Option<String>), LocalizedText> {
    let (mut lists, mut keys) = (Vec::new(), Vec::new());
    // Beside files that surely have servers, bare words are keys.
    let has_list = files.iter().any(|(_, file)| is_servers(&file.content()));
    for (name, file) in files {
        let text = file.content().into_owned();
        let guess =
            || is_servers(&text) || !(has_list && has_keys(file)) && may_be_list(name, file, &text);
        if chosen.map_or_else(guess, |field| field != Field::Keys) {
            check_length(&text)?;
            if let Some(invalid) = file.invalid {
                return Err(invalid.refusal(name));
            }
            lists.push(text);
        } else if let Some(invalid) = file.invalid {
            return Err(localized!(
                "{}; splitbrain moved hashes keys as the bytes they are",
                "{}；splitbrain moved 可以按原始字节对键做哈希",
                invalid.fact(name)
            ));
        } else {
            keys.push(text);
        }
    }

    if lists.len() > 2 || keys.len() > 1 {
        return Err(localized!(
            "open at most two files with servers, and one with keys",
            "最多同时打开两个服务器文件和一个键文件"
        ));
    }
    Ok((lists, keys.pop()))
}

/// Opens "Your servers" with the fields that `fill` sets. With `push`, Back leaves it again.
fn show(model: &mut Model, push: bool, fill: impl FnOnce(&mut Servers)) -> Vec<Cmd> {
    let mut servers: Servers = model.tool_states.take().unwrap_or_default();
    (servers.answer, servers.awaits_file) = (None, None);
    fill(&mut servers);
    read(&mut servers);
    if matches!(servers.visit, Visit::Linked { .. }) {
        servers.opened_link.clone_from(&servers.link);
    }
    let payload = servers.address().to_string();
    let mut cmds = vec![Cmd::ApplyTheme, Cmd::ShowPayload { payload, push }, Cmd::ShowLink];
    cmds.extend(schedule(&mut servers));
    model.tool_states.insert(servers);
    model.show_screen(&INFO);
    model.copied = None;
    cmds
}

//! Edits, and the work that follows them in slices, between which the browser handles input.

use std::mem::{replace, take};
use std::rc::Rc;

use ::csv::{QuoteStyle, WriterBuilder};
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::Cmd;
use splitbrain_servers::keys::{self, Keys};
use splitbrain_servers::link::ADDRESS;
use splitbrain_servers::method::Method;
use splitbrain_servers::tally::Tally;

use crate::servers::PLACE;
use crate::servers::answer::{Answer, Found};
use crate::servers::state::{Field, Servers, ServersMsg, Stage};

/// The pause after which the address follows the form. Safari allows 100 changes in 30 seconds.
const REST_MS: i32 = 500;

pub fn update(model: &mut Model, msg: &ServersMsg) -> Vec<Cmd> {
    let Some(servers) = model.tool_states.get_mut::<Servers>() else { return Vec::new() };

    let mut cmds = Vec::new();
    match msg {
        ServersMsg::Edited { field, text } => edit(servers, *field, text),
        ServersMsg::KeysPasted { text } => {
            let separator = if servers.keys_text.is_empty() { "" } else { "\n" };
            edit(servers, Field::Keys, &[&servers.keys_text, separator, text].concat());
        }
        ServersMsg::Restored { fields } => {
            for (field, text) in fields {
                if servers.text(*field) != text {
                    edit(servers, *field, text);
                }
            }
        }
        ServersMsg::Rested { edits } => {
            let is_shown = model.place == PLACE && !model.notices.awaits_download();
            cmds.extend((is_shown && *edits == servers.edits).then_some(Cmd::ShowLink));
        }
        ServersMsg::Swapped => {
            let [before, after] = take(&mut servers.form.texts);
            edit(servers, Field::Servers(0), &after);
            edit(servers, Field::Servers(1), &before);
        }
        ServersMsg::FileAsked { field } => {
            servers.awaits_file = Some(*field);
            cmds.push(Cmd::PickFile);
        }
        ServersMsg::Continued => {
            servers.is_scheduled = false;
            if model.place != PLACE {
                return cmds;
            }
            if matches!(servers.stage, Stage::Edited) {
                model.copied = None;
                let rested = ServersMsg::Rested { edits: servers.edits };
                cmds.push(Cmd::Wait(REST_MS, Box::new(rested.into())));
            }
            work(servers);
        }
        ServersMsg::SaveAsked => {
            if let Stage::Answered(tally) = &servers.stage {
                let text = csv(tally, &servers.keys);
                cmds.push(Cmd::Download { name: "moved-keys.csv".to_string(), text });
            }
        }
    }

    cmds.extend(schedule(servers));
    cmds
}

pub fn edit(servers: &mut Servers, field: Field, text: &str) {
    servers.awaits_file = None;
    if !servers.unsaved.contains(&field) {
        servers.unsaved.push(field);
    }
    match field {
        Field::Servers(at) => {
            if servers.form.set_text(at, text) {
                servers.unsaved.push(Field::Servers(1 - at));
                (servers.answer, servers.found) = (None, None);
            }
        }
        Field::Method => servers.form.method = Method::named(text).unwrap_or_default(),
        Field::Pool => servers.form.pool = Some(text.to_string()),
        Field::Keys => {
            servers.keys_text = text.to_string();
            servers.keys_error = Keys::read(text).map(|keys| servers.keys = keys).err();
        }
        Field::Key => {
            servers.key = text.to_string();
            return look_up(servers);
        }
    }
    servers.edits += 1;
    servers.stage = Stage::Edited;
}

/// The command that continues the work, unless it is done or scheduled.
pub fn schedule(servers: &mut Servers) -> Option<Cmd> {
    let has_work = matches!(servers.stage, Stage::Edited | Stage::Placing(_));
    let is_due = has_work && !replace(&mut servers.is_scheduled, true);
    is_due.then(|| Cmd::Wait(0, Box::new(ServersMsg::Continued.into())))
}

/// Reads the form, and builds the rings if it has no errors.
pub fn read(servers: &mut Servers) {
    let (reading, change) = servers.form.read(servers.keys.count() as u64);
    if change.is_some() {
        let link =
            reading.link.as_deref().filter(|it| reading.is_recognized || *it == servers.link);
        servers.link = link.unwrap_or(ADDRESS).to_string();
    }
    servers.reading = reading;
    servers.stage = match change {
        Some(change) if servers.keys_error.is_none() => Stage::Placing(Tally::new(change)),
        _ => Stage::Refused,
    };
}

fn work(servers: &mut Servers) {
    match take(&mut servers.stage) {
        Stage::Edited => read(servers),
        Stage::Placing(mut tally) => {
            if !tally.advance(&mut servers.keys) {
                servers.stage = Stage::Placing(tally);
                return;
            }
            let answer = Answer::of(&mut tally, servers.keys.is_sample(), &servers.reading);
            servers.answer = Some(Rc::new(answer));
            servers.stage = Stage::Answered(tally);
            look_up(servers);
        }
        done => servers.stage = done,
    }
}

fn look_up(servers: &mut Servers) {
    let Servers { stage, keys, key, .. } = servers;
    servers.found = match stage {
        Stage::Answered(tally) if !key.is_empty() => Some(Found {
            owners: tally.look_up(keys, key),
            position: tally.change.position(key.as_bytes()),
            divisions: tally.change.divisions(key.as_bytes()),
        }),
        _ => None,
    };
}

/// Writes the moved keys. Every cell is quoted, which tells a reader that `007` is no number.
fn csv(tally: &Tally, keys: &Keys) -> String {
    let header = Vec::from("key,from,to\n");
    let mut writer = WriterBuilder::new().quote_style(QuoteStyle::Always).from_writer(header);
    let server = |id| tally.change.membership.address(id);
    for (key, owners) in tally.moved(keys) {
        let cells = [key, server(owners.from), server(owners.to)];
        let cells = cells.map(|text| keys::cell(text.as_bytes()));
        writer.write_record(cells).expect("a vector takes any bytes");
    }
    let bytes = writer.into_inner().expect("a vector takes any bytes");
    String::from_utf8_lossy_owned(bytes)
}

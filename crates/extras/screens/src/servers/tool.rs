//! How "Your servers" plugs into the page.

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;
use splitbrain_base::lang::LocalizedText;
use splitbrain_page::shell::chunks::editing;
use splitbrain_page::shell::input::decoded_all;
use splitbrain_page::state::model::Model;
use splitbrain_page::state::msg::{Msg, Outcome};
use splitbrain_page::tool::{Input, InputFile, Part, Status, Tool};
use splitbrain_page::ui::context::UiContext;
use splitbrain_page::ui::platform::Platform;
use splitbrain_renderer::destination::Destination;
use yew::Html;

use crate::files;
use crate::servers::state::{Servers, shown};
use crate::servers::{open, page, update, visit};

chunk! {
    pub static CHUNK: &'static dyn Tool = "servers" of &YourServers;
}

pub struct YourServers;

impl Tool for YourServers {
    fn opens_link(link: &str) -> bool {
        Destination::of(link) == Destination::Servers
    }

    fn opens_files(model: &Model, files: &[InputFile]) -> Result<bool, &'static File> {
        files::ask(files, |files, kinds| open::takes_all(model, files, kinds))
    }

    fn open(&self, model: &mut Model, input: Input) -> Outcome {
        // It has the commands that copy, and that choose and save files.
        editing()?;
        Ok(match input {
            Input::Link { link, is_pasted } => open::link(model, link, is_pasted),
            Input::Files(files) => open::files(model, &decoded_all(files)?),
            Input::OpenRun => Vec::new(),
        })
    }

    fn update(&self, model: &mut Model, msg: &Msg) -> Option<Outcome> {
        Some(Ok(update::update(model, msg.of_tool()?)))
    }

    fn view(&self, part: Part, ui: &UiContext, model: &Model) -> Option<Html> {
        matches!(part, Part::Screen).then(|| page::page(ui, model))
    }

    fn link(&self, model: &Model) -> Option<Result<String, LocalizedText>> {
        shown(model).map(|servers| Ok(servers.link.clone()))
    }

    fn status(&self, model: &Model) -> Status {
        Status {
            is_ready: false,
            address: shown(model).map(|servers| servers.address().to_string()),
            has_input: model.tool_states.get::<Servers>().is_some(),
            is_unsaved: shown(model).is_some_and(|servers| servers.has_warned),
            ..Status::default()
        }
    }

    fn follow(&self, model: &mut Model, platform: &dyn Platform) -> Option<Msg> {
        visit::follow(model, platform)
    }
}

//! The dialog with files, tools and sandboxes, to which the header's menu leads.

use splitbrain_base::lang::StaticText;
use splitbrain_base::words;
use splitbrain_catalog::sandboxes::topic_name;
use splitbrain_draw::memo::memo;
use splitbrain_protocols::listing::GROUPS;
use splitbrain_scenario::sandboxes::listed;
use yew::prelude::*;

use crate::features::gallery::strings::PRACTICE;
use crate::features::open::MODEL_CHECK;
use crate::state::editor::OWN;
use crate::state::edits::EditMsg;
use crate::state::model::{Dialog, Model, Place};
use crate::state::msg::Msg;
use crate::state::sharing::ExportMsg;
use crate::state::story_index::{Topic, topics_by_group};
use crate::state::tools::Entrance;
use crate::tool::toolbox::{self, Entry};
use crate::ui::context::UiContext;
use crate::ui::strings::{self, sentences};

words! {
    FILES: "File", "文件";
    SANDBOXES: "Sandboxes", "沙盒";
    CHECK: "Model-check a protocol", "对协议做模型检查";
    DOCS: "Documentation", "文档";
}

const PAGES: [(&str, StaticText); 3] = [
    ("write", StaticText::new("Write a scenario", "编写场景")),
    ("gallery", StaticText::new("All stories", "全部讲解")),
    ("own", StaticText::new("Write a protocol", "编写协议")),
];

pub fn menu(ui: &UiContext, model: &Model) -> Html {
    // A tool's screen has no single run to save or replace.
    let has_run = !matches!(model.place, Place::Tool(_));
    let link = |href: String, name: StaticText| {
        html! { <a {href} onclick={ui.on_click(Msg::DialogClosed)}>{ ui.t(name) }</a> }
    };
    let button = |msg: Msg, name: StaticText| {
        html! { <button type="button" onclick={ui.on_click(msg)}>{ ui.t(name) }</button> }
    };
    let page = |(address, name)| link(format!("#{address}"), name);
    let tools = toolbox::entries().iter().map(|Entry { info, .. }| match info.entrance {
        Entrance::Address(address) => page((address, info.label)),
        Entrance::Dialog => button(Msg::DialogOpened { dialog: Dialog::Tool(info.id) }, info.label),
    });
    let docs = ui.platform.docs().map(|docs| sentences::chapter(&docs, "index", ui.lang));
    html! {
        <nav class="site-menu" aria-label={ui.t(strings::SITE_MENU)}>
            <h3>{ ui.t(FILES) }</h3>
            <div>
                if ui.editable && has_run {
                    { button(EditMsg::StageEmptied.into(), strings::NEW) }
                }
                { button(Msg::FileAsked, strings::OPEN_FILE) }
                if has_run {
                    { button(ExportMsg::SaveAsked.into(), strings::SAVE_FILE) }
                }
            </div>
            <h3>{ ui.t(strings::TOOLS) }</h3>
            <div>
                { for PAGES.map(page) }
                { toolbox::checker().map(|_| page((MODEL_CHECK, CHECK))) }
                { for tools }
                { for docs.map(|href| link(href, DOCS)) }
            </div>
            <h3>{ ui.t(SANDBOXES) }</h3>
            <div onclick={ui.on_click(Msg::DialogClosed)}>{ memo(sandboxes, ui.clone()) }</div>
        </nav>
    }
}

/// The links to the sandboxes of all protocols, under the headings of the gallery.
pub fn sandboxes(ui: &UiContext) -> Html {
    let mut topics = topics_by_group();
    topics.retain(|topic| topic.id != OWN);

    let link = |topic: &Topic| {
        let name = listed(topic_name(topic.id));
        html! { <a href={format!("#{name}.sandbox")}>{ ui.t(topic.name) }</a> }
    };
    let groups = topics.chunk_by(|a, b| a.group() == b.group()).map(|members| {
        let heading = GROUPS.get(members[0].group()).map_or(PRACTICE, |(heading, _)| *heading);
        html! { <><h2>{ ui.t(heading) }</h2>{ for members.iter().map(link) }</> }
    });
    groups.collect()
}

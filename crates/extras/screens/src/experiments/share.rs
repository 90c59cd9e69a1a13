//! Sharing an experiment: as a link, or as a figure for another page.

use splitbrain_page::features::sharing::embeds::{Copyable, EmbedsProps, copyable, embeds, qr};
use splitbrain_page::features::sharing::link_tab::cautions;
use splitbrain_page::features::sharing::strings as words;
use splitbrain_page::state::sharing::Copied;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::experiments::state::ShownExperiment;

pub fn share_experiment(
    ui: &UiContext,
    experiment: &ShownExperiment,
    copied: Option<Copied>,
    theme: &'static str,
) -> Html {
    let address = ui.platform.address();
    let link = format!("{address}#{}", experiment.link);
    let field = Copyable { ui, label: words::LINK, rows: 3, copied };
    let figure = EmbedsProps {
        text: None,
        ui: ui.clone(),
        site: address.into(),
        payload: experiment.link.clone().into(),
        title: experiment.title.get(ui.lang).to_string().into(),
        start: None,
        lookup: None,
        run: None,
        copied,
        theme,
    };
    html! {
        <div class="share">
            { copyable(&field, &link) }
            { cautions(ui, &link) }
            { qr(ui, &link) }
            { embeds(figure) }
            <p class="hint">{ ui.t(words::EXPERIMENT_HINT) }</p>
        </div>
    }
}

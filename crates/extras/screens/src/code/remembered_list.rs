//! The list of the modules that the browser remembers.

use splitbrain_base::words;
use splitbrain_page::ui::context::UiContext;
use yew::prelude::*;

use crate::code::msg::CodeMsg;
use crate::code::work::Remembered;

words! {
    TITLE: "Remembered by this browser", "浏览器记住的模块";
    FORGET: "Forget all", "全部清除";
}

pub fn list(ui: &UiContext, modules: &[Remembered]) -> Html {
    let item = |Remembered { name, hash, size }: &Remembered| {
        let onclick = ui.on_click(CodeMsg::ModuleChosen { hash: hash.clone() });
        html! {
            <li>
                <button type="button" class="link" {onclick}>{ name }</button>
                <small><code>{ hash }</code>{ format!(" · {} KB", size.div_ceil(1_000)) }</small>
            </li>
        }
    };
    let forget = ui.on_click(CodeMsg::ModulesForgotten);
    html! {
        if !modules.is_empty() {
            <section class="remembered" aria-labelledby="remembered">
                <h2 id="remembered">{ ui.t(TITLE) }</h2>
                <ul>{ for modules.iter().map(item) }</ul>
                <button type="button" class="small" onclick={forget}>
                    { ui.t(FORGET) }
                </button>
            </section>
        }
    }
}

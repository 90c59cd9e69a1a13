//! Language, theme, keys and size: how the page looks and listens, which no link carries.

use splitbrain_base::lang::Lang;

use crate::model::{Layout, Model};
use crate::msg::{Cmd, Msg};
use crate::options::Theme;

pub fn update(model: &mut Model, msg: Msg) -> Vec<Cmd> {
    match msg {
        Msg::LangPicked => {
            model.lang = if model.lang == Lang::En { Lang::Zh } else { Lang::En };
            let value = if model.lang == Lang::En { "en" } else { "zh" };
            vec![Cmd::ApplyTheme, Cmd::Remember { key: "lang", value: value.to_string() }]
        }
        Msg::LangSet { lang } => {
            model.lang = lang;
            vec![Cmd::ApplyTheme]
        }
        Msg::ThemeSet { theme } => {
            model.theme = theme;
            vec![Cmd::ApplyTheme]
        }
        Msg::ThemePicked { theme } => {
            model.theme = theme;
            let value = match theme {
                Theme::Auto => "auto",
                Theme::Light => "light",
                Theme::Dark => "dark",
                Theme::Contrast => "contrast",
            };
            vec![Cmd::ApplyTheme, Cmd::Remember { key: "theme", value: value.to_string() }]
        }
        Msg::KeysSwitched => {
            model.keys_on = !model.keys_on;
            let value = if model.keys_on { "on" } else { "off" };
            vec![Cmd::Remember { key: "keys", value: value.to_string() }]
        }
        Msg::Resized { width } => {
            model.layout = Layout::of_width(width);
            model.width = width;
            Vec::new()
        }
        Msg::SchemeChanged { dark } => {
            model.system.dark = dark;
            vec![Cmd::ApplyTheme]
        }
        Msg::MotionChanged { reduced } => {
            model.system.reduced_motion = reduced;
            Vec::new()
        }
        _ => Vec::new(),
    }
}

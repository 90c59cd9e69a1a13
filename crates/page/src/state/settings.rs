//! The user's settings and the page's size, which are not part of a scenario's link.

use splitbrain_base::lang::Lang;

use crate::state::options::Theme;

#[derive(Debug)]
pub struct Settings {
    pub lang: Lang,
    pub theme: Theme,
    pub system: System,
    pub layout: Layout,
    /// The size of the page in CSS pixels.
    pub width: f64,
    pub height: f64,
    pub keys_on: bool,
}

impl Settings {
    pub(crate) fn is_dark(&self) -> bool {
        match self.theme {
            Theme::Auto => self.system.dark,
            Theme::Dark => true,
            Theme::Light | Theme::Contrast => false,
        }
    }

    /// The theme that is drawn, with `auto` resolved.
    pub fn shown_theme(&self) -> &'static str {
        match self.theme {
            Theme::Contrast => "contrast",
            _ if self.is_dark() => "dark",
            _ => "light",
        }
    }
}

/// Preferences of the device.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct System {
    pub dark: bool,
    pub reduced_motion: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Layout {
    #[default]
    Wide,
    Medium,
    Narrow,
}

impl Layout {
    pub(crate) const fn of_width(width: f64) -> Layout {
        if width >= 900.0 {
            Layout::Wide
        } else if width >= 640.0 {
            Layout::Medium
        } else {
            Layout::Narrow
        }
    }
}

/// Changes of the settings by the reader, the embedding page or the device.
#[derive(Clone, Debug, PartialEq)]
pub enum SettingsMsg {
    LangPicked,
    /// The embedding page set the language, which is not remembered.
    LangSet {
        lang: Lang,
    },
    ThemeSet {
        theme: Theme,
    },
    ThemePicked {
        theme: Theme,
    },
    KeysSwitched,
    Resized {
        width: f64,
        height: f64,
    },
    SchemeChanged {
        dark: bool,
    },
    MotionChanged {
        reduced: bool,
    },
}

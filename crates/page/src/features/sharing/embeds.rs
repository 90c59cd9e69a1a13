//! The code that embeds the run in another page, with a preview; and the link as a QR code.

use std::rc::Rc;

use fast_qr::{ECL, QRBuilder};
use splitbrain_base::lang::{Lang, StaticText};
use splitbrain_draw::memo::memo_with_hooks;
use splitbrain_render::display::Start;
use yew::functional::Hook;
use yew::prelude::*;

use crate::features::figure::source::EmbeddedRun;
use crate::features::sharing::embed_code::{CodeFormat, FORMATS, Figure, LAYOUTS, Shows};
use crate::features::sharing::strings as words;
use crate::state::msg::Msg;
use crate::state::sharing::Copied;
use crate::ui::context::UiContext;
use crate::ui::strings::sentences;

/// The longest link whose QR code a camera can read off a screen.
const QR_LEN_MAX: usize = 600;
/// The empty margin that the standard asks for, in modules of the code.
const QUIET: usize = 4;

#[derive(PartialEq)]
pub struct EmbedsProps {
    pub ui: UiContext,
    pub site: AttrValue,
    pub payload: AttrValue,
    pub text: Option<String>,
    pub title: AttrValue,
    /// The moment at which the figure starts, if the user chose one.
    pub start: Option<Start>,
    pub lookup: Option<String>,
    /// `None` for an experiment, which has no timeline.
    pub run: Option<Rc<EmbeddedRun>>,
    pub copied: Option<Copied>,
    /// The theme of the page, for the preview.
    pub theme: &'static str,
}

pub fn embeds(props: EmbedsProps) -> Html {
    memo_with_hooks("embeds".into(), |props, ctx| use_embeds(props).run(ctx), props)
}

#[hook]
fn use_embeds(props: &EmbedsProps) -> Html {
    let ui = &props.ui;
    let (format, layout) = (use_state(|| 0_usize), use_state(|| 0_usize));
    let previewed = use_state(|| false);

    // A single file has no `embed.js` beside it.
    let mut formats = FORMATS.to_vec();
    if ui.platform.link("single-file").is_some() {
        formats.retain(|(it, _)| *it != CodeFormat::Html);
    }
    let mut layouts = LAYOUTS.to_vec();
    layouts.retain(|(shows, _)| props.run.is_some() || *shows != Shows::Timeline);
    let (code_format, shows) = (formats[*format].0, layouts[*layout].0);

    // Measuring a timeline lays out all its rows.
    let height =
        use_memo((props.run.clone(), shows, props.start), |(run, shows, start)| {
            match shows.display(*start) {
                Some(display) => run.as_ref()?.height(display),
                None => Some(shows.usual_height()),
            }
        });
    let figure = Figure {
        site: &props.site,
        payload: &props.payload,
        text: props.text.as_deref(),
        title: &props.title,
        shows,
        start: props.start,
        lookup: props.lookup.as_deref(),
        height: *height,
    };

    let label = words::EMBED_PAGE;
    let field = Copyable { ui, label, rows: 7, copied: props.copied };
    let toggle = {
        let previewed = previewed.clone();
        Callback::from(move |_: MouseEvent| previewed.set(!*previewed))
    };
    let format_labels = Vec::from_iter(formats.iter().map(|(_, label)| *label));
    let layout_labels = Vec::from_iter(layouts.iter().map(|(_, label)| *label));
    html! {
        <fieldset class="embeds">
            <legend>{ ui.t(words::EMBED_CODE) }</legend>
            <div class="choices">
                { choice(ui, words::EMBED_FOR, &format_labels, &format) }
                { choice(ui, words::EMBED_SHOWS, &layout_labels, &layout) }
            </div>
            <p class="hint">{ ui.t(purpose(code_format)) }</p>
            { copyable(&field, &figure.code(code_format)) }
            // A page opened from a file can't be shown in a frame.
            if props.site.starts_with("http") {
                <button type="button" aria-expanded={previewed.to_string()} onclick={toggle}>
                    { ui.t(words::PREVIEW) }
                </button>
            }
            if *previewed {
                <iframe
                    class="preview" title={ui.t(words::PREVIEW)} src={preview(props, figure)}
                    height={figure.frame_height().to_string()}
                />
            }
        </fieldset>
    }
}

fn purpose(format: CodeFormat) -> StaticText {
    match format {
        CodeFormat::Html => words::HTML_HINT,
        CodeFormat::Iframe => words::IFRAME_HINT,
        CodeFormat::Markdown => words::MARKDOWN_HINT,
    }
}

/// The address of the preview, with the present theme and language.
fn preview(props: &EmbedsProps, figure: Figure) -> String {
    let lang = if props.ui.lang == Lang::En { "en" } else { "zh" };
    figure.address(props.theme).replacen('?', &format!("?lang={lang}&"), 1)
}

fn choice(
    ui: &UiContext,
    label: StaticText,
    words: &[StaticText],
    chosen: &UseStateHandle<usize>,
) -> Html {
    let options = words.iter().enumerate().map(|(index, word)| {
        html! {
            <option value={index.to_string()} selected={index == **chosen}>{ ui.t(*word) }</option>
        }
    });
    let platform = ui.platform.clone();
    let chosen = chosen.clone();
    let pick = Callback::from(move |event: Event| {
        if let Ok(index) = platform.value(&event).parse() {
            chosen.set(index);
        }
    });
    html! {
        <label>{ ui.t(label) }<select onchange={pick}>{ for options }</select></label>
    }
}

pub struct Copyable<'a> {
    pub ui: &'a UiContext,
    pub label: StaticText,
    pub rows: u32,
    /// The text that was copied last.
    pub copied: Option<Copied>,
}

pub fn copyable(of: &Copyable, value: &str) -> Html {
    let Copyable { ui, label, rows, copied } = *of;
    let what = Copied::text(value);
    let copy = Msg::CopyAsked { text: value.to_string(), what };
    let word = if copied == Some(what) { words::COPIED } else { words::COPY };
    html! {
        <div class="copyable">
            <label>
                { ui.t(label) }
                <textarea
                    class="mono" readonly={true} spellcheck="false" rows={rows.to_string()}
                    value={value.to_string()}
                />
            </label>
            <button
                type="button" class="primary" onclick={ui.on_click(copy)}
                aria-label={sentences::act_on(ui.t(word), ui.t(label), ui.lang)}
            >
                { ui.t(word) }
            </button>
        </div>
    }
}

/// Draws the link as a QR code (ISO/IEC 18004). It uses the lowest error correction level, because
/// a screen has no smudges.
pub fn qr(ui: &UiContext, link: &str) -> Html {
    if link.len() > QR_LEN_MAX {
        return html! { <p class="hint">{ ui.t(words::QR_TOO_LONG) }</p> };
    }
    let Ok(pattern) = QRBuilder::new(link).ecl(ECL::L).build() else { return Html::default() };
    let mut path = String::new();
    for row in 0..pattern.size {
        for (column, module) in pattern[row].iter().enumerate() {
            if module.value() {
                path.push_str(&format!("M{} {}h1v1h-1z", column + QUIET, row + QUIET));
            }
        }
    }
    let side = pattern.size + 2 * QUIET;
    html! {
        <details class="qr">
            <summary>{ ui.t(words::QR) }</summary>
            <svg viewBox={format!("0 0 {side} {side}")} role="img" aria-label={ui.t(words::QR)}>
                <rect width={side.to_string()} height={side.to_string()} fill="#fff" />
                <path d={path} fill="#000" shape-rendering="crispEdges" />
            </svg>
        </details>
    }
}

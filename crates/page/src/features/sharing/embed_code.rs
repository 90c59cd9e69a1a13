//! The code that puts a run into another page: a figure in three formats, and a README's image.

use splitbrain_base::lang::StaticText;
use splitbrain_mermaid::detect::{MARK, is_marked, is_sequence};
use splitbrain_render::display::{DisplayOptions, Start, percent_encoded};

/// The formats of a figure's code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CodeFormat {
    Html,
    Iframe,
    /// A fenced block, for the plugins of documentation generators.
    Markdown,
}

pub const FORMATS: [(CodeFormat, StaticText); 3] = [
    (CodeFormat::Html, StaticText::new("HTML", "HTML")),
    (CodeFormat::Iframe, StaticText::new("iframe", "iframe")),
    (CodeFormat::Markdown, StaticText::new("Markdown", "Markdown")),
];

/// What a figure shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shows {
    Player,
    Timeline,
    Picture,
    FullView,
}

pub const LAYOUTS: [(Shows, StaticText); 4] = [
    (Shows::Player, StaticText::new("player", "播放器")),
    (Shows::Timeline, StaticText::new("timeline", "时间线")),
    (Shows::Picture, StaticText::new("picture only", "仅画面")),
    (Shows::FullView, StaticText::new("full view", "完整视图")),
];

impl Shows {
    /// The view option that asks for it. A player is what a figure is without one.
    fn option(self) -> Option<(&'static str, &'static str)> {
        match self {
            Shows::Player => None,
            Shows::Timeline => Some(("view", "spacetime")),
            Shows::Picture => Some(("ui", "diagram")),
            Shows::FullView => Some(("ui", "full")),
        }
    }

    /// The options with which its height is measured. `None` for the full view, which fills any
    /// height.
    pub fn display(self, start: Option<Start>) -> Option<DisplayOptions> {
        let player = DisplayOptions { start, ..DisplayOptions::default() };
        match self {
            Shows::Player => Some(player),
            Shows::Timeline => Some(DisplayOptions { view: "spacetime".into(), ..player }),
            Shows::Picture => Some(DisplayOptions { is_picture_alone: true, ..player }),
            Shows::FullView => None,
        }
    }

    /// The height in px of a frame whose figure can't be measured, such as that of an experiment.
    pub fn usual_height(self) -> u32 {
        match self {
            Shows::Player => 590,
            Shows::Picture => 470,
            Shows::Timeline | Shows::FullView => 760,
        }
    }
}

/// A run to be embedded.
#[derive(Clone, Copy)]
pub struct Figure<'a> {
    /// The page's address, which may end in the name of a file.
    pub site: &'a str,
    pub payload: &'a str,
    /// The scenario's text, if that alone gives the run.
    pub text: Option<&'a str>,
    pub title: &'a str,
    pub shows: Shows,
    pub start: Option<Start>,
    /// The key that its ring looks up.
    pub lookup: Option<&'a str>,
    /// The height in px that is reserved for it. Without one, an element finds its own.
    pub height: Option<u32>,
}

impl Figure<'_> {
    pub fn code(&self, format: CodeFormat) -> String {
        match format {
            CodeFormat::Html => self.html(),
            CodeFormat::Iframe => self.iframe(),
            CodeFormat::Markdown => self.markdown(),
        }
    }

    /// The address of the frame.
    pub fn address(&self, theme: &str) -> String {
        let mut query = String::from("embed=1");
        if matches!(self.shows, Shows::Player | Shows::Timeline) {
            query += "&ui=player";
        }
        for (key, value) in self.options() {
            query += &format!("&{key}={}", percent_encoded(&value));
        }
        format!("{}?{query}&theme={theme}#{}", self.site, self.payload)
    }

    /// The height of a frame, which can't find its own.
    pub fn frame_height(&self) -> u32 {
        self.height.unwrap_or(self.shows.usual_height())
    }

    /// The display options, which have the same names in all formats.
    fn options(&self) -> Vec<(&'static str, String)> {
        let mut options = Vec::new();
        if let Some((key, value)) = self.shows.option() {
            options.push((key, value.to_string()));
        }
        options.extend(self.start.map(Start::option));
        options.extend(self.lookup.map(|key| ("lookup", key.to_string())));
        options
    }

    fn link(&self) -> String {
        format!("{}#{}", self.site, self.payload)
    }

    fn html(&self) -> String {
        let title = escaped(self.title);
        let (run, content) = match self.text {
            Some(text) => (String::new(), preformatted(text)),
            // Readers without JavaScript get a link.
            None => (
                format!(" run=\"{}\"", escaped(self.payload)),
                format!("<a href=\"{}\">{title}</a>", escaped(&self.link())),
            ),
        };
        let mut options = String::new();
        for (key, value) in self.options() {
            options += &format!(" {key}=\"{}\"", escaped(&value));
        }
        if let Some(height) = self.height {
            options += &format!(" height=\"{height}\"");
        }

        // The style sheet keeps the figure's place until the script has arrived. A content security
        // policy would block a `style` attribute.
        let folder = escaped(self.site.trim_end_matches(|it| it != '/'));
        format!(
            "<script src=\"{folder}embed.js\" async></script>\n\
             <link rel=\"stylesheet\" href=\"{folder}embed.css\">\n\
             <split-brain{run} label=\"{title}\"{options}>\n\
             {content}\n</split-brain>"
        )
    }

    /// A frame can't see the page around it, and a page without colours of its own is light.
    fn iframe(&self) -> String {
        format!(
            "<iframe src=\"{}\"\n  title=\"{}\" width=\"100%\" height=\"{}\" loading=\"lazy\"\n  \
             frameborder=\"0\" allow=\"fullscreen; clipboard-write\">\
             </iframe>",
            escaped(&self.address("light")),
            escaped(self.title),
            self.frame_height()
        )
    }

    fn markdown(&self) -> String {
        // The line of a fence has no escapes, so a value that needs them goes into a link.
        let (mut options, mut query) = (Vec::new(), String::new());
        for (key, value) in self.options() {
            match percent_encoded(&value) {
                encoded if encoded == value => options.push(format!("{key}={value}")),
                encoded => query = format!("?{key}={encoded}"),
            }
        }
        if let Some(height) = self.height {
            options.push(format!("height={height}"));
        }
        let info =
            if options.is_empty() { String::new() } else { format!(" {{{}}}", options.join(" ")) };
        match self.text {
            Some(text) if query.is_empty() => fenced(&info, text),
            _ => fenced(&info, &format!("{}{query}#{}\n{}", self.site, self.payload, self.title)),
        }
    }
}

/// A scenario's text in `<pre>`, whose line breaks formatters and minifiers keep.
fn preformatted(text: &str) -> String {
    let mut html = String::from("<pre>\n");
    // In Markdown, a blank line would end the HTML.
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        html += &escaped(line);
        html.push('\n');
    }
    html + "</pre>"
}

/// A scenario's text as a fenced block of Markdown.
pub fn block(text: &str) -> String {
    fenced("", text)
}

fn fenced(info: &str, content: &str) -> String {
    let mut fence = String::from("```");
    while content.contains(&fence) {
        fence.push('`');
    }
    // GitHub draws such a block with Mermaid, and the plugins with Splitbrain.
    if is_sequence(content) {
        let mark = if is_marked(content) { String::new() } else { format!("\n{MARK}") };
        return format!("{fence}mermaid{info}\n{}{mark}\n{fence}", content.trim());
    }
    format!("{fence}splitbrain{info}\n{}\n{fence}", content.trim())
}

/// An image that follows the reader's theme and leads to its run. It is HTML, because Markdown has
/// no syntax for a dark image.
pub fn linked_image(title: &str, [light, dark]: &[String; 2], link: &str) -> String {
    format!(
        "<a href=\"{}\">\n  <picture>\n    \
         <source media=\"(prefers-color-scheme: dark)\" srcset=\"{dark}\">\n    \
         <img src=\"{light}\" alt=\"{}\">\n  </picture>\n</a>",
        escaped(link),
        escaped(title)
    )
}

/// The text escaped for HTML, also where Vue or MDX reads braces.
fn escaped(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).replace('{', "&#123;")
}

#[cfg(test)]
mod tests {
    use splitbrain_renderer::input::{InputKind, classify};
    use splitbrain_sim::time::Time;

    use super::*;

    const LINKED: Figure = Figure {
        site: "https://x.org/sb/",
        payload: "paxos?n=5&seed=1",
        text: None,
        title: "A",
        shows: Shows::Player,
        start: None,
        lookup: None,
        height: Some(500),
    };
    const WRITTEN: Figure = Figure { text: Some("scenario paxos\n\nnote a < b\n"), ..LINKED };

    #[test]
    fn html_has_the_text_and_finds_its_script_from_any_address() {
        for site in ["https://x.org/sb/", "https://x.org/sb/index.html"] {
            assert_eq!(
                Figure { site, ..WRITTEN }.code(CodeFormat::Html),
                "<script src=\"https://x.org/sb/embed.js\" async></script>\n\
                 <link rel=\"stylesheet\" href=\"https://x.org/sb/embed.css\">\n\
                 <split-brain label=\"A\" height=\"500\">\n\
                 <pre>\nscenario paxos\nnote a &lt; b\n</pre>\n\
                 </split-brain>"
            );
        }
    }

    #[test]
    fn a_frame_escapes_what_html_would_read() {
        let figure =
            Figure { title: "\"a\" < b & c", start: Some(Start::At(Time::from_ms(38))), ..LINKED };
        let code = figure.code(CodeFormat::Iframe);
        assert!(code.contains("ui=player&amp;t=38&amp;theme=light#paxos?n=5&amp;seed=1"), "{code}");
        assert!(code.contains("title=\"&quot;a&quot; &lt; b &amp; c\""), "{code}");
    }

    #[test]
    fn every_format_has_the_layout_the_time_and_the_height() {
        let layouts = [
            (Shows::Timeline, "view=spacetime"),
            (Shows::Picture, "ui=diagram"),
            (Shows::FullView, "ui=full"),
        ];
        for (format, _) in FORMATS {
            for (shows, option) in layouts {
                for figure in [LINKED, WRITTEN] {
                    let figure =
                        Figure { shows, start: Some(Start::At(Time::from_ms(38))), ..figure };
                    let code = figure.code(format).replace('"', "");
                    for part in [option, "t=38", "height=500"] {
                        assert!(code.contains(part), "{part}: {code}");
                    }
                }
            }
        }
    }

    #[test]
    fn no_format_has_an_inline_style() {
        for (format, _) in FORMATS {
            for code in [LINKED, WRITTEN].map(|figure| figure.code(format)) {
                assert!(!code.contains("style="), "{code}");
            }
        }
    }

    #[test]
    fn every_format_has_the_key_and_escapes_it() {
        let code = |key, format| Figure { lookup: Some(key), ..WRITTEN }.code(format);
        for (format, plain, odd) in [
            (CodeFormat::Html, " lookup=\"user:7\"", " lookup=\"a &quot;b&quot;\""),
            (CodeFormat::Iframe, "&amp;lookup=user:7&amp;", "&amp;lookup=a%20%22b%22&amp;"),
            (CodeFormat::Markdown, "{lookup=user:7 ", "/sb/?lookup=a%20%22b%22#paxos?"),
        ] {
            assert!(code("user:7", format).contains(plain), "{}", code("user:7", format));
            assert!(code("a \"b\"", format).contains(odd), "{}", code("a \"b\"", format));
        }
    }

    #[test]
    fn only_a_frame_gets_a_height_that_was_not_measured() {
        for (format, _) in FORMATS {
            let code = Figure { height: None, ..LINKED }.code(format);
            assert_eq!(code.contains("height"), format == CodeFormat::Iframe, "{code}");
        }
    }

    #[test]
    fn formatted_html_gives_its_text_back_on_the_same_lines() {
        let html =
            "<split-brain\n  ><pre\n  class=\"a\">\nscenario paxos\n</pre\n></split-brain\n>";
        let text = String::from("\n\n\nscenario paxos\n");
        assert_eq!(classify("", html.as_bytes()), InputKind::Steps(text));
    }

    #[test]
    fn pasted_code_gives_its_text_back() {
        for format in [CodeFormat::Html, CodeFormat::Markdown] {
            let code = WRITTEN.code(format);
            let InputKind::Steps(text) = classify("", code.as_bytes()) else { panic!("{code}") };
            let steps = Vec::from_iter(text.lines().filter(|line| !line.is_empty()));
            assert_eq!(steps, ["scenario paxos", "note a < b"]);
        }
    }

    #[test]
    fn a_title_cannot_close_its_block() {
        assert_eq!(
            Figure { title: "```", ..LINKED }.code(CodeFormat::Markdown),
            "````splitbrain {height=500}\nhttps://x.org/sb/#paxos?n=5&seed=1\n```\n````"
        );
    }
}

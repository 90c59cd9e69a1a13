//! Splits a page of the documentation into sections of plain text, with the anchors that VitePress
//! gives them.

/// A summary ends with the first sentence that makes it this long.
const SUMMARY_BYTES_MIN: usize = 50;
/// The list of stories with which a section ends.
const STORY_LISTS: [&str; 2] = ["**Stories:**", "**讲解：**"];
/// The comment under a term of the glossary.
const FORMS: &str = "<!-- forms:";

#[derive(Debug, Default, PartialEq)]
pub struct Section {
    /// The number of `#` before the heading.
    pub level: usize,
    pub title: String,
    pub anchor: String,
    /// The text without markup, code blocks and checker output.
    pub text: String,
    /// The bytes of `text` that are the first paragraph or list.
    pub opening: std::ops::Range<usize>,
    /// The ids of the stories that the section lists.
    pub stories: Vec<String>,
    /// The runs other than stories that it links: address, text of the link, and its line.
    pub runs: Vec<[String; 3]>,
    /// The comma-separated forms of a glossary term that are linked, if not just its title.
    pub forms: Option<String>,
}

impl Section {
    /// The first sentences.
    pub fn summary(&self) -> &str {
        let opening = self.text[self.opening.clone()].trim();
        let ends = [". ", "? ", "。", "？"].iter().flat_map(|stop| opening.match_indices(stop));
        let end = ends.map(|(at, stop)| at + stop.len()).filter(|end| *end >= SUMMARY_BYTES_MIN);
        opening[..end.min().unwrap_or(opening.len())].trim_end()
    }
}

pub fn sections(markdown: &str) -> Vec<Section> {
    let mut sections: Vec<Section> = Vec::new();
    let mut in_code = false;
    for line in markdown.lines().map(str::trim) {
        in_code ^= line.starts_with("```");
        if in_code || line.starts_with("```") || line.starts_with("<p class=\"broken\"") {
            continue;
        }
        match (heading(line), sections.last_mut()) {
            (Some(section), _) => sections.push(section),
            (None, Some(section)) if STORY_LISTS.iter().any(|list| line.starts_with(list)) => {
                let links =
                    line.split("/#").skip(1).filter_map(|link| link.split([')', '?']).next());
                section.stories.extend(links.map(String::from));
            }
            (None, Some(section)) if line.starts_with(FORMS) => {
                section.forms = Some(line[FORMS.len()..].trim_end_matches("-->").trim().into());
            }
            (None, Some(section)) => {
                section.runs.extend(runs(line));
                section.text.push_str(&format!("{line}\n"));
            }
            (None, None) => {}
        }
    }
    sections.iter_mut().for_each(remove_markup);
    sections
}

fn runs(line: &str) -> Vec<[String; 3]> {
    let attribute = |name: &str| line.split_once(name)?.1.split('"').next();
    let links = line.split('[').filter_map(|link| {
        let (text, rest) = link.split_once("](../")?;
        Some((rest.trim_start_matches("../").strip_prefix('#')?.split(')').next()?, text))
    });
    let all = links.chain(attribute("<split-brain run=\"").zip(attribute(" label=\"")));
    let all = all.map(|(address, text)| [address.replace("&amp;", "&"), plain(text), plain(line)]);
    // A mark in a table is no title.
    let all = all.filter(|[_, text, _]| text.contains(char::is_alphanumeric));
    // A checksum and a trace hash alone leave a story as it is.
    let is_change = |pair: &str| !pair.starts_with("c=") && !pair.starts_with("e=");
    all.filter(|[address, ..]| address.split(['?', '&']).skip(1).any(is_change)).collect()
}

fn heading(line: &str) -> Option<Section> {
    let level = line.bytes().take_while(|byte| *byte == b'#').count();
    let rest = line[level..].strip_prefix(' ').filter(|_| level > 0)?;
    let (title, anchor) = rest.split_once(" {#").unwrap_or((rest, ""));
    let title = plain(title);
    let anchor = anchor.strip_suffix('}').map_or_else(|| slug(&title), String::from);
    Some(Section { level, title, anchor, ..Section::default() })
}

fn remove_markup(section: &mut Section) {
    for paragraph in std::mem::take(&mut section.text).split("\n\n") {
        let start = section.text.len();
        let paragraph = paragraph.trim_start().trim_start_matches("- ").replace("\n- ", "\n");
        section.text.push_str(&plain(&paragraph));
        if section.opening.is_empty() && !paragraph.starts_with(['|', '<']) {
            section.opening = start..section.text.len();
        }
        section.text.push(' ');
    }
}

/// The text on one line, without tags, link targets and emphasis. A time keeps its number.
fn plain(markdown: &str) -> String {
    let mut text = String::new();
    let (mut rest, mut in_code) = (markdown.trim(), false);
    while let Some(first) = rest.chars().next() {
        let after = |end: char| rest.split_once(end).map_or("", |(_, after)| after);
        let next = &rest[first.len_utf8()..];
        in_code ^= first == '`';
        rest = match first {
            '`' => next,
            '\n' if text.ends_with(|last: char| last >= '\u{3000}') => next,
            '\n' | '\t' | '|' => {
                text.push(' ');
                next
            }
            '<' if !in_code && next.starts_with(|tag: char| tag == '/' || tag.is_alphabetic()) => {
                if let Some(time) = next.strip_prefix("at ms=\"") {
                    text.extend(
                        time.chars().take_while(|digit| *digit != '"').chain(" ms".chars()),
                    );
                }
                after('>')
            }
            ']' if !in_code && next.starts_with('(') => after(')'),
            '{' if !in_code && next.starts_with("target=") => after('}'),
            '[' | ']' | '*' if !in_code => next,
            _ => {
                text.push(first);
                next
            }
        };
    }
    text
}

/// The anchor of a heading that names none. VitePress turns full-width signs into ASCII first.
fn slug(title: &str) -> String {
    let narrow = title.chars().map(|sign| match u32::from(sign) {
        code @ 0xFF01..=0xFF5E => char::from_u32(code - 0xFEE0).unwrap_or(sign),
        _ => sign,
    });
    let narrow = narrow.collect::<String>().to_lowercase();
    let is_gap = |sign: char| sign == ' ' || sign.is_ascii_punctuation() || "“”‘’".contains(sign);
    let slug = narrow.split(is_gap).filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-");
    if slug.starts_with(|first: char| first.is_ascii_digit()) { format!("_{slug}") } else { slug }
}

//! Writes an entry for each section of `docs/`, in the format of `src/entry.rs`, so that the search
//! always has the documentation that the page is built with, and the table of the glossary's terms.

mod glossary;
mod markdown;

use std::path::Path;
use std::{env, fs, io};

use markdown::{Section, sections};

const DOCS: &str = "../../docs";
/// The generated reference repeats the same words for every protocol. Only the headings of its
/// protocols are indexed.
const REFERENCE: &str = "models";
/// The home page is a table of contents.
const HOME: &str = "index";
const QUESTIONS: &str = "questions";
const GLOSSARY: &str = "glossary";

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed={DOCS}");
    let mut paths =
        fs::read_dir(DOCS)?.map(|file| Ok(file?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "md"));
    paths.sort();
    let (mut rows, mut terms) = (String::new(), String::new());
    for path in paths {
        let page = path.file_stem().unwrap_or_default().to_string_lossy();
        let en = sections(&fs::read_to_string(&path)?);
        let zh = fs::read_to_string(Path::new(DOCS).join(format!("zh/{page}.md")));
        let zh = sections(&zh.unwrap_or_default());
        if page != HOME {
            rows.push_str(&page_rows(&page, &en, &zh));
        }
        if page == GLOSSARY {
            rows.push_str(&glossary::search_rows(&en, &zh));
            terms = glossary::table(&en, &zh);
        }
    }
    let out = env::var_os("OUT_DIR").ok_or(io::Error::other("OUT_DIR is not set"))?;
    fs::write(Path::new(&out).join("glossary.txt"), terms)?;
    fs::write(Path::new(&out).join("docs.txt"), rows)
}

fn page_rows(page: &str, en: &[Section], zh: &[Section]) -> String {
    // Sections are paired by position. A page whose translation lags behind is listed in English.
    let zh = if zh.len() == en.len() { zh } else { en };
    let mut rows = String::new();
    for (one, one_zh) in en.iter().zip(zh) {
        let is_question = one.title.ends_with('?') && (page == QUESTIONS || one.level > 2);
        let kind = match one.level {
            3.. if page == REFERENCE => continue,
            2.. if page == GLOSSARY => continue,
            1 => "chapter",
            _ if is_question => "question",
            _ => "section",
        };
        let address = |section: &Section| match section.level {
            1 => page.to_string(),
            _ => format!("{page}#{}", section.anchor),
        };
        let (address, address_zh) = (address(one), address(one_zh));
        let text = format!("{} {}", one.text, one_zh.text);
        let columns = [
            kind,
            &address,
            &address,
            &address_zh,
            short_title(&en[0].title),
            short_title(&zh[0].title),
            &one.title,
            &one_zh.title,
            one.summary(),
            one_zh.summary(),
            &one.stories.join(" "),
            if page == REFERENCE { "" } else { &text },
        ];
        rows.push_str(&(columns.join("\t") + "\n"));
        for run @ [link, text, line] in &one.runs {
            let [_, text_zh, line_zh] = one_zh.runs.iter().find(|it| it[0] == *link).unwrap_or(run);
            let (title, title_zh) =
                (format!("{}: {text}", one.title), format!("{}：{text_zh}", one_zh.title));
            let (page, page_zh) = (short_title(&en[0].title), short_title(&zh[0].title));
            let columns = ["run", link, link, "", page, page_zh, &title, &title_zh, line, line_zh];
            rows.push_str(&(columns.join("\t") + "\n"));
        }
    }
    rows
}

/// A page's title without its subtitle.
fn short_title(title: &str) -> &str {
    title.split([':', '：', ',', '，']).next().unwrap_or(title)
}

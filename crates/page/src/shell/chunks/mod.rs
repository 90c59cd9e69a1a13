//! The chunks of the page: tables of functions in files that are fetched when they are first
//! needed. Views get those that have loaded in their context.
//!
//! A visitor first downloads only what shows one run. Protocols, editing, dialogs and the
//! tools are chunks (see `splitbrain_base::chunk`). `tools/build/split.mjs` cuts them out of the
//! WebAssembly file, and `tools/build/chunk-graph.mjs` derives which shared files each needs.
//!
//! After its first picture, a figure fetches `viewing`: its layout, links, narration and events for
//! the host page, and with it the protocol's words ([`fetch`]). It fetches `editing` only when
//! its reader points at it or focuses it, or a script edits it. A prefetch fails silently. If the
//! host no longer has a chunk, as after a deployment, `www/boot.js` reloads the page.

#[cfg(all(browser, not(test)))]
pub(crate) mod browser;
mod fetching;
pub mod tables;
pub mod wanted;

use splitbrain_base::chunk;
use splitbrain_base::chunk::{Chunk, File};
use splitbrain_catalog as catalog;
use splitbrain_catalog::own_scripts::MISTAKES;
use splitbrain_draw::figure::Drawings;
use splitbrain_draw::spacetime::WindowRequest;
use splitbrain_presentation::dyn_protocol::DynProtocol;
use splitbrain_presentation::playback::deferred::{Analysis, Deferred, Examination, Inspection};
use splitbrain_presentation::player::LocalizedText;
use splitbrain_scenario::encoding::{DecodedFile, decode};
use splitbrain_search::glossary::{anchor_of, definition, mentions};

use crate::features::comparison::{self, side_rows};
use crate::features::diagram::functions::{DiagramFunctions, Diagrams};
use crate::features::sharing::props::ShareProps;
use crate::features::sharing::{gif_encoder, import_export};
use crate::features::{
    self, dialogs, editor, edits, faults, figure, gallery, grid, lanes, logs, pictures, ring,
    search, selection, story,
};
use crate::shell::app::{details, full_page, modal, panels, stage, timeline_tab};
use crate::state::model::Place;

#[cfg(all(browser, not(test)))]
use crate::shell::browser::canvas::paint;
use crate::shell::chunks::tables::{
    Editing, Figure, FullPage, Grid, Lanes, Logs, Ring, Stripe, Text, Viewing,
};
use crate::shell::store::{tasks, visits};
use crate::shell::{host_events, input, keyboard};
use crate::state::model::Model;
use crate::state::sharing::StartGif;
use crate::tool::toolbox;
use crate::ui::context::RenderContext;
use crate::ui::context::{
    DrawGallery, DrawSide, EditingViews, EditorViews, FullPageViews, GridViews, LaneViews,
    LoadedViews, LogViews, RingViews, SearchViews, TextViews, ViewingViews,
};
use crate::ui::derived;
use crate::ui::glossary::{Define, Glossary};

type Css = &'static str;
type Decode = fn(&[u8]) -> DecodedFile<'_>;

/// Style sheets that come with a chunk, and not with the first download.
macro_rules! styles {
    ($($name:literal),*) => {
        concat!($(include_str!(concat!("../../../../../www/styles/", $name, ".css"))),*)
    };
}

chunk! {
    /// The reader of intact links, which is all that a shared run or a sandbox needs for its first
    /// picture.
    pub static LINKS: tables::OpenIntactLink = "links" of |model, payload| {
        features::sharing::arrival::open_intact(model, payload, DEFERRED)
    };

    /// The reader of all other links: packed or damaged ones, and those of scripts and tools.
    pub static ANY_LINK: tables::OpenLink = "any_link" of input::link;

    /// What a reader needs after the first picture: its link, narration, gliding marks, and events
    /// for the host page.
    pub static VIEWING: Viewing = "viewing" of Viewing {
        views: ViewingViews {
            gliding_messages: splitbrain_draw::cluster::gliding::messages,
            gliding_playhead: splitbrain_draw::spacetime::gliding::marks,
            gliding_handle: splitbrain_draw::scrubber::gliding_handle,
            figure: |context, contexts| figure::view::figure(context, contexts, loaded_drawings()),
            place_marks: splitbrain_stage::state::place_marks,
            changed_rules: edits::changed_rules::line,
        },
        styles: styles!("glide", "player", "figure", "prediction"),
        tasks: tasks::ALL,
        inspection: Inspection::ALL,
        analysis: Analysis::ALL,
        story: |model, msg| story::update::update(model, msg.clone()),
        play_story: story::update::play_back,
        play_figure: figure::update::play_back,
        link: current_link,
        key: keyboard::message_for,
        leaves_figure: keyboard::leaves_figure,
        check_provenance: features::playback::update::check_provenance,
        host_events: |last, model| host_events::since(last, model, loaded_drawings()),
    };

    /// Editing, import and export. A figure fetches it only when its reader edits.
    pub static EDITING: Editing = "editing" of Editing {
        views: EditingViews {
            cutting: splitbrain_draw::cluster::gesture::cutting,
            violation: story::violation_band::violation,
            about_violation: story::violation_band::beside_note,
            above_note: story::around_note::above,
            after_end: story::around_note::ended,
            lesson_acts: story::course::in_band,
            to_course: story::course::way_back_from_run,
            rule_switch: story::rule_switch::button,
            try_next: story::lesson::button,
            answer: story::answer_view::in_band,
            answer_band: story::answer_view::band,
            answer_buttons: story::answer_view::buttons,
            answer_lead: story::answer_view::above_stage,
            answer_rows: story::answer_rows::of_question,
            diagram_editing: splitbrain_draw::spacetime::editing::layer,
            title_menu: story::menu::menu,
            script_examples: editor::examples::links,
            kept_notice: features::drafts::earlier::notice,
            unsaved_warning: features::drafts::unsaved::warning,
            protocol_menu: story::menu::under_protocol,
            rival: comparison::rivals::button,
            explanation: features::panels::explanation::with_assumptions,
            dialog: |ui, model, derived, link, loaded| {
                modal::dialog(ui, model, derived, link, loaded, loaded_drawings())
            },
            share: |&RenderContext { ui, model, run, link, .. }| {
                let props = ShareProps::new(ui, model, run, link, loaded_drawings());
                features::sharing::dialog::panel(props)
            },
            search_dialog: modal::search,
            problem: features::notices::problem::problem_card,
            menu: panels::menu,
            challenge: story::challenge::challenge,
            details: details::tabs,
            log: panels::log,
            overview: features::overview::card,
            note_form: story::writing::forms::note_form,
            check_badge: features::panels::checks::badge,
            tools: stage::tools,
            notes: story::note_list::note_list,
            exercise_draft: features::drafts::list::exercise_button,
            glossary: Glossary { mentions, anchor_of },
        },
        styles: styles!(
            "course", "panels", "tools", "answer", "share", "writing", "explore", "foreign",
            "paper"
        ),
        explain: splitbrain_narration::story::explanation::EXPLAIN,
        open_link: input::link,
        open_text: input::text,
        open_file: input::file,
        open_files: input::files,
        refuse_file: input::unreadable,
        open_dialog: |model, msg| dialogs::open(model, msg.clone()),
        close_dialog: dialogs::close,
        due_message: features::sharing::preview::due_message,
        open_demo: gallery::demo::open,
        visits: tables::VisitFunctions {
            update: visits::update,
            follow: visits::follow,
            before_leaving: visits::before_leaving,
            is_work_at_risk: visits::is_work_at_risk,
        },
        drafts: |model, msg| features::drafts::update::update(model, msg, diagrams()),
        present: |model| {
            story::writing::update::after_draft(model, story::update::switch_presentation)
        },
        editor: |model, msg| editor::update::update(model, msg.clone()),
        edits: |model, msg| edits::update::update(model, msg.clone(), diagrams()),
        export: |model, msg| {
            let msg = msg.clone();
            import_export::update(model, msg, current_link, &GIF, loaded_drawings())
        },
        faults: |model, msg| faults::update::update(model, msg.clone()),
        grid: |model, msg| grid::update::update(model, msg.clone()),
        lanes: |model, msg| {
            lanes::update::update(model, msg.clone(), LANES.get().map(|it| it.next_break))
        },
        panels: |model, msg| {
            features::panels::update::update(model, msg.clone());
            Vec::new()
        },
        ring: |model, msg| ring::update::update(model, msg.clone()),
        selection: |model, msg| selection::update::update(model, msg.clone()),
        sides: |model, msg| comparison::update::update(model, msg.clone()),
        describe: selection::preview::describe,
        writing: |model, msg| story::writing::update::update(model, msg.clone()),
        refresh: derived::details::refresh,
        examination: Examination::ALL,
        chunk_needed_by: input::chunk_needed_by,
        lesson_chunk: catalog::lessons::lesson_chunk,
        run: input::run,
        scenario_file: host_events::scenario_file,
        fault: host_events::fault,
    };

    /// The page around the picture.
    pub static FULL_PAGE: FullPage = "full_page" of FullPage {
        views: FullPageViews {
            full: full_page::full,
            diagram_or_table: timeline_tab::diagram_or_table,
        },
        styles: styles!("pane", "sides"),
        inspection: Inspection::ALL,
        refresh: derived::panels::refresh,
        window: WindowRequest::answer,
    };

    /// The timeline on either axis, live and as a saved or printed figure.
    pub static FIGURE: Figure = "figure" of Figure {
        diagram: splitbrain_draw::figure::diagram::draw,
        styles: styles!("timeline"),
        timeline: pictures::timeline,
        refresh: derived::timeline::refresh,
        examination: Examination::ALL,
    };

    /// Mermaid diagrams.
    pub static MERMAID: tables::Mermaid = "mermaid" of tables::Mermaid {
        view: features::diagram::view::view,
        open_link: features::diagram::open::link,
        open_text: features::diagram::open::text,
        writing: DiagramFunctions {
            open: features::diagram::open::open,
            show: features::diagram::open::typed,
            outline: features::diagram::open::outline,
        },
    };

    /// The decoder of files that are not UTF-8. Its library brings the tables of all encodings.
    pub static DECODER: Decode = "decoder" of decode;

    /// The editor of text scenarios.
    pub static TEXT: Text = "text" of Text {
        views: TextViews {
            column: features::text_scenario::column::column,
            steps: features::text_scenario::column::steps_in_timeline,
        },
        styles: styles!("editor"),
        open: features::text_scenario::open::for_editing,
        load: features::text_scenario::open::for_reading,
        open_example: features::text_scenario::open::example,
        update: |model, msg| features::text_scenario::update::update(model, msg, diagrams()),
    };

    /// What judges and draws the operations of clients, of a run or of a tool.
    pub static LANES: Lanes = "lanes" of Lanes {
        views: LaneViews {
            verdicts: lanes::verdicts::verdicts,
            drawing: splitbrain_draw::lanes::DRAWING,
            has_rows: side_rows::are_shown,
            rows: side_rows::rows,
        },
        styles: styles!("lanes", "levels", "rows", "history"),
        figure: splitbrain_draw::lanes::layer_at,
        figure_rows: splitbrain_draw::figure::player::rows::draw,
        refresh: derived::lanes::refresh,
        next_break: lanes::next_break::next_break,
    };

    /// The grid of a large cluster, and the curve of how many of its nodes know.
    pub static GRID: Grid = "grid" of Grid {
        views: GridViews {
            bar: grid::views::bar,
            drawing: |context, picture| grid::views::drawing(context, picture, paint),
            curve: grid::views::curve,
        },
        figure: splitbrain_draw::grid::figure::DRAWINGS,
        styles: styles!("grid"),
        refresh: derived::grid::refresh,
    };

    /// The ring's controls and tables, which stand around its picture in the page.
    static RING_TOOLS: RingViews = "ring_tools" of RingViews {
        palette: ring::views::palette,
        bar: ring::views::bar,
        in_band: ring::views::in_band,
        slider: ring::vnodes::slider,
        load: ring::views::load,
        algorithms: ring::views::algorithms,
    };

    /// The table of replicated logs.
    pub static LOGS: Logs = "logs" of Logs {
        styles: styles!("logs"),
        views: LogViews {
            attempts: logs::attempts,
            buttons: logs::entries::buttons,
            to_latest: logs::entries::to_latest,
        },
        figure: splitbrain_draw::logs::at,
        refresh: derived::logs::refresh,
    };

    /// The front page.
    static START: (DrawSide, Css) = "start" of (gallery::start::start, styles!("start"));
    static GALLERY: (DrawGallery, Css) =
        "gallery" of (gallery::stories::stories, styles!("start", "gallery"));
    static GIF: StartGif = "gif" of gif_encoder::start;
    static DEFINITIONS: Define = "definitions" of definition;
    static SEARCH: SearchViews = "search" of SearchViews { results: search::results::results };
}

// These come in the file of the protocol that they show.
chunk! {
    pub static RING: Ring = "ring" beside(catalog::RING.file, "1") of Ring {
        drawing: ring::views::drawing,
        figure: splitbrain_draw::figure::with_ring::draw,
        shares: splitbrain_draw::ring::cells::at,
        styles: styles!("ring"),
        refresh: derived::ring::refresh,
    };

    pub static STRIPE: Stripe = "disks" beside(catalog::DISKS.file, "1") of Stripe {
        styles: styles!("stripe"),
        figure: splitbrain_draw::stripe::at,
        refresh: derived::stripe::refresh,
    };

    static EDITOR: (EditorViews, Css) = "editor" beside(MISTAKES.file, "1") of (EditorViews {
        column: editor::column::column,
        script: editor::column::script,
        stale: editor::column::stale,
        is_hidden: editor::lesson::is_hidden,
        toggle: editor::lesson::toggle,
        rules: editor::lesson::rules,
        curves: editor::curves::curves,
    }, styles!("editor"));
}

/// There is no canvas outside of a browser.
#[cfg(any(not(browser), test))]
fn paint(_: &yew::NodeRef, _: &splitbrain_draw::grid::Painting) {}

/// The methods of a story's player that come with the chunks that call them.
pub const DEFERRED: Deferred<DynProtocol> = Deferred {
    inspection: || {
        let of_page = FULL_PAGE.get().map(|chunk| &chunk.inspection);
        of_page.or_else(|| VIEWING.get().map(|chunk| &chunk.inspection))
    },
    analysis: || VIEWING.get().map(|chunk| &chunk.analysis),
    examination: || {
        let of_timeline = FIGURE.get().map(|chunk| &chunk.examination);
        of_timeline.or_else(|| EDITING.get().map(|chunk| &chunk.examination))
    },
};

/// Any other chunk that tells of a run is used only with one of these.
fn readers_of_words() -> Vec<&'static File> {
    let of_tools = toolbox::registered().map_or(&[][..], |toolbox| toolbox.readers_of_words);
    [&[VIEWING.file, FULL_PAGE.file, EDITING.file], of_tools].concat()
}

/// Loads a chunk's file, and calls `done` with whether that worked.
pub fn fetch(file: &'static File, done: impl FnOnce(bool) + 'static) {
    let files = fetching::with_words(file, &readers_of_words(), File::is_asked_for);
    splitbrain_base::chunk::fetch(files, Box::new(done));
}

/// The chunk's table, or the file to fetch.
pub fn loaded<T>(chunk: &Chunk<T>) -> Result<&'static T, &'static File> {
    chunk.get().ok_or(chunk.file)
}

/// Editing also needs the link and the narration.
pub fn editing() -> Result<&'static Editing, &'static File> {
    loaded(&VIEWING).and(loaded(&EDITING))
}

/// The payload of the link to what is open, or why no link can hold it.
pub fn current_link(model: &Model) -> Result<String, LocalizedText> {
    let of_tool = toolbox::shown(model).and_then(|tool| tool.link(model));
    of_tool.unwrap_or_else(|| match model.place {
        Place::Tool(tool) => Ok(tool.id.to_string()),
        _ => import_export::scenario_link(model),
    })
}

/// The chunk to load before a link can be run; `None` if all it needs is loaded.
pub fn chunk_needed_by(link: &str) -> Option<&'static File> {
    loaded(&EDITING).map_or_else(Some, |chunk| (chunk.chunk_needed_by)(link))
}

pub fn loaded_views() -> LoadedViews {
    LoadedViews {
        viewing: VIEWING.get().map(|chunk| &chunk.views),
        editing: editing().ok().map(|chunk| &chunk.views),
        full_page: FULL_PAGE.get().map(|chunk| &chunk.views),
        ring: RING.get().map(|chunk| chunk.drawing),
        ring_tools: RING_TOOLS.get(),
        grid: GRID.get().map(|chunk| &chunk.views),
        lanes: LANES.get().map(|chunk| &chunk.views),
        logs: LOGS.get().map(|chunk| &chunk.views),
        timeline: FIGURE.get().map(|chunk| chunk.timeline),
        diagram: MERMAID.get().map(|chunk| chunk.view),
        start: START.get().map(|(view, _)| view),
        gallery: GALLERY.get().map(|(view, _)| view),
        search: SEARCH.get(),
        definitions: DEFINITIONS.get(),
        text: TEXT.get().map(|chunk| &chunk.views),
        editor: EDITOR.get().map(|(views, _)| views),
    }
}

/// The drawings of figures whose chunks have loaded.
pub fn loaded_drawings() -> Drawings {
    Drawings {
        diagram: FIGURE.get().map(|chunk| chunk.diagram),
        ring: RING.get().map(|chunk| chunk.figure),
        lanes: LANES.get().map(|chunk| chunk.figure),
        grid: GRID.get().map(|chunk| chunk.figure),
        stripe: STRIPE.get().map(|chunk| chunk.figure),
        logs: LOGS.get().map(|chunk| chunk.figure),
        rows: LANES.get().map(|chunk| chunk.figure_rows),
        shares: RING.get().map(|chunk| chunk.shares),
    }
}

/// The style sheets of the chunks that have loaded, in the order of the cascade.
pub fn loaded_styles() -> [Option<Css>; 12] {
    [
        FULL_PAGE.get().map(|chunk| chunk.styles),
        RING.get().map(|chunk| chunk.styles),
        STRIPE.get().map(|chunk| chunk.styles),
        GRID.get().map(|chunk| chunk.styles),
        START.get().map(|(_, styles)| *styles),
        GALLERY.get().map(|(_, styles)| *styles),
        LOGS.get().map(|chunk| chunk.styles),
        EDITOR.get().map(|(_, styles)| *styles).or(TEXT.get().map(|chunk| chunk.styles)),
        EDITING.get().map(|chunk| chunk.styles),
        LANES.get().map(|chunk| chunk.styles),
        FIGURE.get().map(|chunk| chunk.styles),
        VIEWING.get().map(|chunk| chunk.styles),
    ]
}

pub fn diagrams() -> Diagrams {
    loaded(&MERMAID).map(|chunk| &chunk.writing)
}

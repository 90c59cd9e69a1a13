//! The chunks of the page: tables of functions in files that are fetched when they are first
//! needed. Only the store, the root of the page and the browser read them here; views get those
//! that have loaded in their context.

use splitbrain_base::chunk;
use splitbrain_base::chunk::File;
use splitbrain_catalog as catalog;
use splitbrain_catalog::own_scripts::MISTAKES;
use splitbrain_draw::spacetime::WindowRequest;
use splitbrain_presentation::diagram::content::Content;
use splitbrain_presentation::grid::has_grid;
use splitbrain_presentation::player::{LocalizedText, Picture, Player};
use splitbrain_presentation::search_job::{FullJobRequest, Report};
use splitbrain_scenario::comparison::SIDES_MAX;
use splitbrain_search::glossary::{anchor_of, mentions};

use crate::app::{self, panels, pictures};
use crate::code;
use crate::comparison::{side_rows, sides};
use crate::context::{
    DrawGallery, DrawPage, DrawPicture, DrawSide, EditingViews, EditorViews, ExperimentViews,
    FullPageViews, GridViews, ImportedTraceViews, LaneViews, LoadedViews, RingViews, SearchViews,
    StripeViews, ViewingViews,
};
use crate::deferred::VIEWING_FILE;
use crate::derived::{self, DerivedState};
use crate::editor::column;
use crate::edits::undo;
use crate::experiments;
use crate::experiments::route::EXPERIMENT_FILE;
use crate::explorer::engine::{self, Engine, ScenarioLinks};
use crate::figure::{self, LANES_FILE};
use crate::gallery;
use crate::glossary::Glossary;
use crate::grid;
use crate::grid::derived::GridState;
use crate::host_events::{self, HostEvent, HostSnapshot};
use crate::imported_history;
use crate::imported_trace::{self, Replay};
use crate::lanes;
use crate::lanes::derived::LaneState;
use crate::logs;
use crate::logs::derived::LogState;
use crate::model::{Dialog, Model, Place, Run};
use crate::msg::{Cmd, Msg};
use crate::notices::problem;
use crate::options::Layer;
use crate::ring;
use crate::ring::derived::RingState;
use crate::search;
use crate::sharing::import_export;
use crate::story::{self, challenge};
use crate::stripe;
use crate::update::editing;

chunk! {
    /// What a reader needs after the first picture: links, narration, and events for the host page.
    pub static VIEWING: ViewingFunctions = "viewing" beside(VIEWING_FILE, "3") of ViewingFunctions {
        views: ViewingViews {
            above_note: story::around_note::above,
            after_end: story::around_note::ended,
            title_menu: story::menu::menu,
            try_next: story::try_next::try_next,
            violation: story::violation_band::violation,
            explanation: crate::panels::explanation::explanation,
        },
        update_story: |model, msg| {
            code::route::set_pace(model, &msg);
            story::update::update(model, msg)
        },
        update_experiment: experiments::route::while_viewing,
        open_link: import_export::open_scenario_link,
        link: import_export::current_link,
        host_events: host_events::since,
        refresh: derived::details::refresh,
    };
    /// Editing, import and export. A figure fetches it only when its reader shows intent.
    pub static EDITING: EditingFunctions = "editing" of EditingFunctions {
        views: EditingViews {
            dialog: app::modal::dialog,
            search_dialog: app::modal::search,
            problem: problem::problem_card,
            menu: pictures::menu,
            challenge: challenge::challenge,
            costs: panels::costs,
            setup: panels::setup,
            writing: story::writing::forms::panel,
            note_form: story::writing::forms::note_form,
            written_notes: story::writing::forms::notes,
            check_badge: crate::panels::checks::badge,
            story_rules: story::rules::rules,
            undo: undo::buttons,
            inspector: panels::inspector,
            rules: panels::rules,
            notes: story::note_list::note_list,
            faults: panels::faults,
            branches: panels::branches,
            strip: pictures::strip,
            verdicts: crate::explorer::verdicts::below_script,
            glossary: Glossary { mentions, anchor_of },
        },
        update: editing::update,
        chunk_needed_by: import_export::chunk_needed_by,
        links: ScenarioLinks { read: import_export::scenario, write: import_export::link_to },
        run: import_export::run,
        scenario_file: host_events::scenario_file,
        fault: host_events::fault,
    };
    /// The page around the picture.
    pub static FULL_PAGE: FullPageFunctions =
        "around" beside(figure::AROUND_FILE, "1") of FullPageFunctions {
            views: FullPageViews {
                full: app::full_page::full,
                pictures: sides::pictures,
                diagram_or_table: app::lower_pane::diagram_or_table,
                switch: sides::switch,
                band: story::band::band,
            },
            refresh: derived::panels::refresh,
            window: WindowRequest::answer,
        };
    /// The search through every schedule, and how its requests and reports are written as text.
    pub static EXPLORE: Engine = "explore" of Engine {
        begin: engine::begin,
        write_request: FullJobRequest::text,
        read_request: FullJobRequest::parse,
        write_report: Report::text,
        read_report: Report::parse,
    };
    static IMPORTED_TRACE: ImportedTraceViews =
        "foreign" beside(imported_trace::open::FOREIGN_FILE, "1") of ImportedTraceViews {
            panel: imported_trace::panel::panel,
        };
    /// What clients of another system saw.
    static IMPORTED_HISTORY: DrawPage =
        "lanes" beside(LANES_FILE, "4") of imported_history::page::page;
    static EXPERIMENT_VIEWS: ExperimentViews =
        "experiment" beside(EXPERIMENT_FILE, "1") of ExperimentViews {
            page: experiments::page::page,
            way_back: experiments::way_back::way_back,
        };
    /// The front page.
    static START: DrawSide = "start" of gallery::start::start;
    static GALLERY: DrawGallery = "gallery" of gallery::stories::stories;
    /// The index of the search, and the list of its results.
    static SEARCH: SearchViews = "search" of SearchViews { results: search::results::results };
    /// The hash ring: its drawing and the panels that belong to it.
    pub static RING: RingFunctions = "ring" beside(catalog::RING.file, "1") of RingFunctions {
        views: RingViews {
            drawing: ring::views::drawing,
            palette: ring::views::palette,
            bar: ring::views::bar,
            legend: ring::views::legend,
            load: ring::views::load,
            comparison: ring::views::comparison,
        },
        refresh: ring::derived::refresh,
    };
}

chunk! {
    /// What clients saw: operations on their lanes, and the verdict on their answers. It is fetched
    /// when a client has asked for something that is judged, or a node is Byzantine.
    pub static LANES: LaneFunctions = "lanes" beside(LANES_FILE, "1") of LaneFunctions {
        views: LaneViews {
            verdicts: lanes::verdicts::verdicts,
            drawing: splitbrain_draw::lanes::DRAWING,
            byzantine: splitbrain_draw::cluster::byzantine::layer,
            has_rows: side_rows::are_shown,
            rows: side_rows::rows,
        },
        refresh: lanes::derived::refresh,
    };
}

chunk! {
    /// The grid of a large cluster, and the curve of how many of its nodes know.
    pub static GRID: GridFunctions = "grid" beside(figure::GRID_FILE, "1") of GridFunctions {
        views: GridViews {
            bar: grid::views::bar,
            drawing: grid::views::drawing,
            curve: grid::views::curve,
        },
        refresh: grid::derived::refresh,
    };
}

chunk! {
    /// The servers' logs, for protocols that replicate one.
    pub static LOGS: LogFunctions = "raft" beside(catalog::RAFT.file, "3") of LogFunctions {
        view: logs::logs,
        rows: logs::rows::rows,
        refresh: logs::derived::refresh,
    };
}

chunk! {
    /// The bits on disks. They come with the protocol that stores them.
    static STRIPE: StripeViews = "disks" beside(catalog::DISKS.file, "1") of StripeViews {
        card: stripe::card,
        height: stripe::height,
    };
}

chunk! {
    /// The editor, for protocols that are scripts.
    static EDITOR: EditorViews = "editor" beside(MISTAKES.file, "1") of EditorViews {
        column: column::column,
        script: column::script,
        stale: column::stale,
    };
}

/// The file of the chunk [`EDITING`], in which other functions come along.
pub static EDITING_FILE: &File = EDITING.file;

pub struct ViewingFunctions {
    pub views: ViewingViews,
    /// Applies messages that mean something else in a story; others come back.
    pub update_story: fn(&mut Model, Msg) -> Result<Vec<Cmd>, Msg>,
    /// Passes messages on to the chunk `experiment`; others come back.
    pub update_experiment: fn(&mut Model, Msg) -> Result<Vec<Cmd>, Msg>,
    /// The payload of the link to the present scenario.
    pub link: fn(&Model) -> Result<String, LocalizedText>,
    /// Opens a link to a scenario; other messages come back.
    pub open_link: fn(&mut Model, Msg) -> Result<Vec<Cmd>, Msg>,
    /// The events that scripts hear of since the last snapshot.
    pub host_events: fn(&mut HostSnapshot, &Model) -> Vec<HostEvent>,
    /// Adds costs and causes to what the panels show.
    pub refresh: fn(&mut DerivedState, &Model, &Run),
}

pub struct EditingFunctions {
    pub views: EditingViews,
    pub update: fn(&mut Model, Msg) -> Vec<Cmd>,
    /// The chunk to load before a link can be opened; `None` if it is loaded.
    pub chunk_needed_by: fn(&str) -> Option<&'static File>,
    pub links: ScenarioLinks,
    /// Plays all of a link's run without showing it.
    pub run: fn(&str) -> Result<Replay, String>,
    pub scenario_file: fn(&Model) -> Result<String, String>,
    pub fault: fn(&Model, &str) -> Result<Msg, String>,
}

pub struct FullPageFunctions {
    pub views: FullPageViews,
    /// Brings up to date what the panels show of a run.
    pub refresh: fn(&mut DerivedState, &Model, &Run) -> bool,
    /// The part of a run that the diagram asks for.
    pub window: fn(&WindowRequest, &dyn Player) -> Content,
}

pub struct RingFunctions {
    pub views: RingViews,
    pub refresh: fn(&mut RingState, &Model, &Run),
}

pub struct GridFunctions {
    pub views: GridViews,
    pub refresh: fn(&mut GridState, &Model, &Run, &Picture),
}

pub struct LaneFunctions {
    pub views: LaneViews,
    /// Judges the run again if it has gone on.
    pub refresh: fn(&mut LaneState, &Model, &Run),
}

pub struct LogFunctions {
    pub view: DrawSide,
    pub rows: DrawPicture,
    /// Brings the logs to the moment of the playhead.
    pub refresh: fn(&mut LogState, &Model, &Run),
}

/// The views of all chunks that have loaded by now.
pub fn loaded_views() -> LoadedViews {
    LoadedViews {
        viewing: VIEWING.get().map(|chunk| &chunk.views),
        // Its panels show the link and the narration.
        editing: VIEWING.get().and(EDITING.get()).map(|chunk| &chunk.views),
        full_page: FULL_PAGE.get().map(|chunk| &chunk.views),
        ring: RING.get().map(|chunk| &chunk.views),
        grid: GRID.get().map(|chunk| &chunk.views),
        lanes: LANES.get().map(|chunk| &chunk.views),
        logs: LOGS.get().map(|chunk| chunk.view),
        log_rows: LOGS.get().map(|chunk| chunk.rows),
        stripe: STRIPE.get(),
        imported_trace: IMPORTED_TRACE.get(),
        imported_history: IMPORTED_HISTORY.get(),
        experiments: EXPERIMENT_VIEWS.get(),
        code: code::route::CODE_VIEWS.get(),
        start: START.get(),
        gallery: GALLERY.get(),
        search: SEARCH.get(),
        editor: EDITOR.get(),
    }
}

/// Chunks that this page needs and that are not loaded. Empty after a failed download, so that it
/// is not retried at once. `has_intent` says that the reader has pointed at the page or focused it.
pub fn missing_chunks(model: &Model, has_intent: bool) -> Vec<&'static File> {
    if model.notices.failed_download.is_some() {
        return Vec::new();
    }
    // This dialog lists every protocol.
    let mut missing = match model.dialog {
        Some(Dialog::Compare) => catalog::all_absent(),
        _ => Vec::new(),
    };
    if model.place == Place::Start && !START.file.is_here() {
        missing.push(START.file);
    }
    if model.place == Place::Gallery && !GALLERY.file.is_here() {
        missing.push(GALLERY.file);
    }
    if model.search.is_open && !SEARCH.file.is_here() {
        missing.push(SEARCH.file);
    }
    if model.run().is_some() && needs_full_page(model) && !FULL_PAGE.file.is_here() {
        missing.push(FULL_PAGE.file);
    }
    let is_written = |run: &Run| run.is_script() && model.layer() == Layer::Full;
    if !EDITOR.file.is_here() && model.run().is_some_and(is_written) {
        missing.push(EDITOR.file);
    }
    if !GRID.file.is_here() && model.runs.iter().any(|run| has_grid(&run.cluster)) {
        missing.push(GRID.file);
    }
    let is_judged = |run: &Run| !run.player.borrow().lanes().is_empty() || run.has_byzantine();
    let needs_lanes = model.runs.len() > SIDES_MAX || model.runs.iter().any(is_judged);
    if !LANES.file.is_here() && needs_lanes {
        missing.push(LANES.file);
    }
    // The first run is shown before these are fetched.
    if model.is_open() || model.notices.problem.is_some() {
        let is_figure = model.layer() != Layer::Full;
        let edits = !is_figure || has_intent || model.notices.problem.is_some();
        let wanted = [Some(VIEWING.file), edits.then_some(EDITING.file)].into_iter().flatten();
        missing.extend(wanted.filter(|file| !file.is_here()));
    }
    missing
}

/// Whether the page shows more than one picture, or may save a picture of the diagram.
fn needs_full_page(model: &Model) -> bool {
    model.layer() == Layer::Full
        || model.runs.len() > 1
        || panels::shows_no_picture(model)
        || !model.story.is_original && model.run().is_some_and(|run| run.scenario.story.tells())
        || model.is_users_run()
        || model.dialog == Some(Dialog::Share)
}

/// The chunk to load before a link can be opened; `None` if all it needs is loaded.
pub fn chunk_needed_by(link: &str) -> Option<&'static File> {
    EDITING.get().map_or(Some(EDITING.file), |chunk| (chunk.chunk_needed_by)(link))
}

//! The parts of the chunks that call the browser.

use std::rc::{Rc, Weak};

use splitbrain_base::chunk;
use web_sys::DedicatedWorkerGlobalScope;

use crate::shell::browser::lazy_commands::{self, LazyCommands};
use crate::shell::browser::viewing_commands::{self, ViewingCommands};
use crate::shell::browser::{code, experiment_pool, experiment_worker, worker};
use crate::shell::chunks::{CODE, EDITING, EXPERIMENT, EXPLORE, VIEWING};
use crate::shell::store::Store;
use crate::state::msg::Opaque;

type Serve = fn(DedicatedWorkerGlobalScope);

chunk! {
    pub static VIEWING_COMMANDS: ViewingCommands =
        "viewing" beside(VIEWING.file, "1") of viewing_commands::ALL;
    pub static LAZY_COMMANDS: LazyCommands =
        "editing" beside(EDITING.file, "1") of lazy_commands::ALL;
    pub static RUN_CODE: fn(&Rc<Store>, &Opaque) = "code" beside(CODE.file, "1") of code::run;
    pub static SERVE_SEARCH: Serve = "explore" beside(EXPLORE.file, "1") of worker::listen;
    pub static SERVE_EXPERIMENT: Serve =
        "experiment" beside(EXPERIMENT.file, "1") of experiment_worker::serve;
    pub static RUN_EXPERIMENT: fn(Weak<Store>) =
        "experiment" beside(EXPERIMENT.file, "2") of experiment_pool::run_experiment;
}

//! Runs nodes as ordinary processes, and steps the simulation by the wall clock.

mod directory;
#[cfg_attr(unix, path = "family_unix.rs")]
#[cfg_attr(windows, path = "family_windows.rs")]
mod family;
mod node;
mod supervisor;

use std::cell::OnceCell;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::rc::Rc;
use std::sync::mpsc::{self, Receiver, Sender};
use std::time::{Duration, Instant};

use splitbrain_maelstrom::{Launch, Launcher, Nemesis, Plan, Reactor, Report};
use tempfile::TempDir;

pub use self::directory::Directory;
use self::node::{Node, NotStarted};
pub use self::supervisor::{SUPERVISE, supervise};
use crate::invocation::Invocation;
use crate::log::LoggedSession;
use crate::recording::Wake;

/// How far the simulation may be behind the wall clock.
const LAG_MAX: Duration = Duration::from_millis(100);

pub(crate) fn check_nemeses(nemeses: &[Nemesis]) -> Result<(), String> {
    let is_refused =
        |it: &&Nemesis| **it == Nemesis::Clock || (**it == Nemesis::Pause && !family::CAN_PAUSE);
    nemeses.iter().find(is_refused).map_or(Ok(()), |nemesis| {
        Err(format!("the fault {nemesis} can't be applied to processes; it needs a WASI module"))
    })
}

pub(crate) fn check_faults(plan: &Plan) -> Result<(), String> {
    let nemeses = plan.faults.iter().map(|fault| fault.kind.nemesis());
    let nemeses = nemeses.chain(plan.aimed.iter().map(|fault| fault.nemesis()));
    check_nemeses(&nemeses.collect::<Vec<_>>())
}

/// The processes of one run.
pub struct Processes {
    supervisor: PathBuf,
    executable: PathBuf,
    invocation: Invocation,
    /// Has each node's temporary directory, which is its disk.
    disks: TempDir,
    /// The working directory, unless it is the current one.
    mirror: Option<PathBuf>,
    /// Carries the numbers of nodes that have printed something.
    ready: (Sender<u16>, Receiver<u16>),
    /// Why a node could not be started.
    error: Rc<OnceCell<String>>,
}

impl Processes {
    pub fn new(
        executable: &Path,
        invocation: &Invocation,
        mirrored: Option<&Directory>,
    ) -> Result<Processes, String> {
        let supervisor = std::env::current_exe();
        let not_created = |error| format!("cannot create a temporary directory: {error}");
        let disks = TempDir::with_prefix("splitbrain-").map_err(not_created)?;
        let mirror = mirrored.map(|it| it.mirror(&disks.path().join("mirror"))).transpose();
        Ok(Processes {
            supervisor: supervisor.map_err(|error| format!("cannot find splitbrain: {error}"))?,
            executable: executable.into(),
            invocation: invocation.clone(),
            disks,
            mirror: mirror.map_err(not_created)?,
            ready: mpsc::channel(),
            error: Rc::default(),
        })
    }

    /// Runs a session whose nodes this launches. Also returns when their output was collected.
    pub fn run(&self, mut logged: LoggedSession) -> Result<(Report, Vec<Wake>), String> {
        let mut start = Instant::now();
        let mut wakes = Vec::new();
        while let Some(next_us) = logged.session.next_time_us() {
            let next = Duration::from_micros(next_us);
            let first = self.ready.1.recv_timeout(next.saturating_sub(start.elapsed())).ok();
            let elapsed = start.elapsed();
            // Catching up after a stall would shorten the nodes' time to answer and to recover.
            start += elapsed.saturating_sub(next + LAG_MAX);
            let now_us = u64::try_from(elapsed.min(next).as_micros()).unwrap_or(next_us);
            for node in first.into_iter().chain(self.ready.1.try_iter()) {
                wakes.push(Wake(node, logged.session.wake(node, now_us)));
            }
            logged.advance_to(now_us);
        }
        match self.error.get() {
            Some(error) => Err(format!("{} could not be started: {error}", self.invocation.path)),
            None => Ok((logged.finish(), wakes)),
        }
    }
}

impl Launcher for Processes {
    fn launch(&self, launch: &Launch) -> Box<dyn Reactor> {
        let mut command = Command::new(&self.supervisor);
        command.arg(SUPERVISE).arg(&self.executable).args(&self.invocation.args);
        let disk = self.disks.path().join(format!("n{}-{}", launch.node, launch.disks_lost));
        command.envs(["TMPDIR", "TMP", "TEMP"].map(|name| (name, &disk)));
        if let Some(mirror) = &self.mirror {
            command.current_dir(mirror).env("PWD", mirror);
        }
        command.envs(self.invocation.env.iter().cloned());
        family::detach(&mut command);
        let start =
            |()| Node::start(command, launch.node, self.ready.0.clone(), self.error.clone());
        match std::fs::create_dir_all(&disk).and_then(start) {
            Ok(node) => Box::new(node),
            Err(error) => {
                self.error.get_or_init(|| error.to_string());
                Box::new(NotStarted)
            }
        }
    }
}

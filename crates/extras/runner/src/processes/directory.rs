//! The working directory of processes. A mirror of it has links to the same files, so relative
//! paths work in it, but what a run creates there can't reach the next one.

use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::time::SystemTime;
use std::{fs, io};

/// A subdirectory is linked as a whole if it has too many entries, or once the tree has.
const SUBDIRECTORY_ENTRIES_MAX: usize = 100;
const TREE_ENTRIES_MAX: usize = 2_000;

/// The current directory as it was before a test. All paths are absolute.
pub struct Directory {
    path: PathBuf,
    /// The directories that a mirror has of its own.
    #[cfg_attr(windows, expect(dead_code))]
    folders: Vec<PathBuf>,
    /// The other entries, with the time of the last change of each file that has data.
    leaves: Vec<(PathBuf, Option<SystemTime>)>,
}

impl Directory {
    /// Returns `None` if the current directory can't be listed.
    pub fn read() -> Option<Directory> {
        let path = std::env::current_dir().ok()?;
        let mut waiting: VecDeque<PathBuf> = entries(&path)?.collect();
        let (mut folders, mut leaves) = (vec![path.clone()], Vec::new());
        while let Some(entry) = waiting.pop_front() {
            let has_room = folders.len() + leaves.len() + waiting.len() < TREE_ENTRIES_MAX;
            if has_room && let Some(children) = entries_to_mirror(&entry) {
                waiting.extend(children);
                folders.push(entry);
            } else {
                let time = data_changed_at(&entry);
                leaves.push((entry, time));
            }
        }
        Some(Directory { path, folders, leaves })
    }

    /// Builds a mirror below `root`, and returns its path.
    #[cfg(unix)]
    pub(crate) fn mirror(&self, root: &Path) -> io::Result<PathBuf> {
        let image = |path: &Path| root.join(path.iter().skip(1).collect::<PathBuf>());
        self.folders.iter().try_for_each(|folder| fs::create_dir_all(image(folder)))?;
        // For paths that begin with `..`.
        let above = self.path.ancestors().skip(1).filter_map(entries).flatten();
        let beside = above.filter(|entry| !self.path.starts_with(entry));
        for entry in self.leaves.iter().map(|(entry, _)| entry.clone()).chain(beside) {
            std::os::unix::fs::symlink(&entry, image(&entry))?;
        }
        Ok(image(&self.path))
    }

    /// Links need a privilege on Windows, so all runs share the directory itself.
    #[cfg(windows)]
    pub(crate) fn mirror(&self, _: &Path) -> io::Result<PathBuf> {
        Ok(self.path.clone())
    }

    /// Returns a file that had data before the test, and has changed since.
    pub fn reused_file(&self) -> Option<&Path> {
        let mut files = self.leaves.iter().filter(|(_, time)| time.is_some());
        let (file, _) = files.find(|(file, time)| data_changed_at(file) != *time)?;
        file.strip_prefix(&self.path).ok()
    }
}

fn entries(folder: &Path) -> Option<impl Iterator<Item = PathBuf> + use<>> {
    Some(fs::read_dir(folder).ok()?.flatten().map(|entry| entry.path()))
}

/// Hidden directories belong to tools, some of which refuse links in them, as Git does.
fn entries_to_mirror(entry: &Path) -> Option<Vec<PathBuf>> {
    if entry.is_symlink() || entry.file_name()?.as_encoded_bytes().starts_with(b".") {
        return None;
    }
    let children: Vec<PathBuf> = entries(entry)?.take(SUBDIRECTORY_ENTRIES_MAX + 1).collect();
    (children.len() <= SUBDIRECTORY_ENTRIES_MAX).then_some(children)
}

fn data_changed_at(file: &Path) -> Option<SystemTime> {
    file.metadata().ok().filter(|it| it.is_file() && it.len() > 0)?.modified().ok()
}

//! The crates as dependencies of another project: they work, and they bring no web framework.
//! Among themselves, they keep to their layers.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;
use splitbrain_testkit::repo_path;
use tempfile::TempDir;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");
const CRATES: [&str; 4] =
    ["splitbrain-sim", "splitbrain-explorer", "splitbrain-judge", "splitbrain-placement"];

const EXPECTED: &str = "\
idempotent=true: Exhausted
idempotent=false: Exhausted
  Shop is asked pay
  duplicate charge Shop→Bank
  deliver charge Shop→Bank
  deliver charge Shop→Bank
Linearizable: operation 2
MonotonicReads: operation 2
ReadYourWrites: Holds
abc: position 0x98500190, node 1
abc: node 0 by modulo
";

#[test]
fn cargo_install_finds_exactly_one_binary() {
    let package = root_package();
    let targets = package["targets"].as_array().expect("a list");
    let binaries = targets.iter().filter(|target| target["kind"][0] == "bin");
    assert_eq!(binaries.map(|target| &target["name"]).collect::<Vec<_>>(), ["splitbrain"]);
}

/// A package in the system's temporary folder, where no workspace or configuration of ours applies.
struct Project(TempDir);

impl Project {
    fn new() -> Project {
        let folder = TempDir::new().expect("a temporary folder");
        fs::create_dir(folder.path().join("src")).expect("created");
        let program = include_str!("../library/program.rs");
        fs::write(folder.path().join("src/main.rs"), program).expect("written");
        Project(folder)
    }

    fn depend_on(&self, crates: &[&str], source: &str) {
        let dependencies: String = crates.iter().map(|it| format!("{it} = {source}\n")).collect();
        let manifest = format!(
            "[package]\nname = \"outside\"\nedition = \"2024\"\n\
             [workspace]\n\
             [profile.dev]\ndebug = false\n\
             [dependencies]\n{dependencies}"
        );
        fs::write(self.0.path().join("Cargo.toml"), manifest).expect("written");
    }
}

/// Commits the working tree to a repository of its own and returns that as a dependency's source.
/// Unlike the checkout's history, this has uncommitted changes and exists in a source archive.
fn snapshot(repository: &Path) -> String {
    let git = || {
        let mut git = Command::new("git");
        // A Git hook that runs the tests points these variables at the checkout's repository.
        for name in ["GIT_INDEX_FILE", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY"] {
            git.env_remove(name);
        }
        // The same files give the same commit, which Cargo need not compile again.
        for role in ["AUTHOR", "COMMITTER"] {
            git.env(format!("GIT_{role}_NAME"), "test")
                .env(format!("GIT_{role}_EMAIL"), "test@example.org")
                .env(format!("GIT_{role}_DATE"), "2000-01-01T00:00:00Z");
        }
        git.current_dir(ROOT).env("GIT_DIR", repository);
        git
    };
    fs::create_dir_all(repository).expect("a folder for the repository");
    stdout(git().args(["init", "--bare"]));
    stdout(git().args(["--work-tree", ROOT, "add", "--all"]));
    let tree = stdout(git().arg("write-tree"));
    let commit = stdout(git().args(["commit-tree", "--no-gpg-sign", "-m", "test", tree.trim()]));
    stdout(git().args(["update-ref", "HEAD", commit.trim()]));
    let path = repository.to_string_lossy().replace('\\', "/");
    format!(r#"{{ git = "file:///{}", rev = "{}" }}"#, path.trim_start_matches('/'), commit.trim())
}

/// Returns the names of all packages that a build compiles.
fn dependency_tree(folder: &Path, arguments: &[&str]) -> BTreeSet<String> {
    let tree = ["tree", "--offline", "--edges", "normal,build", "--prefix", "none"];
    let lines = stdout(cargo(folder).args(tree).args(arguments));
    lines.lines().filter_map(|line| line.split(' ').next()).map(String::from).collect()
}

fn assert_no_web_framework(packages: &BTreeSet<String>) {
    for name in ["yew", "web-sys", "wasm-bindgen", "tokio"] {
        assert!(!packages.contains(name), "{name} is among {packages:?}");
    }
}

/// The workspace's packages, as their manifests declare them.
fn packages() -> Vec<Value> {
    let arguments = ["metadata", "--offline", "--no-deps", "--format-version", "1"];
    let metadata = stdout(cargo(Path::new(ROOT)).args(arguments));
    let metadata: Value = serde_json::from_str(&metadata).expect("JSON");
    metadata["packages"].as_array().expect("a list").clone()
}

fn root_package() -> Value {
    let mut packages = packages().into_iter();
    packages.find(|package| package["name"] == "splitbrain").expect("the root package")
}

fn cargo(folder: &Path) -> Command {
    let mut cargo = Command::new(env!("CARGO"));
    // An outside project has the default profile, whichever these tests are built with.
    cargo.current_dir(folder).env_remove("CARGO_PROFILE_DEV_OPT_LEVEL");
    cargo
}

fn stdout(command: &mut Command) -> String {
    let output = command.output().unwrap_or_else(|error| panic!("{command:?}: {error}"));
    assert!(output.status.success(), "{command:?}\n{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

/// Nor may the visualizer reach an extra through a program or a test kit.
#[test]
fn the_visualizer_depends_on_no_extra() {
    let is_above_visualizer = |folder: &Path| {
        let above = ["crates/extras", "crates/web", "crates/testing"];
        folder == Path::new(ROOT) || above.iter().any(|it| folder.starts_with(repo_path(it)))
    };

    let mut checked = Vec::new();
    for package in packages() {
        let manifest = Path::new(package["manifest_path"].as_str().expect("a path"));
        if is_above_visualizer(manifest.parent().expect("a folder")) {
            continue;
        }
        for dependency in package["dependencies"].as_array().expect("a list") {
            let is_above =
                dependency["path"].as_str().map(Path::new).is_some_and(is_above_visualizer);
            let (name, used) = (&package["name"], &dependency["name"]);
            assert!(dependency["kind"] == "dev" || !is_above, "{name} depends on {used}");
        }
        checked.push(package["name"].clone());
    }
    for name in ["splitbrain-page", "splitbrain-render"] {
        assert!(checked.contains(&name.into()), "{checked:?}");
    }
}

mod thorough {
    use super::*;

    #[test]
    fn a_project_outside_the_checkout_uses_the_crates_from_a_git_url() {
        // Both folders outlive the test, so that the next run compiles only what has changed.
        let cache = Path::new(env!("CARGO_TARGET_TMPDIR")).join("library");
        let source = snapshot(&cache.join("snapshot.git"));
        let project = Project::new();

        // Offline, Cargo does not clone even a local URL. The judge needs no registry, so fetching it
        // alone clones the repository without the network.
        project.depend_on(&["splitbrain-judge"], &source);
        stdout(cargo(project.0.path()).arg("fetch"));

        // The workspace's lock file names the versions that are already downloaded.
        project.depend_on(&CRATES, &source);
        fs::copy(Path::new(ROOT).join("Cargo.lock"), project.0.path().join("Cargo.lock"))
            .expect("copied");
        let mut run = cargo(project.0.path());
        run.args(["run", "--offline", "--target-dir"]).arg(cache.join("target"));
        assert_eq!(stdout(&mut run), EXPECTED);

        let packages = dependency_tree(project.0.path(), &[]);
        let ours =
            packages.iter().map(String::as_str).filter(|name| name.starts_with("splitbrain"));
        assert_eq!(ours.collect::<BTreeSet<_>>(), BTreeSet::from(CRATES));
        assert_no_web_framework(&packages);
    }

    #[test]
    fn the_facade_without_default_features_has_no_yew() {
        let arguments = ["--locked", "--package", "splitbrain", "--no-default-features"];
        let packages = dependency_tree(Path::new(ROOT), &arguments);
        assert!(CRATES.iter().all(|name| packages.contains(*name)), "{packages:?}");
        assert_no_web_framework(&packages);
    }

    #[test]
    fn the_root_package_does_not_depend_on_the_page() {
        let packages = dependency_tree(Path::new(ROOT), &["--locked", "--package", "splitbrain"]);
        assert!(packages.contains("splitbrain-draw"), "{packages:?}");
        assert!(!packages.contains("splitbrain-page"), "{packages:?}");
        // The manifest also has what other features and platforms would add.
        let package = root_package();
        let declared = package["dependencies"].as_array().expect("a list");
        assert!(declared.iter().all(|dependency| dependency["name"] != "splitbrain-page"));
    }
}

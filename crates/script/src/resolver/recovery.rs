//! Error recovery: after an error the resolver goes on with the next statement or declaration, and
//! keeps quiet about names whose declarations it has lost.

use crate::Compute;
use crate::error::{Complaint, ScriptError};
use crate::resolver::Resolver;
use crate::tree::{Declaration, Name, Statement, StatementKind};

/// The resolver gives up after this many errors, since each may search for a similar name.
pub const RECOVERIES_MAX: usize = 100;

/// The errors that the resolver has recovered from.
pub struct Recovery<'a> {
    errors: Vec<ScriptError>,
    /// Names that a part of the script with an error may declare.
    lost: Vec<&'a str>,
    count: usize,
}

/// Returns all errors in the declarations, except those about the names `lost`.
pub fn resolve_all<'a>(
    text: &str,
    declarations: &[Declaration<'a>],
    compute: Compute,
    lost: Vec<&'a str>,
) -> Vec<ScriptError> {
    let mut resolver = Resolver::<ScriptError>::new(text, compute);
    resolver.recovery = Some(Recovery { errors: Vec::new(), lost, count: 0 });
    // It fails only after `RECOVERIES_MAX` errors.
    let _ = resolver.attempt(|resolver| resolver.run(declarations));
    resolver.recovery.map_or_default(|recovery| recovery.errors)
}

impl<'a, E: Complaint> Resolver<'a, E> {
    /// Resolves something and returns whether that worked. An error is returned only if the
    /// resolver does not recover.
    pub(super) fn attempt(
        &mut self,
        resolve: impl FnOnce(&mut Self) -> Result<(), E>,
    ) -> Result<bool, E> {
        let Err(error) = resolve(self) else { return Ok(true) };
        let (Some(words), Some(recovery)) = (error.words(), &mut self.recovery) else {
            return Err(error);
        };
        recovery.count += 1;
        if recovery.count > RECOVERIES_MAX {
            return Err(error);
        }
        if !recovery.lost.contains(&words.range.of(&self.program.text)) {
            recovery.errors.push(words.clone());
        }
        Ok(false)
    }

    /// Notes that the declaration of a name had an error.
    pub(super) fn lose(&mut self, name: Name<'a>) {
        if let Some(recovery) = &mut self.recovery {
            recovery.lost.push(name.text);
        }
    }

    /// Whether the declaration of one of these names may have been lost.
    pub(super) fn may_lack(&self, names: &[&str]) -> bool {
        let lost = self.recovery.as_ref().map_or(&[][..], |recovery| &recovery.lost);
        names.iter().any(|name| lost.contains(name))
    }

    /// Whether a part with an error may have written this name as the key of a map.
    pub(super) fn may_be_key(&self, name: &str) -> bool {
        let has_errors = self.recovery.as_ref().is_some_and(|all| !all.errors.is_empty());
        let is_written = |key: String| self.program.text.contains(&key);
        has_errors && (is_written(format!("{name}:")) || is_written(format!(".{name} = ")))
    }

    /// Takes what it can from a statement with an error: the names that it declares, and the errors
    /// in its blocks.
    pub(super) fn salvage(&mut self, statement: &Statement<'a>, may_choose: bool) {
        if !E::HAS_WORDS {
            return;
        }
        // Errors in the blocks are recorded as they are found.
        match &statement.kind {
            StatementKind::Let(bindings) => {
                for binding in bindings {
                    let _ = self.declare_local(binding.name);
                }
            }
            StatementKind::If { then, otherwise, .. } => {
                let _ = (self.statements(then, may_choose), self.statements(otherwise, may_choose));
            }
            StatementKind::For { item, body, .. } => {
                let known = self.locals.len();
                let _ = (self.declare_local(*item), self.statements(body, false));
                self.locals.truncate(known);
            }
            _ => {}
        }
    }
}

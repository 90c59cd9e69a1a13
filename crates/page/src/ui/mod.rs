//! What all views share: their context, controls, texts, and data derived from the model.

pub(crate) mod context;
pub(crate) mod controls;
pub(crate) mod derived;
pub(crate) mod glossary;
pub(crate) mod input_method;
pub(crate) mod platform;
pub mod strings;

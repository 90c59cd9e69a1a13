//! What all views share: their context, controls, texts, and data derived from the model.

pub mod context;
pub mod controls;
pub mod derived;
pub(crate) mod glossary;
pub(crate) mod input_method;
pub mod platform;
pub mod strings;

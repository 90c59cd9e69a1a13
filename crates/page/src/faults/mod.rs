//! The faults and client requests of a scenario: their list, and the forms that change them.

pub mod draft;
pub mod fault_form;
pub mod fault_sentence;
pub mod panel;
pub mod request_form;
pub mod request_sentence;
pub mod strings;

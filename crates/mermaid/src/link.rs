//! Links to diagrams: `5.LENGTH.BODY.CHECKSUM`, which is their text, packed like a scenario.

use splitbrain_scenario::address::{payload_of, without_appended};
use splitbrain_scenario::link::error::LinkError;
use splitbrain_scenario::link::{EncodeError, PAYLOAD_BYTES_MAX, compressed};

/// Whether a text holds a link to a diagram, even a damaged one.
pub fn is_link(text: &str) -> bool {
    compressed::is_version(&payload_of(text), compressed::DIAGRAM)
}

/// Returns the payload of the link to a text, even if that has errors.
pub fn encode(text: &str) -> Result<String, EncodeError> {
    let payload = pack(text)?;
    if payload.len() > PAYLOAD_BYTES_MAX {
        return Err(EncodeError::TooLong { bytes: payload.len() });
    }
    Ok(payload)
}

/// Returns the payload for a picture or a figure. Nobody has to copy it, so it holds any diagram
/// that can be drawn.
pub fn pack(text: &str) -> Result<String, EncodeError> {
    if text.len() > compressed::UNPACKED_BYTES_MAX {
        return Err(EncodeError::TooLong { bytes: text.len() });
    }
    Ok(compressed::pack_as(compressed::DIAGRAM, text))
}

/// Returns the text in a payload, in an address, or in a text with one of them.
pub fn decode(link: &str) -> Result<String, LinkError> {
    compressed::unpack_as(compressed::DIAGRAM, without_appended(&payload_of(link)))
}

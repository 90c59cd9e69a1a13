//! What a script tells about itself beyond [`ProtocolView`](crate::protocol_view::ProtocolView).

pub(crate) mod marks;
pub(crate) mod requests;
pub(crate) mod view;

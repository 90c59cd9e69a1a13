//! What only Splitbrain's own programs need. It may change in any release.

pub use crate::node_list::servers::{Server, read_servers};
pub use crate::node_list::state::{inactive_state, is_inactive};
pub use crate::node_list::syntax::{
    HOST_COLUMNS, PORT_COLUMNS, RACK_COLUMNS, WEIGHT_COLUMNS, with_ascii_signs,
};
pub use crate::router::{Router, Routing};

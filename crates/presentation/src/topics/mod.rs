//! What only some protocols have: replicated logs, a hash ring, a stripe of disks, and costs.

pub mod costs;
pub mod durability;
pub mod logs;
pub mod replication_scheme;
pub mod ring_data;
pub mod ring_report;
pub mod stripe;
pub mod unavailable_keys;

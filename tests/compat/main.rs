//! What earlier releases have written still means the same.

mod property_ids;

//! What a `protocol.toml` says beyond texts. The released `ClusterInfo` has no fields for it.

pub struct Facts {
    /// The ids of the protocol's properties. Each begins with its property's name.
    pub property_ids: &'static [&'static str],
    /// Whether the text of its first property says which value was chosen.
    pub chooses_one_value: bool,
}

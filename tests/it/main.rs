//! The native integration tests, one binary: one link step instead of many.

mod cli {
    mod check;
    mod check_links;
    pub mod commands;
    mod explore;
    mod judge;
    mod place;
    mod scripts;
}

mod docs {
    pub mod pages;
    mod reference;
    mod stories;
    mod verdicts;
}

mod explorer {
    mod eventually;
    mod jobs;
    mod mutants;
    mod protocol_search;
    mod published_models;
    mod random_protocols;
    mod reference_specs;
    mod running_clocks;
    pub mod searches;
}

mod judge {
    mod by_hand;
    mod definitions;
    mod files;
    mod generated;
    mod imported;
    mod imported_view;
    mod numbers;
    mod objects;
    mod published;
    mod recorded;
    mod transactions;
}

mod kernel {
    mod edits;
    pub mod every_protocol;
    mod simulation;
}

mod page {
    mod drawings;
    mod export;
    mod figure;
    mod gallery_index;
    mod history;
    mod logs;
    mod players;
    mod ring_drawings;
    mod side_rows;
}

mod placement {
    mod algorithms;
    mod ring;
    mod theory;
    mod vectors;
}

mod protocols {
    mod catalog;
    mod chain_replication;
    mod dynamo;
    mod fault_schedules;
    mod golden;
    mod hash_ring;
    mod lock;
    mod log_clients;
    mod outside_clients;
    mod paxos;
    mod paxos_commit;
    mod paxos_untimed;
    mod primary_backup;
    mod promised_schedules;
    mod promises;
    mod published_numbers;
    mod raft;
    mod raft_clusters;
    mod raft_etcd;
    mod raft_leases;
    mod raft_members;
    mod raft_quiz;
    mod raft_situations;
    mod raft_steps;
    mod raft_toydb;
    mod replicated_logs;
    mod three_phase;
    pub mod two_phase;
    mod two_phase_cost;
    mod two_phase_untimed;
}

mod scenario {
    mod comparison;
    mod everyday_logs;
    mod file;
    mod imported_trace;
    pub mod link;
    mod old_links;
    mod packed_link;
    mod repaired_link;
    mod trace_formats;
}

mod script {
    mod clients;
    mod damaged;
    mod errors;
    mod exercises;
    mod hostile;
    mod runs;
    mod searches;
}

mod stories {
    mod breaks;
    mod changed_runs;
    mod lessons;
    mod named_messages;
    mod notes;
}

mod support {
    pub mod beacon;
    pub mod chance;
    pub mod generate;
    pub mod memory;
    pub mod protocol_files;
    pub mod raft_cluster;
    pub mod runs;
    pub mod slow;
    pub mod small_pictures;
    pub mod toydb_cluster;
    pub mod walk;
}

mod tidy;
mod translations;

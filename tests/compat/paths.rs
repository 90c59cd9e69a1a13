//! The public paths of the library at commit 7313a8df, from its rustdoc JSON: every item and enum
//! variant, and the methods, constants and fields of types without type parameters. `page` and
//! `browser` are not part of the promise. If a name goes missing, this file does not compile.

#![allow(unused_imports, reason = "naming them is the test")]

use splitbrain::{
    catalog, chunk, explorer, judge, lang, placement, presentation, protocols, scenario, script,
    sim,
};

macro_rules! items {
    ($($module:ident)::+: $($name:ident)+) => {
        use $($module)::+::{$($name as _),+};
    };
}

macro_rules! members {
    ($owner:ty: $($name:ident)+) => {
        $(let _ = <$owner>::$name;)+
    };
}

macro_rules! fields {
    ($owner:ty: $($name:ident)+) => {
        let _ = |value: &$owner| {
            $(let _ = &value.$name;)+
        };
    };
}

#[test]
fn released_items_resolve() {
    items!(splitbrain: chunk);
    items!(catalog: BACKUP CHAIN COMMIT DYNAMO Decoding FIRST LOCK MULTI_PAXOS OWN PAXOS
        PAXOS_COMMIT PROTOCOLS Part ProtocolWork RAFT REGISTER RING THREE_PHASE TOPICS VIEWSTAMPED
        absent all_absent built_in challenge_of continue_run decode_file decode_link entries entry
        for_each_protocol is_answer know_types open open_alone open_sides own_scripts play
        protocols search_violation validate);
    items!(catalog::own_scripts: LANGUAGE_VERSION MISTAKES PropertyLines budget exercise
        has_timers is_script property_lines scenario script_of shown text uses_clocks with_text);
    items!(chunk: Chunk File);
    use splitbrain::explorer as _;
    items!(explorer::bitsets: Bits ROW_MAX Row Set WIDE_MAX Wide);
    items!(explorer::budget: Budget KEYS);
    items!(explorer::exploration: Exploration Finding TypedExploration explore
        explore_with_liveness);
    items!(explorer::model: Expectation Model Property);
    items!(explorer::property_check: Found);
    items!(explorer::protocol_model: ProtocolModel State);
    items!(explorer::protocol_search: ProtocolSearch);
    items!(explorer::protocol_search::escape: Escape find_escape);
    items!(explorer::reference_specs: Entry MODELS StartResult find);
    items!(explorer::search: Path Search);
    items!(explorer::settings: BLOCK Counts Order Reductions SearchStatus Settings WalkSettings);
    items!(explorer::shrink: Shows first_violation shortest_script smallest);
    use splitbrain::explorer::strategies as _;
    items!(explorer::strategies::breadth_first: Advance BreadthFirst on_threads);
    items!(explorer::strategies::depth_first: DepthFirst);
    items!(explorer::strategies::lasso: LassoSearch);
    items!(explorer::strategies::liveness: LivenessSearch WithLiveness);
    items!(explorer::strategies::random_walk: RandomWalks violates);
    items!(explorer::strategies::stop_when_holds: StopWhenHolds);
    items!(explorer::symmetry: least places sorted);
    items!(explorer::timed_run: ScriptStyle script_for);
    items!(explorer::timed_search: TIMED_RUNS TimedSearch);
    items!(explorer::visited: NO_PARENT PARTS Part Visited part_of);
    items!(judge: Moment explain judge judge_linearizable);
    items!(judge::clients: Broken BrokenAnswer WatchedClients);
    items!(judge::locks: judge_locks);
    items!(judge::object: CasRegister Lock Object Queue Stack Text);
    items!(judge::operation: Action Operation Outcome Update Value history_until);
    items!(judge::search: Answers answers_at linearizable sequential);
    items!(judge::session: Access Session SessionStep);
    items!(judge::transactions: BUDGET first_unexplained judge judge_all);
    items!(judge::transactions::level: Level);
    items!(judge::transactions::transaction: Access Transaction VersionOrder history_until);
    items!(judge::transactions::verdict: Dependency Reason Verdict Violation);
    items!(judge::untimed: Contradiction UntimedRegister);
    items!(judge::verdict: Break Level Precedence Reason Verdict Verdicts);
    items!(lang: Lang LocalizedText Piece StaticText pieces);
    use splitbrain::placement as _;
    items!(placement::algorithm: Algorithm Placed Placer anchor_capacity);
    items!(placement::anchor: Anchor CAPACITY_MAX);
    items!(placement::bounded: Bounded bound);
    items!(placement::compare: Comparison Row least_moved);
    items!(placement::error: NODES_MAX POINTS_MAX PlacementError);
    items!(placement::hash: Digest HashKind murmur3_32 siphash);
    items!(placement::jump: bucket);
    items!(placement::ketama: POINTS weigh);
    items!(placement::maglev: Permutation SIZE SIZE_MAX Table is_prime);
    items!(placement::node_list: BYTES_MAX LabelForm ListedNode NodeListError NodeListProblem
        members parse renumber);
    items!(placement::rendezvous: Rendezvous);
    items!(placement::ring: Arc Distinct Member MovedArc Point Ring check moved_arcs
        positions_of);
    items!(placement::ring_index: RingIndex);
    items!(presentation: lang);
    items!(presentation::allowance: Allowance STEPS_AT_ONCE);
    items!(presentation::cluster_info: ClusterInfo ClusterNode Glyph Hue MessageKind ParamText
        PropertyText STEP_WORTH_MS Unit);
    items!(presentation::comparison: Played timeline trace_hash);
    items!(presentation::costs: Attribution Block BlockView Costs Lock LockView NodeCosts Path
        RecordView WorkCosts Writes Written);
    items!(presentation::dyn_protocol: DynProtocol);
    items!(presentation::dyn_protocol::value: DebugText DynDisplay DynValue OrDefault Value
        print_whole_values);
    items!(presentation::event_text: details summary);
    items!(presentation::event_view: EventOutline EventView MessageEnd MessageView);
    items!(presentation::export: ExportedEvent Format events part violations);
    items!(presentation::export::arrows: Line in_order);
    items!(presentation::export::event_log: end fields write);
    items!(presentation::history: ClientAct ClientEvent ClientEventKind Completion Edn Operation
        Outcome client_history);
    items!(presentation::imported_history: Choices ImportedHistory Key Standing);
    items!(presentation::imported_history::accesses: Access access accesses transaction);
    items!(presentation::imported_history::faults: FaultSpan);
    items!(presentation::imported_history::judging: Judging);
    items!(presentation::imported_history::levels: LevelStanding registers);
    items!(presentation::imported_history::lines: Line lines_around lines_of_file);
    items!(presentation::imported_history::model: Model);
    items!(presentation::imported_history::overview: CloseUp Lane);
    items!(presentation::imported_history::proof: Proof Step Teller answer bar_text cut describe
        seconds value_text when);
    items!(presentation::imported_history::request: heading levels reply request);
    items!(presentation::imported_history::search: Found Kind find);
    items!(presentation::imported_history::transaction_text: Teller);
    items!(presentation::imported_trace: ImportedTracePlayer first_moment);
    items!(presentation::lanes: At ClientOperation Clients HeldSpan Holding Lanes NamedKey
        OperationEnd rounded value_text);
    items!(presentation::lanes::explanation: OperationText explain);
    items!(presentation::lanes::isolation: ClientTransaction IsolationVerdicts SHOWN
        TransactionAccess);
    items!(presentation::lanes::order: order);
    items!(presentation::lanes::requests: FIRST KeyAccess Reaction RequestStep TimedStep);
    items!(presentation::lanes::verdict: ClientVerdicts JudgedLanes Promise SHOWN Standing
        level_text promise_text);
    items!(presentation::layout: Point Rect Size shorten text_width);
    items!(presentation::layout::axes: Axes View);
    items!(presentation::layout::cluster: Badge CaptionLine CaptionStyle NodeDrawing NodeScene
        node_scene);
    items!(presentation::layout::cluster_map: ClusterMap LINE_HEIGHT);
    items!(presentation::layout::cut_gesture: Cut cut_by segments_cross);
    items!(presentation::layout::diagram: Arrow ArrowEnd BandBox ConeSide Detail Diagram Dot
        DotShape Highlight LaneLine Note arrow_at draw neighbours);
    items!(presentation::layout::drag_preview: GRIP_PX GRIP_TOUCH_PX Outcome Plan grip);
    items!(presentation::layout::history: TimeAxis time_text);
    items!(presentation::layout::history::close_up: CloseUpPicture HEAD LaneRow draw);
    items!(presentation::layout::history::overview: HEAD ROW Row rows shown_keys);
    items!(presentation::layout::label_placer: Anchor Label LabelPlacer);
    items!(presentation::layout::lane_bars: BarEnd COLOURS HeldBar LaneBars OperationBar Palette
        ProofLine Shown draw text_of);
    items!(presentation::layout::lane_crowd: bands is_crowded joined);
    items!(presentation::layout::lane_order: order_points);
    items!(presentation::layout::messages: CutMark GLYPH PlacedMessage cut_marks glyph_px
        place_messages timer_arc timer_radius);
    items!(presentation::layout::partition_line: partition_label partition_line);
    items!(presentation::layout::ring: Arc Hit OWNER_HUES OwnerStyle POINTS_DRAWN_MAX RingMap arcs
        dress in_range keys_in owner_index point_of range turns);
    items!(presentation::layout::ring_keys: Bar Dot KeyField KeySpot PointLabel bars bars_at
        key_field labels outer_placer);
    items!(presentation::layout::ring_moves: Curve MoveLine move_lines replica_lines);
    items!(presentation::layout::ring_slices: sliced sliced_path);
    items!(presentation::layout::side_row: RowBar RowDrawing RowLane Shown draw least_height);
    items!(presentation::logs: LogEntry LogMessage Logs OperationNumber Origin ServerLog Share
        folded term_class term_hue);
    items!(presentation::logs::attempts: Attempt Attempts ClientMessages Fate Told);
    items!(presentation::logs::standing: Obstacle Standing);
    items!(presentation::manner: Manner);
    items!(presentation::narration: Compared Narration Note OWN_NOTES_MAX ReasonStep
        ViolationStory and_so_on first_difference narrate own_notes);
    items!(presentation::narration::causes: with_causes);
    items!(presentation::narration::deed: Difference KeptRule first_visible_difference rule_name
        told told_with_rule);
    items!(presentation::narration::ending: Change add_ending time_of_last_news);
    items!(presentation::narration::reading: Named Span named_nodes position seconds spans);
    items!(presentation::narration::repetition: time_of_repetition);
    items!(presentation::narration::schedule: Schedule Skip Stretch TimeScale);
    items!(presentation::narration::told: Cast NamedKind keep_delivered told_messages);
    items!(presentation::picture: CROWD Caption Fact InFlightMessage NodeBadge NodeLook NodeView
        Outline Picture Status);
    items!(presentation::playback: Playback continue_from);
    items!(presentation::player: Band BandKind Caption ClusterInfo ClusterNode Cone EventCategory
        EventOutline EventView Fact FaultOutcome Glyph Hue InFlightMessage LocalizedText
        LossReason Mark MessageEnd MessageKind MessageView Moment NodeBadge NodeLook NodeView
        Outline ParamText Picture Player Progress PropertyText PropertyView RanPart Status Unit
        Verdict ViolationView Window);
    items!(presentation::property_view: FaultOutcome PropertyView Verdict ViolationView);
    items!(presentation::protocol_view: NODES_ONLY_STOP NodeAppearance ParamWords ProtocolView
        QUORUM_VALUES along param_texts);
    items!(presentation::request_form: Entry RequestField RequestForm offer read sentence);
    items!(presentation::ring_data: Comparing ComparisonRow DENSITY_SLOTS KEYS_DRAWN_MAX KeyMark
        KeyPath Measured MemberLook RingChange RingKeys RingPicture RingPoint RingTransfer);
    items!(presentation::run_text: write);
    items!(presentation::search_job: Budget Escape Job JobRequest KEYS Limits Outcome Reductions
        Report SearchTask Share);
    items!(presentation::side_row: InCharge SideRow end_of taken_us);
    items!(presentation::side_row::price: Price Prices in_peace measure);
    items!(presentation::side_row::summary: Summary culprits rungs summary);
    items!(presentation::violation_search: Make SearchScope TimedFind ViolationSearch model
        start);
    items!(presentation::violation_search::counterexample_story: BrokenRule IN_EVERY_SCHEDULE
        WITH_CLOCKS tell);
    items!(presentation::window: Band BandKind Cone LABELLED_MAX Mark Window);
    items!(presentation::lang: Lang LocalizedText Piece StaticText pieces);
    use splitbrain::protocols as _;
    use splitbrain::protocols::atomic_commit as _;
    items!(protocols::atomic_commit::paxos_commit: Message PaxosCommit Proposal State Timer
        blocked);
    items!(protocols::atomic_commit::paxos_commit::acceptor: Acceptor Case FIRST Leadership);
    items!(protocols::atomic_commit::paxos_commit::participant: Participant);
    items!(protocols::atomic_commit::paxos_commit::stories: plain);
    use splitbrain::protocols::atomic_commit::paxos_commit::view as _;
    items!(protocols::atomic_commit::paxos_commit::view::text: ACCEPTOR CAVEATS PROTOCOL param);
    items!(protocols::atomic_commit::shared: ATOMICITY AcceptorIndex Answer Ballot Blocked
        CommitProtocol DURABILITY Finding Note Observer Outcome PROGRESS Roles Values Vote Votes
        Who backed_off present);
    items!(protocols::atomic_commit::shared::bank: Bank BankPolicy Locking OPENING_BALANCE Part
        Phase);
    items!(protocols::atomic_commit::shared::log: Kind Log Record);
    items!(protocols::atomic_commit::shared::transaction: ACCOUNTS_MAX Account Id Members
        Operation PARTICIPANTS_MAX Transaction parse);
    items!(protocols::atomic_commit::shared::view: all_pairs badge blocked_text blocks cast_node
        goal_text locks look look_down prepare_label written);
    items!(protocols::atomic_commit::shared::view::client_history: request_steps);
    items!(protocols::atomic_commit::shared::view::requests: forms);
    items!(protocols::atomic_commit::shared::view::text: COORDINATOR PARTICIPANT PROPERTIES
        STATE_LABELS TOLD_WITH_THE_ANSWER finding_zh note param);
    items!(protocols::atomic_commit::three_phase: Message State ThreePhase Timer blocked);
    items!(protocols::atomic_commit::three_phase::coordinator: Coordinator Open Stage send);
    items!(protocols::atomic_commit::three_phase::participant: Participant TerminationState);
    items!(protocols::atomic_commit::three_phase::stories: plain);
    items!(protocols::atomic_commit::three_phase::stories::challenges: ENTRIES);
    use splitbrain::protocols::atomic_commit::three_phase::view as _;
    items!(protocols::atomic_commit::three_phase::view::text: CAVEATS PROTOCOL param);
    items!(protocols::atomic_commit::two_phase: Alone Message Presume State Timer TwoPhase
        blocked);
    items!(protocols::atomic_commit::two_phase::coordinator: Coordinator Open Stage);
    items!(protocols::atomic_commit::two_phase::participant: Participant);
    items!(protocols::atomic_commit::two_phase::stories: C1 params plain);
    items!(protocols::atomic_commit::two_phase::stories::challenges: ENTRIES);
    items!(protocols::atomic_commit::two_phase::stories::comparisons: ENTRIES);
    use splitbrain::protocols::atomic_commit::two_phase::view as _;
    items!(protocols::atomic_commit::two_phase::view::text: CAVEATS PROTOCOL param);
    items!(protocols::backup: Acknowledge Client DURABLE Entry Finding InSync Message Monitor Note
        ONE_PRIMARY PREFIX PrimaryBackup Progress Promote Reads Record Seen Server ServerId State
        Timer log_text value_in);
    use splitbrain::protocols::backup::stories as _;
    use splitbrain::protocols::backup::view as _;
    items!(protocols::backup::view::text: CAVEATS MONITOR PROPERTIES PROTOCOL SERVER STATE_LABELS
        finding_zh manner note_zh param);
    items!(protocols::chain: Chain ChainReplication Client DURABLE Entry Finding Master Member
        Message Note PROPAGATION Question Reads Record Seen Server ServerId State Timer log_text
        value_in);
    use splitbrain::protocols::chain::stories as _;
    use splitbrain::protocols::chain::view as _;
    items!(protocols::chain::view::text: CAVEATS MANNER MASTER PROPERTIES PROTOCOL SERVER
        STATE_LABELS finding_zh note_zh param);
    items!(protocols::dynamo: Call Change Client Copies Data Dynamo Forgotten ITEMS Key Message
        NOTHING_FORGOTTEN Note Observer Phase Record Request Server ServerId Siblings State Task
        Timer VectorClock Version);
    use splitbrain::protocols::dynamo::stories as _;
    use splitbrain::protocols::dynamo::view as _;
    items!(protocols::hash_ring: Algorithm Answer Ask Asked Finding ForwardedGet HashRing Message
        Note Observer QueryId Record ReplicaSeparation Request State Timer Value Version WhenFull
        Written name views_agree);
    items!(protocols::hash_ring::arcs: ArcSet);
    items!(protocols::hash_ring::change: Change moved_parts);
    items!(protocols::hash_ring::history: MembershipHistory);
    items!(protocols::hash_ring::keys: Keys Stored);
    items!(protocols::hash_ring::membership: Delta Entry Moved Status differing);
    items!(protocols::hash_ring::stories: A B C D E params plain);
    items!(protocols::hash_ring::table: Members Placement PlacementCache RingMember SLOTS Table
        slot_ends slot_name slot_of);
    use splitbrain::protocols::hash_ring::view as _;
    items!(protocols::hash_ring::view::comparison: comparing);
    items!(protocols::hash_ring::view::picture: key_path ring stamp viewer);
    items!(protocols::hash_ring::view::requests: forms);
    items!(protocols::hash_ring::view::text: CAVEATS MEMBER PROPERTIES PROTOCOL SPARE STATE_LABELS
        param);
    items!(protocols::lock: Answer AskId Client DistributedLock Finding Kind Lease LockNode
        Message Note Observer Owner Phase Place Record State Storage Store Stored Timer Token);
    use splitbrain::protocols::lock::stories as _;
    use splitbrain::protocols::lock::view as _;
    items!(protocols::lock::view::text: CAVEATS CLIENT LOCK_NODE LOCK_SERVICE PROPERTIES PROTOCOL
        STATE_LABELS STORAGE forms note_en note_zh param);
    items!(protocols::multi_paxos: AGREEMENT Adopt Ballot Client ClientMessage ClientNote Command
        EXACTLY_ONCE Finding INTEGRITY Leader Log LogEntry Machine Message MultiPaxos NO_BALLOT
        Node Note Proposal Record ReplicatedLog Request Role STATE_MACHINES Seen Server ServerId
        Slot State Timer Value Vote);
    use splitbrain::protocols::multi_paxos::stories as _;
    use splitbrain::protocols::multi_paxos::view as _;
    items!(protocols::own: Choice Finding Label Memory Message Note OwnProtocol PLAIN SCRIPT_RUNS
        State TEXT Timer);
    items!(protocols::own::program: MISTAKES MISTAKES_PART NamedProgram RoleNames read
        read_parameter);
    items!(protocols::own::stories: LANGUAGE_VERSION MISTAKES PropertyLines budget exercise
        has_timers is_script property_lines scenario script_of shown text uses_clocks with_text);
    use splitbrain::protocols::own::view as _;
    items!(protocols::paxos: Acceptor Adopt Ballot Finding Learner Message Note Observer Paxos
        PendingRequest Phase Proposal Proposer Record Role State Store Timer Who best_reach);
    items!(protocols::paxos::stories: P1 P2 a params plain);
    items!(protocols::paxos::stories::challenges: ENTRIES);
    use splitbrain::protocols::paxos::view as _;
    items!(protocols::paxos::view::requests: forms);
    items!(protocols::paxos::view::text: ACCEPTOR CAVEATS LEARNER PROPERTIES PROPOSER PROTOCOL
        STATE_LABELS param);
    items!(protocols::paxos_acceptor: Adopt Ballot Proposal Register Reply);
    items!(protocols::quorum: Quorum always_meet majority);
    items!(protocols::raft: AppendEntries AppendResult COMPLETENESS Campaign Change Changes Client
        ClientMessage ClientNote Command Commit Content DURABLE EXACTLY_ONCE Enough Entries Entry
        Finding FirstLogs Follower HONEST Install Joint LOG_MATCHING Leader Log Machine Members
        Message Node Note ONE_LEADER Obstacle Position Raft Reads Record Refusal ReplicatedLog
        Request Role STATE_MACHINES Seen Server ServerId Servers Snapshot Snapshots State Store
        Timer Vote entries_text);
    use splitbrain::protocols::raft::stories as _;
    use splitbrain::protocols::raft::view as _;
    items!(protocols::raft::view::rules: ON param);
    items!(protocols::raft::view::text: CAVEATS PROPERTIES STATE_LABELS WORDS finding_en
        finding_zh note_zh);
    items!(protocols::register: Client Content Copy Finding Message Note Phase QuorumRegister
        Record Replica Retry State Tag Tags);
    use splitbrain::protocols::register::stories as _;
    use splitbrain::protocols::register::view as _;
    items!(protocols::register::view::text: CAVEATS PROTOCOL REPLICA STATE_LABELS param);
    items!(protocols::register_clients: Answer FRESH LINEARIZABLE PROGRESS Request broken_answer
        broken_answer_of judge_answer key_name promise value_text);
    items!(protocols::register_clients::log: Entry ServerId answer_text latest log_text
        question_text remember_written value_in);
    items!(protocols::register_clients::requests: VALUE_MAX parse);
    items!(protocols::register_clients::view: CLIENT DISKS_AND_LEASES LIMITS_OF_JUDGING NEW_VALUE
        OVERSEER_PLACE PROGRESS_TEXT PROPERTIES READ WRITE WRITTEN doing finding finding_of forms
        goal_text held key log_chip server_place value_zh);
    items!(protocols::register_clients::workload: OperationId Workload);
    items!(protocols::replicated_log: Broken Client ClientMessage ClientNote Command Committed
        Deviation EXACTLY_ONCE Executed Log LogEntry LogFinding LogServer Machine Node
        ReplicatedLog Request STATE_MACHINES ServerId Stimulus goal goal_by judge_clients
        log_text);
    items!(protocols::replicated_log::commands: parse);
    items!(protocols::replicated_log::view: EXACTLY_ONCE_TEXT KINDS SERVER STATE_MACHINES_TEXT
        Words badge cluster forms goal_text held holding kind log_message look note_zh origin
        session);
    items!(protocols::replicated_log::view::logs: Row empty logs);
    items!(protocols::viewstamped: Client ClientMessage ClientNote Command EXACTLY_ONCE Finding
        HONEST KEPT Log Machine Message Node Note Offer Prepared PrimaryState Record Replica
        ReplicatedLog Request STATE_MACHINES Seen ServerId State Status Timer Transfer ViewChange
        Viewstamped goal);
    use splitbrain::protocols::viewstamped::stories as _;
    use splitbrain::protocols::viewstamped::view as _;
    use splitbrain::scenario as _;
    items!(scenario::address: payload_of without_appended);
    items!(scenario::challenge: Challenge ChallengeStatus judge used);
    items!(scenario::comparison: Part ROWS_MAX SIDES_MAX ScriptMapping Variant count is_understood
        names only_part parts side sides_max similar_side trace_hash without_side);
    items!(scenario::fault_table: CLOCK_JUMP_US DELAY_US FAULTS FULL_SPEED FaultKind FaultParts
        FaultSpec SLOW_STEP_US);
    items!(scenario::fault_table::field: A B BY EXTRA FROM Field FieldType NODE NTH RATE SHIFT
        SIDE STEP TO Value);
    items!(scenario::fault_table::menu: MenuEntry Offer Target When offers);
    items!(scenario::file: FILE_BYTES_MAX FILE_VERSION difference_json from_json is_scenario
        to_json);
    items!(scenario::file::error: FileError Shape);
    items!(scenario::file::faults: Names fault fault_json read_fault);
    items!(scenario::file::reader: At Fields);
    items!(scenario::file::upgrade: UPGRADES Upgrade upgraded version);
    items!(scenario::gallery: ALIASES Entry Experiment Gallery Lesson Outcome Topic today);
    items!(scenario::gallery::build: SWITCH_OFF SWITCH_ON add_fault crash faults message params
        partition plain requests restart set story);
    items!(scenario::image_metadata: Kind METADATA kind payload png_with);
    items!(scenario::imported_history: End Fault Form HISTORY_BYTES_MAX History HistoryError
        Operation Place Reading is_history read);
    items!(scenario::imported_trace: EACH EVENTS_MAX EVENTS_SHOWN_MAX EncodeError Event Fact
        FileStart HOSTS_MAX LeftOut Message Order Origin Problem Rule Source TRACE_BYTES_MAX Trace
        TraceError TraceLink View decode encode is_linked);
    items!(scenario::imported_trace::axis: Axis TimeUnit places);
    items!(scenario::imported_trace::pattern: Found Pattern PatternError PatternProblem StepBudget
        TooSlow);
    items!(scenario::imported_trace::search: QUERY_CHARS_MAX QueryError fields search);
    items!(scenario::json: Json JsonError ParseJson parse pretty);
    items!(scenario::link: Comparison Decoded EncodeError KERNEL_KEYS PAYLOAD_BYTES_MAX Provenance
        decode encode spell_out);
    items!(scenario::link::checksum: Damage crc32 packed_link seal sealed_link unseal);
    items!(scenario::link::compressed: TRACE UNPACKED_BYTES_MAX is_packed is_version pack pack_as
        unpack unpack_as);
    items!(scenario::link::error: LinkError LinkErrorKind);
    items!(scenario::link::faults: parse_fault print_fault);
    items!(scenario::link::provenance: Comparison Provenance);
    items!(scenario::link::reader: Reader);
    items!(scenario::link::repair: carried_address is_appended is_of_links sealed_link_in
        unescape);
    items!(scenario::link::syntax: Expected NONE SourceSpan SyntaxError leading_time parse_disk
        parse_exception parse_latency parse_request parse_time print_disk print_exception
        print_latency print_request print_time);
    items!(scenario::problem: Place Problem Quantity ScenarioError say_param);
    items!(scenario::registry: Accepts ProtocolInfo entry find setup setup_of);
    items!(scenario::scenario: ENGINE_EPOCH Scenario Story StoryNote TimedRequest);
    items!(scenario::validate: DURATION_US_MAX FAULTS_MAX LINKS_MAX NODES_MAX NOTES_MAX PPM_MAX
        Place Problem Quantity RATE_PERMILLE_MAX RATE_PERMILLE_MIN REQUESTS_MAX ScenarioError
        TEXT_LEN_MAX TIME_MAX ValidScenario disk exception fault items link moment normalize
        params put_in_order request shared_request until well_formed);
    items!(script: Compute LANGUAGE_VERSION is_script mistake program read);
    items!(script::display: listed shortened);
    items!(script::error: Complaint LineStarts Mistake Position ScriptError TextRange Unreadable
        position);
    items!(script::interpreter: CONSTANT_STEPS_MAX Circumstances ClusterView Effect OpenChoice
        Outcome PROPERTY_STEPS_MAX REACTION_STEPS_MAX Ran Trigger constant evidence first_values
        judge look react start_steps_max);
    items!(script::lexer: BYTE_ORDER_MARK Colour KEYWORDS Token TokenKind colours tokens);
    items!(script::parts: Part Takes);
    items!(script::program: Body Branch Change Exercise Expr ExprKind Formula Member MessageKind
        NODES_MAX Operator PROPERTIES_MAX Place Program Property PropertyKind REQUEST_WORD
        Remembered Request Role Root SEARCH_COUNT_MAX SEARCH_KEYS Span Statement StatementKind
        Storage TIMER_MS_MAX Timer Variable WRITTEN_MAX);
    items!(script::value: Item Items NESTING_MAX Node SIZE_MAX TEXT_BYTES_MAX Value total_size);
    use splitbrain::sim as _;
    items!(sim::event: Event EventCategory EventKind LossReason MessageId Sent);
    items!(sim::fault: Fault MessageName TimedFault);
    items!(sim::fingerprint: Fingerprint hashed_bytes of);
    items!(sim::params: ParamError ParamKind ParamSpec ParamValues Params);
    items!(sim::protocol: Configured Effect Effects Goal Never NodeId Observation Property
        PropertyKind Protocol StateRows StateValue);
    use splitbrain::sim::recording as _;
    items!(sim::recording::run: Run);
    items!(sim::recording::trace: EventRecord Interval IntervalKind MessageOutcome MessageRecord
        OptionalIndex Trace);
    items!(sim::request_text: RequestText WORD_LEN_MAX);
    items!(sim::scheduler: Simulation SimulationConfig actions_of);
    items!(sim::scheduler::clock: Clock RATE_EXACT);
    use splitbrain::sim::scheduler::effects as _;
    use splitbrain::sim::scheduler::fault_injection as _;
    items!(sim::scheduler::flight: Flight);
    use splitbrain::sim::scheduler::inbox as _;
    items!(sim::scheduler::node_runtime: NodeRuntime ScheduledTimer);
    use splitbrain::sim::scheduler::queue as _;
    items!(sim::scheduler::random: Stream chance draw exponential latency span uniform);
    items!(sim::sort: sort_by_number);
    items!(sim::time: Span Time write_ms);
    items!(sim::world: ArmedTimer Node World);
    items!(sim::world::action: Action Envelope FaultBudget UNBOUNDED consume);
    use splitbrain::sim::world::enabled as _;
    items!(sim::world::network: DiskConfig Latency Link LinkConfig Network);
    items!(sim::world::partition: isolated_nodes);
    items!(sim::world_view: ObservedNode RunLimit WorldView can_talk is_running);
    items!(catalog::Decoding: Done NeedsChunk);
    items!(explorer::settings::Order: Walks);
    items!(judge::clients::Broken: NoOrder);
    items!(judge::object::CasRegister: Read Write CompareAndSet);
    items!(judge::object::Queue: Enqueue Dequeue);
    items!(judge::object::Stack: Push Pop Length);
    items!(judge::object::Text: Get Put Append);
    items!(judge::operation::Action: Write Read Update);
    items!(judge::operation::Update: Add Swap);
    items!(judge::operation::Outcome: Ok Failed);
    items!(judge::session::SessionStep: Answered Begun);
    items!(judge::transactions::transaction::Access: Read Write ReadList Append);
    items!(judge::transactions::verdict::Verdict: Broken);
    items!(judge::transactions::verdict::Violation: NeverWritten AbortedRead IntermediateRead
        OwnWrites RepeatedElement DifferentLists Cycle LostUpdate);
    items!(judge::transactions::verdict::Reason: WriteWrite WriteRead ReadWrite Overwritten);
    items!(judge::untimed::Contradiction: BothBefore);
    items!(judge::verdict::Verdict: Broken);
    items!(judge::verdict::Reason: FailedWrite BothBefore Outdated HeldBy Circle);
    items!(lang::Piece: Text Field);
    items!(placement::algorithm::Algorithm: Ring Bounded Rendezvous Jump Maglev Anchor Modulo);
    items!(placement::error::PlacementError: TooManyNodes DuplicateId DuplicateLabel EmptyLabel
        NoPoints UnknownOwner TooManyPoints NoWeight TooLight NotPrime TableTooSmall TableTooLarge
        CapacityTooSmall CapacityTooLarge);
    items!(placement::node_list::NodeListProblem: BadPort NoHost BadWeight ZeroWeight TooManyWords
        Duplicate NoPortForLabel UnknownField SameLabel TooMany Placement);
    items!(presentation::cluster_info::Unit: Own);
    items!(presentation::costs::Attribution: Message Response Note);
    items!(presentation::event_view::MessageEnd: InFlight Delivered Lost);
    items!(presentation::export::arrows::Line: Arrow Notes);
    items!(presentation::history::Edn: Whole Text Keyword Vector);
    items!(presentation::history::ClientAct: Asked Refused Answered);
    items!(presentation::imported_history::Standing: Broken);
    items!(presentation::lanes::requests::RequestStep: Asked Found Wrote Ended GaveUp);
    items!(presentation::lanes::verdict::Promise: Consistency Isolation);
    items!(presentation::lanes::verdict::Standing: Broken);
    items!(presentation::lanes::OperationEnd: Answered Abandoned Failed);
    items!(presentation::layout::cut_gesture::Cut: Link Side);
    items!(presentation::layout::ring::Hit: Arc Key);
    items!(presentation::logs::attempts::Told: NotLeader);
    items!(presentation::logs::attempts::Fate: Lost Appended Committed Replaced);
    items!(presentation::logs::standing::Obstacle: Committed Lost NotInLeadersLog OldTerm
        Unheard);
    items!(presentation::logs::Origin: Client);
    items!(presentation::logs::LogMessage: OfTerm Ask Answer NotLeader);
    items!(presentation::narration::ending::Change: Experiment Rule);
    items!(presentation::narration::reading::Named: Node Message);
    items!(presentation::property_view::Verdict: Waiting Stalled);
    items!(presentation::request_form::Entry: Choice);
    items!(presentation::ring_data::RingKeys: Each Density);
    items!(presentation::lang::Piece: Text Field);
    items!(protocols::atomic_commit::paxos_commit::acceptor::Leadership: Collects Asks Proposes);
    items!(protocols::atomic_commit::paxos_commit::State: Acceptor Participant);
    items!(protocols::atomic_commit::paxos_commit::Message: Prepare Vote NewBallot Promise Accept
        Accepted Reject Decision Inquire);
    items!(protocols::atomic_commit::paxos_commit::Timer: Votes Ballot Lock Doubt);
    items!(protocols::atomic_commit::shared::log::Kind: Decision Promised Accepted);
    items!(protocols::atomic_commit::three_phase::coordinator::Stage: Collecting Precommitting
        Recovering);
    items!(protocols::atomic_commit::three_phase::participant::TerminationState: Moves Recovers);
    items!(protocols::atomic_commit::three_phase::State: Coordinator Participant);
    items!(protocols::atomic_commit::three_phase::Message: Prepare Vote Precommit Retreat Ack
        Decision Poll Here Inquire Unsure);
    items!(protocols::atomic_commit::three_phase::Timer: Votes Acks Lock Silence Poll Doubt);
    items!(protocols::atomic_commit::two_phase::coordinator::Stage: Collecting Decided);
    items!(protocols::atomic_commit::two_phase::State: Coordinator Participant);
    items!(protocols::atomic_commit::two_phase::Message: Prepare Vote Decision Ack Inquire
        Unsure);
    items!(protocols::atomic_commit::two_phase::Timer: Votes Acks Lock Doubt);
    items!(protocols::backup::State: Client Server Monitor);
    items!(protocols::backup::Message: Ask Answer Copy Copied Alive Lease Stop Report Lead
        Follow);
    items!(protocols::backup::Note: Suspects Promotes TakesOver StepsDown Refuses Forgets
        LeavesOut TakesIn Finds HasWritten);
    items!(protocols::backup::Record: Client Server Monitor);
    items!(protocols::chain::State: Client Server Master);
    items!(protocols::chain::Message: Ask Answer Pass Ack Check Committed Alive Lease Chain Has
        Join);
    items!(protocols::chain::Timer: Patience);
    items!(protocols::chain::Note: Suspects TakesIn Refuses Finds HasWritten);
    items!(protocols::chain::Record: Client Server Master);
    items!(protocols::dynamo::State: Client Server);
    items!(protocols::dynamo::Message: Get Found Put Done Query Versions Store Stored Repair
        Handoff Taken);
    items!(protocols::dynamo::Timer: Patience);
    items!(protocols::dynamo::Note: Keeps KeepsFor AsksSpare Repairs HasHandedOff Merges Finds
        HasWritten);
    items!(protocols::hash_ring::Message: Gossip Ack Get Put Found Stored Replicate Replicated
        Fetch Transfer Check Holds);
    items!(protocols::hash_ring::Request: Weight Put Get Move);
    items!(protocols::hash_ring::Answer: Stored Found Unavailable);
    items!(protocols::hash_ring::Note: Weighs Sees Suspects Declares Receives Releases Refers
        Waits GivesUp Moves);
    items!(protocols::lock::State: Client LockNode Storage);
    items!(protocols::lock::Message: Acquire Granted Wait Renew Release Write Stored Refused);
    items!(protocols::lock::Timer: Expire);
    items!(protocols::lock::Answer: Written Refused);
    items!(protocols::lock::Note: Gets TooLate FindsTime FindsNoTime Gives Ends Closes Stores
        Refuses);
    items!(protocols::multi_paxos::Message: Client Prepare Promise Accept Accepted Reject Alive
        Fetch Learned);
    items!(protocols::multi_paxos::Note: Client RunsWith Promises Refuses Leads Adopts Fills
        GivesUp Learns Lacks);
    items!(protocols::multi_paxos::Record: Client Server);
    items!(protocols::multi_paxos::Finding: Answer Chosen TwoValues NotChosen Apart Twice);
    items!(protocols::paxos::State: Proposer Acceptor Learner);
    items!(protocols::paxos::Message: Prepare Promise Accept Accepted Reject Learned Forward);
    items!(protocols::paxos::Note: Promises Accepts Refuses Proposes Adopts ProposesMore GivesUp
        TimesOut Learns Follows);
    items!(protocols::paxos_acceptor::Reply: Fresh Known Refused);
    items!(protocols::quorum::Quorum: Size);
    items!(protocols::raft::Message: Client RequestVote Vote AppendEntries Appended
        InstallSnapshot TimeoutNow);
    items!(protocols::raft::AppendResult: Matches Refused);
    items!(protocols::raft::Refusal: TermHasBegun HasVoted);
    items!(protocols::raft::Note: MissesLeader AsksFirst RunsFor VotesFor RefusesVote HearsLeader
        Leads StepsDown Lacks RefusesTerm Removes Commits Client Compacts Installs HandsOver
        TakesNoWrites Changes Teaches);
    items!(protocols::raft::Record: Client Server);
    items!(protocols::raft::Finding: Answer Committed TwoLeaders Unmatched Incomplete Lost
        NotCommitted Apart Twice);
    items!(protocols::register::State: Client Replica);
    items!(protocols::register::Content: Value Store);
    items!(protocols::register::Note: Keeps KeepsNewer WritesBack Reads HasWritten);
    items!(protocols::replicated_log::Deviation: Apart);
    items!(protocols::viewstamped::Message: Client Prepare PrepareOk Commit StartViewChange
        DoViewChange StartView GetState NewState Recovery RecoveryResponse);
    items!(protocols::viewstamped::Note: Client MissesPrimary ChangesTo OffersLog Begins Follows
        Lacks HearsOf CutsFrom Commits Recovers);
    items!(protocols::viewstamped::Finding: Answer Committed Forgotten NotCommitted Apart Twice);
    items!(scenario::fault_table::menu::Target: Node Message);
    items!(scenario::file::error::FileError: TooLong Newer Syntax UnknownField Missing Shape
        UnknownScenario UnknownNode Acts Latency Word Made Param ParamKind RepeatedLink Scenario);
    items!(scenario::file::error::Shape: Whole);
    items!(scenario::gallery::Outcome: Breaks);
    items!(scenario::imported_history::End: Ok Failed);
    items!(scenario::imported_history::Reading: Maps);
    items!(scenario::imported_trace::axis::Axis: Time);
    items!(scenario::imported_trace::search::QueryError: NoSuchField Pattern);
    items!(scenario::json::Json: Bool Whole Negative Text List Object);
    items!(scenario::link::checksum::Damage: Cut Changed);
    items!(scenario::link::error::LinkErrorKind: TooLong Cut Changed Newer UnknownKey Value File
        Param Scenario);
    items!(scenario::link::syntax::Expected: Number FaultFields);
    items!(scenario::link::EncodeError: File TooLong);
    items!(scenario::problem::ScenarioError: UnknownProtocol Param At Side);
    items!(scenario::problem::Place: Link Request Fault Note Side);
    items!(scenario::problem::Problem: NoSuchNode SameNode TooMany OutOfRange Backwards
        OtherProtocol UnknownEntry TextTooLong Refused);
    items!(script::interpreter::Effect: Send Start Stop Force Write Answer Note Choose);
    items!(script::interpreter::Trigger: Start Message Timer Request Write Choice);
    items!(script::program::StatementKind: Let Change If For Return Send Answer Note Start Stop
        Choose Call);
    items!(script::program::Root: Local Variable);
    items!(script::program::ExprKind: Constant Local Variable Remembered List Set Map Not Negate
        Operation And Or Default Conditional Index Member Method Each Call Max Min Majority);
    items!(script::value::Value: Bool Number Text Node List Set Map);
    items!(sim::event::EventKind: Started Asked Refused Delivered Lost Fired Synced Chose Crashed
        Restarted Paused Resumed Cut Healed HealedEverything Delayed Duplicated Corrupted
        ClockJumped ClockDrifted NodeSlowed LinkSlowed Missed);
    items!(sim::fault::Fault: Crash TearWrite Restart RestartDiskLost Pause Resume Partition Cut
        CutOneWay Heal Drop Delay Duplicate Corrupt JumpClock DriftClock SlowNode SlowLink);
    items!(sim::params::ParamKind: Choice Number Quorum);
    items!(sim::params::ParamError: Unknown Value Text Unexplained Together);
    items!(sim::protocol::Effect: Send SetTimer CancelTimer Persist Write Choose Reply Note);
    items!(sim::recording::trace::MessageOutcome: Delivered Lost);
    items!(sim::world::action::Action: Deliver Drop Duplicate Fire Sync Choose Request Refuse
        Crash Restart Pause Resume Cut Heal Tick);
    items!(sim::world::network::Latency: Fixed Uniform Exponential);
}

#[test]
fn released_members_resolve() {
    members!(catalog::own_scripts::PropertyLines: missed_goals);
    fields!(catalog::own_scripts::PropertyLines: named goals);
    members!(chunk::File: new is_here);
    fields!(chunk::File: name);
    members!(explorer::bitsets::Row: get with reordered);
    members!(explorer::budget::Budget: parse from_counts counts text);
    fields!(explorer::budget::Budget: faults timers);
    members!(explorer::exploration::Finding: is_violation);
    fields!(explorer::exploration::Finding: property expectation run loop_start);
    members!(explorer::model::Expectation: Always Sometimes Eventually);
    fields!(explorer::property_check::Found: fingerprint steps);
    members!(explorer::protocol_search::escape::Escape: Exists Impossible Unknown);
    fields!(explorer::reference_specs::Entry: name params symmetric explore);
    fields!(explorer::settings::Settings: symmetry relevant_only states_max bytes_max
        stop_at_violation order);
    members!(explorer::settings::Order: Breadth Depth);
    fields!(explorer::settings::Counts: distinct generated depth waiting bytes);
    fields!(explorer::settings::Reductions: interchangeable relevant_only);
    members!(explorer::settings::SearchStatus: Running Exhausted Walked StoppedAtStates
        StoppedAtMemory StoppedAtViolation);
    fields!(explorer::settings::WalkSettings: walks steps seed);
    fields!(explorer::timed_run::ScriptStyle: seed latency_us in_order late late_requests slow);
    members!(explorer::visited::Part: get bytes contains insert);
    members!(explorer::visited::Visited: is_in_first_slot contains insert parent len is_empty
        bytes);
    fields!(explorer::visited::Visited: parts);
    members!(judge::clients::WatchedClients: look seen is_waiting);
    fields!(judge::clients::BrokenAnswer: client access why);
    members!(judge::clients::Broken: Replaced);
    members!(judge::object::Lock: Acquire Release);
    members!(judge::operation::Action: value finding changes result);
    members!(judge::operation::Update: of);
    members!(judge::operation::Outcome: Unknown);
    fields!(judge::session::Access: key action);
    members!(judge::session::Session: begin answer after steps);
    fields!(judge::session::Session: begun open answered);
    members!(judge::session::SessionStep: Ended);
    members!(judge::transactions::level::Level: StrictSerializable StrongSessionSerializable
        Serializable StrongSnapshotIsolation StrongSessionSnapshotIsolation SnapshotIsolation
        Prefix Causal ReadAtomic ReadCommitted ALL implies sees_a_prefix has_snapshots
        keeps_sessions keeps_real_time);
    fields!(judge::transactions::transaction::Transaction: session accesses asked outcome);
    members!(judge::transactions::transaction::VersionOrder: Numbered Unknown);
    members!(judge::transactions::verdict::Verdict: Holds Undecided broken);
    members!(judge::transactions::verdict::Violation: NoVersionOrder);
    fields!(judge::transactions::verdict::Dependency: before after reason);
    members!(judge::transactions::verdict::Reason: Session RealTime);
    members!(judge::untimed::UntimedRegister: new write_asked read_asked answered values last
        session_ended);
    members!(judge::untimed::Contradiction: NeverWritten NoWay);
    members!(judge::verdict::Level: Linearizable Sequential Causal ReadsOwnWrites NeverBackwards
        WritesInOrder WritesFollowReads ALL);
    members!(judge::verdict::Verdict: Holds NotDecided broken);
    fields!(judge::verdict::Break: operation reason);
    members!(judge::verdict::Reason: NeverWritten NoOrder);
    fields!(judge::verdict::Precedence: answered asked);
    members!(judge::verdict::Verdicts: of strongest);
    fields!(judge::Moment: operation after);
    members!(lang::Lang: En Zh);
    members!(lang::StaticText: new en same get name);
    fields!(lang::StaticText: en zh);
    members!(lang::LocalizedText: is_empty get);
    fields!(lang::LocalizedText: en zh);
    members!(placement::algorithm::Algorithm: NAMES usual name hash with_hash has_weights
        has_points lookup_cost build change);
    fields!(placement::algorithm::Placed: hash point node);
    members!(placement::algorithm::Placer: place place_hash ranking table_entries);
    members!(placement::anchor::Anchor: new count capacity arrays removed remove add lookup);
    members!(placement::bounded::Bounded: new insert ring loads bounds);
    members!(placement::compare::Comparison: new between add add_hash rows);
    fields!(placement::compare::Row: algorithm keys moved peak_permille table_entries);
    members!(placement::error::PlacementError: NoNodes);
    members!(placement::hash::HashKind: Md5 Sha1 XxHash64 Murmur3 Poor ALL name from_name digest
        key key64 points);
    members!(placement::hash::Digest: bytes words word);
    members!(placement::maglev::Permutation: from_hashes of entries);
    members!(placement::maglev::Table: new entries lookup);
    fields!(placement::node_list::ListedNode: line name host port weight rack);
    fields!(placement::node_list::NodeListError: line problem);
    members!(placement::node_list::NodeListProblem: Empty TooLong);
    members!(placement::rendezvous::Rendezvous: new winner ranking);
    fields!(placement::ring::Member: id label rack weight points moved);
    fields!(placement::ring::Point: position owner);
    members!(placement::ring::Arc: places);
    fields!(placement::ring::Arc: start end owner);
    members!(placement::ring::MovedArc: places);
    fields!(placement::ring::MovedArc: start end from to);
    members!(placement::ring::Distinct: Points Nodes Racks);
    members!(placement::ring::Ring: new with_points with without members member points point
        owner index arcs preference_list);
    members!(placement::ring_index::RingIndex: new points point);
    members!(presentation::allowance::Allowance: of small is_left);
    members!(presentation::cluster_info::ClusterInfo: index_of state_label state_value_zh
        in_chinese);
    fields!(presentation::cluster_info::ClusterInfo: nodes links message_kinds params properties
        protocol caveats askable requests state_labels unit);
    members!(presentation::cluster_info::Unit: Ms Steps suffix is_imported worth);
    fields!(presentation::cluster_info::ClusterNode: id name role hue place);
    members!(presentation::cluster_info::MessageKind: new of_term called saying background);
    fields!(presentation::cluster_info::MessageKind: name name_zh meaning hue term_word glyph
        is_background);
    members!(presentation::cluster_info::Hue: Blue Sky Green Orange Red Pink Ink);
    members!(presentation::cluster_info::Glyph: Disc Square Diamond Triangle Ring);
    fields!(presentation::cluster_info::PropertyText: property text);
    fields!(presentation::cluster_info::ParamText: spec title meaning values);
    fields!(presentation::comparison::Played: part player);
    fields!(presentation::costs::Written: name work);
    fields!(presentation::costs::Lock: key holder waiters);
    fields!(presentation::costs::Block: node work state keys waits_for is_down);
    fields!(presentation::costs::LockView: key holder since waiters);
    fields!(presentation::costs::BlockView: block since);
    fields!(presentation::costs::RecordView: name forced);
    members!(presentation::costs::Costs: sent by_role);
    fields!(presentation::costs::Costs: messages nodes locked_us works);
    fields!(presentation::costs::NodeCosts: sent addressed writes);
    members!(presentation::costs::Writes: add all);
    fields!(presentation::costs::Writes: forced lazy);
    fields!(presentation::costs::WorkCosts: name messages writes locked_us to_answer to_end);
    members!(presentation::costs::Path: longer);
    fields!(presentation::costs::Path: message_delays write_delays forced);
    fields!(presentation::event_view::EventOutline: time node kind is_fault answers);
    fields!(presentation::event_view::EventView: index time node kind fault message sent text
        details notes);
    fields!(presentation::event_view::MessageView: id name kind term label sent_at sent_by end
        duplicate delayed_us corrupt);
    members!(presentation::export::Format: Mermaid ShiViz Itf Events History ALL name extension
        is_of_traces write warning);
    fields!(presentation::export::ExportedEvent: view violations);
    members!(presentation::history::Edn: Nil);
    fields!(presentation::history::Operation: f value);
    members!(presentation::history::Outcome: Ok Fail Unknown);
    fields!(presentation::history::Completion: outcome value);
    members!(presentation::history::ClientAct: Crashed);
    members!(presentation::history::ClientEventKind: Invoke Ok Fail Info name);
    fields!(presentation::history::ClientEvent: process kind f value time node is_stored);
    fields!(presentation::imported_history::accesses::Access: text value);
    fields!(presentation::imported_history::faults::FaultSpan: span text);
    members!(presentation::imported_history::judging::Judging: new judge_next_key
        operations_judged operations finish);
    fields!(presentation::imported_history::levels::LevelStanding: name standing);
    fields!(presentation::imported_history::lines::Line: at operation process text);
    members!(presentation::imported_history::model::Model: Register Text Queue Stack Lock
        Transactions ALL name functions of);
    fields!(presentation::imported_history::overview::CloseUp: span lanes);
    fields!(presentation::imported_history::overview::Lane: number is_of_proof operations);
    fields!(presentation::imported_history::proof::Proof: operation steps operations sentences);
    fields!(presentation::imported_history::proof::Step: answered asked);
    members!(presentation::imported_history::proof::Teller: proof);
    fields!(presentation::imported_history::proof::Teller: operations chosen);
    members!(presentation::imported_history::search::Kind: Client Key Value);
    fields!(presentation::imported_history::search::Found: kind operations);
    members!(presentation::imported_history::transaction_text::Teller: new sentences);
    fields!(presentation::imported_history::Choices: model initial failed_cas_found_another);
    members!(presentation::imported_history::ImportedHistory: faults judge_levels time spans span
        span_of density span_around close_up new standing holds_until has_times answered headline);
    fields!(presentation::imported_history::ImportedHistory: history model keys levels);
    fields!(presentation::imported_history::Key: name operations standing);
    members!(presentation::imported_history::Standing: Holds NotDecided proof);
    members!(presentation::imported_trace::ImportedTracePlayer: new);
    fields!(presentation::lanes::explanation::OperationText: who value is_read asked answered);
    members!(presentation::lanes::isolation::ClientTransaction: answered);
    fields!(presentation::lanes::isolation::ClientTransaction: name node session accesses asked
        end);
    fields!(presentation::lanes::isolation::TransactionAccess: key found made);
    members!(presentation::lanes::isolation::IsolationVerdicts: new at reasons);
    members!(presentation::lanes::requests::RequestStep: Crashed);
    fields!(presentation::lanes::requests::KeyAccess: key writes is_stored);
    fields!(presentation::lanes::requests::TimedStep: node at step);
    members!(presentation::lanes::verdict::ClientVerdicts: at broken_by);
    members!(presentation::lanes::verdict::JudgedLanes: new promises has_order at broken_by
        reasons);
    fields!(presentation::lanes::verdict::JudgedLanes: lanes verdicts);
    members!(presentation::lanes::verdict::Standing: Unasked Holds NotDecided);
    members!(presentation::lanes::Clients: Nodes Readers Transactors Others);
    members!(presentation::lanes::Holding: of_value);
    fields!(presentation::lanes::Holding: text value is_belief until_clock_us term);
    fields!(presentation::lanes::At: event time);
    members!(presentation::lanes::HeldSpan: end);
    fields!(presentation::lanes::HeldSpan: node holding from to expires);
    members!(presentation::lanes::ClientOperation: answered);
    fields!(presentation::lanes::ClientOperation: client session access asked end);
    members!(presentation::lanes::OperationEnd: Open);
    fields!(presentation::lanes::NamedKey: name first);
    members!(presentation::lanes::Lanes: NOTHING whole first_values key_name is_named named
        latest_change is_empty);
    fields!(presentation::lanes::Lanes: operations held steps transactions keys);
    members!(presentation::layout::axes::View: first all between zoomed panned following keeping
        from_time to_time);
    fields!(presentation::layout::axes::View: from span);
    members!(presentation::layout::axes::Axes: new counting scaled along times breaks across
        place point time_at us_per_px rect plot header lane_gap ticks names);
    fields!(presentation::layout::axes::Axes: size down view start end lanes unit scale);
    fields!(presentation::layout::cluster::NodeScene: nodes placer);
    fields!(presentation::layout::cluster::NodeDrawing: id at status ring slow clock_off badge
        lines description);
    fields!(presentation::layout::cluster::Badge: rect text meaning fresh colour vote);
    fields!(presentation::layout::cluster::CaptionLine: label style);
    members!(presentation::layout::cluster::CaptionStyle: Chip Plain Trouble Lock);
    members!(presentation::layout::cluster_map::ClusterMap: new place shows_names name_px fitted
        font_px badge_rect badge_px);
    fields!(presentation::layout::cluster_map::ClusterMap: size radius places links narrow room);
    members!(presentation::layout::cut_gesture::Cut: Nothing);
    fields!(presentation::layout::diagram::Highlight: selected cone culprits found on_bars
        covered);
    members!(presentation::layout::diagram::Detail: Full Lines Density);
    fields!(presentation::layout::diagram::Diagram: detail bands cones lanes arrows dots notes
        density);
    fields!(presentation::layout::diagram::BandBox: kind rect node label);
    members!(presentation::layout::diagram::ConeSide: Past Future);
    fields!(presentation::layout::diagram::LaneLine: lane from to);
    fields!(presentation::layout::diagram::Note: label fault unrelated);
    members!(presentation::layout::drag_preview::Plan: of at index outcome);
    fields!(presentation::layout::drag_preview::Plan: owner number to);
    fields!(presentation::layout::drag_preview::Outcome: picture moved keys);
    fields!(presentation::layout::history::close_up::LaneRow: name middle is_large elsewhere
        crowded);
    fields!(presentation::layout::history::close_up::CloseUpPicture: lanes bars proof
        lanes_in_one height);
    fields!(presentation::layout::history::overview::Row: key top judged unjudged broken_at);
    members!(presentation::layout::history::TimeAxis: x time_at ticks);
    fields!(presentation::layout::history::TimeAxis: span left right has_times);
    members!(presentation::layout::label_placer::Anchor: Start Middle End);
    members!(presentation::layout::label_placer::Label: new);
    fields!(presentation::layout::label_placer::Label: text at anchor rect);
    members!(presentation::layout::label_placer::LabelPlacer: new reserve is_free);
    fields!(presentation::layout::label_placer::LabelPlacer: bounds);
    members!(presentation::layout::lane_bars::Palette: of colour);
    members!(presentation::layout::lane_bars::OperationBar: end_lines);
    fields!(presentation::layout::lane_bars::OperationBar: operation rect colour end label
        is_label_inside down is_culprit is_unjudged);
    members!(presentation::layout::lane_bars::BarEnd: Answered Failed Unknown);
    fields!(presentation::layout::lane_bars::HeldBar: rect colour term is_belief label);
    fields!(presentation::layout::lane_bars::ProofLine: points number);
    fields!(presentation::layout::lane_bars::LaneBars: operations crowd held proof);
    fields!(presentation::layout::lane_bars::Shown: lanes lang until broken bars_max);
    fields!(presentation::layout::messages::PlacedMessage: index at trail label);
    fields!(presentation::layout::messages::CutMark: from to at direction one_way);
    fields!(presentation::layout::ring::OwnerStyle: hue texture round);
    members!(presentation::layout::ring::RingMap: new narrow bounds font_px place position
        circumference shows_points hit);
    fields!(presentation::layout::ring::RingMap: size centre radius band);
    members!(presentation::layout::ring::Hit: Nothing);
    fields!(presentation::layout::ring::Arc: from to owner fresh);
    members!(presentation::layout::ring_keys::Dot: Plain Displaced Moved);
    fields!(presentation::layout::ring_keys::KeySpot: at owner dot);
    fields!(presentation::layout::ring_keys::KeyField: spots moved_half free);
    fields!(presentation::layout::ring_keys::Bar: from to depth moved_depth owner);
    fields!(presentation::layout::ring_keys::PointLabel: label owner fresh);
    members!(presentation::layout::ring_moves::Curve: at);
    fields!(presentation::layout::ring_moves::Curve: from bend to);
    fields!(presentation::layout::ring_moves::MoveLine: curve at half transfer);
    fields!(presentation::layout::side_row::Shown: row lanes until);
    fields!(presentation::layout::side_row::RowDrawing: lanes bands in_charge bars);
    fields!(presentation::layout::side_row::RowLane: node y is_client ground);
    fields!(presentation::layout::side_row::RowBar: operation rect is_late is_answered text label
        waited);
    members!(presentation::layout::Point: new towards distance along direction at_turn turned);
    fields!(presentation::layout::Point: x y);
    members!(presentation::layout::Size: new);
    fields!(presentation::layout::Size: width height);
    members!(presentation::layout::Rect: new around overlaps is_inside width height centre);
    fields!(presentation::layout::Rect: left top right bottom);
    fields!(presentation::logs::attempts::Attempts: operation shown left_out);
    fields!(presentation::logs::attempts::Attempt: event time server told fate);
    members!(presentation::logs::attempts::Told: Nothing Answer);
    members!(presentation::logs::attempts::Fate: OnItsWay Received TurnedAway Answered text);
    members!(presentation::logs::attempts::ClientMessages: attempts);
    members!(presentation::logs::standing::Standing: is_committed is_lost rule text);
    fields!(presentation::logs::standing::Standing: command copies obstacle);
    members!(presentation::logs::standing::Obstacle: NoLeader TooFewCopies);
    members!(presentation::logs::Logs: folded longest leader entry counts committed_at copies);
    fields!(presentation::logs::Logs: servers committed commands groups keeps_terms);
    members!(presentation::logs::ServerLog: length entry);
    fields!(presentation::logs::ServerLog: node is_up is_leader term folded compacted entries
        commit_index);
    fields!(presentation::logs::LogEntry: term command origin is_on_disk is_committed);
    members!(presentation::logs::Origin: Server);
    members!(presentation::logs::LogMessage: Other term operation);
    members!(presentation::logs::Share: is_majority);
    fields!(presentation::logs::Share: copies servers);
    fields!(presentation::manner::Manner: name order);
    fields!(presentation::narration::deed::KeptRule: rule run);
    fields!(presentation::narration::deed::Difference: event);
    fields!(presentation::narration::reading::Span: text names);
    members!(presentation::narration::reading::Named: Nothing Value);
    fields!(presentation::narration::schedule::Skip: from to);
    members!(presentation::narration::schedule::TimeScale: shown time);
    fields!(presentation::narration::schedule::TimeScale: skips gap_us);
    fields!(presentation::narration::schedule::Stretch: from to ms);
    members!(presentation::narration::schedule::Schedule: new after);
    fields!(presentation::narration::schedule::Schedule: stretches scale end repeats flight_us);
    members!(presentation::narration::told::Cast: of);
    fields!(presentation::narration::told::Cast: nodes kinds);
    fields!(presentation::narration::told::NamedKind: kind is_by_name);
    members!(presentation::narration::Note: is_question);
    fields!(presentation::narration::Note: moment text by_author);
    fields!(presentation::narration::Narration: notes difference violation);
    fields!(presentation::narration::Compared: original difference mended kept is_here_changed);
    fields!(presentation::picture::Picture: nodes flying cuts partition);
    fields!(presentation::picture::NodeLook: status ring badge badge_fresh caption timer slow
        clock_off locks blocked);
    members!(presentation::picture::NodeBadge: new explained);
    fields!(presentation::picture::NodeBadge: text meaning colour voted_for);
    fields!(presentation::picture::Caption: text chip);
    members!(presentation::picture::Status: Up Writing Paused Crashed);
    members!(presentation::picture::Outline: Plain Double Dashed);
    fields!(presentation::picture::InFlightMessage: message from to kind term label fraction lost
        duplicate delayed corrupt waiting delivered);
    fields!(presentation::picture::NodeView: status status_text memory locks disk unsynced timers
        clock_us);
    members!(presentation::picture::Fact: label value);
    fields!(presentation::picture::Fact: label label_zh value value_zh changed);
    fields!(presentation::player::RanPart: range value);
    fields!(presentation::player::Progress: simulated finished quiet);
    fields!(presentation::player::Moment: applied time);
    fields!(presentation::property_view::PropertyView: index name verdict text blocked violation);
    members!(presentation::property_view::Verdict: Holds Violated Impossible);
    members!(presentation::property_view::ViolationView: to_json);
    fields!(presentation::property_view::ViolationView: property at event text culprits);
    fields!(presentation::property_view::FaultOutcome: fault at event);
    fields!(presentation::protocol_view::NodeAppearance: ring badge caption);
    members!(presentation::request_form::RequestForm: plain read write);
    fields!(presentation::request_form::RequestForm: sentence verb text fields hint offers);
    fields!(presentation::request_form::RequestField: name entry);
    members!(presentation::request_form::Entry: Word Number);
    fields!(presentation::ring_data::RingPicture: viewer disagreeing has_points points keys
        members bound_keys change);
    fields!(presentation::ring_data::RingPoint: position owner fresh number);
    fields!(presentation::ring_data::KeyMark: name position owner moved);
    fields!(presentation::ring_data::MemberLook: node up points weight rack keys arc_ppm served);
    fields!(presentation::ring_data::RingChange: text moved keys ideal_ppm modulo_ppm flows);
    fields!(presentation::ring_data::RingTransfer: from to arc keys message);
    fields!(presentation::ring_data::KeyPath: name steps position replicas);
    fields!(presentation::ring_data::ComparisonRow: algorithm current measured lookup);
    fields!(presentation::ring_data::Measured: moved_ppm peak_permille table_entries);
    members!(presentation::side_row::price::Prices: of);
    fields!(presentation::side_row::price::Prices: write read);
    fields!(presentation::side_row::price::Price: messages delays took_us);
    fields!(presentation::side_row::summary::Summary: headline is_bad sentence);
    members!(presentation::side_row::SideRow: new running is_late longest_us);
    fields!(presentation::side_row::SideRow: manner clients servers in_charge bands prices);
    fields!(presentation::side_row::InCharge: node from to);
    fields!(presentation::violation_search::counterexample_story::BrokenRule: param value);
    fields!(presentation::violation_search::TimedFind: property scenario);
    fields!(presentation::violation_search::SearchScope: events budget wanted);
    fields!(presentation::window::Window: messages marks bands crowded density);
    fields!(presentation::window::Mark: event time node kind message_kind term label records);
    fields!(presentation::window::Band: node kind from to);
    members!(presentation::window::BandKind: Crashed Paused CutOff Writing Blocked);
    fields!(presentation::window::Cone: past future);
    members!(presentation::lang::Lang: En Zh);
    members!(presentation::lang::StaticText: new en same get name);
    fields!(presentation::lang::StaticText: en zh);
    members!(presentation::lang::LocalizedText: is_empty get);
    fields!(presentation::lang::LocalizedText: en zh);
    members!(protocols::atomic_commit::paxos_commit::acceptor::Acceptor: start outcome owed
        on_request on_message on_timer facts);
    fields!(protocols::atomic_commit::paxos_commit::acceptor::Acceptor: log cases);
    members!(protocols::atomic_commit::paxos_commit::acceptor::Case: missing);
    fields!(protocols::atomic_commit::paxos_commit::acceptor::Case: transaction register lead
        outcome);
    members!(protocols::atomic_commit::paxos_commit::acceptor::Leadership: Nothing Waits);
    members!(protocols::atomic_commit::paxos_commit::participant::Participant: start on_message
        on_timer);
    fields!(protocols::atomic_commit::paxos_commit::participant::Participant: bank);
    members!(protocols::atomic_commit::paxos_commit::PaxosCommit: acceptor_ids quorum
        is_own_acceptor);
    fields!(protocols::atomic_commit::paxos_commit::PaxosCommit: roles terms tolerates
        all_must_vote_yes forces_acceptance adopt keeps_promise needs_quorum);
    members!(protocols::atomic_commit::paxos_commit::Message: id);
    members!(protocols::atomic_commit::shared::bank::Locking: Timeout WaitDie from_params);
    fields!(protocols::atomic_commit::shared::bank::BankPolicy: locking read_only forces_prepare
        strict);
    members!(protocols::atomic_commit::shared::bank::Bank: replay phase vote_again in_doubt
        waiting changes_seen facts);
    fields!(protocols::atomic_commit::shared::bank::Bank: log balances parts);
    members!(protocols::atomic_commit::shared::bank::Part: keys);
    fields!(protocols::atomic_commit::shared::bank::Part: transaction phase asked);
    members!(protocols::atomic_commit::shared::bank::Phase: Waiting Prepared ReadOnly Committed
        Aborted Precommitted is_in_doubt);
    members!(protocols::atomic_commit::shared::log::Kind: Collecting Prepare End Precommit);
    fields!(protocols::atomic_commit::shared::log::Record: kind transaction tell forced);
    members!(protocols::atomic_commit::shared::log::Log: transactions of facts);
    fields!(protocols::atomic_commit::shared::log::Log: starts records);
    fields!(protocols::atomic_commit::shared::transaction::Id: start number coordinator);
    fields!(protocols::atomic_commit::shared::transaction::Account: at letter);
    members!(protocols::atomic_commit::shared::transaction::Operation: writes);
    fields!(protocols::atomic_commit::shared::transaction::Operation: account change);
    members!(protocols::atomic_commit::shared::transaction::Members: insert remove contains
        is_empty without and iter);
    members!(protocols::atomic_commit::shared::transaction::Transaction: operations operations_at
        members only_reads_at conflicts changes_what only_reads);
    fields!(protocols::atomic_commit::shared::transaction::Transaction: id word);
    members!(protocols::atomic_commit::shared::Outcome: Commit Abort);
    members!(protocols::atomic_commit::shared::Vote: Yes No ReadOnly);
    fields!(protocols::atomic_commit::shared::Answer: id outcome);
    members!(protocols::atomic_commit::shared::Roles: from_params count is_coordinator
        coordinator_ids participant index participant_ids who parse_request);
    fields!(protocols::atomic_commit::shared::Roles: coordinators participants accounts);
    fields!(protocols::atomic_commit::shared::Who: letter number);
    fields!(protocols::atomic_commit::shared::Blocked: node id phase keys is_down);
    members!(protocols::atomic_commit::three_phase::coordinator::Coordinator: start on_request
        on_message outcome on_timer facts);
    fields!(protocols::atomic_commit::three_phase::coordinator::Coordinator: log open);
    fields!(protocols::atomic_commit::three_phase::coordinator::Open: transaction stage);
    members!(protocols::atomic_commit::three_phase::participant::Participant: start will_end
        on_message on_timer facts);
    fields!(protocols::atomic_commit::three_phase::participant::Participant: bank special);
    members!(protocols::atomic_commit::three_phase::participant::TerminationState: Polls);
    fields!(protocols::atomic_commit::three_phase::ThreePhase: roles terms all_must_vote_yes
        precommits moves_first asks);
    members!(protocols::atomic_commit::three_phase::Message: id);
    members!(protocols::atomic_commit::two_phase::coordinator::Coordinator: start on_request
        on_message on_timer facts);
    fields!(protocols::atomic_commit::two_phase::coordinator::Coordinator: log open);
    fields!(protocols::atomic_commit::two_phase::coordinator::Open: transaction stage);
    members!(protocols::atomic_commit::two_phase::participant::Participant: start on_message
        on_timer);
    fields!(protocols::atomic_commit::two_phase::participant::Participant: bank);
    members!(protocols::atomic_commit::two_phase::TwoPhase: acknowledged presumed);
    fields!(protocols::atomic_commit::two_phase::TwoPhase: roles terms presume cooperative
        all_must_vote_yes forces_decision alone remembers);
    members!(protocols::atomic_commit::two_phase::Presume: Nothing Abort Commit);
    members!(protocols::atomic_commit::two_phase::Alone: Waits Aborts Commits);
    members!(protocols::backup::PrimaryBackup: client_ids server_ids monitor node_of server_of
        others first_in_sync may_read_anywhere);
    fields!(protocols::backup::PrimaryBackup: clients servers acknowledge promote reads
        has_fences has_leases keeps_sessions);
    members!(protocols::backup::Acknowledge: All Majority Primary);
    members!(protocols::backup::Promote: Longest Any);
    members!(protocols::backup::Reads: Primary Newest Any);
    members!(protocols::backup::InSync: contains names);
    fields!(protocols::backup::InSync: version servers);
    fields!(protocols::backup::Progress: log_term length);
    members!(protocols::backup::Message: Ping Pong Lookup);
    members!(protocols::backup::Timer: Retry Heartbeat Lease Patience);
    members!(protocols::backup::Note: IsNoPrimary LosesLease HasNoLease);
    members!(protocols::backup::Record: Empty);
    members!(protocols::chain::ChainReplication: client_ids server_ids master node_of server_of
        first_chain may_read_anywhere);
    fields!(protocols::chain::ChainReplication: clients servers reads head_acknowledges resends
        has_leases);
    members!(protocols::chain::Reads: Tail Ask Clean Any);
    members!(protocols::chain::Chain: servers contains head tail predecessor successor with
        without);
    fields!(protocols::chain::Chain: version members);
    fields!(protocols::chain::Member: server);
    fields!(protocols::chain::Question: client operation access);
    members!(protocols::chain::Message: Lookup);
    members!(protocols::chain::Timer: Retry Heartbeat);
    members!(protocols::chain::Note: IsHead IsTail IsLeftOut IsNotHead IsNotTail HasNoLease
        IsNotReady);
    members!(protocols::chain::Record: Empty);
    members!(protocols::dynamo::Dynamo: client_ids home_ids preference_list node_of server_of);
    fields!(protocols::dynamo::Dynamo: clients homes spares read_quorum write_quorum
        keeps_siblings is_sloppy hands_off repairs);
    fields!(protocols::dynamo::Record: starts copies);
    fields!(protocols::dynamo::Call: client operation is_put key);
    members!(protocols::dynamo::Timer: Retry Handoff);
    members!(protocols::hash_ring::arcs::ArcSet: of is_empty arcs contains union intersection
        minus);
    members!(protocols::hash_ring::change::Change: of moved moved_by_modulo);
    fields!(protocols::hash_ring::change::Change: before after flows);
    members!(protocols::hash_ring::history::MembershipHistory: or_other goes_on_from);
    fields!(protocols::hash_ring::keys::Stored: place number);
    members!(protocols::hash_ring::keys::Keys: of crowd all between);
    members!(protocols::hash_ring::membership::Status: Out Up Suspect Down Left);
    members!(protocols::hash_ring::membership::Entry: is_member was_member);
    fields!(protocols::hash_ring::membership::Entry: incarnation status weight moved);
    members!(protocols::hash_ring::membership::Moved: with);
    fields!(protocols::hash_ring::table::RingMember: node weight moved);
    members!(protocols::hash_ring::table::Table: segment_count segment part segment_of list owner
        owned kept weight bound);
    fields!(protocols::hash_ring::table::Table: members past ring doubled bare bound_of_one);
    members!(protocols::hash_ring::HashRing: first_members memberships past_up_to past_of_table
        first_entry entry members_in set_entry stored keys_between keys_owned keys_kept is_full
        keys_in members_of place change placer count rack key_place is_stored);
    fields!(protocols::hash_ring::HashRing: members spare algorithm hash points replicas
        write_quorum apart racks transfers_first bound_percent when_full keys value_bytes
        gossip_us suspicion spreads_reads memo);
    fields!(protocols::hash_ring::Record: view past held written);
    fields!(protocols::hash_ring::Written: key version over acked);
    fields!(protocols::hash_ring::Asked: ask is_put tries);
    members!(protocols::hash_ring::State: latest_ask on_request retry_asks on_get on_put
        finish_puts on_stored on_found serial missing excess forget_answers_of forget_all_answers
        retry work fetch source on_fetch on_transfer write persist version spread_key spread
        on_replicate on_replicated on_disk has_quorum is_kept on_check on_holds own change_own
        tick hear);
    fields!(protocols::hash_ring::State: record placing before changed_us changes asked written
        answered answers served is_settled);
    fields!(protocols::hash_ring::Version: count writer value);
    members!(protocols::hash_ring::Ask: value);
    fields!(protocols::hash_ring::Ask: coordinator serial key);
    members!(protocols::hash_ring::Timer: Gossip OnDisk);
    members!(protocols::hash_ring::Request: Join Leave);
    members!(protocols::hash_ring::Note: Joins Leaves Refutes);
    fields!(protocols::lock::Record: starts next_token places storage);
    fields!(protocols::lock::AskId: start number);
    members!(protocols::lock::Message: Free);
    members!(protocols::lock::Timer: Retry Work Write Renew);
    members!(protocols::lock::Note: GivesUp);
    members!(protocols::multi_paxos::MultiPaxos: enough timeout);
    fields!(protocols::multi_paxos::MultiPaxos: clients servers promises adopt executes_in_order
        has_sessions window);
    fields!(protocols::multi_paxos::Vote: ballot value);
    members!(protocols::multi_paxos::Timer: Suspect Heartbeat Retry);
    members!(protocols::multi_paxos::Note: Waits);
    members!(protocols::multi_paxos::Record: Empty);
    members!(protocols::multi_paxos::Seen: observe);
    fields!(protocols::multi_paxos::Seen: clients);
    members!(protocols::own::program::NamedProgram: message branch role timer with_disk on_disk
        rows);
    fields!(protocols::own::program::NamedProgram: script title roles properties goal words
        run_ms);
    fields!(protocols::own::program::RoleNames: name);
    members!(protocols::own::stories::PropertyLines: missed_goals);
    fields!(protocols::own::stories::PropertyLines: named goals);
    members!(protocols::own::OwnProtocol: trace);
    fields!(protocols::own::OwnProtocol: program);
    members!(protocols::paxos::Paxos: role proposer_ids acceptor_ids learner_ids phase1_size
        phase2_size majority);
    fields!(protocols::paxos::Paxos: proposers acceptors learners phase1 phase2 adopt
        keeps_promise store one_value random_backoff distinguished);
    members!(protocols::paxos::Store: Forced Lazy None);
    members!(protocols::paxos::Role: Proposer Acceptor Learner);
    fields!(protocols::paxos::Record: round promised accepted);
    members!(protocols::paxos::Message: Alive);
    members!(protocols::paxos::Timer: Retry Heartbeat Suspect);
    members!(protocols::paxos::Note: Leads);
    members!(protocols::paxos_acceptor::Adopt: Highest Lowest Ignore);
    members!(protocols::quorum::Quorum: Majority All parse from_param size);
    members!(protocols::raft::Raft: election_span);
    fields!(protocols::raft::Raft: clients servers enough vote compares_logs checks_match
        cuts_always commit store takes_old_terms has_noop has_random_timeouts checks_quorum
        has_pre_vote is_sticky reads has_sessions entries_max snapshots install
        waits_for_successor keeps_lease lease_us first_members changes joint new_servers_learn
        leaves_at_once gives_hints sends_one first_logs);
    members!(protocols::raft::Message: matches);
    members!(protocols::raft::Campaign: Election PreVote Transfer);
    fields!(protocols::raft::AppendEntries: term previous entries commit round);
    members!(protocols::raft::Timer: Election Heartbeat Retry);
    members!(protocols::raft::Refusal: OlderLog);
    members!(protocols::raft::Note: LosesMajority KeepsLeading Leaves IsNoMember OnlyLearns
        HasLease HasRestarted);
    members!(protocols::raft::Record: Empty log);
    members!(protocols::raft::Seen: observe members);
    fields!(protocols::raft::Seen: clients);
    members!(protocols::register::QuorumRegister: is_client client_ids replica_ids read_size
        write_size);
    fields!(protocols::register::QuorumRegister: clients replicas read_quorum write_quorum
        keeps_highest writes_back tags);
    members!(protocols::register::Tags: Asked Clock);
    fields!(protocols::register::Record: starts copies);
    fields!(protocols::register::Tag: number writer);
    members!(protocols::register::Copy: NOTHING);
    fields!(protocols::register::Copy: tag value);
    fields!(protocols::register::Message: operation key content);
    members!(protocols::register::Content: Query Stored);
    fields!(protocols::register_clients::log::Entry: client operation key value);
    fields!(protocols::register_clients::workload::OperationId: start number);
    members!(protocols::register_clients::workload::Workload: new add begin_next operation rows);
    fields!(protocols::register_clients::workload::Workload: start session);
    fields!(protocols::replicated_log::view::logs::Row: server length committed after);
    fields!(protocols::replicated_log::view::Words: protocol server properties caveats param
        state_labels);
    members!(protocols::replicated_log::Deviation: Twice);
    members!(protocols::viewstamped::Viewstamped: primary enough);
    fields!(protocols::viewstamped::Viewstamped: clients servers has_sessions waits_for_others
        takes_latest recovers transfer);
    members!(protocols::viewstamped::Timer: ViewChange Commit Retry);
    members!(protocols::viewstamped::Note: LostMemory);
    fields!(protocols::viewstamped::Record: starts);
    members!(protocols::viewstamped::Seen: observe);
    fields!(scenario::challenge::Challenge: property bounds timers);
    members!(scenario::challenge::ChallengeStatus: OtherRules TooMuch NotYet Met);
    fields!(scenario::comparison::Variant: protocol params);
    fields!(scenario::comparison::Part: scenario mapping);
    fields!(scenario::comparison::ScriptMapping: faults faults_left_out requests_left_out);
    fields!(scenario::fault_table::field::Field: key placeholder value);
    members!(scenario::fault_table::field::Value: Node Nodes From To Nth DurationUs ShiftUs
        RatePermille);
    fields!(scenario::fault_table::menu::MenuEntry: when label amount);
    members!(scenario::fault_table::menu::When: NodeCrashed NodePaused NodeWriting NodeUp
        NodeRunning NodeCutOff NodeConnected NodeClock NodeSlow NodeAtFullSpeed MessageInFlight
        LinkSpeed LinkCut);
    members!(scenario::fault_table::FaultSpec: build_at build has);
    fields!(scenario::fault_table::FaultSpec: kind letter key fields name sentence menu cost);
    members!(scenario::fault_table::FaultKind: Crash TearWrite Restart RestartDiskLost Pause
        Resume Partition Cut CutOneWay Heal HealCuts Drop Delay Duplicate Corrupt JumpClock
        DriftClock SlowNode SlowLink HealEverything spec);
    members!(scenario::fault_table::FaultParts: of values nodes message);
    fields!(scenario::fault_table::FaultParts: spec numbers);
    members!(scenario::file::error::FileError: NotAnObject unknown_scenario message);
    members!(scenario::file::error::Shape: Object List Text Bool);
    members!(scenario::file::faults::Names: json read);
    members!(scenario::file::reader::At: whole_file entries object list text);
    members!(scenario::file::reader::Fields: find needed text u64 u32 bool needed_u64 needed_u32
        needed_i64);
    members!(scenario::gallery::Entry: story exercise about answered challenge);
    fields!(scenario::gallery::Entry: id protocol make challenge is_exercise lesson answer);
    members!(scenario::gallery::Topic: NONE);
    fields!(scenario::gallery::Topic: question answer names path);
    members!(scenario::gallery::Lesson: NONE);
    fields!(scenario::gallery::Lesson: rule property experiment chapter);
    fields!(scenario::gallery::Experiment: button change shows);
    members!(scenario::gallery::Outcome: Succeeds Stalls);
    members!(scenario::image_metadata::Kind: Svg Png Other);
    members!(scenario::imported_history::History: split_keys);
    fields!(scenario::imported_history::History: operations faults initial);
    fields!(scenario::imported_history::Operation: process session lane function key input output
        asked end);
    members!(scenario::imported_history::End: Unknown);
    fields!(scenario::imported_history::Place: event line time_ns);
    fields!(scenario::imported_history::Fault: at text);
    members!(scenario::imported_history::HistoryError: message);
    fields!(scenario::imported_history::HistoryError: line column problem);
    members!(scenario::imported_history::Reading: Log new read_on bytes_read history);
    members!(scenario::imported_trace::axis::Axis: Steps);
    members!(scenario::imported_trace::axis::TimeUnit: Us Ms S);
    fields!(scenario::imported_trace::pattern::PatternError: at wrong);
    members!(scenario::imported_trace::pattern::PatternProblem: Unclosed Unopened NothingToRepeat
        Unsupported Group RepeatedName Range TooLarge);
    members!(scenario::imported_trace::pattern::StepBudget: of for_bytes);
    members!(scenario::imported_trace::pattern::Pattern: new folded names group find);
    members!(scenario::imported_trace::pattern::Found: range);
    members!(scenario::imported_trace::search::QueryError: TooLong Unclosed TooSlow message);
    members!(scenario::json::Json: Null text signed object);
    fields!(scenario::json::JsonError: line column message);
    members!(scenario::link::error::LinkError: new unknown of_whole arrived message);
    fields!(scenario::link::error::LinkError: kind position text);
    members!(scenario::link::error::LinkErrorKind: Empty UnknownScenario RepeatedKey NoValue
        Character Unpacked);
    members!(scenario::link::provenance::Provenance: here compare print parse);
    fields!(scenario::link::provenance::Provenance: epoch hash);
    members!(scenario::link::provenance::Comparison: Same Unsaid OlderEngine NewerEngine Differs);
    members!(scenario::link::reader::Reader: or_newer read);
    fields!(scenario::link::reader::Reader: payload protocols);
    members!(scenario::link::syntax::SourceSpan: new split split_once bad slice strip number
        number32 node us);
    fields!(scenario::link::syntax::SourceSpan: text at);
    fields!(scenario::link::syntax::SyntaxError: at found expected);
    members!(scenario::link::syntax::Expected: Time Latency Word FaultLetter Request Side
        Exception Disk Flag Made message);
    fields!(scenario::link::Decoded: scenario provenance);
    members!(scenario::link::EncodeError: message);
    members!(scenario::problem::ScenarioError: unknown_protocol message);
    members!(scenario::problem::Place: Base Nodes Until Network Disk Story Requests Faults Links
        Notes Sides say_of);
    members!(scenario::problem::Problem: OneSided Unsorted ControlCharacter message);
    members!(scenario::problem::Quantity: TimeUs DurationUs Ppm RatePermille Nth);
    members!(scenario::registry::ProtocolInfo: entries);
    fields!(scenario::registry::ProtocolInfo: id specs names accepts plain has_clients gallery);
    fields!(scenario::scenario::Scenario: protocol base params seed until network disk requests
        faults story compared_with);
    fields!(scenario::scenario::TimedRequest: at node word);
    members!(scenario::scenario::Story: tells);
    fields!(scenario::scenario::Story: title summary try_this notes);
    fields!(scenario::scenario::StoryNote: at text);
    members!(scenario::validate::ValidScenario: new sorted built_in info shared to_scenario);
    members!(script::error::TextRange: new to of);
    fields!(script::error::TextRange: start end);
    members!(script::error::ScriptError: line with_place with_line);
    fields!(script::error::Mistake: range en zh mend);
    fields!(script::error::Position: line column);
    members!(script::error::LineStarts: of index);
    fields!(script::interpreter::OpenChoice: branch locals);
    members!(script::interpreter::Trigger: Read);
    fields!(script::interpreter::Ran: range value);
    fields!(script::interpreter::Circumstances: clock_ms is_reading is_traced);
    fields!(script::interpreter::Outcome: effects error ran);
    members!(script::lexer::TokenKind: Name Number Text UnclosedText Sign Comment Unknown);
    fields!(script::lexer::Token: kind range);
    members!(script::lexer::Colour: Keyword Kind Name Number Text Comment Sign Wrong);
    members!(script::parts::Part: Size First Last Max Min Sum Sorted IsSorted Same Distinct Keys
        Values Name Up Clock Has IndexOf Take Drop Count Any All Find Filter Map Push Add Remove
        named names is_of_nodes);
    members!(script::parts::Takes: Nothing Value Function Change);
    members!(script::program::Program: run_ms role node nodes_of branch_names reacts_to talks_to
        takes_requests uses_clocks reads_requests);
    fields!(script::program::Program: text title roles nodes role_of messages properties requests
        exercise search reads_clock reads_answers remembered);
    fields!(script::program::Exercise: question hint start);
    members!(script::program::Role: is_client takes_words can_read can_write);
    fields!(script::program::Role: name first count is_list variables timers badge caption leads);
    fields!(script::program::Variable: name storage);
    fields!(script::program::Timer: name repeats);
    fields!(script::program::MessageKind: name parameters);
    fields!(script::program::Property: kind name text range condition);
    fields!(script::program::Remembered: first next);
    fields!(script::program::Formula: value locals);
    fields!(script::program::Request: at_ms node word);
    fields!(script::program::Body: parameters locals statements);
    fields!(script::program::Branch: name body);
    fields!(script::program::Member: name part is_key);
    fields!(script::program::Statement: range kind);
    fields!(script::program::Place: range root keys);
    members!(script::program::Change: Set Plus Minus Push Add Remove);
    fields!(script::program::Expr: range kind);
    members!(script::program::ExprKind: Me Sender Clock Others Answers);
    members!(script::program::Operator: Equal Unequal Less Greater LessOrEqual GreaterOrEqual
        Plus Minus Times Divided Modulo ALL sign);
    members!(script::value::Node: new name);
    fields!(script::value::Node: id);
    members!(script::value::Value: None TRUE text list set sorted_set map holds get has_items
        item items count breadth is_like);
    members!(sim::event::EventCategory: Start Request Deliver Lost Timer Synced Choice Crash
        Restart Pause Resume Cut Heal Tamper Missed Logged);
    members!(sim::event::LossReason: Chance Cut ReceiverDown Dropped Corrupt);
    fields!(sim::fault::MessageName: from to nth);
    members!(sim::fault::Fault: HealCuts HealEverything);
    fields!(sim::fault::TimedFault: at fault);
    members!(sim::params::ParamSpec: rule quorum variant number check);
    fields!(sim::params::ParamSpec: key kind default is_rule);
    members!(sim::params::ParamKind: Text);
    members!(sim::params::Params: set values get number changed);
    members!(sim::params::ParamValues: get number is);
    members!(sim::protocol::NodeId: index);
    members!(sim::protocol::Property: safety liveness);
    fields!(sim::protocol::Property: name kind);
    members!(sim::protocol::PropertyKind: Safety Liveness);
    members!(sim::protocol::Goal: Idle Reached Possible Impossible);
    members!(sim::recording::trace::OptionalIndex: NONE new get);
    fields!(sim::recording::trace::EventRecord: time node category answers message fault previous);
    members!(sim::recording::trace::MessageOutcome: InFlight event);
    fields!(sim::recording::trace::Interval: node kind from to);
    members!(sim::recording::trace::IntervalKind: Crashed Paused Isolated Writing);
    members!(sim::request_text::RequestText: new as_str);
    members!(sim::scheduler::clock::Clock: monotonic_us reading_us time_at_reading drift jump
        rate_permille is_exact);
    fields!(sim::scheduler::node_runtime::ScheduledTimer: set_at due);
    members!(sim::scheduler::random::Stream: Latency Loss Duplication CopyLatency Timer Disk
        Choice Tool);
    members!(sim::time::Time: ZERO from_ms us since);
    members!(sim::time::Span: exactly between);
    fields!(sim::time::Span: min_us max_us);
    members!(sim::world::action::FaultBudget: UNLIMITED NO_FAULTS plus);
    fields!(sim::world::action::FaultBudget: drops duplicates crashes torn_writes restarts
        lost_disks pauses cuts);
    members!(sim::world::network::LinkConfig: fixed);
    fields!(sim::world::network::LinkConfig: latency loss_ppm duplication_ppm fifo);
    members!(sim::world::network::Network: link);
    fields!(sim::world::network::Network: default links);
    fields!(sim::world::network::DiskConfig: force lazy_us);
    members!(sim::world_view::RunLimit: InFlight Memory);
}

//! Texts of the hash ring.

use splitbrain_base::lang::StaticText;
use splitbrain_presentation::internal::names;
use splitbrain_presentation::player::PropertyText;
use splitbrain_presentation::protocol_view::{NODES_ONLY_STOP, ParamWords};

use crate::hash_ring::observer::{
    BALANCE, CONVERGENCE, DISTINCT, DURABILITY, FRESHNESS, MONOTONE, OWNERSHIP,
};

pub const PROTOCOL: StaticText = names::RING;
pub const MEMBER: StaticText = StaticText::new("member", "成员");
pub const SPARE: StaticText = StaticText::new("spare, may join", "备用，可加入");

/// The labels of the state's rows.
pub const STATE_LABELS: &[StaticText] = &[
    StaticText::new("down", "宕机"),
    StaticText::new("holds", "持有"),
    StaticText::new("left", "已离开"),
    StaticText::new("members", "成员视图"),
    StaticText::new("out", "未加入"),
    StaticText::new("owns", "拥有"),
    StaticText::new("requests", "处理中的请求"),
    StaticText::new("status", "状态"),
    StaticText::new("suspect", "疑似宕机"),
    StaticText::new("to delete", "待删除"),
    StaticText::new("to fetch", "待接收"),
    StaticText::new("up", "在线"),
    StaticText::new("written", "已写入"),
    StaticText::new("1 key", "1 个键"),
    StaticText::new("{} keys", "{} 个键"),
    StaticText::new("timer on disk", "落盘"),
    StaticText::new("timer gossip", "定期探测"),
];

pub const PROPERTIES: [PropertyText; 7] = [
    PropertyText {
        property: OWNERSHIP,
        text: StaticText::new("Ownership — every key has an owner", "归属性 — 每个键都有归属节点"),
    },
    PropertyText {
        property: MONOTONE,
        text: StaticText::new(
            "Monotonicity — keys move only to or from a changed node",
            "单调性 — 键只迁入或迁出发生变化的节点",
        ),
    },
    PropertyText {
        property: DISTINCT,
        text: StaticText::new(
            "Distinct replicas — each is on a different node",
            "副本互异 — 各副本位于不同节点",
        ),
    },
    PropertyText {
        property: BALANCE,
        text: StaticText::new(
            "Bounded load — no node exceeds the load bound",
            "有界负载 — 没有节点超过负载上限",
        ),
    },
    PropertyText {
        property: DURABILITY,
        text: StaticText::new(
            "Durability — an acknowledged version, or a higher one, survives",
            "持久性 — 已确认的版本或更高的版本不会丢失",
        ),
    },
    PropertyText {
        property: FRESHNESS,
        text: StaticText::new(
            "No stale reads — a read sees every acknowledged write",
            "无过期读 — 读取能看到已确认的写入",
        ),
    },
    PropertyText {
        property: CONVERGENCE,
        text: StaticText::new(
            "Convergence — views agree and every key is on its replicas",
            "收敛性 — 成员视图一致，键都在各自的副本节点上",
        ),
    },
];

pub const CAVEATS: [StaticText; 10] = [
    StaticText::new(
        "A version is a write counter, and the higher version wins. Dynamo would keep two concurrent writes as siblings; here one overwrites the other, even if it was acknowledged. The run reports this, but not as a violation.",
        "版本号是写入计数，较高的版本胜出。Dynamo 会把两次并发写入保留为兄弟版本（sibling）；这里一个会覆盖另一个，即使后者已被确认。运行会报告这种情况，但不算违反性质。",
    ),
    StaticText::new(
        "A read goes to one replica (R = 1), so it is guaranteed to see a write only if the write waited for all replicas and all members agree on the ring. A stale read while views differ is reported, but not as a violation.",
        "读取只访问一个副本（R = 1），所以只有写入等待了全部副本、且所有成员的视图一致时，才保证能读到它。视图不一致期间的过期读会被报告，但不算违反性质。",
    ),
    StaticText::new(
        "Writes aren’t idempotent: a retry can store the same value under a new version, overwriting another client’s acknowledged write.",
        "写入不是幂等的：重试可能以新的版本再次写入同一个值，覆盖其他客户端已确认的写入。",
    ),
    StaticText::new(
        "In Dynamo, membership changes are explicit, an outage moves no keys, and any of the first N healthy nodes can coordinate a write. Here a node that is declared down leaves the ring, its keys are re-replicated, and a write waits for the owner.",
        "在 Dynamo 中，成员变更是显式操作，宕机不会引起迁移，前 N 个健康节点中的任何一个都能协调写入。这里被判定宕机的节点会退出哈希环，它的键会重建副本，写入必须等待归属节点。",
    ),
    StaticText::new(
        "SWIM’s indirect probes aren’t modeled, so one lost message makes a node a suspect until it refutes the suspicion. As in memberlist, a higher incarnation number also refutes “down”; in SWIM that state is final.",
        "没有模拟 SWIM 的间接探测，所以丢失一条消息就会让节点被怀疑，直到它自己反驳。与 memberlist 一样，更高的 incarnation 编号也能推翻“宕机”；在 SWIM 中这个状态不可撤销。",
    ),
    StaticText::new(
        "Algorithms other than the ring assign 4,096 hash slots rather than individual keys. Replicas go to the next nodes by number or, with rendezvous hashing, to the next-highest scores.",
        "哈希环以外的算法分配的是 4,096 个哈希槽，而不是单个键。副本放在编号紧随其后的节点上；Rendezvous 哈希则放在得分次高的节点上。",
    ),
    StaticText::new(
        "AnchorHash needs all nodes to agree on the order of joins and leaves. That order is gossiped with the membership, and the longer history wins. A node that adopts another history may move extra keys once.",
        "AnchorHash 要求所有节点对加入和离开的顺序达成一致。该顺序随成员信息一起传播，以较长的历史为准。改用另一份历史的节点可能额外迁移一次键。",
    ),
    StaticText::new(
        "With bounded loads, a membership change can also move keys on other arcs, but only from or to a full node. The expected movement is O(1/ε²) times a node’s share (Mirrokni et al.).",
        "启用有界负载时，成员变更也可能迁移其他弧上的键，但只涉及满载的节点。期望迁移量是单个节点份额的 O(1/ε²) 倍（Mirrokni 等）。",
    ),
    StaticText::new(
        "Keys with the same hash always stay together, so with a poor hash function a node can exceed the load bound.",
        "哈希值相同的键不会分开，所以哈希函数很差时，节点仍可能超过负载上限。",
    ),
    NODES_ONLY_STOP,
];

type Values = &'static [(&'static str, StaticText)];
const fn plain(digits: &'static str) -> (&'static str, StaticText) {
    (digits, StaticText::new(digits, digits))
}

const ALGO: ParamWords = (
    StaticText::new("Algorithm", "算法"),
    StaticText::new("How keys are assigned to nodes", "如何把键分配给节点"),
    &[
        ("ring", StaticText::new("ring", "哈希环")),
        ("rendezvous", StaticText::new("rendezvous", "Rendezvous 哈希")),
        ("jump", StaticText::new("jump", "Jump 哈希")),
        ("maglev", StaticText::new("maglev", "maglev")),
        ("anchor", StaticText::new("anchor", "Anchor 哈希")),
        ("modulo", StaticText::new("h(x) mod n", "h(x) mod n")),
    ],
);

const HASH: ParamWords = (
    StaticText::new("Hash function", "哈希函数"),
    StaticText::new(
        "Maps keys and virtual nodes to positions on the ring",
        "把键和虚拟节点映射到环上的位置",
    ),
    &[
        ("md5", StaticText::new("MD5", "MD5")),
        ("sha1", StaticText::new("SHA-1", "SHA-1")),
        ("xxh64", StaticText::new("xxHash64", "xxHash64")),
        ("murmur3", StaticText::new("Murmur3", "Murmur3")),
        ("poor", StaticText::new("poor: a sum of bytes", "劣质：字节之和")),
    ],
);

const APART: ParamWords = (
    StaticText::new("Replica placement", "副本放置"),
    StaticText::new(
        "The failure domain that a key’s replicas must not share",
        "同一个键的副本不能位于同一故障域",
    ),
    &[
        ("nodes", StaticText::new("on distinct nodes", "在不同节点上")),
        ("racks", StaticText::new("in distinct racks", "在不同机架上")),
        ("off", StaticText::new("off: the next virtual nodes", "关闭：依次取虚拟节点")),
    ],
);

const HANDOVER: ParamWords = (
    StaticText::new("Transfer before serving", "先迁移再服务"),
    StaticText::new(
        "A new owner serves an arc only after it has received the keys",
        "新的归属节点收齐一段弧上的键后，才处理相应的请求",
    ),
    &[
        ("before", StaticText::new("transfers first", "先迁移")),
        ("after", StaticText::new("off: serves immediately", "关闭：立即服务")),
    ],
);

const FULL: ParamWords = (
    StaticText::new("Bounded loads", "有界负载"),
    StaticText::new(
        "A node at its load bound passes extra keys to the next node",
        "达到负载上限的节点把多余的键交给下一个节点",
    ),
    &[
        ("pass", StaticText::new("to the next node", "交给下一个节点")),
        ("emptiest", StaticText::new("off: to the least loaded", "关闭：交给负载最低的")),
        ("stay", StaticText::new("off: keeps them", "关闭：自己保留")),
    ],
);

const WRITES: ParamWords = (
    StaticText::new("Write quorum (W)", "写法定人数（W）"),
    StaticText::new(
        "Replicas that must store a write before it is acknowledged",
        "确认写入之前，必须保存它的副本数",
    ),
    &[
        ("all", StaticText::new("all", "全部")),
        ("majority", StaticText::new("majority", "多数")),
        ("1", StaticText::new("1", "1")),
    ],
);

const SIZES: Values = &[plain("4"), plain("3"), plain("5"), plain("8"), plain("16"), plain("100")];
const SPARES: Values = &[plain("1"), plain("0"), plain("2"), plain("4")];
const POINTS: Values = &[plain("8"), plain("1"), plain("32"), plain("128"), plain("256")];
const KEYS: Values =
    &[plain("240"), plain("2000"), plain("10000"), plain("100000"), plain("1000000")];
const BYTES: Values = &[plain("1024"), plain("100"), plain("1000000")];
const BOUNDS: Values = &[
    ("0", StaticText::new("none", "无")),
    ("10", StaticText::new("10% above fair share", "比平均份额高 10%")),
    ("25", StaticText::new("25% above fair share", "比平均份额高 25%")),
    ("100", StaticText::new("twice the fair share", "平均份额的两倍")),
];
const PERIODS: Values = &[plain("500"), plain("100"), plain("200"), plain("1000"), plain("5000")];
const READS: Values = &[
    ("owner", StaticText::new("to the owner", "发给归属节点")),
    ("spread", StaticText::new("spread across replicas", "分散到各副本")),
];

const BOUND: ParamWords = (
    StaticText::new("Load bound", "负载上限"),
    StaticText::new(
        "How far a node may exceed its fair share of keys",
        "节点的键数最多可以超出平均份额多少",
    ),
    BOUNDS,
);

const GOSSIP: ParamWords = (
    StaticText::new("Gossip interval (ms)", "Gossip 周期（毫秒）"),
    StaticText::new(
        "Each node probes one other node per interval",
        "每个节点每周期探测一个其他节点",
    ),
    PERIODS,
);

const SUSPICION: ParamWords = (
    StaticText::new("Suspicion timeout", "怀疑超时"),
    StaticText::new(
        "Gossip intervals before a suspect is declared down",
        "被怀疑的节点经过多少个周期后判定为宕机",
    ),
    &[],
);

/// Title, meaning and values of a parameter.
pub fn param(key: &str) -> Option<ParamWords> {
    let words = match key {
        "n" => (
            StaticText::new("Nodes", "节点数"),
            StaticText::new("Initial members of the ring", "哈希环的初始成员"),
            SIZES,
        ),
        "spare" => (
            StaticText::new("Spare nodes", "备用节点数"),
            StaticText::new("Nodes that can join later", "之后可以加入的节点"),
            SPARES,
        ),
        "v" => (
            StaticText::new("Virtual nodes", "每节点的虚拟节点数"),
            StaticText::new(
                "Ring positions for a node of weight 1",
                "权重为 1 的节点在环上的位置数",
            ),
            POINTS,
        ),
        "r" => (
            StaticText::new("Replication factor", "副本数"),
            StaticText::new("Nodes that store each key", "保存每个键的节点数"),
            &[] as Values,
        ),
        "racks" => (
            StaticText::new("Racks", "机架数"),
            StaticText::new("Nodes are assigned to racks round-robin", "节点依次轮流分配到各机架"),
            &[] as Values,
        ),
        "keys" => (
            StaticText::new("Keys", "键数"),
            StaticText::new("Preloaded keys: key0, key1 …", "预先写入的键：key0、key1……"),
            KEYS,
        ),
        "vsize" => (
            StaticText::new("Bytes per key", "每键字节数"),
            StaticText::new("Size of each stored value", "每个值的大小"),
            BYTES,
        ),
        "salt" => (
            StaticText::new("Salt", "盐值"),
            StaticText::new(
                "Hashed with each node’s name, so each salt gives another ring; 0 is no salt",
                "与节点名一起参与哈希，不同的盐值得到不同的哈希环；0 表示不加盐",
            ),
            &[] as &[_],
        ),
        "bound" => BOUND,
        "gossip" => GOSSIP,
        "suspicion" => SUSPICION,
        "reads" => (
            StaticText::new("Read routing", "读请求路由"),
            StaticText::new("Which replica a read goes to first", "读请求先发给哪个副本"),
            READS,
        ),
        "algo" => ALGO,
        "hash" => HASH,
        "apart" => APART,
        "handover" => HANDOVER,
        "full" => FULL,
        "w" => WRITES,
        _ => return None,
    };
    Some(words)
}

#[cfg(test)]
mod tests {
    use super::param;
    use crate::hash_ring::HashRing;

    #[test]
    fn every_parameter_has_words_and_its_default_is_offered() {
        for spec in <HashRing as splitbrain_sim::protocol::Configured>::PARAMS {
            let (_, _, values) = param(spec.key).expect("words");
            let offered = values.iter().any(|(value, _)| *value == spec.default);
            assert!(values.is_empty() || offered, "{}", spec.key);
            assert!(values.iter().all(|(value, _)| spec.check(value).is_ok()), "{}", spec.key);
        }
    }
}

//! The broadcast node of `docs/your-code.md`, which also prints its state for the page to show.

use std::collections::BTreeSet;
use std::sync::{LazyLock, Mutex};

use serde_json::{Value, json};

static NODE: LazyLock<Mutex<Node>> = LazyLock::new(Mutex::default);

#[derive(Default)]
struct Node {
    me: Value,
    nodes: Vec<Value>,
    values: BTreeSet<i64>,
}

impl Node {
    fn send(&self, dest: &Value, body: Value) {
        println!("{}", json!({"src": self.me, "dest": dest, "body": body}));
    }

    fn gossip(&self) {
        for node in self.nodes.iter().filter(|node| **node != self.me) {
            self.send(node, json!({"type": "gossip", "messages": self.values}));
        }
    }

    fn handle(&mut self, message: &Value) {
        let body = &message["body"];
        let kind = body["type"].as_str().unwrap();
        let mut reply = json!({"type": format!("{kind}_ok"), "in_reply_to": body["msg_id"]});
        match kind {
            "init" => {
                self.me = body["node_id"].clone();
                self.nodes = body["node_ids"].as_array().unwrap().clone();
            }
            "broadcast" => {
                self.values.extend(body["message"].as_i64());
                self.gossip();
            }
            "read" => reply["messages"] = json!(self.values),
            "gossip" => {
                let messages = body["messages"].as_array().unwrap();
                return self.values.extend(messages.iter().filter_map(Value::as_i64));
            }
            _ => {}
        }
        self.send(&message["src"], reply);
    }
}

/// Sends all values to the other nodes.
pub fn gossip() {
    NODE.lock().unwrap().gossip();
}

/// Handles messages until standard input ends.
pub fn serve() {
    for line in std::io::stdin().lines() {
        let message: Value = serde_json::from_str(&line.unwrap()).unwrap();
        let mut node = NODE.lock().unwrap();
        let before = node.values.len();
        node.handle(&message);
        if node.values.len() != before || message["body"]["type"] == "init" {
            let state = json!({"count": node.values.len(), "values": node.values}).to_string();
            eprintln!("state {state}");
        }
    }
}

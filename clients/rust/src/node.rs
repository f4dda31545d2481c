//! A node library for splitbrain (deterministic, in virtual time) and Maelstrom (in real time).
//! To stay deterministic, use now, after and random. Do not use threads, std::time or other sources of randomness,
//! and do not depend on the iteration order of a HashMap.
#![allow(dead_code)] // most programs use only part of the library
use serde_json::{Map, Value, from_str, from_value, json};
use std::{collections::BTreeSet, env, io::stdin, process, sync::mpsc, thread, time};

#[derive(Default)]
pub struct Node {
    pub id: String,
    pub ids: Vec<String>,
    pub disk: Map<String, Value>, // durable state; change it only with `store`
    pub now: u64,                 // microseconds; constant during a handler
    alarms: BTreeSet<(u64, String)>,
    state: u64,
    is_virtual: bool,
}

impl Node {
    /// Returns a random number in [0, 1) (splitmix64).
    pub fn random(&mut self) -> f64 {
        self.state = self.state.wrapping_add(0x9e3779b97f4a7c15);
        let mut z = (self.state ^ (self.state >> 30)).wrapping_mul(0xbf58476d1ce4e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d049bb133111eb);
        ((z ^ (z >> 31)) >> 11) as f64 / (1u64 << 53) as f64
    }

    /// Delivers a message of this type to the node after a delay in microseconds, replacing any timer of the same type.
    pub fn after(&mut self, delay: u64, kind: &str) {
        self.alarms.retain(|(_, other)| other != kind);
        self.alarms.insert((self.now + delay, kind.into()));
    }

    pub fn send(&self, dest: &str, body: Value) {
        println!("{}", json!({"src": self.id, "dest": dest, "body": body}));
    }

    pub fn reply(&self, src: &str, request: &Value, mut body: Value) {
        body["in_reply_to"] = request["msg_id"].clone();
        self.send(src, body);
    }

    /// Stores a value durably; null deletes it. Later messages wait for the write.
    pub fn store(&mut self, key: &str, value: Value) {
        self.tell(json!({"store": [key, value]}));
        self.disk.insert(key.into(), value);
    }

    /// Reports this node's role. splitbrain can target the "leader" with faults, and allows one leader per epoch.
    pub fn becomes(&self, role: &str, epoch: u64) {
        self.tell(json!({"role": role, "epoch": epoch}));
    }

    /// Reports an observation, such as a vote or a decision. See docs/reference/events.md.
    pub fn report(&self, record: Value) {
        self.tell(record);
    }

    /// Reports an applied log entry; null is a no-op. Nodes must agree on the command at each index.
    pub fn applied(&self, index: u64, command: &Value) {
        self.tell(json!({"apply": index, "command": command}));
    }

    /// Reports the configuration that was committed at a log index, which completes a "reconfigure" request.
    pub fn members(&self, index: u64, names: &[String]) {
        self.tell(json!({"members": names, "index": index}));
    }

    /// Sends a control line to splitbrain, such as the coverage point `{"mark": "split-vote"}`.
    pub fn tell(&self, line: Value) {
        if self.is_virtual {
            println!("{line}");
        }
    }
}

/// Calls the handler with each message's sender and body until the input ends. The first message is `init`.
pub fn run(mut handle: impl FnMut(&mut Node, &str, &Value)) {
    let (lines, input) = mpsc::channel();
    thread::spawn(move || stdin().lines().try_for_each(|line| lines.send(line)));
    let never = 100 * 365 * 86_400_000_000; // microseconds
    let started = time::Instant::now();
    let mut node = Node::default();
    node.is_virtual = env::var("SPLITBRAIN").is_ok_and(|time| time == "virtual");
    node.state = process::id().into();
    node.after(never, "never");
    loop {
        let next = node.alarms.first().unwrap().0;
        node.tell(json!({"idle": next}));
        let until = time::Duration::from_micros(if node.is_virtual { never } else { next });
        let line = match input.recv_timeout(until.saturating_sub(started.elapsed())) {
            Ok(line) => from_str(&line.unwrap()).unwrap(),
            Err(mpsc::RecvTimeoutError::Timeout) => Value::Null,
            Err(_) => return,
        };
        let elapsed = started.elapsed().as_micros() as u64;
        node.now = line["now"].as_u64().unwrap_or(elapsed);
        if let Some(seed) = line["seed"].as_u64() {
            node.state = seed;
            node.disk = from_value(line["disk"].clone()).unwrap();
        }
        if let Some(src) = line["src"].as_str() {
            let body = &line["body"];
            if body["type"] == "init" {
                node.id = from_value(body["node_id"].clone()).unwrap();
                node.ids = from_value(body["node_ids"].clone()).unwrap();
                node.reply(src, body, json!({"type": "init_ok"}));
            }
            handle(&mut node, src, body);
        }
        while node.alarms.first().unwrap().0 <= node.now {
            let (_, kind) = node.alarms.pop_first().unwrap();
            handle(&mut node, "", &json!({"type": kind}));
        }
    }
}

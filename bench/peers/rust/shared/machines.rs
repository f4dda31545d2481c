//! The same three protocols for every Rust framework: plain state machines that return messages to send and timers to set.
//! Nodes are numbers. A message is a kind and a few integers.
#![allow(dead_code)]
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, Mutex};

/// Messages handled, timers fired, operations answered.
pub static DELIVERED: AtomicU64 = AtomicU64::new(0);
pub static FIRED: AtomicU64 = AtomicU64::new(0);
pub static ANSWERED: AtomicU64 = AtomicU64::new(0);
pub static ELECTED: AtomicU64 = AtomicU64::new(0);

pub fn delivered() -> u64 {
    DELIVERED.load(Relaxed)
}

pub type Msg = (u8, Vec<u64>);

#[derive(Default)]
pub struct Out {
    pub sends: Vec<(usize, Msg)>,
    /// The timer (one of two) and its delay in microseconds. Setting a timer again resets it.
    pub timers: Vec<(usize, u64)>,
}

impl Out {
    fn send(&mut self, to: usize, kind: u8, numbers: Vec<u64>) {
        self.sends.push((to, (kind, numbers)));
    }
}

#[derive(Clone)]
pub enum Machine {
    Ping(Ping),
    Leader(Leader),
    Follower(Follower),
    Client(Client),
    Raft(Raft),
    RaftClient(RaftClient),
}

impl Machine {
    pub fn start(&mut self, out: &mut Out) {
        match self {
            Machine::Ping(m) => m.start(out),
            Machine::Client(m) => m.start(out),
            Machine::Raft(m) => m.start(out),
            Machine::RaftClient(m) => m.start(out),
            _ => {}
        }
    }

    pub fn message(&mut self, from: usize, msg: Msg, out: &mut Out) {
        DELIVERED.fetch_add(1, Relaxed);
        match self {
            Machine::Ping(m) => m.message(msg, out),
            Machine::Leader(m) => m.message(from, msg, out),
            Machine::Follower(m) => m.message(from, msg, out),
            Machine::Client(m) => m.message(msg, out),
            Machine::Raft(m) => m.message(from, msg, out),
            Machine::RaftClient(m) => m.message(msg, out),
        }
    }

    pub fn timer(&mut self, which: usize, out: &mut Out) {
        FIRED.fetch_add(1, Relaxed);
        match self {
            Machine::Raft(m) => m.timer(which, out),
            Machine::RaftClient(m) => m.timer(out),
            _ => {}
        }
    }
}

/// Returns the nodes of a workload.
pub fn nodes(work: &str, seed: u64) -> Vec<Machine> {
    match work {
        "ping" => (0..5).map(|id| Machine::Ping(Ping { id, turn: 0 })).collect(),
        "register" => {
            let mut all = vec![Machine::Leader(Leader::default())];
            all.extend((1..5).map(|_| Machine::Follower(Follower::default())));
            all.extend((5..8).map(|id| Machine::Client(Client { id, asked: 0 })));
            all
        }
        "raft" => {
            let mut all: Vec<Machine> =
                (0..5).map(|id| Machine::Raft(Raft::new(id, seed, Arc::default()))).collect();
            all.extend((5..8).map(|_| Machine::RaftClient(RaftClient::default())));
            all
        }
        _ => panic!("work is ping, register or raft"),
    }
}

const IN_FLIGHT: usize = 45;

/// Passes every ping on to the next of the four others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ping {
    id: usize,
    turn: usize,
}

impl Ping {
    fn start(&mut self, out: &mut Out) {
        for _ in 0..IN_FLIGHT {
            self.pass(0, out);
        }
    }

    fn message(&mut self, (_, numbers): Msg, out: &mut Out) {
        self.pass(numbers[0] + 1, out);
    }

    fn pass(&mut self, hop: u64, out: &mut Out) {
        self.turn = (self.turn + 1) % 4;
        out.send((self.id + 1 + self.turn) % 5, 0, vec![hop]);
    }
}

const ASK: u8 = 1;
const COPY: u8 = 2;
const COPIED: u8 = 3;
const ANSWER: u8 = 4;

/// Orders requests, replicates them, and responds when three of five nodes have a copy.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub struct Leader {
    log: Vec<(u64, usize, u64)>, // value, client, holders
    value: u64,
}

impl Leader {
    fn message(&mut self, from: usize, (kind, numbers): Msg, out: &mut Out) {
        if kind == ASK {
            self.log.push((numbers[0], from, 1));
            let index = self.log.len() as u64 - 1;
            for follower in 1..5 {
                out.send(follower, COPY, vec![index, numbers[0]]);
            }
        } else if kind == COPIED {
            let entry = &mut self.log[numbers[0] as usize];
            entry.2 += 1;
            if entry.2 == 3 {
                self.value = entry.0;
                out.send(entry.1, ANSWER, vec![self.value]);
            }
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Default)]
pub struct Follower {
    log: Vec<u64>,
}

impl Follower {
    fn message(&mut self, from: usize, (_, numbers): Msg, out: &mut Out) {
        let index = numbers[0] as usize;
        if self.log.len() <= index {
            self.log.resize(index + 1, 0);
        }
        self.log[index] = numbers[1];
        out.send(from, COPIED, vec![numbers[0]]);
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    id: usize,
    asked: u64,
}

impl Client {
    fn start(&mut self, out: &mut Out) {
        self.asked += 1;
        out.send(0, ASK, vec![self.asked * 8 + self.id as u64]);
    }

    fn message(&mut self, _msg: Msg, out: &mut Out) {
        ANSWERED.fetch_add(1, Relaxed);
        self.start(out);
    }
}

const VOTE: u8 = 5;
const VOTED: u8 = 6;
const APPEND: u8 = 7;
const APPENDED: u8 = 8;
const ELECTION: usize = 0;
const HEARTBEAT: usize = 1;
const NOBODY: u64 = u64::MAX;

/// The state that survives a crash. Writes take no time and never fail.
#[derive(Default)]
pub struct Disk {
    term: u64,
    voted: Option<usize>,
    log: Vec<(u64, u64)>, // term, command
}

#[derive(Clone, PartialEq)]
enum Role {
    Follower,
    Candidate,
    Leader,
}

/// Raft without snapshots, membership changes and sessions.
#[derive(Clone)]
pub struct Raft {
    id: usize,
    pub disk: Arc<Mutex<Disk>>,
    random: u64,
    role: Role,
    leader: Option<usize>,
    votes: usize,
    next: [usize; 5],
    matched: [usize; 5],
    commit: usize,
    value: u64,
    waiting: Vec<(usize, usize)>, // index, client
}

impl Raft {
    pub fn new(id: usize, seed: u64, disk: Arc<Mutex<Disk>>) -> Self {
        let random = (seed + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15) ^ ((id as u64 + 1) << 32);
        let (next, matched) = ([1; 5], [0; 5]);
        Raft { id, disk, random, role: Role::Follower, leader: None, votes: 0, next, matched, commit: 0, value: 0, waiting: vec![] }
    }

    fn patience(&mut self, out: &mut Out) {
        self.random ^= self.random << 13;
        self.random ^= self.random >> 7;
        self.random ^= self.random << 17;
        out.timers.push((ELECTION, 150_000 + self.random % 150_000));
    }

    fn start(&mut self, out: &mut Out) {
        self.patience(out);
    }

    fn timer(&mut self, which: usize, out: &mut Out) {
        if which == HEARTBEAT && self.role == Role::Leader {
            self.replicate(out);
            out.timers.push((HEARTBEAT, 50_000));
        } else if which == ELECTION && self.role != Role::Leader {
            self.role = Role::Candidate;
            self.votes = 1;
            self.leader = None;
            let mut disk = self.disk.lock().unwrap();
            disk.term += 1;
            disk.voted = Some(self.id);
            let last = disk.log.last().map_or(0, |entry| entry.0);
            for peer in (0..5).filter(|peer| *peer != self.id) {
                out.send(peer, VOTE, vec![disk.term, disk.log.len() as u64, last]);
            }
            drop(disk);
            self.patience(out);
        }
    }

    /// A node that sees a later term becomes a follower.
    fn heard(&mut self, term: u64) -> u64 {
        let mut disk = self.disk.lock().unwrap();
        if term > disk.term {
            disk.term = term;
            disk.voted = None;
            self.role = Role::Follower;
            self.leader = None;
            self.waiting.clear();
        }
        disk.term
    }

    fn message(&mut self, from: usize, (kind, numbers): Msg, out: &mut Out) {
        if kind == ASK {
            if self.role != Role::Leader {
                return out.send(from, ANSWER, vec![0, self.leader.map_or(NOBODY, |leader| leader as u64)]);
            }
            let mut disk = self.disk.lock().unwrap();
            let term = disk.term;
            disk.log.push((term, numbers[0]));
            self.waiting.push((disk.log.len(), from));
            drop(disk);
            return self.replicate(out);
        }
        let term = self.heard(numbers[0]);
        match kind {
            VOTE => {
                let mut disk = self.disk.lock().unwrap();
                let last = disk.log.last().map_or(0, |entry| entry.0);
                let current = (numbers[2], numbers[1]) >= (last, disk.log.len() as u64);
                let grants = numbers[0] == term && current && disk.voted.map_or(true, |voted| voted == from);
                if grants {
                    disk.voted = Some(from);
                }
                drop(disk);
                if grants {
                    self.patience(out);
                }
                out.send(from, VOTED, vec![term, grants as u64]);
            }
            VOTED if self.role == Role::Candidate && numbers[0] == term && numbers[1] == 1 => {
                self.votes += 1;
                if self.votes == 3 {
                    ELECTED.fetch_add(1, Relaxed);
                    self.role = Role::Leader;
                    self.leader = Some(self.id);
                    let mut disk = self.disk.lock().unwrap();
                    self.next = [disk.log.len() + 1; 5];
                    self.matched = [0; 5];
                    disk.log.push((term, 0));
                    drop(disk);
                    self.replicate(out);
                    out.timers.push((HEARTBEAT, 50_000));
                }
            }
            APPEND => {
                if numbers[0] < term {
                    return out.send(from, APPENDED, vec![term, 0, 0, 0]);
                }
                self.role = Role::Follower;
                self.leader = Some(from);
                self.patience(out);
                let before = numbers[1] as usize;
                let mut disk = self.disk.lock().unwrap();
                if before > disk.log.len() || (before > 0 && disk.log[before - 1].0 != numbers[2]) {
                    let held = disk.log.len().min(before.saturating_sub(1)) as u64;
                    drop(disk);
                    return out.send(from, APPENDED, vec![term, 0, held, before as u64]);
                }
                let mut index = before;
                for entry in numbers[4..].chunks(2) {
                    if disk.log.get(index).map_or(true, |held| held.0 != entry[0]) {
                        disk.log.truncate(index);
                        disk.log.push((entry[0], entry[1]));
                    }
                    index += 1;
                }
                drop(disk);
                self.apply((numbers[3] as usize).min(index), out);
                out.send(from, APPENDED, vec![term, 1, index as u64]);
            }
            APPENDED if self.role == Role::Leader && numbers[0] == term => {
                if numbers[1] == 0 {
                    if numbers[3] as usize + 1 != self.next[from] {
                        return; // a response to an earlier attempt
                    }
                    self.next[from] = numbers[2] as usize + 1;
                    return self.append(from, out);
                }
                let index = numbers[2] as usize;
                self.matched[from] = self.matched[from].max(index);
                self.next[from] = self.next[from].max(index + 1);
                let mut held = self.matched;
                held[self.id] = usize::MAX;
                held.sort_unstable();
                let majority = held[2];
                if majority > self.commit && self.disk.lock().unwrap().log[majority - 1].0 == term {
                    self.apply(majority, out);
                }
            }
            _ => {}
        }
    }

    fn replicate(&mut self, out: &mut Out) {
        let id = self.id;
        for peer in (0..5).filter(|peer| *peer != id) {
            self.append(peer, out);
        }
    }

    fn append(&mut self, peer: usize, out: &mut Out) {
        let disk = self.disk.lock().unwrap();
        let before = self.next[peer] - 1;
        let term = if before > 0 { disk.log[before - 1].0 } else { 0 };
        let mut numbers = vec![disk.term, before as u64, term, self.commit as u64];
        for entry in &disk.log[before..] {
            numbers.extend([entry.0, entry.1]);
        }
        out.send(peer, APPEND, numbers);
    }

    fn apply(&mut self, until: usize, out: &mut Out) {
        while self.commit < until {
            self.commit += 1;
            self.value = self.disk.lock().unwrap().log[self.commit - 1].1;
            if self.waiting.first().map_or(false, |first| first.0 == self.commit) {
                let (_, client) = self.waiting.remove(0);
                out.send(client, ANSWER, vec![1, self.value]);
            }
        }
    }
}

/// Sends 40 requests per second, one at a time, and tries another server after half a second.
#[derive(Clone, Default)]
pub struct RaftClient {
    server: usize,
    asked: u64,
    waited: u64,
}

impl RaftClient {
    fn start(&mut self, out: &mut Out) {
        out.timers.push((0, 25_000));
    }

    fn timer(&mut self, out: &mut Out) {
        out.timers.push((0, 25_000));
        if self.waited > 0 && self.waited < 20 {
            self.waited += 1;
            return;
        }
        if self.waited > 0 {
            self.server = (self.server + 1) % 5;
        }
        self.waited = 1;
        self.asked += 1;
        out.send(self.server, ASK, vec![self.asked]);
    }

    fn message(&mut self, (_, numbers): Msg, _out: &mut Out) {
        if numbers[0] == 1 {
            ANSWERED.fetch_add(1, Relaxed);
        } else {
            self.server = if numbers[1] == NOBODY { (self.server + 1) % 5 } else { numbers[1] as usize };
        }
        self.waited = 0;
    }
}

/// Prints the counts as JSON.
pub fn report(virtual_s: f64) {
    println!(
        "{{\"events\":{},\"ops\":{},\"elected\":{},\"virtual_s\":{:.3}}}",
        delivered() + FIRED.load(Relaxed),
        ANSWERED.load(Relaxed),
        ELECTED.load(Relaxed),
        virtual_s
    );
}

/// Parses WORKLOAD AMOUNT [SEEDS]. AMOUNT is the number of messages, or for Raft the virtual seconds per seed.
pub fn arguments() -> (String, u64, u64) {
    let mut given = std::env::args().skip(1);
    let work = given.next().expect("ping, register or raft");
    let amount = given.next().expect("how much").parse().unwrap();
    (work, amount, given.next().map_or(1, |seeds| seeds.parse().unwrap()))
}

/// Returns the latest leader, according to the votes on the disks.
pub fn leader(nodes: &[Machine]) -> usize {
    let mut latest = (0, 0);
    let mut votes = std::collections::HashMap::new();
    for machine in nodes {
        if let Machine::Raft(raft) = machine {
            let disk = raft.disk.lock().unwrap();
            if let Some(voted) = disk.voted {
                let count = votes.entry((disk.term, voted)).or_insert(0);
                *count += 1;
                if *count >= 3 {
                    latest = latest.max((disk.term, voted));
                }
            }
        }
    }
    latest.1
}

/// Restarts a server, which keeps only its disk.
pub fn restarted(machine: &Machine, id: usize, seed: u64) -> Machine {
    match machine {
        Machine::Raft(raft) => Machine::Raft(Raft::new(id, seed + 1000, raft.disk.clone())),
        other => other.clone(),
    }
}

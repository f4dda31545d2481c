//! Runs the workloads on madsim, with one endpoint per node. Its latency is uniform from 1 to 10 ms by default.
#[path = "../../shared/machines.rs"]
mod machines;
#[path = "../../shared/wire.rs"]
mod wire;
use machines::{Machine, Msg, Out};
use madsim::net::Endpoint;
use madsim::runtime::{Handle, Runtime};
use madsim::time::{sleep, timeout, Instant};
use madsim::Config;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::time::Duration;

fn address(id: usize) -> SocketAddr {
    SocketAddr::new(IpAddr::V4(Ipv4Addr::new(10, 0, 0, id as u8 + 1)), wire::PORT + id as u16)
}

struct Host {
    endpoint: Endpoint,
    deadlines: [Option<Instant>; 2],
    bytes: Vec<u8>,
}

impl Host {
    async fn flush(&mut self, out: Out) {
        for (to, message) in out.sends {
            wire::encode(&message, &mut self.bytes);
            let _ = self.endpoint.send_to(address(to), 0, &self.bytes).await; // fails if the receiver is down
        }
        for (which, us) in out.timers {
            self.deadlines[which] = Some(Instant::now() + Duration::from_micros(us));
        }
    }
}

async fn receive(endpoint: Endpoint, mut buffer: Vec<u8>) -> (usize, Msg, Vec<u8>) {
    let (length, from) = endpoint.recv_from(0, &mut buffer).await.unwrap();
    ((from.port() - wire::PORT) as usize, wire::decode(&buffer[..length]), buffer)
}

async fn host(mut machine: Machine, id: usize) {
    let endpoint = Endpoint::bind(address(id)).await.unwrap();
    let mut host = Host { endpoint: endpoint.clone(), deadlines: [None; 2], bytes: vec![] };
    let mut out = Out::default();
    machine.start(&mut out);
    host.flush(out).await;
    // Dropping a pending receive would lose its message, so it continues after a timer has fired.
    let mut receiving = Box::pin(receive(endpoint.clone(), vec![0; 65_536]));
    loop {
        let mut out = Out::default();
        let first = (0..2).filter(|which| host.deadlines[*which].is_some()).min_by_key(|which| host.deadlines[*which]);
        let heard = match first {
            None => Some(receiving.as_mut().await),
            Some(which) => {
                let left = host.deadlines[which].unwrap().saturating_duration_since(Instant::now());
                let heard = timeout(left, receiving.as_mut()).await.ok();
                if heard.is_none() {
                    host.deadlines[which] = None;
                    machine.timer(which, &mut out);
                }
                heard
            }
        };
        if let Some((from, message, buffer)) = heard {
            receiving.set(receive(endpoint.clone(), buffer));
            machine.message(from, message, &mut out);
        }
        host.flush(out).await;
    }
}

fn run(work: String, amount: u64, seed: u64) -> f64 {
    let runtime = Runtime::with_seed_and_config(seed, Config::default());
    runtime.block_on(async move {
        let handle = Handle::current();
        let nodes = machines::nodes(&work, seed);
        let start = Instant::now();
        let hosts: Vec<_> = (nodes.iter().cloned().enumerate())
            .map(|(id, machine)| {
                let init = move || host(machines::restarted(&machine, id, seed), id);
                handle.create_node().name(format!("n{id}")).ip(address(id).ip()).init(init).build()
            })
            .collect();
        if work == "raft" {
            sleep(Duration::from_secs(2)).await;
            let leader = hosts[machines::leader(&nodes)].id();
            handle.kill(leader);
            sleep(Duration::from_secs(4)).await;
            handle.restart(leader);
            sleep(Duration::from_secs(amount - 6)).await;
        } else {
            while machines::delivered() < amount {
                sleep(Duration::from_millis(10)).await;
            }
        }
        start.elapsed().as_secs_f64()
    })
}

fn main() {
    let (work, amount, seeds) = machines::arguments();
    machines::report((1..=seeds).map(|seed| run(work.clone(), amount, seed)).sum());
}

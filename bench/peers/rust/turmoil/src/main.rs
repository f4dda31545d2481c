//! Runs the workloads on turmoil, with one UDP socket per host. Its latency is exponential, cut at the maximum, in whole milliseconds.
#[path = "../../shared/machines.rs"]
mod machines;
#[path = "../../shared/wire.rs"]
mod wire;
use machines::{Machine, Out};
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::time::Duration;
use tokio::time::Instant;
use turmoil::net::UdpSocket;

struct Host {
    socket: UdpSocket,
    addresses: Vec<SocketAddr>,
    deadlines: [Option<Instant>; 2],
    bytes: Vec<u8>,
}

impl Host {
    async fn flush(&mut self, out: Out) -> turmoil::Result {
        for (to, message) in out.sends {
            wire::encode(&message, &mut self.bytes);
            self.socket.send_to(&self.bytes, self.addresses[to]).await?;
        }
        for (which, us) in out.timers {
            self.deadlines[which] = Some(Instant::now() + Duration::from_micros(us));
        }
        Ok(())
    }
}

async fn host(mut machine: Machine, id: usize, count: usize) -> turmoil::Result {
    let addresses = (0..count)
        .map(|id| SocketAddr::new(turmoil::lookup(format!("n{id}")), wire::PORT + id as u16))
        .collect();
    let socket = UdpSocket::bind((IpAddr::from(Ipv4Addr::UNSPECIFIED), wire::PORT + id as u16)).await?;
    let mut host = Host { socket, addresses, deadlines: [None; 2], bytes: vec![] };
    let mut out = Out::default();
    machine.start(&mut out);
    host.flush(out).await?;
    let mut buffer = vec![0; 65_536];
    loop {
        let mut out = Out::default();
        let first = (0..2).filter(|which| host.deadlines[*which].is_some()).min_by_key(|which| host.deadlines[*which]);
        let heard = match first {
            None => Some(host.socket.recv_from(&mut buffer).await?),
            Some(which) => match tokio::time::timeout_at(host.deadlines[which].unwrap(), host.socket.recv_from(&mut buffer)).await {
                Ok(heard) => Some(heard?),
                Err(_) => {
                    host.deadlines[which] = None;
                    machine.timer(which, &mut out);
                    None
                }
            },
        };
        if let Some((length, from)) = heard {
            machine.message((from.port() - wire::PORT) as usize, wire::decode(&buffer[..length]), &mut out);
        }
        host.flush(out).await?;
    }
}

fn run(work: &str, amount: u64, seed: u64) -> turmoil::Result<f64> {
    let mut sim = turmoil::Builder::new()
        .min_message_latency(Duration::from_millis(1))
        .max_message_latency(Duration::from_millis(10))
        .simulation_duration(Duration::from_secs(1_000_000))
        .udp_capacity(10_000)
        .rng_seed(seed)
        .build();
    sim.set_message_latency_curve(1.6); // gives the same message rate as a uniform latency
    let nodes = machines::nodes(work, seed);
    let count = nodes.len();
    for (id, machine) in nodes.iter().cloned().enumerate() {
        sim.host(format!("n{id}"), move || host(machines::restarted(&machine, id, seed), id, count));
    }
    if work == "raft" {
        let until = |sim: &mut turmoil::Sim, seconds: u64| -> turmoil::Result {
            while sim.elapsed() < Duration::from_secs(seconds) {
                sim.step()?;
            }
            Ok(())
        };
        until(&mut sim, 2)?;
        let leader = format!("n{}", machines::leader(&nodes));
        sim.crash(leader.as_str());
        until(&mut sim, 6)?;
        sim.bounce(leader.as_str());
        until(&mut sim, amount)?;
    } else {
        while machines::delivered() < amount {
            sim.step()?;
        }
    }
    Ok(sim.elapsed().as_secs_f64())
}

fn main() -> turmoil::Result {
    let (work, amount, seeds) = machines::arguments();
    let mut elapsed = 0.0;
    for seed in 1..=seeds {
        elapsed += run(&work, amount, seed)?;
    }
    machines::report(elapsed);
    Ok(())
}

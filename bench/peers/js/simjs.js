// Runs a workload on SIM.JS, a general discrete-event simulator: node simjs.js WORKLOAD DELIVERIES
import { createRequire } from 'node:module';
import { count, seeded, workloads } from './machines.js';

// The package is a browser bundle, which puts its exports on `window`.
globalThis.window = {};
createRequire(import.meta.url)('simjs');
const { Entity, Sim: Simulator } = globalThis.window.Sim;
const [workload, deliveries] = process.argv.slice(2);
const random = seeded(1);
const sim = new Simulator();
const hosts = [];

class Host extends Entity {
  start(Kind, id) {
    this.id = id;
    this.node = new Kind(id, (to, message) => this.send(message, 1 + random() * 9, hosts[to]));
  }
  onMessage(sender, message) {
    count.delivered += 1;
    this.node.receive(sender.id, message);
  }
}

for (const [id, Kind] of workloads[workload].entries()) hosts.push(sim.addEntity(Host, `n${id}`, Kind, id));
for (const host of hosts) host.node.start();
sim.simulate(Number.MAX_SAFE_INTEGER, Number(deliveries));
console.log(JSON.stringify({ events: count.delivered, ops: count.answered }));

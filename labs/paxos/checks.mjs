// The checks of this lab. Grading uses the lab's own copy of this file.
import { defineProtocol, ReplicatedMachine } from 'splitbrain';

/** Consensus as clients see it: one write-once register per instance. */
const proposals = {
  name: 'proposals',
  about: 'Clients propose values, and learn the chosen ones.',
  model: {
    name: 'consensus',
    about: 'The first proposal for a key is chosen.',
    initial: null,
    operations: { propose: { about: 'returns the chosen value', readOnly: false } },
    perKey: true,
    apply: (chosen, { value }) => ({ state: chosen ?? value, ok: true, value: chosen ?? value }),
    observed: (_operation, value) => value,
  },
  mix: { propose: 1 },
  properties: ['linearizable'],
  // Consecutive proposals share an instance, so that they compete. Some return to an earlier instance.
  draw: (f, _key, { unique, chance }) => {
    const instance = Math.floor((chance < 0.25 ? unique * chance * 4 : unique) / 6);
    // Each instance gets a proposal of 0, a negative one and two equal ones, at varying positions.
    const value = [0, -unique, instance + 0.5, instance + 0.5, unique, unique][(unique + instance) % 6];
    return { f, key: `instance-${instance}`, value };
  },
};

/** Unlike `linearizable`, this also sees a response that is lost or that arrives after its client has given up. */
const agreement = {
  name: 'agreement',
  about: 'All responses for an instance carry the same value.',
  source: 'Lamport, "Paxos Made Simple", 2001, section 2.1',
  create: ({ world, violate }) => new Agreement(world, violate),
};

class Agreement {
  instances = new Map();
  first = new Map();

  constructor(world, violate) {
    this.world = world;
    this.violate = violate;
  }

  onInvoke(_client, { process, sequence, key }) {
    this.instances.set(`${process}/${sequence}`, key);
  }

  onSend(node, to, { type, session, sequence, result }) {
    if (type !== 'Reply' || result?.outcome !== 'ok' || !this.world.clients.includes(to)) return;
    const key = this.instances.get(`${session}/${sequence}`);
    if (key === undefined) return;
    if (!this.first.has(key)) this.first.set(key, { node, value: result.value, atUs: this.world.now() });
    const first = this.first.get(key);
    if (first.value === result.value) return;
    const [earlier, later] = [first.node, node].map((each) => this.world.nameOf(each));
    const message = `${later} responded that ${result.value} was chosen for ${key}, but ${earlier} had responded with ${first.value}.`;
    const atUs = this.world.now();
    this.violate([first.node, node], message, atUs, () => [
      { node: first.node, atUs: first.atUs },
      { node, atUs },
    ]);
  }
}

/** Declares a timer for each `on…Timeout` method, so that students can add their own. */
function timersOf(prototype) {
  if (!prototype) return {};
  const names = Object.getOwnPropertyNames(prototype).flatMap((name) => /^on(.+)Timeout$/.exec(name)?.[1] ?? []);
  return { ...timersOf(Object.getPrototypeOf(prototype)), ...Object.fromEntries(names.map((name) => [name, true])) };
}

const shared = (node) => ({
  source: 'Lamport, "Paxos Made Simple", 2001',
  node,
  nodes: 3,
  receives: { Request: true },
  timers: timersOf(node.prototype),
  liveness: ['progress'],
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'heal', 'message'],
});

export function defineSynod(node) {
  return defineProtocol({
    ...shared(node),
    name: 'synod-lab',
    about: 'Your implementation of single-decree Paxos.',
    workloads: [proposals],
    properties: [agreement],
  });
}

export function defineLog(node) {
  return defineProtocol({
    ...shared(node),
    name: 'paxos-log-lab',
    about: 'Your implementation of a replicated log.',
    marks: ReplicatedMachine.marks,
    workloads: ['register', 'counter'],
    properties: ['state-machine-safety'],
  });
}

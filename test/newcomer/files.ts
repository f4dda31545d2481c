// Generates the kind of scenario that a newcomer writes: a few lines, mostly defaults, and round numbers.
import { parse, stringify } from 'yaml';
import type { FaultDefinition } from '../../src/core/faults/definition.ts';
import { faults } from '../../src/core/faults/registry.ts';
import { hasDuration } from '../../src/core/faults/traits.ts';
import { crash } from '../../src/core/faults/verbs/crash.ts';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { type Document, loadScenarios } from '../../src/core/scenario/index.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { Draws } from '../../src/core/sim/random/draws.ts';
import { randomStream } from '../../src/core/sim/random/random.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { protocols } from '../../src/protocols/registry.ts';

export interface NewcomerFile {
  readonly name: string;
  readonly text: string;
  /** The last variant of the file, or its only scenario. */
  readonly scenario: Scenario;
  /** An earlier attempt at the file, which does not load. */
  readonly invalidText: string | null;
}

const MAIN_PROTOCOLS = ['raft', 'paxos', 'two-phase-commit', 'primary-backup', 'heartbeat'];
/** One file in this many has a protocol that is not a main one. The period shares no factor with their number. */
const OTHERS_PERIOD = 4;
/** A newcomer who sets timeouts chooses those of a real deployment, which are about this many times the defaults. */
const SLOWER = 10;

const STARTS = ['0s', '500ms', '1s', '1s', '2s', '2s', '2s', '3s', '5s', '5s', '10s', '12s', '30s', '1..2s'];
const LENGTHS = [null, null, null, 'forever', 'forever', '500ms', '1s', '1s', '2s', '2s', '3s', '5s', '8s', '10s'];
const GROUPS = ['all', 'minority', 'majority', { any: 2 }];
const CLIENTS = [
  { count: 0 },
  { count: 1 },
  { count: 3 },
  { count: 2, rate: '10/s' },
  { rate: '1/s' },
  { timeout: '5s' },
];
const RUNS = [
  { for: '1s' },
  { for: '5s' },
  { for: '10s' },
  { for: '30s' },
  { for: '3s', settle: '0s' },
  { settle: '5s' },
];
const NETWORKS = [
  { loss: '1%' },
  { loss: '10%' },
  { loss: '30%' },
  { latency: '50ms' },
  { latency: '100ms', loss: '5%' },
];
const NEMESES = ['default', 'hostile', [{ crash: 'any', every: '2s', for: '1s' }]];
const SWEEPS = [
  { matrix: { nodes: [3, 5] } },
  { matrix: { 'network.loss': ['0%', '10%'] } },
  { variants: { calm: {}, lossy: { 'network.loss': '5%' } } },
];
const METRICS = ['recovery-time', 'failover-time', 'longest-outage', 'detection-time', 'decision-time', 'blocked-time'];

/** A seed and a number always give the same file. */
export function newcomerFile(seed: string, number: number): NewcomerFile {
  const draws = new Draws(randomStream(seed, `newcomer ${number}`));
  const protocol = protocolFor(number, draws);
  const name = `${protocol.name}-${number}`;
  let invalidText: string | null = null;
  for (;;) {
    const text = stringify({ scenario: name, ...fieldsFor(protocol, draws) }, { aliasDuplicateObjects: false });
    const { scenarios, problems } = loadScenarios({ file: `${name}.yaml`, text, registry: defaultRegistry() });
    if (problems.length === 0) return { name, text, scenario: scenarios.at(-1)!, invalidText };
    invalidText = text;
  }
}

function protocolFor(number: number, draws: Draws): ProtocolDefinition {
  if (number % OTHERS_PERIOD === 0) return draws.pick(protocols.filter(({ name }) => !MAIN_PROTOCOLS.includes(name)));
  return protocols.find(({ name }) => name === MAIN_PROTOCOLS[number % MAIN_PROTOCOLS.length])!;
}

function fieldsFor(protocol: ProtocolDefinition, draws: Draws): Document {
  const written = Array.from({ length: draws.pick([0, 1, 1, 1, 1, 1, 2, 2]) }, () => faultFor(protocol, draws));
  const metric = draws.pick(METRICS) + draws.pick(['', '.p99', '.max']);
  const bound = { [metric]: { atMost: draws.pick(['100ms', '1s', '5s']) } };
  return {
    protocol: draws.chance(0.25) ? { use: protocol.name, ...slowOptions(protocol) } : protocol.name,
    ...(written.length > 0 && { faults: written }),
    ...(draws.chance(0.45) && { nodes: draws.pick([1, 2, 3, 3, 4, 5, 5, 6, 7]) }),
    ...(draws.chance(protocol.workloads.length > 0 ? 0.3 : 0.02) && { clients: draws.pick(CLIENTS) }),
    ...(draws.chance(0.25) && { network: draws.pick(NETWORKS) }),
    ...(draws.chance(written.length === 0 ? 0.6 : 0.08) && { nemesis: draws.pick(NEMESES) }),
    ...(draws.chance(0.15) && { run: draws.pick(RUNS) }),
    ...(draws.chance(0.12) && draws.pick(SWEEPS)),
    ...(draws.chance(0.25) && { expect: { metrics: bound } }),
    ...(protocol.bugs.length > 0 && draws.chance(0.15) && { bug: draws.pick(protocol.bugs).name }),
  };
}

function slowOptions({ options }: ProtocolDefinition): Document {
  const scaled = Object.entries(options).flatMap(([name, field]) => {
    if ((field.kind !== 'duration' && field.kind !== 'durations') || !/[1-9]/.test(field.default ?? '')) return [];
    return [[name, field.default!.replace(/\d+(\.\d+)?/g, (digits) => String(Number(digits) * SLOWER))]];
  });
  return Object.fromEntries(scaled);
}

/** Adapts the example of a fault, as a reader of the reference does. */
function faultFor(protocol: ProtocolDefinition, draws: Draws): Document {
  const fault = draws.chance(0.4) ? crash : draws.pick(faults);
  const { at: _at, for: _for, when, [fault.verb]: example, ...modifiers } = parse(fault.example);
  const messages = Object.keys(protocol.receives);
  const isTriggered = messages.length > 0 && (when !== undefined || draws.chance(0.15));
  const event = when === undefined ? draws.pick(['send', 'sent', 'deliver']) : 'send';
  const target = isTriggered && draws.chance(0.5) ? 'sender' : targetFor(protocol, draws);
  const length = hasDuration({ verb: fault.verb, modifiers }) ? draws.pick(LENGTHS) : null;
  return {
    ...(isTriggered ? { when: { [event]: draws.pick(messages) } } : { at: draws.pick(STARTS) }),
    [fault.verb]: subjectFor(fault, target, draws) ?? example,
    ...modifiers,
    ...(length !== null && { for: length }),
  };
}

function targetFor({ heldRoles, roles = {} }: ProtocolDefinition, draws: Draws): unknown {
  if (draws.chance(0.2)) return draws.pick(GROUPS);
  return draws.pick([...heldRoles, ...Object.keys(roles), 'any', draws.pick(['n1', 'n2', 'n3', 'n5'])]);
}

/** Returns null if the fault keeps the subject of its example. */
function subjectFor({ subject }: FaultDefinition, target: unknown, draws: Draws): unknown {
  if (subject === 'target') return target;
  if (subject === 'groups') return [[target], ['rest']];
  if (subject === 'link') return { from: target, to: 'all' };
  return subject === 'membership' && draws.chance(0.5) ? { remove: target } : null;
}

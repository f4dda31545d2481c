import { describe, expect, it } from 'vitest';
import type { Field } from '../../src/options/fields.js';
import { defineProtocol } from '../../src/protocols/kit/define.js';
import type { ProtocolDefinition } from '../../src/protocols/kit/definition.js';
import { protocols } from '../../src/protocols/registry.js';
import { optionsFor } from '../../src/runner/build-simulation.js';
import { runSeed } from '../../src/runner/run.js';
import { scenariosOf } from '../runner/scenario-of.js';

/** The number of options that each protocol had in 0.7.0. These numbers never change, because later options have `since`. */
const ORIGINAL_OPTIONS: Readonly<Record<string, number>> = {
  raft: 17,
  paxos: 8,
  'multi-paxos': 10,
  zab: 8,
  'two-phase-commit': 9,
  'three-phase-commit': 4,
  'primary-backup': 29,
  'chain-replication': 5,
  'quorum-replication': 6,
  'multi-primary': 5,
  'hash-ring': 8,
  pbft: 3,
  'byzantine-generals': 4,
  diagnosis: 4,
  checkpointing: 5,
  heartbeat: 3,
  'phi-accrual': 5,
  swim: 10,
  'load-balancer': 14,
};

const added = protocols.flatMap((protocol) =>
  Object.entries(protocol.options)
    .filter(([, { since }]) => since !== undefined)
    .map(([name, field]) => ({ title: `${protocol.name} ${name}`, protocol, name, field })),
);

function derived(protocol: ProtocolDefinition, name: string, field: Field): ProtocolDefinition {
  return defineProtocol({
    ...protocol,
    name: 'mine',
    bugs: [],
    options: { ...protocol.options, [name]: field },
  } as never);
}

/** A default that changes the run, for each option that is not a flag or a duration. */
const CHANGED: Readonly<Record<string, string | number>> = {
  decisionRetries: 0,
  snapshotSize: '100KB',
  trailingEntries: 1000,
  priority: 0,
  demotedRetry: '5ms',
};

const STALL = '{ at: 850ms, disk: { any: 2 }, stall: true, for: 150ms }';
const SILENT_BACKUP = '{ at: 60ms, block: { from: n2, to: n1 }, for: 230ms }';

/** The options and faults without which some added options have no effect, by option or else by protocol. */
const CONDITIONS: Readonly<Record<string, { readonly options?: string; readonly fault?: string }>> = {
  raft: { options: 'snapshotEvery: 2', fault: `{ at: 300ms, crash: n5, for: 700ms }, ${STALL}` },
  'primary-backup': {
    options: 'dropDisconnected: true',
    fault: `${SILENT_BACKUP}, { at: 300ms, crash: n1, for: 700ms }, ${STALL}`,
  },
  'two-phase-commit': { fault: '{ when: { send: DecisionAck }, message: drop }' },
  waitForInSync: { options: 'minInSync: 3', fault: '{ at: 100ms, crash: n2, for: 800ms }' },
  demotedRetry: { options: 'demoteAfter: 100ms', fault: '{ at: 100ms, isolate: n1, for: 350ms }' },
};

function scenarioWith(protocol: ProtocolDefinition, base: string, option: string) {
  const { options = '', fault = '' } = CONDITIONS[option] ?? CONDITIONS[base] ?? {};
  const text = `scenario: test
protocol: { use: ./test.js, ${options} }
run: { for: 1s, settle: 1s }
faults: [{ at: 500ms, crash: any, for: 300ms }, ${fault}]`;
  return scenariosOf(text, protocol)[0]!;
}

it.each(protocols)('every option that $name has gained since 0.7.0 names its release', ({ name, options }) => {
  expect(Object.values(options).filter(({ since }) => since === undefined)).toHaveLength(ORIGINAL_OPTIONS[name]!);
});

it.each(protocols)('$name reads no undeclared option whose name a derived protocol could use', ({ name, options }) => {
  const scenario = scenariosOf(`scenario: test
protocol: ${name}
run: { for: 1s, settle: 1s }
expect: { always: [], eventually: [] }
faults: [{ at: 200ms, crash: any, for: 500ms }]`)[0]!;
  const undeclared = new Set<string>();
  // A prototype sees only the names that the options themselves lack.
  const spy = new Proxy({}, { get: (_, key) => void undeclared.add(String(key)) });
  Object.setPrototypeOf(scenario.options, spy);
  Object.setPrototypeOf(optionsFor(scenario, scenario.nodes[0]!), spy);
  runSeed(scenario, 1);
  expect([...undeclared].filter((key) => !key.startsWith('$') && !(key in options))).toEqual([]);
});

describe.each(added)('the added option $title', ({ protocol, name, field }) => {
  const own = derived(protocol, name, { kind: 'count', about: 'an unrelated option', default: 7000 });
  const hashOf = (mine: ProtocolDefinition) => runSeed(scenarioWith(mine, protocol.name, name), 1).result.hash;

  it("does not capture a derived protocol's option of the same name", () => {
    expect(scenarioWith(own, protocol.name, name).options[name]).toBe(7000);
    expect(hashOf(own)).toBe(hashOf(derived(protocol, name, field)));
  });

  it('still applies if a derived protocol only changes its default', () => {
    const changed = { ...field, default: field.kind === 'flag' ? !field.default : (CHANGED[name] ?? '110ms') } as Field;
    expect(hashOf(derived(protocol, name, changed))).not.toBe(hashOf(own));
  });
});

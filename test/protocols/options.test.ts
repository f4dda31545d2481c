import { describe, expect, it } from 'vitest';
import type { Field } from '../../src/core/options/fields.ts';
import { defineProtocol } from '../../src/core/protocol/define.ts';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import { slowestAllowanceUs, slowestRecoveryOf, withOwnAllowance } from '../../src/core/scenario/recovery-allowance.ts';
import { optionsFor } from '../../src/core/scenario/server-plans.ts';
import { Node } from '../../src/core/sim/node.ts';
import { constant } from '../../src/core/sim/random/distributions.ts';
import { raft } from '../../src/protocols/consensus/raft/index.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { scenarioOf, scenariosOf } from '../core/runner/scenario-of.ts';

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

describe('an option of a derived protocol', () => {
  const UNRELATED: Field = { kind: 'count', about: 'an unrelated option', default: 7000 };
  const derived = (options: object, fields: object = {}): ProtocolDefinition =>
    defineProtocol({ ...raft, name: 'mine', options: { ...raft.options, ...options }, ...fields } as never);
  const hashOf = (protocol: ProtocolDefinition) => runSeed(scenarioOf('run: { for: 1s }', protocol), 1).result.hash;

  it.each(['heartbeat', 'priority'])('is refused if the built-in node would read it as %s', (name) => {
    const subclass = class extends (raft.node as new (...parts: never[]) => object) {};
    for (const node of [raft.node, subclass])
      expect(() => scenarioOf('', derived({ [name]: UNRELATED }, { node }))).toThrow(`has an option '${name}'`);
  });

  it('may have any other name', () => {
    expect(hashOf(derived({ mine: UNRELATED }))).toBe(hashOf(derived({})));
  });

  it('may have a built-in name if the node extends no built-in one', () => {
    class Idle extends Node<never, never> {
      start(): void {}
    }
    const own = derived({ priority: UNRELATED }, { node: Idle, receives: {}, timers: {}, workloads: [] });
    expect(scenarioOf('', own).options.priority).toBe(7000);
  });

  it('changes the default of a built-in option if it copies the declaration', () => {
    const copied = derived({ textbook: { ...raft.options.textbook, default: true } });
    expect(hashOf(copied)).not.toBe(hashOf(derived({})));
  });
});

const HOUR_US = 3_600_000_000;

/** A value of each kind of option that would delay a recovery by an hour. */
const LONG_DELAYS: Partial<Record<Field['kind'], unknown>> = { duration: HOUR_US, durations: constant(HOUR_US) };

/** The costs of work, which slow a healthy cluster as much as a recovery. */
const OUTSIDE_DEADLINES: Readonly<Record<string, string>> = {
  raft: 'serviceTime',
  'multi-paxos': 'serviceTime',
  zab: 'serviceTime',
  'primary-backup': 'serviceTime',
  checkpointing: 'load',
  'load-balancer': 'service',
};

it.each(protocols)('the default limits allow for each duration of $name, unless it is exempt', (protocol) => {
  // Raft installs no snapshot unless it takes some.
  const use = protocol.name === 'raft' ? '{ use: raft, snapshotEvery: 10 }' : protocol.name;
  const scenario = scenariosOf(`scenario: test\nprotocol: ${use}`)[0]!;
  const outside = Object.entries(protocol.options).flatMap(([name, { kind }]) => {
    if (!(kind in LONG_DELAYS)) return [];
    const choice = withOwnAllowance({ protocol, options: { ...scenario.options, [name]: LONG_DELAYS[kind] } });
    return slowestAllowanceUs({ ...choice, ...slowestRecoveryOf(choice, scenario) }, scenario) >= HOUR_US ? [] : [name];
  });
  const remedy =
    "If a recovery or a detection can wait for an option, give it 'delaysRecovery' or 'mayDelayRecovery', or add it to the protocol's " +
    "'recoversWithinUs'. Otherwise, list it in OUTSIDE_DEADLINES in this file";
  expect(outside.join(' '), remedy).toBe(OUTSIDE_DEADLINES[protocol.name] ?? '');
});

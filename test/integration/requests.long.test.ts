// The cases are generated from the registries. A request passes as written, but never with its effect removed.
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { faults } from '../../src/core/faults/registry.ts';
import { keepsDown } from '../../src/core/faults/traits.ts';
import { LATENCY } from '../../src/core/metrics/availability/operation-latency.ts';
import { metricsOf } from '../../src/core/metrics/registry.ts';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { mixes } from '../../src/core/scenario/sections/faults/mixes.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { withReferencedFiles } from '../../src/operations/load/referenced-files.ts';
import { byzantineGenerals } from '../../src/protocols/byzantine/byzantine-generals/index.ts';
import { pbft } from '../../src/protocols/byzantine/pbft/index.ts';
import { twoPhaseCommit } from '../../src/protocols/commit/two-phase-commit/index.ts';
import { raft } from '../../src/protocols/consensus/raft/index.ts';
import { presets } from '../../src/protocols/presets/index.ts';
import { compare } from '../../src/tools/compare/node/index.ts';
import { directoryWith } from '../cli/binary.ts';

const base = {
  scenario: 'a',
  protocol: 'raft',
  nodes: '5',
  clients: '{ count: 1, rate: 10/s }',
  run: '{ for: 2s, settle: 1s, seeds: 1..2 }',
};

function load(changes: Readonly<Record<string, string>>, protocol: ProtocolDefinition = raft) {
  const text = Object.entries({ ...base, ...changes })
    .map(([key, value]) => `${key}: ${value}`)
    .join('\n');
  const usual = defaultRegistry();
  const protocols = usual.protocols.map((each) => (each.name === protocol.name ? protocol : each));
  return loadScenarios({ file: 'a.yaml', text, registry: { ...usual, protocols } });
}

function sweep(scenario: Scenario, seeds = 2) {
  const all = new Sweep(scenario, { seedsArePartial: false });
  for (let seed = 1; seed <= seeds; seed += 1) all.add(runSeed(scenario, seed).result);
  return all.finish();
}

function outcomeOf(changes: Readonly<Record<string, string>>, protocol: ProtocolDefinition = raft) {
  const { scenarios, problems } = load(changes, protocol);
  expect(problems).toEqual([]);
  const { verdict, diagnostics } = sweep(scenarios[0]!);
  return { verdict, codes: diagnostics.filter(({ severity }) => severity === 'inconclusive').map(({ code }) => code) };
}

function warningsOf(changes: Readonly<Record<string, string>>, seeds = 2) {
  const { verdict, diagnostics } = sweep(load(changes).scenarios[0]!, seeds);
  expect(verdict).toBe('pass');
  return diagnostics.filter(({ severity }) => severity === 'warning').map(({ message }) => message);
}

const PASS = { verdict: 'pass', codes: [] };
const inconclusive = (code: string) => ({ verdict: 'inconclusive', codes: expect.arrayContaining([code]) });

/** What a fault's example needs in order to have an effect. Every other example runs in the base scenario. */
const settings: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  byzantine: { protocol: 'pbft', nodes: '4' },
  message: { protocol: 'two-phase-commit', nodes: '{ coordinator: 1, participant: 2 }' },
  restore: { expect: '{ always: [election-safety] }' },
};
const ACTIVE = '{ at: 200ms, isolate: n2, for: 1s }';
const DOWN = '{ at: 500ms, crash: all, for: 1s }';
/** These faults change a disk, a clock or a configuration, which takes effect when the node restarts. */
const AFFECT_DOWN_NODES = ['backup', 'restore', 'clock', 'deploy', 'reconfigure'];

// `exec` needs a native program, so test/programs/native covers it.
describe.each(faults.filter(({ verb }) => verb !== 'exec'))('the fault $verb', (fault) => {
  const { at: _, when, ...fields } = parse(fault.example);
  // A selector finds no node while every node is down, so the example names nodes instead.
  const named = JSON.parse(
    JSON.stringify(fields).replace('"leader"', '"n1"').replace('{"any":1}', '["n2","n3","n4","n5"]'),
  );
  const entry = { ...(when ? { when } : { at: '700ms' }), ...named, ...('for' in fields && { for: '300ms' }) };
  const modifiers = Object.fromEntries(Object.entries(fields).filter(([name]) => name in fault.modifiers));
  const outcomeWith = (changes: object, before: string | null = fault.endsOthers ? ACTIVE : null) => {
    const entries = [before ?? [], JSON.stringify({ ...entry, ...changes })].flat();
    return outcomeOf({ ...settings[fault.verb], faults: `[${entries.join(', ')}]` });
  };

  it('passes as written', () => {
    expect(outcomeWith({})).toEqual(PASS);
  });

  it('is inconclusive if its trigger never matches', () => {
    const send = when?.send ?? (fault.verb === 'byzantine' ? 'Prepare' : 'RequestVote');
    expect(outcomeWith({ at: undefined, when: { send, nth: 99_999 } })).toEqual(inconclusive('never-fired'));
  });

  // A crash or a deployment without downtime is still a restart.
  if ('for' in entry && !keepsDown({ verb: fault.verb, modifiers }) && fault.rolloutStep === undefined)
    it('does not pass if it lasts no time', () => {
      expect(outcomeWith({ for: 0 }).verdict).toBe('inconclusive');
    });

  if (!AFFECT_DOWN_NODES.includes(fault.verb) && when === undefined)
    it('is inconclusive if there is nothing to affect', () => {
      const changes = fault.momentary ? {} : { for: '300ms' };
      expect(outcomeWith(changes, fault.endsOthers ? null : DOWN)).toEqual(inconclusive('no-effect'));
    });
});

it('a crash that outlasts another, or that follows a kill, has an effect', () => {
  for (const first of ['crash: n1, for: 300ms', 'kill: n1, for: 1s'])
    expect(outcomeOf({ faults: `[{ at: 500ms, ${first} }, { at: 700ms, crash: n1, for: 300ms }]` })).toEqual(PASS);
});

describe.each(metricsOf(raft))('a bound on $name', ({ name, unit }) => {
  it('passes only if the metric has samples', () => {
    const bound = `{ metrics: { ${name}: { atLeast: 0${{ ms: 'ms', share: '%', count: '', '1/s': '/s' }[unit]} } } }`;
    const { scenarios } = load({ clients: '0', run: '{ for: 1ms, settle: 1ms }', expect: bound });
    // The validator refuses a metric that cannot apply.
    if (scenarios.length === 0) return;
    const { expectations, metrics } = sweep(scenarios[0]!);
    expect(expectations.find(({ kind }) => kind === 'metric')!.verdict).toBe(name in metrics ? 'pass' : 'inconclusive');
  });
});

/** Every time that a run can end before, when a majority is lost for good. */
const OPEN_ENDED = ['recovery-time', 'unavailability', 'longest-outage', 'client-outage', 'failover-time'];

describe.each(OPEN_ENDED)('a bound on %s, whose end is not observed,', (name) => {
  it.each([
    ['1s', 'fail'],
    ['5s', 'inconclusive'],
  ])('of %s gives %s', (atMost, verdict) => {
    const faults = '[{ at: 1s, crash: [leader, { any: 2 }], for: forever }]';
    const bound = `{ eventually: [], metrics: { ${name}: { atMost: ${atMost} } } }`;
    expect(outcomeOf({ faults, expect: bound }).verdict).toBe(verdict);
  });
});

describe.each(raft.properties.map(({ name }) => name))('the property %s', (name) => {
  it('does not pass in a run in which nothing happens', () => {
    const idle = { clients: '0', run: '{ for: 1ms, settle: 1ms }', expect: `{ always: [${name}], eventually: [] }` };
    const { scenarios } = load(idle);
    expect(scenarios.map((scenario) => sweep(scenario).verdict)).toEqual(['inconclusive']);
  });
});

describe.each(['default', 'hostile'])('the nemesis %s', (nemesis) => {
  it('is inconclusive if the protocol tolerates none of its faults', () => {
    const fragile = { ...raft, survives: [], nemesisFaults: [] };
    expect(outcomeOf({ nemesis, expect: '{ always: [election-safety] }' }, fragile)).toEqual(
      inconclusive('never-fired'),
    );
  });
});

describe('a nemesis that fires', () => {
  const CUT = '{ isolate: any, every: 300ms, for: 200ms }';
  const CRASH = '{ crash: any, every: 300ms, for: 100ms, keep: majority }';
  const NEVER = '{ when: { send: InstallSnapshot }, chance: 50%, crash: sender }';

  it('is inconclusive if none of its faults has an effect', () => {
    expect(outcomeOf({ nemesis: `[${CUT}]` })).toEqual(PASS);
    expect(outcomeOf({ nodes: '1', nemesis: `[${CUT}]` })).toEqual(inconclusive('no-effect'));
  });

  it("is inconclusive if 'keep' always forbids a listed entry", () => {
    expect(outcomeOf({ nodes: '3', nemesis: `[${CUT}, ${CRASH}]` })).toEqual(PASS);
    expect(outcomeOf({ nodes: '2', nemesis: `[${CUT}, ${CRASH}]` })).toEqual(inconclusive('never-fired'));
  });

  it('warns of a listed entry that does nothing in ten seeds', () => {
    const nemesis = `[${CRASH}, ${NEVER}]`;
    expect(warningsOf({ nemesis }, 2)).toEqual([]);
    expect(warningsOf({ nemesis }, 10)).toEqual([expect.stringMatching(/^nemesis\[1\] .* never fired in any of 10/)]);
  });

  it('is inconclusive if a listed kind of fault is never injected in ten seeds', () => {
    const { verdict, diagnostics } = sweep(load({ nemesis: `[${CUT}, ${NEVER}]` }).scenarios[0]!, 10);
    expect({ verdict, diagnostics }).toMatchObject({ verdict: 'inconclusive', diagnostics: [{ code: 'no-effect' }] });
  });

  it('passes with a note if a listed kind of fault is never injected in fewer seeds', () => {
    const { verdict, diagnostics } = sweep(load({ nemesis: `[${CUT}, ${NEVER}]` }).scenarios[0]!, 2);
    const note = { severity: 'note', message: expect.stringMatching(/^nemesis\[1\] .* never fired in any of 2 seeds/) };
    expect({ verdict, diagnostics }).toMatchObject({ verdict: 'pass', diagnostics: [note] });
  });
});

describe.each(Object.keys(mixes))('the nemesis %s reaches', (nemesis) => {
  const run = '{ for: 6s, settle: 2s }';
  const clients = '{ count: 1, rate: 3/s }';
  function injected(changes: Readonly<Record<string, string>>, protocol: ProtocolDefinition = raft, seeds = 6) {
    const { scenarios, problems } = load({ nemesis, run, clients, protocol: protocol.name, ...changes }, protocol);
    expect(problems).toEqual([]);
    const { verdict, diagnostics, runs } = sweep(scenarios[0]!, seeds);
    const faults = [...runs].flatMap((each) => each.faults).filter(({ noEffect }) => !noEffect);
    const hits = new Set(faults.flatMap(({ verb, nodes }) => [verb, ...nodes.map((node) => `${verb} ${node}`)]));
    const aboutFaults = diagnostics.filter(({ kind }) => kind !== 'figure-misleads');
    return { verdict, hits, runs: [...runs], remarks: aboutFaults.map((each) => `${each.severity}: ${each.message}`) };
  }

  it.each([1, 2])('a cluster of %i, one node at a time', (nodes) => {
    const { verdict, hits, runs, remarks } = injected({ nodes: String(nodes) });
    expect({ verdict, remarks }).toEqual({ verdict: 'pass', remarks: [] });
    expect([...hits]).toEqual(expect.arrayContaining([`crash n${nodes}`, 'pause']));
    for (const { faults } of runs) {
      const stops = faults.filter(({ verb }) => verb === 'crash' || verb === 'pause');
      for (const { startUs, nodes } of stops) {
        const active = stops.filter((other) => other.startUs < startUs && startUs < other.endUs!);
        expect(active.filter((other) => other.nodes[0] !== nodes[0])).toEqual([]);
      }
    }
  });

  it('no node if the protocol tolerates no failure, and warns until the remedy is applied', () => {
    const fragile = { ...raft, tolerates: () => 0 };
    const { hits, remarks } = injected({ nodes: '2' }, fragile, 2);
    expect(hits).not.toContain('crash');
    expect(remarks).toEqual([expect.stringMatching(/^warning: .* cannot crash or pause n1 or n2/)]);
    expect(injected({ nodes: '2', faults: /'faults: (.*?)'/.exec(remarks[0]!)![1]! }, fragile, 2).remarks).toEqual([]);
  });

  it('the servers of other roles, or names them', () => {
    const { hits, remarks } = injected({ nodes: '3' }, twoPhaseCommit);
    expect(hits.has('crash coordinator1')).toBe(nemesis === 'hostile');
    expect(remarks.join().includes('did not stop coordinator1')).toBe(nemesis === 'default');
  });

  it('the lies of the protocol, or warns that it has none', () => {
    const { hits, remarks } = injected({ nodes: '4', run: '{ for: 3s, settle: 2s }' }, pbft);
    expect(hits.has('byzantine')).toBe(nemesis === 'hostile');
    expect(/warning: .* makes no node lie/.test(remarks.join())).toBe(nemesis === 'default');
  });

  it.runIf(nemesis === 'hostile')('the messages with its lies, or is inconclusive until the remedy is applied', () => {
    // The generals have decided before the first random fault.
    const early = { nodes: '4', clients: '0', network: '{ latency: 1us }' };
    const { verdict, remarks } = injected(early, byzantineGenerals, 10);
    expect(verdict).toBe('inconclusive');
    const [, faults] = /made no node lie.*'faults: (.*?)'/.exec(remarks.join())!;
    expect(injected({ ...early, faults: faults! }, byzantineGenerals, 10).remarks.join()).not.toContain('no node lie');
  });
});

it("'sender' names a role unless the fault has a trigger", () => {
  const protocol = { ...raft, heldRoles: [...raft.heldRoles, 'sender'] };
  const targetOf = (timing: string) =>
    load({ faults: `[{ ${timing}, crash: sender }]` }, protocol).scenarios[0]!.faults[0]!.subject;
  expect(targetOf('at: 1s')).toMatchObject({ target: { kind: 'role', role: 'sender' } });
  expect(targetOf('when: { send: RequestVote }')).toMatchObject({ target: { kind: 'party' } });
});

describe.each(presets)('a configuration file of $name', ({ name }) => {
  it.each(['', '# only a comment\n', 'no-such-key: 1\n'])('is an error if nothing is read from %j', (text) => {
    const file = join(directoryWith({ 'a.yml': text }), 'a.yaml');
    const read = (config: string) =>
      withReferencedFiles({ file, text: `scenario: a\nprotocol: { preset: ${name}${config} }` });
    expect(() => read('')).not.toThrow();
    expect(() => read(', config: ./a.yml')).toThrow(/is empty|has no key that the preset recognises/);
  });
});

// A breakdown explains another metric, and is not compared itself.
const compared = metricsOf(raft).filter(({ isBreakdown }) => !isBreakdown);

describe.each(compared)('a comparison of $name', ({ name, unit }) => {
  /** A report in which the first `measured` of 20 seeds have a sample. */
  function report({ measured = 20, revision = 1, offset = 0 }) {
    const valueIn = (seed: number) => (50 + (seed % 3) + offset) / 100;
    const runs = Array.from({ length: 20 }, (_, seed) => ({
      seed,
      violations: [],
      metrics: { [name]: seed < measured ? [{ [unit === 'ms' ? 'valueMs' : 'value']: valueIn(seed) }] : [] },
      latency: name === LATENCY && seed < measured ? { meanMs: valueIn(seed) } : null,
    }));
    const identity = { name: 'a', file: 'a.yaml', protocol: 'raft', variant: null, bug: null, overrides: {} };
    const results = { verdict: 'pass', seeds: { planned: 20 }, expectations: [], metrics: { [name]: { unit } }, runs };
    return { scenarios: [{ ...identity, ...results, metricRevisions: { [name]: revision } }] };
  }

  it('passes only if the metric was compared', async () => {
    const verdictOf = async (before: object, after: object) =>
      (await compare(report(before), report({ ...after, offset: 0.001 }), {})).verdict;
    expect(await verdictOf({}, {})).toBe('pass');
    const removals = [{ revision: 9 }, { measured: 9 }, { measured: 0 }];
    for (const removal of removals) {
      expect(await verdictOf(removal, {})).toBe('inconclusive');
      expect(await verdictOf({}, removal)).toBe('inconclusive');
    }
  });
});

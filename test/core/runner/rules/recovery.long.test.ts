import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { Draws } from '../../../../src/core/sim/random/draws.ts';
import { randomStream } from '../../../../src/core/sim/random/random.ts';
import { severityOf } from '../../../../src/core/verdicts/table.ts';
import { sized } from '../../../size.ts';
import { scenariosOf } from '../scenario-of.ts';
import { type Failure, withFailure } from './permanent-failures.ts';

const SERVING = ['key', 'type', 'node', 'everything'] as const;

/** Every server restarts, and Paxos does so before it has decided. */
const protocols = {
  raft: { crash: 'at: 1s, crash: all', kinds: SERVING },
  'primary-backup': { crash: 'at: 1s, crash: all', kinds: SERVING },
  'two-phase-commit': { crash: 'at: 1s, crash: [coordinator, { all: participant }]', kinds: SERVING.slice(1) },
  paxos: { crash: 'at: 1ms, crash: all', kinds: SERVING.slice(2) },
  heartbeat: { crash: 'at: 1s, crash: all', kinds: SERVING.slice(2) },
};

const HARMLESS = '{ at: 0s, link: { from: any, to: any }, delay: 1ms, for: forever }';

function scenarioWith(name: keyof typeof protocols, clients: string, ...faults: string[]) {
  const { crash, kinds } = protocols[name];
  const text = `scenario: a\nprotocol: ${name}\nnodes: 3\nrun: { for: 1500ms, settle: 3s }
faults: [${[`{ ${crash} }`, ...faults]}]\n${kinds.includes('type') ? `clients: { rate: 20/s, ${clients} }` : ''}`;
  return scenariosOf(text)[0]!;
}

describe.each(Object.keys(protocols) as (keyof typeof protocols)[])('%s', (name) => {
  const cases = protocols[name].kinds.flatMap((kind) =>
    sized([1, 2], [...Array(25).keys()]).map((seed) => ({ kind, seed })),
  );

  it.each(cases)('does not pass silently with a failure of $kind in seed $seed', ({ kind, seed }) => {
    const draws = new Draws(randomStream(name, `${kind} ${seed}`));
    const clients = `ask: any, retry: { attempts: ${draws.pick([1, 3, 20])} }`;
    const plain = scenarioWith(name, clients);
    const failure: Failure = {
      kind,
      key: draws.pick(['x1', 'x2']),
      f: draws.pick(Object.keys(plain.clients.mix).concat('read')),
      node: draws.pick(
        plain.nodes.flatMap(({ role }, id) => (role === (plain.protocol.countedRole ?? null) ? id : [])),
      ),
      // If all detectors stop at once, no observer is left to see it.
      only: name === 'heartbeat' ? draws.pick([0, 1, 2]) : undefined,
      // Paxos has finished after a few messages.
      after: name === 'paxos' ? 1 : draws.pick([5, 20, 40]),
    };
    for (const scenario of [plain, scenarioWith(name, clients, HARMLESS)]) {
      const correct = runSeed(scenario, seed).result;
      expect([correct.verdict, correct.facts]).toEqual(['pass', undefined]);
      const { violations, facts = [] } = runSeed(withFailure(scenario, failure), seed).result;
      const found = [...violations, ...facts].map((each) => each.kind);
      // The other servers hide a failed one from the clients, or abort the transactions that need it.
      const isMasked = kind === 'node' || kind === 'everything';
      const mayWarn = isMasked || scenario !== plain;
      expect(mayWarn ? ['liveness', 'undeclared-stop'] : ['liveness']).toContain(found[0]);
    }
  });
});

describe('a key that stops working', () => {
  const clients = 'retry: { attempts: 1 }';
  const broken = withFailure(scenarioWith('raft', clients), { kind: 'key', key: 'x2' });

  it('is reported with the time of its last success, and the trace reaches the violation', () => {
    const { result, record } = runSeed(broken, 1, { record: true });
    const { message, atUs } = result.violations[0]!;
    const [, time] = /^operations on x2 stopped working. They last worked at ([\d.]+) s/.exec(message)!;
    const last = record!.history.findLast((event) => ['ok', 'fail'].includes(event.type) && event.key === 'x2')!;
    expect(last.timeUs! / 1e6).toBeCloseTo(Number(time), 2);
    expect(record!.trace.at(-1)!.timeUs).toBeGreaterThan(atUs - 100_000);
  });

  it('has the hash and the metrics of a run that is not continued', () => {
    const unchecked = runSeed({ ...broken, expect: { ...broken.expect, eventually: [] } }, 1).result;
    const { hash, events, virtualTimeUs, operations, metrics } = unchecked;
    expect(unchecked.verdict).toBe('pass');
    expect(runSeed(broken, 1).result).toMatchObject({
      verdict: 'fail',
      hash,
      events,
      virtualTimeUs,
      operations,
      metrics,
    });
  });

  it('is found after the clients have turned to their final reads, as are updates that stop', () => {
    const scenario = scenarioWith('raft', `${clients}, finalReads: true`);
    const messageOf = (failure: Failure) => runSeed(withFailure(scenario, failure), 1).result.violations[0]?.message;
    expect(messageOf({ kind: 'key', key: 'x2' })).toContain('on x2 stopped working');
    expect(messageOf({ kind: 'type', f: 'write' })).toContain("'write' operations stopped working");
  });
});

describe('a correct protocol', () => {
  const awkward = scenariosOf(`scenario: awkward
protocol: { use: raft }
nodes: 3
clients: { rate: 10/s }
run: { for: 3s, settle: 2s }
faults: [{ at: 1s, crash: any, for: 1s }]
variants:
  lock: { clients.workload: lock }
  cas: { clients.mix: { cas: 1 } }
  keys: { clients.keys: 1000, clients.retry.attempts: 1, faults.0.crash: all }
  lossy: { network.loss: 20%, clients.retry.attempts: 1 }
  votes: { protocol: { use: two-phase-commit, voteYes: 20% } }
  gone: { protocol: { use: two-phase-commit }, faults.0.for: forever, expect.mayStop: all }`);

  it.each(awkward)('passes without a warning in the variant $variant, and records only the run itself', (scenario) => {
    for (const seed of [1, 2, 3]) {
      const { result, record } = runSeed(scenario, seed, { record: true });
      const kinds = (result.facts ?? []).map(({ kind }) => kind).filter((kind) => severityOf(kind) !== 'note');
      expect([result.verdict, kinds]).toEqual(['pass', []]);
      // An account whose transfers rarely commit may need the extra time, and a note then refers to it.
      if (scenario.variant === 'votes') continue;
      expect(record!.trace.at(-1)!.timeUs).toBeLessThanOrEqual(result.virtualTimeUs);
    }
  });
});

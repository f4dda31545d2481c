import { expect } from 'vitest';
import { sampled, sized } from '../../size.ts';
import type { Experiment } from '../law.ts';
import { combinations, groupBy } from '../model/collections.ts';
import { type Recording, sweep } from '../simulate.ts';
import { type Operation, operationsOf } from './operations.ts';
import { gapsOf, labelOf } from './readings.ts';

const HOSTILE = {
  network: { latency: { exponential: { min: '1ms', mean: '12ms' } }, loss: '5%', duplicate: '15%' },
  nemesis: [
    { crash: 'all-servers', every: '2s', for: '50ms' },
    { restart: 'any', every: '500ms' },
    { isolate: 'any', every: '1s', for: '300ms' },
    { pause: 'any', every: '1s', for: '200ms' },
  ],
  // The protocol's safety properties are checked too.
  expect: { eventually: [] },
  run: { for: '2500ms', settle: '500ms' },
};

const SYSTEMS = [
  { protocol: 'raft', workload: 'register' },
  { protocol: 'raft', workload: 'counter' },
  { protocol: 'multi-paxos', workload: 'kv' },
  { protocol: 'primary-backup', workload: 'register' },
  { protocol: 'two-phase-commit', workload: 'bank' },
  { protocol: 'two-phase-commit', workload: 'txn' },
];

const CLIENTS = [
  {},
  { timeout: '25ms', retry: { attempts: 2, backoff: '1ms' } },
  { timeout: '40ms', retry: { attempts: 1 }, ask: 'any' },
  { timeout: '40ms', retry: { attempts: 3, backoff: '5ms' }, arrivals: 'open' },
  { timeout: '40ms', retry: { budget: '10%', breaker: { failures: 2, pause: '100ms' } } },
  { hedge: '10ms', retry: { attempts: 2 }, ask: 'any' },
];

const COMMITS_BY_OUTCOME: Readonly<Record<string, readonly number[]>> = { ok: [1], fail: [0], info: [0, 1] };

export const historyLaws: readonly Experiment[] = [
  {
    name: 'history-has-every-invocation',
    statement: 'The history is in the order of time, and has exactly the invocations of the trace.',
    test() {
      for (const { run, label } of hostileRuns()) {
        const traced = run.events('invoke').map(({ timeUs, process, f }) => ({ timeUs, process, f }));
        expect(
          run.history.filter(({ type }) => type === 'invoke'),
          label,
        ).toMatchObject(traced);
        expect(Math.min(...gapsOf(run.history)), label).toBeGreaterThanOrEqual(0);
      }
    },
  },
  {
    name: 'process-is-sequential',
    statement: 'A process has one operation at a time, and starts none after an unknown outcome.',
    test() {
      for (const { run, label } of hostileRuns()) {
        for (const events of groupBy(run.history, ({ process }) => String(process)).values()) {
          expect(events.map(({ type }) => `${type} `).join(''), label).toMatch(
            /^(invoke (ok|fail) )*(invoke (info )?)?$/,
          );
        }
      }
    },
  },
  {
    name: 'ok-is-first-success',
    statement:
      'An operation is `ok` if, and only if, a success reaches its client, and has the time and value of the first.',
    test() {
      for (const { completion, receivedSuccesses, label } of operationsWhere(() => true)) {
        const [first] = receivedSuccesses;
        if (first === undefined) expect(completion.type, label).not.toBe('ok');
        else
          expect(completion, label).toMatchObject({
            type: 'ok',
            timeUs: first.timeUs,
            value: first.message.result.value ?? null,
          });
      }
    },
  },
  {
    name: 'fail-has-no-effect',
    statement: 'No server reports success for a failed operation, and nobody reads the value of a failed `cas`.',
    test() {
      for (const { invocation, sentSuccesses, run, label } of operationsWhere(
        ({ completion }) => completion.type === 'fail',
      )) {
        expect(sentSuccesses, label).toEqual([]);
        if (invocation.f !== 'cas') continue;
        const [, proposed] = invocation.value as unknown[];
        const results = run.history.filter(({ type, key }) => type === 'ok' && key === invocation.key);
        expect(
          results.map(({ value }) => value),
          label,
        ).not.toContain(proposed);
      }
    },
  },
  {
    name: 'commits-match-outcome',
    statement: 'A transfer commits once if it is `ok`, never if it has failed, and at most once otherwise.',
    test() {
      for (const { completion, committedTransactions, label } of operationsWhere(
        ({ invocation }) => invocation.f === 'transfer',
      )) {
        expect(COMMITS_BY_OUTCOME[completion.type], label).toContain(committedTransactions);
      }
    },
  },
];

interface LabelledRun {
  readonly run: Recording;
  readonly label: string;
}

let sharedRuns: LabelledRun[] | undefined;

function hostileRuns(): LabelledRun[] {
  sharedRuns ??= sampled(combinations(SYSTEMS, CLIENTS), 5, 1).flatMap(([{ protocol, workload }, settings]) => {
    const clients = { count: 3, rate: '30/s', workload, ...settings };
    const runs = sweep({ ...HOSTILE, protocol, clients }, sized(1, 2));
    return runs.map((run, index) => ({ run, label: labelOf(protocol, clients, `seed ${index + 1}`) }));
  });
  return sharedRuns;
}

function operationsWhere(isWanted: (operation: Operation) => boolean): (Operation & LabelledRun)[] {
  const all = hostileRuns().flatMap((each) => operationsOf(each.run).map((operation) => ({ ...operation, ...each })));
  const wanted = all.filter(isWanted);
  expect(wanted).not.toHaveLength(0);
  return wanted;
}

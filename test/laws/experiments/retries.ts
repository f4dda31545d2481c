import { expect } from 'vitest';
import type { Experiment } from '../law.ts';
import { combinations, distinct } from '../model/collections.ts';
import type { Fields } from '../model/scenario.ts';
import { meshWith, type Recording, simulate } from '../simulate.ts';
import { attemptsOf, gapsOf, labelOf, sendsOf } from './readings.ts';
import { expectDistribution, uniform } from './statistics.ts';

const TIMEOUT_US = 10_000;
const ARRIVALS = ['closed', 'open'];
const MOST_SAVED_RETRIES = 10;
/** The end of the run can interrupt an operation before its retry, and a fraction of a retry can be left over. */
const UNUSED_RETRIES = 2;

const SILENCE = { protocol: meshWith({ answer: 'never' }) };
const REFUSAL = { protocol: meshWith({ answer: 'refuse' }) };

/** The ways in which an attempt fails. A latency of 6 ms makes the refusal arrive after the timeout. */
const FAILURES = [
  SILENCE,
  REFUSAL,
  { ...REFUSAL, network: { latency: '6ms' } },
  { ...REFUSAL, network: { latency: '1ms', duplicate: '100%' } },
];

export const retryLaws: readonly Experiment[] = [
  {
    name: 'attempts-are-limited',
    statement: 'An operation that keeps failing makes exactly `attempts` attempts.',
    test() {
      for (const [arrivals, failure] of combinations(ARRIVALS, [SILENCE, REFUSAL])) {
        for (const attempts of [1, 2, 5]) {
          const operations = attemptsOf(failing({ arrivals, retry: { attempts, backoff: '1ms' } }, failure));
          expect(Math.max(...operations.map(({ length }) => length)), labelOf(arrivals, failure)).toBe(attempts);
        }
      }
    },
  },
  {
    name: 'backoff-has-its-distribution',
    statement: 'The wait before a retry follows `backoff`, shortened by up to `jitter`.',
    test() {
      for (const arrivals of ARRIVALS) {
        expectDistribution(backoffsOf(arrivals, { backoff: '2..6ms' }).flat(), uniform(2000, 6000), arrivals);
        expectDistribution(
          backoffsOf(arrivals, { backoff: '8ms', jitter: '50%' }).flat(),
          uniform(4000, 8000),
          arrivals,
        );
      }
    },
  },
  {
    name: 'backoff-grows-to-longest',
    statement: 'The backoff grows by `growth` after each attempt, and never exceeds a stated `longest`.',
    test() {
      for (const arrivals of ARRIVALS) {
        const [grown] = backoffsOf(arrivals, { attempts: 6, backoff: '2ms', growth: '3x', longest: '30ms' });
        expect(grown, arrivals).toEqual([2000, 6000, 18_000, 30_000, 30_000]);
        const limited = backoffsOf(arrivals, { attempts: 2, backoff: '500ms', longest: '50ms' });
        expect(distinct(limited.flat()), arrivals).toEqual([50_000]);
      }
    },
  },
  {
    name: 'only-retries-spend-budget',
    statement: 'A client makes as many retries as its budget allows, however its attempts fail.',
    test() {
      for (const [arrivals, failure] of combinations(ARRIVALS, FAILURES)) {
        for (const percent of [0, 10, 50]) {
          const run = failing({ arrivals, retry: { attempts: 2, backoff: '20ms', budget: `${percent}%` } }, failure);
          const operations = run.events('invoke').length;
          const retries = sendsOf(run, 'Request').length - operations;
          const earned = (operations * percent) / 100;
          const label = labelOf(arrivals, failure, percent);
          expect(retries, label).toBeGreaterThanOrEqual(earned - UNUSED_RETRIES);
          expect(retries, label).toBeLessThanOrEqual(percent === 0 ? 0 : earned + MOST_SAVED_RETRIES);
        }
      }
    },
  },
  {
    name: 'breaker-counts-attempts',
    statement: 'A circuit breaker opens after `failures` failed attempts, and then allows one request per pause.',
    test() {
      const retry = { backoff: '20ms', breaker: { failures: 6, pause: '500ms' } };
      for (const [arrivals, failure] of combinations(ARRIVALS, FAILURES)) {
        const requests = sendsOf(failing({ arrivals, retry }, failure), 'Request');
        const label = labelOf(arrivals, failure);
        const sixthUs = requests[5]?.timeUs ?? Infinity;
        expect(sixthUs - requests[0]!.timeUs, label).toBeLessThan(500_000);
        // An open client can send further requests until the sixth one has failed.
        const trials = requests.filter(({ timeUs }) => timeUs > sixthUs + TIMEOUT_US);
        expect(trials.length, label).toBeGreaterThan(1);
        expect(Math.min(...gapsOf([requests[5]!, ...trials])), label).toBeGreaterThanOrEqual(500_000);
      }
    },
  },
  {
    name: 'hedge-asks-another-server',
    statement: 'Without a response, a client sends its request to a second server after the delay `hedge`.',
    test() {
      for (const arrivals of ARRIVALS) {
        const operations = attemptsOf(failing({ arrivals, hedge: '4ms', retry: { attempts: 1 } })).slice(0, -1);
        const serverCounts = operations.map((requests) => distinct(requests.map(({ to }) => to)).length);
        expect(distinct(operations.flatMap(gapsOf)), arrivals).toEqual([4000]);
        expect(distinct(serverCounts), arrivals).toEqual([2]);
      }
    },
  },
];

function failing(settings: Fields, failure: Fields = SILENCE): Recording {
  const clients = { count: 1, rate: '25/s', timeout: `${TIMEOUT_US}us`, ...settings };
  return simulate({ clients, run: { for: '2s', settle: '100ms' }, ...failure });
}

/** Returns the waits between the attempts of each operation. */
function backoffsOf(arrivals: string, retry: Fields): number[][] {
  return attemptsOf(failing({ arrivals, retry })).map((requests) =>
    gapsOf(requests).map((gapUs) => gapUs - TIMEOUT_US),
  );
}

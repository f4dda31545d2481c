import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Overlaps } from '../../../src/core/runner/sweep/overlaps.ts';
import { scenariosOf } from './scenario-of.ts';

interface Delay {
  readonly at: number;
  readonly lasts: number;
  readonly to: string;
}

/** Returns, for each entry, the receivers of the other delays that overlap it. */
function overlapsOf(delays: readonly Delay[]): readonly (readonly string[])[] {
  const faults = delays.map(({ at, lasts, to }) => ({
    at: `${at}ms`,
    link: { from: 'n1', to },
    delay: '1ms',
    for: `${lasts}ms`,
  }));
  const document = { scenario: 'a', protocol: 'heartbeat', nodes: 3, run: { for: '2s', settle: '1ms' }, faults };
  const scenario = scenariosOf(JSON.stringify(document))[0]!;
  const { result } = runSeed(scenario, 1);
  const overlaps = new Overlaps([], scenario.faults);
  overlaps.add({ ...result, faults: result.faults.map(({ noEffect, ...episode }) => episode) });
  const receiverOf = (path: string) => delays[scenario.faults.findIndex((entry) => entry.path === path)]!.to;
  return scenario.faults.map(({ path }) => [...overlaps.of(path).keys()].map(receiverOf).sort());
}

it('an entry overlaps a kind of fault if it overlaps any other entry of that kind', async () => {
  const time = fc.integer({ min: 1, max: 9 }).map((tenths) => 100 * tenths);
  const delay = fc.record({ at: time, lasts: time, to: fc.constantFrom('n2', 'n3') });
  const agrees = fc.property(fc.array(delay, { minLength: 1, maxLength: 6 }), (delays) => {
    const meet = (a: Delay, b: Delay) => a !== b && a.at < b.at + b.lasts && b.at < a.at + a.lasts;
    const expected = delays.map((own) => new Set(delays.filter((other) => meet(own, other)).map(({ to }) => to)));
    expect(overlapsOf(delays)).toEqual(expected.map((receivers) => [...receivers].sort()));
  });
  await fc.assert(agrees, { seed: 1, numRuns: 60 });
});

it('many entries of one kind have one overlap each, and not one for each pair', () => {
  const delays = Array.from({ length: 200 }, (_, index) => ({ at: index + 1, lasts: 1000, to: 'n2' }));
  expect(overlapsOf(delays)).toEqual(delays.map(() => ['n2']));
});

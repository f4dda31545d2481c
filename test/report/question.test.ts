import { describe, expect, it } from 'vitest';
import { defaultReport, plainPainter } from '../../src/report/index.ts';
import { sweepsOf } from './sweeps.ts';

const STATES = {
  protocol: 'paxos',
  nodes: 3,
  given: { n1: { accepted: 'x in 1' }, n2: { accepted: 'y in 2' } },
  variants: { possible: {}, open: { 'given.n3': { accepted: 'z in 3' } } },
};
const LAYOUTS = [{ quiet: true }, { verbose: true }];

const reportOf = (fields: object, layout = {}) =>
  defaultReport(sweepsOf(fields), { painter: plainPainter, columns: 80, ...layout });

describe('variants that ask whether a state can occur', () => {
  it('have a row with their answers, beside their verdicts', () => {
    const variants = { ...STATES.variants, impossible: { 'given.n3': { accepted: 'z in 2' } } };
    const report = reportOf({ ...STATES, variants });
    expect(report).toMatch(/^verdict +✔ PASS +✔ PASS +✖ FAIL$/m);
    expect(report).toMatch(/^answer +can occur +not ruled out +cannot occur$/m);
  });

  it.each(LAYOUTS)('keep their answers in the layout %j', (layout) => {
    expect(reportOf(STATES, layout)).toMatch(
      /\[possible\].*This state can occur.*\[open\].*This state is not ruled out/s,
    );
  });
});

it.each([{}, ...LAYOUTS])('a state that only begins a run with faults has no answer in the layout %j', (layout) => {
  const faults = [{ at: '1ms', crash: 'n3', for: '10ms' }];
  expect(reportOf({ ...STATES, faults }, layout)).not.toMatch(/can occur|not ruled out/);
});

it('shows no server as down if a given state violates a property before the servers start', () => {
  const given = { n1: { log: [1, 2, 3] }, n2: { log: [1, 1, 3] }, n3: { log: [1] } };
  const [sweep] = sweepsOf({ protocol: { use: 'raft', textbook: true }, nodes: 3, given });
  const violation = [...sweep!.runs][0]!.violations.find(({ property }) => property === 'log-matching');
  expect(violation!.status).toEqual({ n1: {}, n2: {}, n3: {} });
});

it('shows a server as down if an impossible state says so', () => {
  const given = { n1: { log: [1, 1, 3], down: true }, n2: { log: [1, 1, 3] }, n3: { log: [1, 3] } };
  const [sweep] = sweepsOf({ protocol: { use: 'raft', textbook: true }, nodes: 3, given });
  const violation = [...sweep!.runs][0]!.violations.find(({ property }) => property === 'given');
  expect(violation!.status).toMatchObject({ n1: null, n2: { role: 'follower' } });
});

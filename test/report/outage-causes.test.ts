// A report names a cause only if it explains most of the outage.
import { describe, expect, it } from 'vitest';
import { swept } from './swept.ts';

const withCrash = (crash: string, before = '') =>
  swept(`protocol: two-phase-commit
clients: { count: 1, rate: 20/s }
run: { for: 9s, settle: 1s }
faults: [${before} { crash: coordinator, ${crash} }]`).report;
/** The report looks for causes among the servers, so it finds none if only the client is cut off. */
const UNKNOWN_CAUSE = '{ at: 1s, isolate: c1, for: 5s },';

describe('an outage that began before a crash', () => {
  it('has its start and no cause if the crash is a small part of it', () => {
    const report = withCrash('at: 2200ms, for: 1s', UNKNOWN_CAUSE);
    expect(report).toMatch(/^The longest outage began at 1 s\. No cause was found for most of it\.$/m);
    expect(report).not.toContain('Cause');
  });

  it('has the crash as its cause if the crash is most of it', () => {
    expect(withCrash('at: 2200ms, for: 4s', UNKNOWN_CAUSE)).toContain('Cause of the longest outage: coordinator1');
  });
});

it.each([
  ['crash: all, for: 100ms', /^no replica was up$/],
  ['restart: leader', /^the leader n\d restarted, which left the cluster without a leader for 2/],
])('a brief fault explains the election that follows it (%s)', (fault, cause) => {
  const { runs } = swept(`protocol: { use: raft, electionTimeout: 2..3s }
nodes: 3
clients: { count: 1, rate: 10/s }
run: { for: 9s, settle: 0s }
faults: [{ at: 4s, ${fault} }]`);
  expect(runs[0]!.explanation?.obstacle).toMatch(cause);
});

it('a series of faults is the cause if none of them explains most of the outage', () => {
  const crashes = [1, 2, 3, 4, 5].map((number) => `{ at: ${number}s, crash: participant${number}, for: 1s }`);
  const { report } = swept(`protocol: two-phase-commit
nodes: 5
clients: { count: 1, rate: 20/s, mix: { read: 1 } }
run: { for: 7s, settle: 1s }
faults: [${crashes.join(', ')}]`);
  expect(report).toMatch(/^Cause of the longest outage: a series of faults: crash of participant1; .*participant5\.$/m);
});

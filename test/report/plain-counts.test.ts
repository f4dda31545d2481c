// What the default report of a passing scenario tells the users of each main protocol.
import { describe, expect, it } from 'vitest';
import { extremesOf } from '../../src/report/page/extremes.ts';
import { figuresPage } from '../../src/report/page/figures-page.ts';
import { comparedFiguresOf } from '../../src/report/variants/compared-figures.ts';
import { swept } from './swept.ts';

const raft = 'protocol: raft\nnodes: 3\nrun: { for: 5s, settle: 2s }';
const clients = 'clients: { count: 3, rate: 5/s }';
const impatient = 'clients: { count: 3, rate: 5/s, mix: { write: 1 }, retry: { attempts: 1 } }';

describe('requests', () => {
  it('count once for faults that share a table, in the terminal and in the page', () => {
    const result = swept(`${raft}\n${impatient}\nfaults: [{ at: 0s, repeatEvery: 1s, times: 3, pause: any, for: 2s }]`);
    const { requests, operations } = result.runs[0]!;
    expect(requests!.reduce((sum, { answered }) => sum + answered, 0)).toBe(operations.ok);
    const failed = requests!.reduce((sum, each) => sum + (each.fault === null ? 0 : each.failed), 0);
    expect(failed).toBeGreaterThan(0);
    expect(failed).toBeLessThanOrEqual(operations.fail + operations.info);
    expect(result.report).toContain(`, ${failed} failed`);
    const { tables, responses } = figuresPage(result, extremesOf(result));
    expect(tables[0]!.notes.join()).toContain(`, ${failed} failed`);
    const meanRate = responses!.rates.reduce((sum, rate) => sum + rate) / responses!.rates.length;
    expect(meanRate * 7).toBeCloseTo(operations.ok);
  });

  it('stay with a crash if a harmless fault overlaps it', () => {
    const ofCrash = (other: string) =>
      swept(`${raft}\n${impatient}\nfaults: [{ at: 1s, crash: all, for: 2s }${other}]`).runs[0]!.requests![0];
    expect(ofCrash(', { at: 1100ms, isolate: n1, for: 1s }')).toEqual(ofCrash(''));
  });

  it('are counted without any fault if some have failed', () => {
    expect(swept(`${raft}\n${impatient}\nnetwork: { loss: 10% }`).report).toMatch(/^requests +\d+ ok .* failed/m);
    expect(swept(`${raft}\n${clients}`).report).not.toContain('requests');
  });
});

it('equal faults with unlike effects get their own tables, and a long report keeps its chart', () => {
  const crashes = (firstFor: string) =>
    swept(
      `${raft}\n${clients}\nfaults: [{ at: 1s, crash: leader, for: ${firstFor} }, { at: 2s, crash: leader, for: 3s }]`,
    );
  const { report } = crashes('4s');
  expect(report).toContain('after crash of the leader in faults[1]');
  expect(report).toMatch(/\n\nresponses /);
  expect(crashes('500ms').report).toContain('after crash of the leader (2 faults)');
});

it('a client that was cut off gets one sentence', () => {
  const { report } = swept(`${raft}\n${clients}\nfaults: [{ at: 1s, isolate: c1, for: 3s }]`);
  expect(report).toMatch(/^outages +for [23][.\d]* s .* of c1 /m);
});

it('a note that only explains a figure is left to the verbose report', () => {
  const { report, verbose } = swept(
    `${raft}\n${clients}\nfaults: [{ at: 1s, link: { from: all-servers, to: all-servers }, delay: 40ms, for: 3s }]`,
  );
  expect(verbose).toContain('The service was slow');
  expect(report).not.toContain('◌');
});

describe('two-phase commit', () => {
  const crash = (timing: string) =>
    swept(
      `protocol: two-phase-commit\n${clients}\nrun: { for: 4s }\nfaults: [{ ${timing}, crash: coordinator, for: 2s }]`,
      [1, 2],
    );

  it('says in how many seeds it blocked, and for how long', () => {
    expect(crash('when: { send: Vote, nth: 1 }').report).toMatch(/^blocked +in 2 of 2 seeds, .* up to 2\.\d+ s$/m);
    expect(crash('at: 0s').report).toMatch(/^blocked +in 0 of 2 seeds$/m);
  });

  it('shows goodput, because throughput counts aborts', () => {
    const result = crash('at: 1s');
    for (const shown of [result.report, comparedFiguresOf([result]).figures.map(({ metric }) => metric.name)]) {
      expect(shown).toContain('goodput');
      expect(shown).not.toContain('throughput');
    }
  });
});

describe('the recovery time of Paxos', () => {
  const split = 'partition: [[n1, n2], [n3, n4, n5]]';

  it('runs from each earlier fault to the decision, and leads the report', () => {
    const { runs, report } = swept(`protocol: paxos
faults: [{ at: 0s, ${split} }, { at: 1s, crash: n5, for: 1s }, { at: 3s, heal: all }, { at: 5s, crash: n4, for: 1s }]`);
    const { metrics } = runs[0]!;
    const decidedUs = metrics['quorum-to-decision-time']![0]!.period!.untilUs;
    expect(decidedUs).toBeGreaterThan(3_000_000);
    expect(metrics['recovery-time']!.map(({ value }) => value)).toEqual([decidedUs, decidedUs - 1_000_000]);
    expect(report.split('\n').find((line) => line.startsWith('  '))).toContain('recovery-time');
  });

  it('is unfinished without a decision', () => {
    const { metrics } = swept(`protocol: paxos\nfaults: [{ at: 0s, ${split}, for: forever }]\nrun: { for: 1s }`);
    expect(metrics['recovery-time']).toMatchObject({ count: 1, censored: 1 });
  });

  it.each([[['crash: proposer']], [[split]], [['isolate: n1', 'pause: n2']], [['pause: n1, repeatEvery: 2s']]])(
    'is missing if %j is late, and one message says what to write',
    (faults) => {
      const startingWith = (timing: string) =>
        swept(`protocol: paxos\nfaults: [${faults.map((fault) => `{ ${timing}, ${fault}, for: 1s }`)}]`, [1, 2]);
      const { diagnostics } = startingWith('at: 2s');
      expect(diagnostics).toHaveLength(1);
      const mended = startingWith(/with '(.*)'$/.exec(diagnostics[0]!.message)![1]!);
      expect(mended.diagnostics).toEqual([]);
      expect(mended.metrics['recovery-time']!.count).toBe(2 * faults.length);
    },
  );
});

it('a detector that misses some pauses prints no unit after "never", and says what its mistakes were', () => {
  const { report } = swept(
    `protocol: { use: heartbeat, period: 1s, timeout: 3s }\nnodes: 3\nrun: { for: 60s }
faults: [{ at: 5..6s, repeatEvery: 10s, pause: any, for: 2..4s }]`,
    [1, 2, 3],
  );
  expect(report).toMatch(/failure noticed +[.\d]+ s .*never$/m);
  expect(report).toContain('paused node');
});

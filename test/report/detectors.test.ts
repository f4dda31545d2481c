import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { waitsOf } from '../../src/report/diagnosis/waits.ts';
import { defaultReport, plainPainter } from '../../src/report/index.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';

it('the recovery phases of a detector end at detection', () => {
  const [scenario] = scenariosOf(
    'scenario: test\nprotocol: heartbeat\nrun: { for: 4s }\nfaults: [{ at: 2s, crash: n1, for: forever }]',
  );
  const sweep = new Sweep(scenario!, { seedsArePartial: false });
  sweep.add(runSeed(scenario!, 1).result);
  const report = defaultReport([sweep.finish()], { painter: plainPainter, columns: 100 });
  expect(report).toMatch(/^ +detection-time +failure noticed/m);
  expect(report).not.toMatch(/failover|recovery|outage|redundancy/);
});

it('a late detector has no wait-for graph, but a stalled service does', () => {
  const waitsAfterCrash = (protocol: string, property: string) => {
    const [scenario] = scenariosOf(`scenario: test
protocol: ${protocol}
run: { for: 4s }
faults: [{ at: 2s, crash: n1, for: 1s }]
expect: { eventually: [{ ${property}: true, within: 1ms, after: crash }] }`);
    const { violations } = runSeed(scenario!, 1).result;
    expect(violations).toMatchObject([{ property }]);
    return waitsOf([], violations[0]!);
  };
  expect(waitsAfterCrash('heartbeat', 'strong-completeness')).toEqual([]);
  expect(waitsAfterCrash('raft', 'progress')).not.toEqual([]);
});

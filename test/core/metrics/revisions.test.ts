import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { revisedBetween, revisionsOf } from '../../../src/core/metrics/metric.ts';
import { metricsOf } from '../../../src/core/metrics/registry.ts';
import { matchShards } from '../../../src/operations/store/formats/match-shards.ts';
import { readShard } from '../../../src/operations/store/formats/read-report.ts';
import { trendTable } from '../../../src/report/terminal/trend.ts';

const current = revisionsOf(metricsOf({}));

describe('definition revisions', () => {
  it('mark the metrics that a report without revisions measured differently', () => {
    expect(revisedBetween({}, current)).toContain('recovery-time');
    expect(revisedBetween({}, current)).not.toContain('leader-changes');
    expect(revisedBetween(current, current)).toEqual([]);
  });

  it('keep shards with different definitions from being merged', () => {
    const [first, second] = [1, 2].map((index) =>
      readShard(fileURLToPath(new URL(`../../released/stored/0.1.0/shard-${index}.json`, import.meta.url))),
    );
    expect(matchShards([first!, second!])).toHaveLength(2);
    const revised = { ...second!, scenarios: second!.scenarios.map((each) => ({ ...each, metricRevisions: current })) };
    expect(() => matchShards([first!, revised])).toThrow(/different definitions of .*recovery-time/);
  });

  it('split a trend into one table per definition', () => {
    const point = (label: string, revision: number) => ({
      label,
      revision,
      seeds: { run: 1, failed: 0 },
      statistics: null,
    });
    const table = trendTable('lock', 'recovery-time', [point('old', 1), point('new', 2)]);
    expect(table).toMatch(/\(definition 1\)\n.*\n {2}old .*\n.*\(definition 2\)\n.*\n {2}new .*\n.*not comparable/);
  });
});

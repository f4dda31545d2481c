// Every report of a passing check says how many of its deadlines were not judged.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { directoryWith, splitbrain } from '../../../cli/binary.ts';

const scenarioWith = (outage: string) => `scenario: deadlines
protocol: raft
nodes: 3
clients: { count: 1, rate: 20/s }
run: { for: 5s, settle: 2s, seeds: 1..2 }
faults:
  - { at: 1s, crash: [n1, n2], for: ${outage} }
  - { at: 1200ms, pause: n3, for: ${outage} }
  - { at: 3500ms, crash: follower, for: 100ms }
  - { at: 4990ms, crash: leader }
expect: { eventually: [{ leader: one, within: 1s, after: crash }] }
`;
const COUNTS = '4 of 6 deadlines met, 2 waived; slowest of those met';

let directory: string;

beforeEach(() => {
  directory = directoryWith({
    'partial.yaml': scenarioWith('1500ms'),
    'whole.yaml': scenarioWith('100ms'),
  });
});

function outputOf(command: string): string {
  const { code, stdout, stderr } = splitbrain(command.split(' '), { directory });
  expect(code, stdout + stderr).toBe(0);
  return stdout.replace(/\s+/g, ' ');
}

it.each([
  '--reporter default',
  '--reporter verbose',
  '--quiet',
  'whole.yaml',
  '--reporter markdown',
  '--reporter junit',
  '--hunt --hunt-seeds 2',
])('the counts appear with %s', (flags) => {
  expect(outputOf(`run partial.yaml ${flags}`)).toContain(COUNTS);
});

it('the HTML report gives the check its own row', () => {
  outputOf('run partial.yaml --reporter html=report.html');
  expect(readFileSync(join(directory, 'report.html'), 'utf8').includes(COUNTS)).toBe(true);
});

it('merged shards have the counts of the whole sweep', () => {
  for (const index of [1, 2]) outputOf(`run partial.yaml --shard ${index}/2 --reporter json=shard-${index}.json`);
  expect(outputOf('merge shard-1.json shard-2.json')).toContain(COUNTS);
});

it('a check that met every deadline keeps its bare tick, and says which of them its slowest time covers', () => {
  expect(outputOf('run whole.yaml')).toContain('liveness ✔ leader');
  expect(outputOf('run whole.yaml --reporter verbose')).toContain(
    '6 of 6 deadlines met; slowest of the 4 met without interruption',
  );
});

it('a report that lists the checks does not repeat the counts in a note', () => {
  expect(outputOf('run partial.yaml').match(/deadlines met/g)).toHaveLength(1);
});

// These files are stored by this build, and then edited to look as release 1.2.0 wrote them.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { version } from '../../src/version.js';
import { directoryWith, splitbrain } from '../cli/binary.js';

function projectOf(files: Record<string, string>) {
  const directory = directoryWith(files);
  const cli = (line: string) => splitbrain(line.split(' '), { directory });
  const backdate = (file: string, edit: (text: string) => string) => {
    const compact = JSON.stringify(JSON.parse(readFileSync(join(directory, file), 'utf8')));
    writeFileSync(join(directory, file), edit(compact).replaceAll(`"${version}"`, '"1.2.0"'));
  };
  return { cli, backdate };
}

it.each([
  ['1200ms', 1],
  ['200ms', 0],
])('a shard that does not record its waits, with a pause of %s, is merged with the code %i', (length, code) => {
  const { cli, backdate } = projectOf({
    'a.yaml': `scenario: a
protocol: raft
run: { for: 3s, settle: 1s, seeds: 1 }
faults: [{ at: 1200ms, pause: all, for: ${length} }]
expect: { eventually: [{ progress: true, within: 1s, after: anytime }] }`,
  });
  cli('run a.yaml --shard 1/1 --reporter json=1.json');
  backdate('1.json', (text) => JSON.stringify(JSON.parse(text), (key, value) => (key === 'facts' ? undefined : value)));
  expect(cli('merge 1.json --deny-warnings').code).toBe(code);
});

it('a shrunk artifact still fails, although its preset has changed', () => {
  const { cli, backdate } = projectOf({
    'a.yaml': `scenario: a
protocol: { preset: patroni, synchronous_mode: true, leaderLock: false }
nodes: 2
clients: { count: 1, rate: 1/s }
run: { for: 200s, settle: 100s, seeds: 1 }
faults: [{ at: 60s, crash: backup, for: 60s }, { at: 75s, crash: primary, for: forever }]`,
  });
  cli('run a.yaml --output-dir splitbrain-failures');
  backdate('splitbrain-failures/a-1.json', (text) =>
    text.replace(', leaderLock: false', '').replace('"presetsStateLeaderLock":true,', ''),
  );
  cli('shrink splitbrain-failures/a-1.json --max-runs 2 -o small.yaml');
  expect(cli('run small.yaml').code).toBe(1);
});

it('a report of a bundled scenario that has been edited names the release that has its file', () => {
  const { cli, backdate } = projectOf({});
  cli('run paxos/intro --seeds 1 --reporter json=r.json');
  backdate('r.json', (text) => text.replace(/("identity":\{"scenario":")\w{4}/, '$10000'));
  expect(cli('merge r.json').stderr).toContain('Copy it from splitbrain 1.2.0 to ./scenarios/paxos/intro.yaml');
});

// What a project of 1.4.6 meets when it upgrades. The files were stored by that release, and some are then edited.
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { version } from '../../../../src/core/base/version.ts';
import { root, splitbrain, temporaryDirectory } from '../../../cli/binary.ts';

const REGRESSION = 'regressions/zab-epoch-promised-twice-epochs-kept.yaml';
const ORIGINAL = REGRESSION.replace('.yaml', '.original');
const FAILING_SWEEP = 'run zab/epoch-promised-twice --seed 1 --bug forgets-accepted-epoch';

function project() {
  const directory = temporaryDirectory();
  cpSync(join(root, 'test/released/stored/1.4.6'), directory, { recursive: true });
  // `--keep` runs every regression in its folder.
  for (const name of readdirSync(join(directory, 'regressions')))
    if (!name.startsWith('zab-')) rmSync(join(directory, 'regressions', name));
  const read = (file: string) => readFileSync(join(directory, file), 'utf8');
  return {
    read,
    cli(line: string) {
      const { code, stdout, stderr } = splitbrain(line.split(' '), { directory });
      return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
    },
    edit: (file: string, change: (text: string) => string) => writeFileSync(join(directory, file), change(read(file))),
    list: (folder: string) => readdirSync(join(directory, folder)),
  };
}

/** Makes the saved seed miss the bug, as a change of timing would. */
const disarmed = (text: string) => text.replace(/\{ when: .*/, '{ at: 10ms, crash: n1, for: 1ms }');
const savedBy = (release: string) => (text: string) => `${text}savedBy: ${release}\n`;

describe('a regression with the old name of a property', () => {
  it.each([`run ${REGRESSION}`, 'run paxos/intro --seed 1 --keep regressions'])('fails in %s', (line) => {
    expect(project().cli(line)).toEqual({ code: 1, output: expect.stringContaining('epoch-promise-kept') });
  });

  it('is valid, although the same name is an error in any other file', () => {
    const { cli } = project();
    expect([cli(`validate ${REGRESSION}`).code, cli('validate zab.yaml').code]).toEqual([0, 2]);
  });

  it('is recognised under its old file name', () => {
    const { cli, list } = project();
    const before = list('regressions');
    expect(cli(`${FAILING_SWEEP} --keep regressions`).output).toContain(`${REGRESSION} already reproduces`);
    expect(list('regressions')).toEqual(before);
  });
});

describe('a regression whose seed passes', () => {
  it('fails with another seed if another release has saved it', () => {
    const { cli, edit } = project();
    edit(REGRESSION, disarmed);
    expect(cli(`run ${REGRESSION} --seed 1`).code).toBe(0);
    expect(cli(`run ${REGRESSION}`)).toEqual({ code: 1, output: expect.stringContaining('Its seed no longer fails') });
  });

  it('is recognised by its original, whatever its name and comments', () => {
    const { cli, edit } = project();
    const tidied = (text: string) => text.replace(/^#.*\n/gm, '').replace(/^scenario: .*/m, 'scenario: mine');
    edit(REGRESSION, (text) => tidied(disarmed(text)));
    expect(cli(`run ${REGRESSION}`).code).toBe(1);
  });

  it('fails in its original scenario if none of its own seeds does', () => {
    const { cli, edit } = project();
    edit(REGRESSION, (text) => text.replace(/faults:.*/s, ''));
    expect(cli(`run ${REGRESSION}`)).toEqual({ code: 1, output: expect.stringContaining(`replay ${ORIGINAL}`) });
  });

  it('fails when the shards of its sweep are merged', () => {
    const { cli, edit } = project();
    edit(REGRESSION, disarmed);
    expect(cli(`run ${REGRESSION} --shard 1/1 --reporter json=one.json`).code).toBe(0);
    expect(cli('merge one.json').code).toBe(1);
  });

  it('passes if the bug is fixed, and says what was tried', () => {
    const answer = project().cli(`run ${REGRESSION} --set bug=null`);
    expect(answer).toEqual({ code: 0, output: expect.stringMatching(/other seeds were tried too.* of the original/) });
  });

  it('runs only that seed if this release has saved it', () => {
    const { cli, edit } = project();
    edit(REGRESSION, (text) => savedBy(version)(disarmed(text)).replaceAll('epochs-kept', 'epoch-promise-kept'));
    expect(cli(`run ${REGRESSION}`)).toEqual({ code: 0, output: expect.not.stringContaining('other seeds') });
  });
});

it('new regressions and their originals record this release', () => {
  const { cli, list, read } = project();
  cli(`${FAILING_SWEEP} --keep new`);
  cli('hunt paxos --bug accept-unchecked --seeds 8 --bail --corpus new');
  cli(`shrink ${REGRESSION} --max-runs 2 -o new/again.yaml`);
  const files = list('new').filter((name) => name !== 'hunts.json');
  expect(files.length).toBe(5);
  for (const name of files) expect(read(`new/${name}`).match(/^savedBy: .*/gm)).toEqual([`savedBy: ${version}`]);
});

it('a baseline with the old names of properties is compared with their new names', () => {
  const { cli, edit } = project();
  edit('zab.yaml', (text) =>
    text
      .replace('epochs-kept, history-of-epoch', 'epoch-promise-kept, epoch-history-complete')
      .replace('run: {', 'run: { start: 0,'),
  );
  expect(cli('run zab.yaml --baseline zab-baseline.json').code).toBe(0);
  edit('zab.yaml', (text) => text.replace('epoch-promise-kept, ', ''));
  expect(cli('run zab.yaml --baseline zab-baseline.json')).toEqual({
    code: 3,
    output: expect.stringContaining('epoch-promise-kept'),
  });
});

describe('merge', () => {
  const SHARDS = ['zab-shard-1.json', 'zab-shard-2.json'];

  it('carries a metric that it does not know into every report', () => {
    const { cli, edit, read } = project();
    for (const shard of SHARDS) edit(shard, (text) => text.replaceAll('"leader-changes"', '"retired-metric"'));
    const reporters = ['json=all.json', 'baseline=b.json', 'markdown=all.md', 'html=all.html', 'verbose'];
    const answer = cli(`merge ${SHARDS.join(' ')} --reporter ${reporters.join(' --reporter ')}`);
    expect(answer).toEqual({ code: 0, output: expect.stringContaining('retired-metric') });
    expect(JSON.parse(read('all.json')).scenarios[0].metrics['retired-metric']).toMatchObject({ count: 4 });
  });

  it.each([
    ['1.4.6', 'This seed failed with splitbrain 1.4.6'],
    [version, 'module-level variable'],
  ])('explains a seed that failed in a shard of %s, and passes now', (release, cause) => {
    const { cli, edit } = project();
    cli('run raft/leader-crash --seeds 1 --bug vote-not-persisted --shard 1/1 --reporter json=one.json');
    edit('one.json', (text) =>
      text.replaceAll('"vote-not-persisted"', 'null').replaceAll(`"${version}"`, `"${release}"`),
    );
    expect(cli('merge one.json')).toEqual({ code: 1, output: expect.stringContaining(cause) });
  });

  it('refuses the report of a scenario that has changed', () => {
    const { cli, edit } = project();
    edit('zab.yaml', (text) => text.replace('260ms', '270ms'));
    expect(cli('merge zab-report.json')).toEqual({ code: 2, output: expect.stringContaining('has changed since') });
  });

  it('names the release that has the file of a bundled scenario that has been edited', () => {
    const { cli, edit } = project();
    cli('run paxos/intro --seeds 1 --reporter json=r.json');
    edit('r.json', (text) =>
      text.replace(/("identity": ?\{\s*"scenario": ?")\w{4}/, '$10000').replaceAll(`"${version}"`, '"1.2.0"'),
    );
    expect(cli('merge r.json').output).toContain('Copy it from splitbrain 1.2.0 to ./scenarios/paxos/intro.yaml');
  });
});

import { describe, expect, it } from 'vitest';
import { sourceFiles, testSources } from '../../.ci/runner/files.js';
import { planOf } from '../../.ci/runner/plan.js';
import { DISTANT_EFFECTS, REGISTRIES, selectTests, TESTED_IN } from '../../.ci/runner/select.js';
import { root } from '../cli/binary.ts';
import { commitAll, repositoryWith, write } from './repository.ts';

const RELEASED = 'test/released/stored.long.test.ts';
const FILES = {
  'src/core/checkers/liveness/progress.ts': '',
  'test/core/checkers/progress.test.ts': '',
  'test/core/checkers/oracle.long.test.ts': '',
  'test/core/checkers/history.edn': '',
  'test/core/checkers-of-others/other.long.test.ts': '',
  'test/core/runner/helper.ts': "import '../../../src/core/checkers/liveness/progress.ts';",
  'test/core/runner/outer.ts': "import './helper.ts';",
  'test/core/runner/sweep.long.test.ts': "import './outer.ts';",
  'test/web/helper.ts': '',
  'test/web/player.programs.test.ts': "import './helper.ts'; copy('examples/lock');",
  'test/slurm.root.test.ts': "import './core/runner/helper.ts';",
  [RELEASED]: '',
};
const sources = new Map(Object.entries(FILES).filter(([file]) => /^test\/.*\.ts$/.test(file)));
const selected = (changed: string) => [...selectTests([changed], sources).keys()];
const realSources = testSources(root);
const reallySelected = (changed: string) => [...selectTests([changed], realSources).keys()];

describe('the selection of tests', () => {
  it('has the matching folder, the indirect importers and the released hashes of a source file, with reasons', () => {
    const file = 'src/core/checkers/liveness/progress.ts';
    expect(Object.fromEntries(selectTests([file], sources))).toEqual({
      'test/core/checkers/oracle.long.test.ts': `it tests the folder of ${file}`,
      'test/core/runner/sweep.long.test.ts': `it uses ${file}`,
      [RELEASED]: `${file} may change a trace hash`,
    });
  });

  it.each([
    ['a test', 'test/core/checkers/oracle.long.test.ts', ['test/core/checkers/oracle.long.test.ts']],
    ['a removed test', 'test/core/checkers/removed.long.test.ts', []],
    ['a helper', 'test/core/runner/helper.ts', ['test/core/runner/sweep.long.test.ts']],
    ['a fixture', 'test/core/checkers/history.edn', ['test/core/checkers/oracle.long.test.ts']],
    ['a file of an example', 'examples/lock/main.js', ['test/web/player.programs.test.ts']],
    ['a folder that is tested under another name', 'web/player.tsx', ['test/web/player.programs.test.ts']],
    ['a file that no test reads', 'SECURITY.md', []],
  ])('follows a change to %s', (_kind, file, expected) => {
    expect(selected(file)).toEqual(expected);
  });

  it.each(['core/sim/network/link', 'core/faults/injector', 'core/workloads/client'])(
    'has the laws if src/%s.ts changes',
    (stem) => {
      const tests = reallySelected(`src/${stem}.ts`);
      expect(tests).toEqual(
        expect.arrayContaining(['test/laws/grid.long.test.ts', 'test/laws/experiments.long.test.ts']),
      );
    },
  );

  it.each([
    ['core/runner/liveness/judge', 'laws/verdicts.long'],
    ['core/checkers/liveness/eventual-strong-accuracy', 'laws/verdicts.long'],
    ['core/verdicts/table', 'laws/verdicts.long'],
    ['programs/os/fs/file-system', 'laws/durability.programs'],
    ['programs/os/fs/power-failure', 'laws/syncs.long'],
    ['protocols/consensus/paxos/bugs', 'cli/readme.long'],
    ['protocols/consensus/raft/bugs/elections', 'relations/single-request.long'],
    ['core/metrics/protocol/detectors', 'relations/metric-laws.long'],
    ['core/metrics/protocol/detectors', 'journeys/journeys.long'],
  ])('follows a change to src/%s.ts to %s, which an unrelated change leaves out', (source, test) => {
    expect(reallySelected(`src/${source}.ts`)).toContain(`test/${test}.test.ts`);
    expect(reallySelected('src/tools/labs/node/create-lab.ts')).not.toContain(`test/${test}.test.ts`);
  });

  it.each(TESTED_IN)('applies the rule for %s, even if an earlier rule matches', (folder, prefixes) => {
    const tests = reallySelected(`${folder}new.ts`);
    expect(prefixes.filter((prefix) => !tests.some((test) => test.startsWith(prefix)))).toEqual([]);
  });

  it('has every long and programs file if the dependencies change', () => {
    expect(selected('package-lock.json')).toEqual(
      [...sources.keys()].filter((file) => /\.(long|programs)\./.test(file)),
    );
  });

  it('names only folders and tests that exist', () => {
    const files = sourceFiles(root);
    const prefixes = [
      ...TESTED_IN.flat(2),
      ...REGISTRIES,
      ...DISTANT_EFFECTS.flatMap(({ of, tests }) => [...of, ...tests]),
    ];
    expect(prefixes.filter((prefix) => !files.some((file) => file.startsWith(prefix)))).toEqual([]);
  });
});

describe('the plan', () => {
  it('of a plain run has every test file except those that need root', () => {
    const all = [...testSources(root).keys()].filter((file) => /(?<!\.root)\.test\.ts$/.test(file));
    expect(all).toContain('test/ci/select.quick.test.ts');
    expect(planOf(root, [])).toMatchObject({ files: all, caveat: null });
  });

  it('of `changed` covers committed, edited and new files, and says that it is partial', () => {
    const directory = repositoryWith(FILES);
    write(directory, 'test/core/checkers/history.edn', 'committed');
    commitAll(directory);
    write(directory, 'test/core/runner/outer.ts', '// edited');
    write(directory, 'test/new.long.test.ts', '');
    const { parts, files, caveat } = planOf(directory, ['changed', 'HEAD~1']);
    expect(parts).toEqual(['quick', 'unit', 'long']);
    expect(files).toEqual([
      'test/core/checkers/progress.test.ts',
      'test/core/checkers/oracle.long.test.ts',
      'test/core/runner/sweep.long.test.ts',
      'test/new.long.test.ts',
    ]);
    expect(caveat).toContain('not the whole run: it leaves out 3 test files');
  });

  it('rejects an unknown part, and an unknown base', () => {
    expect(() => planOf(root, ['qiuck'])).toThrow("There is no part 'qiuck'");
    expect(() => planOf(repositoryWith(FILES), ['changed', 'no-such-branch'])).toThrow('no-such-branch');
  });
});

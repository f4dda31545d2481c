import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { library } from '../../api/built.ts';
import { root, splitbrain } from '../../cli/binary.ts';
import { sampled, sized } from '../../size.ts';
import { shortcuts } from './shortcuts.ts';
import { type StudentBug, studentBugs } from './student-bugs.ts';
import { gradeOf, partOfLab, sizedLab, skeleton, solution } from './submissions.ts';

/** For each lab, a scenario that its first student bug fails. The small size grades no other scenario for that bug. */
const catchesFirstBug: Readonly<Record<string, string>> = {
  paxos: 'decree-contention',
  'primary-backup': 'detector-recovery',
  raft: 'election-unreliable',
};

describe.each(readdirSync(join(root, 'labs')))('the %s lab', (lab) => {
  it('gives the skeleton no points', async () => {
    expect(await gradeOf(skeleton(lab), { seeds: 1 })).toMatchObject({ points: 0, maxPoints: 100 });
  });

  it('passes tsc in TypeScript', () => {
    const cwd = skeleton(lab, 'typescript');
    mkdirSync(join(cwd, 'node_modules'));
    symlinkSync(root, join(cwd, 'node_modules/splitbrain'), 'junction');
    const compiler = join(root, 'node_modules/typescript/bin/tsc');
    expect(spawnSync(process.execPath, [compiler], { cwd, encoding: 'utf8' })).toMatchObject({ stdout: '', status: 0 });
  });

  it.each(sized([undefined], [undefined, 'alternative']))('gives a correct solution full marks (%s)', async (kind) => {
    const options = { lab: sizedLab(lab), seeds: sized<string | number>(1, '50@private') };
    expect(await gradeOf(solution(lab, [], kind), options)).toMatchObject({ failures: [], points: 100 });
  });

  // The mistakes in two-phase commit have their own test file, which also checks the feedback.
  const bugs = lab === 'two-phase-commit' ? [] : studentBugs[lab]!;
  it.each(sized(bugs.slice(0, 1), bugs))('deducts points in $stage if a solution $name', async ({ edits, stage }) => {
    const options = { stage, lab: sized(partOfLab(join(root, 'labs', lab), [catchesFirstBug[lab]!]), lab) };
    expect((await gradeOf(solution(lab, edits), options)).failures).not.toEqual([]);
  });

  it.each(sized(shortcuts[lab]!.slice(-1), shortcuts[lab]!))(
    'gives at most 10 points if a solution $name',
    async (each) => {
      const folder = solution(lab);
      for (const [file, text] of Object.entries(each.files)) writeFileSync(join(folder, file), text);
      const stage = each.evades.length === 1 ? each.evades[0] : undefined;
      // Fewer seeds and shorter searches can only raise the points.
      const options = { stage, lab: sizedLab(lab), seeds: sized(1, undefined) };
      const { stages, error } = (await library.grade(folder, options)).submissions[0]!;
      // A shortcut that does not load would prove nothing.
      expect(error).toBeNull();
      const evaded = stages.filter(({ name }) => each.evades.includes(name));
      expect(evaded).toHaveLength(each.evades.length);
      expect(evaded.reduce((sum, { points }) => sum + points, 0)).toBeLessThanOrEqual(10);
    },
  );
});

it('deducts nothing in the first stage from a solution that stores nothing', async () => {
  const folder = solution('paxos', [["this.disk.map('accepted')", 'new Map()']]);
  const { stages } = parse(readFileSync(join(root, 'labs/paxos/lab.yaml'), 'utf8'));
  const lab = partOfLab(sizedLab('paxos'), Object.keys({ ...stages['single-decree'], ...stages.recovery }));
  expect((await gradeOf(folder, { lab, seeds: 1 })).stages.map(({ points }) => points)).toEqual([35, 0]);
});

describe('a Raft solution that limits the entries per message', () => {
  const batchOf = (size: number) => ['const BATCH = 16;', `const BATCH = ${size};`] as const;
  const bugs = [
    { stage: 'replication', variant: 'long-tail', edit: [' && this.termAt(peer.match) === this.term', ''] },
    {
      stage: 'persistence',
      variant: 'long-log',
      edit: ['commit, after + batch.length', 'commit, this.entries.length'],
    },
  ] as const;

  // This design appends a no-op in each term. Without a limit, every message includes the no-op, and neither bug does harm.
  it.each(sized([200], [1, 64, 200, 512]).flatMap((size) => sampled(bugs, 2).map((bug) => ({ size, ...bug }))))(
    'fails $variant only if it has the bug, with a batch of $size',
    ({ size, stage, variant, edit }) => {
      const verdictWith = (...edits: StudentBug['edits']) => {
        const folder = solution('raft', [batchOf(size), ...edits], 'alternative');
        const file = join(folder, `scenarios/${stage}-churn.yaml`);
        // This report has no counterexample, which would take several more runs.
        const flags = ['--variant', variant, '--seeds', '1', '--jobs', '1', '--reporter', 'csv'];
        return splitbrain(['run', file, ...flags], { directory: folder }).code;
      };
      expect([verdictWith(), verdictWith(edit)]).toEqual([0, 1]);
    },
  );
});

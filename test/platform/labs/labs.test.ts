import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openLab } from '../../../src/platform/labs/lab.js';
import { root } from '../../cli/binary.js';
import { studentBugs } from './student-bugs.js';
import { gradeOf, isLong, skeleton, solution, suiteOptions } from './submissions.js';

describe.each(readdirSync(join(root, 'labs')))('the %s lab', suiteOptions, (lab) => {
  it('gives the skeleton no points', async () => {
    expect(await gradeOf(skeleton(lab), isLong ? {} : { seeds: 1 })).toMatchObject({ points: 0, maxPoints: 100 });
  });

  it('gives the reference solution full marks', async () => {
    const seeds = isLong ? '20@private' : 2;
    expect(await gradeOf(solution(lab), { seeds })).toMatchObject({ failures: [], points: 100 });
  });

  it.runIf(isLong).each(studentBugs[lab]!)('first deducts points in $stage if a solution $name', async (bug) => {
    const folder = solution(lab, bug.edits);
    const stages = Object.keys(openLab(join(root, 'labs', lab)).stages);
    for (const stage of stages.slice(0, stages.indexOf(bug.stage)))
      expect((await gradeOf(folder, { stage })).failures).toEqual([]);
    expect((await gradeOf(folder, { stage: bug.stage })).failures).not.toEqual([]);
  });
});

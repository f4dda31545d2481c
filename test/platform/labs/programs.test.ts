import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../cli/binary.js';
import { programBugs } from './student-bugs.js';
import { gradeOf, isLong, skeleton, solution, suiteOptions } from './submissions.js';

describe.each([
  { language: 'python', file: 'node.py' },
  { language: 'go', file: 'node/node.go' },
])('the raft lab in $language', suiteOptions, ({ language, file }) => {
  it('includes the current client library', () => {
    const read = (directory: string) => readFileSync(join(root, directory, language, file), 'utf8');
    expect(read('labs/raft/languages')).toBe(read('clients'));
  });

  it.runIf(isLong)('gives the reference solution full marks', async () => {
    expect(await gradeOf(solution('raft', [], language))).toMatchObject({ failures: [], points: 100 });
  });

  it.runIf(isLong)('gives the skeleton no points', async () => {
    expect(await gradeOf(skeleton('raft', language))).toMatchObject({ points: 0, maxPoints: 100 });
  });

  it.runIf(isLong).each(programBugs[language]!)('deducts points in $stage if a solution $name', async (bug) => {
    const folder = solution('raft', bug.edits, language);
    const { stages, failures } = await gradeOf(folder, { stage: bug.stage, outputDir: folder });
    expect(failures).not.toEqual([]);
    for (const { reason, page } of stages[0]!.scenarios)
      if (reason !== null) expect(existsSync(page!), reason).toBe(true);
  });
});

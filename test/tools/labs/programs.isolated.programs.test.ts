import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sized } from '../../size.ts';
import { programBugs } from './student-bugs.ts';
import { gradeOf, skeleton, solution } from './submissions.ts';

const scope = sized({ stage: 'election', seeds: 1 }, {});
const maxPoints = sized(25, 100);

describe.each(['python', 'go'])('the raft lab in %s', (language) => {
  it('gives the reference solution full marks', async () => {
    expect(await gradeOf(solution('raft', [], language), scope)).toMatchObject({ failures: [], points: maxPoints });
  });

  it('gives the skeleton no points', async () => {
    expect(await gradeOf(skeleton('raft', language), scope)).toMatchObject({ points: 0, maxPoints });
  });

  const bugs = programBugs[language]!;
  it.each(sized(bugs.slice(0, 1), bugs))('deducts points in $stage if a solution $name', async (bug) => {
    const folder = solution('raft', bug.edits, language);
    const { stages, failures } = await gradeOf(folder, { stage: bug.stage, outputDir: folder });
    expect(failures).not.toEqual([]);
    for (const { reason, skipped, page } of stages[0]!.scenarios)
      if (reason !== null && !skipped) expect(existsSync(page!), reason).toBe(true);
  });
});

it("gives no points to a solution that leaves its work to Maelstrom's lin-kv", async () => {
  const folder = skeleton('raft', 'python');
  const file = join(folder, 'raft.py');
  const refusal = "node.reply(client, body, {'type': 'error', 'code': 11})";
  const proxy = "node.ask('lin-kv', body, lambda response: node.reply(client, body, response))";
  writeFileSync(file, readFileSync(file, 'utf8').replace(refusal, proxy));
  const { points, failures } = await gradeOf(folder, { stage: 'replication', seeds: 1 });
  expect([points, failures[0]]).toEqual([0, expect.stringContaining("for the service 'lin-kv'")]);
});

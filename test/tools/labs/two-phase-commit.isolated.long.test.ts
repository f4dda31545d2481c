import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, splitbrain } from '../../cli/binary.ts';
import { sized } from '../../size.ts';
import { correctDesigns, mistakes } from './commit-edits.ts';
import { gradeOf, partOfLab, sizedLab, skeleton, solution } from './submissions.ts';

const LAB = 'two-phase-commit';

const only = (scenario: string) => partOfLab(join(root, 'labs', LAB), [scenario]);
const onePerRule = [...new Map(mistakes.toReversed().map((each) => [each.rule, each])).values()];

it.each(sized(onePerRule, mistakes))(
  'names $rule in $scenario if a solution $name',
  async ({ edits, kind, scenario, rule }) => {
    const { failures } = await gradeOf(solution(LAB, edits, kind), { lab: only(scenario) });
    expect(failures).toEqual([expect.stringMatching(`, seed \\w+: (${rule}): `)]);
  },
);

it.each(sized(correctDesigns.slice(0, 1), correctDesigns))(
  'gives full marks if a solution $name',
  async ({ edits, kind }) => {
    const options = { lab: sizedLab(LAB), seeds: sized('1@private', '10@private') };
    expect(await gradeOf(solution(LAB, edits, kind), options)).toMatchObject({ failures: [], points: 100 });
  },
);

it('deducts nothing in the first two stages from a solution without cooperative termination', async () => {
  const folder = solution(LAB, [['of this.otherParticipants', 'of []']], 'alternative');
  const { stages } = await gradeOf(folder, { seeds: sized(1, undefined) });
  expect(stages.map(({ points }) => points)).toEqual([35, 40, 0]);
});

it('calls a wrong abort no stall, and prints a command that selects its transaction', async () => {
  const directory = solution(LAB, [["if (vote === 'no')", 'if (true)']]);
  const { stages } = await gradeOf(directory, { lab: only('voting-basic'), seeds: 1 });
  const { reason, text, reproduce } = stages[0]!.scenarios[0]!;
  expect(text).not.toMatch(/stall|not within/);
  const [transaction] = /\bt\d+/.exec(reason!)!;
  const { code, stdout } = splitbrain(reproduce!.inLab.split(' ').slice(2), { directory });
  expect([code, new Set(stdout.match(/\bt\d+/g))]).toEqual([1, new Set([transaction])]);
  expect(stdout).toContain('Prepare');
});

it('allows a fast timer that retries nothing', async () => {
  const tick = "onTickTimeout() { if (this.now() < 50_000) this.setTimer('Tick', 100); }";
  const folder = solution(LAB, [['onStart() {', `${tick}\nonStart() { this.onTickTimeout();`]]);
  expect(await gradeOf(folder, { lab: only('voting-basic'), seeds: 1 })).toMatchObject({ failures: [], points: 10 });
});

it.each([
  ['allows a fast timer that sends something new each time', '++this.paced', 10],
  ['refuses a fast timer that sends the same message again', '1', 0],
])('%s', async (_, slot, points) => {
  const send = `this.send(this.participants[0], { type: 'Decision', transaction: 't1', outcome: 'none', slot: ${slot} })`;
  const pace = `paced = 0; onPaceTimeout() { ${send}; if (this.now() < 3_000) this.setTimer('Pace', 100); }`;
  const folder = solution(LAB, [
    ['  begin(transaction) {', `${pace}\nonStart() { this.setTimer('Pace', 100); }\nbegin(transaction) {`],
    [
      'onDecision(',
      "onDecision(from, message) { if (message.outcome !== 'none') this.decided(from, message); }\ndecided(",
    ],
  ]);
  expect(await gradeOf(folder, { lab: only('voting-basic'), seeds: 1 })).toMatchObject({ points });
});

it('grades a solution in TypeScript', async () => {
  const folder = skeleton(LAB, 'typescript');
  copyFileSync(join(solution(LAB), 'commit.mjs'), join(folder, 'commit.mts'));
  expect(await gradeOf(folder, { lab: only('voting-basic'), seeds: 1 })).toMatchObject({ failures: [], points: 10 });
});

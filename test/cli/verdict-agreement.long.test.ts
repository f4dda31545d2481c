import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import type { Verdict } from '../../src/core/runner/scenario-result.ts';
import { sweep } from '../../src/tools/lessons/sweep.ts';
import { scenariosOf } from '../../src/tools/lessons/witness.ts';
import { record } from '../../web/simulation/record.ts';
import { directoryWith, root, splitbrain } from './binary.ts';

const SEEDS = [1, 2];

/** A bundled scenario with two seeds and some fields replaced. */
function bundled(name: string, changes: object = {}): string {
  const fields = parse(readFileSync(join(root, 'scenarios', `${name}.yaml`), 'utf8'));
  return stringify({ ...fields, run: { for: '3s', settle: '1s', seeds: SEEDS }, expect: {}, ...changes });
}

const LIGHT = { nodes: 3, clients: { count: 1, rate: '10/s' } };
const raft = (changes?: object) =>
  bundled('raft/leader-crash', { ...LIGHT, faults: [{ at: '2s', crash: 'leader', for: '1s' }], ...changes });
const tooTight = { metrics: { 'first-leader-time.max': { atMost: '1ms' } } };
const idleHeal = { faults: [{ at: '1s', heal: 'all' }] };
const unusedSetting = { clients: { count: 1, arrivals: 'open', rate: '10/s', think: '10ms' } };

/** A protocol whose worker exits, so that its seeds have no result. */
const exits = `import { defineProtocol, Node } from 'splitbrain';
class Exits extends Node { onStart() { process.exit(1); } }
export default defineProtocol({ name: 'exits', about: 'Exits.', nodes: 1, node: Exits, receives: {}, timers: {} });`;

interface Case {
  readonly text: string;
  readonly verdict: Verdict;
  /** Text that every report must contain. */
  readonly reason?: string;
  readonly denyWarnings?: true;
  /** Seeds are lost, so the exit code is 70. */
  readonly isUnreliable?: true;
  /** One seed cannot decide the verdict, so the player does not show it. */
  readonly needsAllSeeds?: true;
}

const cases: Readonly<Record<string, Case>> = {
  'a pass': { text: raft(), verdict: 'pass' },
  'a violation': {
    text: raft({ expect: { eventually: [{ progress: true, within: '20ms', after: 'crash' }] } }),
    verdict: 'fail',
    reason: 'progress',
  },
  'a missed bound in the second variant': {
    text: raft({ variants: { loose: {}, tight: { expect: tooTight } } }),
    verdict: 'fail',
    reason: 'first-leader-time',
  },
  'a property that cannot be checked': {
    text: raft({ clients: { count: 0 }, expect: { always: ['linearizable'] } }),
    verdict: 'inconclusive',
    reason: 'cannot be checked',
  },
  'a fault that never fires': {
    text: raft({ faults: [{ when: { send: 'RequestVote', nth: 9999 }, crash: 'sender' }] }),
    verdict: 'inconclusive',
    reason: 'never fired',
    needsAllSeeds: true,
  },
  'a fault without effect': {
    text: raft(idleHeal),
    verdict: 'inconclusive',
    reason: 'had no effect',
    needsAllSeeds: true,
  },
  'a warning': { text: raft(unusedSetting), verdict: 'pass', reason: 'has no effect' },
  'a denied warning': { text: raft(unusedSetting), verdict: 'fail', reason: 'has no effect', denyWarnings: true },
  'lost seeds': {
    text: 'scenario: exits\nprotocol: { use: ./exits.js }\nrun: { seeds: 1..2 }\n',
    verdict: 'inconclusive',
    reason: 'no result',
    isUnreliable: true,
  },
};

/** How a reader of each report finds its verdict. */
const readers: Readonly<Record<string, (report: string) => string | undefined>> = {
  default: (report) => [...report.matchAll(/^. (PASS|FAIL|INCONCLUSIVE) /gm)].at(-1)?.[1]?.toLowerCase(),
  json: (report) => JSON.parse(report).verdict,
  ndjson: (report) => {
    const lines = report.trim().split('\n');
    return worstOf(
      lines.map((line) => JSON.parse(line)).flatMap((line) => (line.type === 'scenario' ? line.verdict : [])),
    );
  },
  junit: (report) => (report.includes('<failure ') ? 'fail' : report.includes('<error ') ? 'inconclusive' : 'pass'),
  markdown: (report) => /^## splitbrain: . (\w+)/.exec(report)?.[1],
  html: (report) => /\{"sweep":\{"version":"[^"]*","verdict":"(\w+)"/.exec(report)?.[1],
  // GitHub has no annotation level for an inconclusive result.
  github: (report) => (/^::error /m.test(report) ? 'fail' : 'not failed'),
};

function worstOf(verdicts: readonly unknown[]): string | undefined {
  return ['fail', 'inconclusive', 'pass'].find((verdict) => verdicts.includes(verdict));
}

let codesOfCheck: Readonly<Record<string, number>> | undefined;

/**
 * Returns the exit code that `check`, which the Vitest integration calls, gives for each case. A separate process loads
 * the built package, as a user's tests do.
 */
function checkEveryCase(): Readonly<Record<string, number>> {
  const calls = Object.entries(cases).map(([title, { text, denyWarnings = false }]) => {
    const directory = directoryWith({ 'a.yaml': text, 'exits.js': exits });
    return { title, file: join(directory, 'a.yaml'), denyWarnings };
  });
  const program = `import { check } from 'splitbrain/check';
    const codes = {};
    for (const { title, file, denyWarnings } of ${JSON.stringify(calls)})
      codes[title] = await check(file, { jobs: 1, denyWarnings }).then(() => 0, (error) => error.exitCode ?? 99);
    console.log(JSON.stringify(codes));`;
  const options = { cwd: root, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], options);
  expect(status, stderr).toBe(0);
  return JSON.parse(stdout.trimEnd().split('\n').at(-1)!);
}

describe.each(Object.entries(cases))('the verdict on %s', (title, each) => {
  const { text, verdict, reason = '', denyWarnings = false, isUnreliable, needsAllSeeds } = each;
  const exitCode = isUnreliable ? 70 : { pass: 0, fail: 1, inconclusive: 3 }[verdict];

  function prepare(): string {
    return directoryWith({ 'a.yaml': text, 'exits.js': exits });
  }

  function expectAgreement(command: readonly string[], directory: string): void {
    const reporters = Object.keys(readers).flatMap((name) => ['--reporter', `${name}=report.${name}`]);
    const flags = ['--quiet', ...(denyWarnings ? ['--deny-warnings'] : []), ...reporters];
    const { code, stdout } = splitbrain([...command, ...flags], { directory });
    expect.soft(code, 'exit code').toBe(exitCode);
    expect.soft(readers['default']!(stdout), 'terminal').toBe(verdict);
    for (const [name, read] of Object.entries(readers)) {
      const report = readFileSync(join(directory, `report.${name}`), 'utf8');
      expect.soft(read(report), name).toBe(name === 'github' && verdict !== 'fail' ? 'not failed' : verdict);
      const shown = name === 'html' ? /\{"sweep":.*?"sources":/.exec(report)![0] : report.replace(/\s+/g, ' ');
      expect.soft(shown, name).toContain(reason);
    }
  }

  it('is the same in the exit code and in every report', () => {
    expectAgreement(['run', 'a.yaml', '--jobs', '1'], prepare());
  });

  it('is the same after merging shards', () => {
    const directory = prepare();
    for (const shard of [1, 2]) {
      const reporter = `json=shard-${shard}.json`;
      splitbrain(['run', 'a.yaml', '--jobs', '1', '--shard', `${shard}/2`, '--reporter', reporter], { directory });
    }
    expectAgreement(['merge', 'shard-1.json', 'shard-2.json'], directory);
  });

  it('is the same in test runners', () => {
    codesOfCheck ??= checkEveryCase();
    expect(codesOfCheck[title]).toBe(exitCode);
  });

  // The pages neither deny warnings nor load protocol files from disk.
  it.skipIf(denyWarnings || isUnreliable)('is the same in the playground and the player', () => {
    expect(worstOf(sweep({ file: 'a.yaml', text }).map((result) => result.verdict))).toBe(verdict);
    const audience = { onProgress: () => {}, onGlimpse: () => {} };
    const animations = scenariosOf(text).flatMap((scenario) =>
      SEEDS.map((seed) => record(scenario, { seed, strict: false }, audience).animation),
    );
    expect(animations.flatMap((animation) => animation.reasons).join()).toContain(reason);
    if (!needsAllSeeds) expect(worstOf(animations.map((animation) => animation.verdict))).toBe(verdict);
  });
});

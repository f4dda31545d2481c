import { spawnSync } from 'node:child_process';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { binary, root, splitbrain, temporaryDirectory } from './binary.ts';

describe('splitbrain learn', () => {
  it('lists the lessons and suggests names', () => {
    const { code, stdout } = splitbrain(['learn']);
    expect(code).toBe(0);
    expect(stdout).toMatch(/^raft-basics {2,}Three servers[\s\S]*^who-leads {2,}Five servers/m);
    expect(splitbrain(['learn', 'who-lead'])).toMatchObject({
      code: 2,
      stderr: "error: Unknown lesson 'who-lead'.\nDid you mean 'who-leads'?\n",
    });
  });

  it('asks questions, shows the run, and explains why a solution is wrong', () => {
    const input = '2\nperhaps\n3\n1\n150..160ms\n150..300ms\n';
    const { status, stdout } = spawnSync(process.execPath, [binary, 'learn', 'who-leads'], {
      cwd: root,
      input,
      encoding: 'utf8',
    });
    expect(status).toBe(0);
    expect(stdout).toMatch(
      /✖ You chose 2\. The correct answer is 1: n2[\s\S]*✔ Correct: None of them[\s\S]*✖ That value cannot be used here\s+1 has no unit[\s\S]*✖ Not yet[\s\S]*✔ Solved\s+The 30 runs/,
    );
    expect(stdout).toMatch(/n2 {2}candidate.*Your answer.*✖ You chose.*0\.183 s {2}n2 is the leader of term 1/s);
    expect(stdout).not.toMatch(/.{81}|scenario: /);
  });

  it("shows the YAML of a teacher's own lesson, to which its text may refer", () => {
    const file = join(temporaryDirectory(), 'mine.md');
    copyFileSync(join(root, 'lessons/01-who-leads.md'), file);
    const { stdout } = spawnSync(process.execPath, [binary, 'learn', file], { input: '1\n3\n', encoding: 'utf8' });
    expect(stdout).toMatch(/The same run, with:.*electionTimeout: 166ms.*scenario: no-more-ties/s);
  });

  it('abridges a long run, shows a solution, and quits on request', () => {
    const take = (input: string) => {
      return spawnSync(process.execPath, [binary, 'learn', 'is-it-committed'], { cwd: root, input, encoding: 'utf8' });
    };
    const { status, stdout } = take('1\n2\n?\n');
    expect(status).toBe(0);
    expect(stdout).toContain('n5 is the leader of term 4');
    expect(stdout).not.toContain('votes for n5');
    expect(stdout).not.toMatch(/AppendEntries from \S+ to|type Request/);
    expect(stdout).toMatch(/Logs at .*\n +index +1 +2/);
    expect(stdout).toMatch(/A solution is seeds: 1\.\.\d+\n[\s\S]+\n$/);
    expect(take('1\nq\n').stdout).toMatch(/\n {2}You stopped at step 2 of 3\.\n$/);
    expect(take('1\n2\n').stdout).toMatch(/\n {2}You stopped at step 3 of 3\.\n$/);
  });

  it('shows the state that a question asks about, and explains its symbols', () => {
    const { stdout } = spawnSync(process.execPath, [binary, 'learn', 'the-duel'], {
      cwd: root,
      input: 'q\n',
      encoding: 'utf8',
    });
    expect(stdout).toMatch(/\(1, n1\) +value-1 +● +○.*○ promised · ● accepted\s+⬚ marks a write.*Your answer/s);
  });

  it.each([
    ['backup-basics', '1\n1\n1\n0\n', /✖ Not yet\s+Run 1 misses the goal.*"Settle"/s, /mayStop|scenario:/],
    ['commit-basics', '1\n1\n1\n1\n60ms\n', /abort-rate is 100 %, but it must be at most 0 %/, /atMost|voteYes/],
    ['break-it', '?\n', /A solution.*agreement is violated/s, /Solved|promise-kept/],
    ['no-order-explains-it', 'q\n', /c2 invoked write x1 = \d+, which is still in progress/, /.{81}/],
  ])('tells a student of %s what the step needs, and no more', (name, input, needed, needless) => {
    const { stdout } = spawnSync(process.execPath, [binary, 'learn', name], { cwd: root, input, encoding: 'utf8' });
    expect(stdout).toMatch(needed);
    expect(stdout).not.toMatch(needless);
  });

  it('plays a puzzle from typed commands', () => {
    const phase1 = [
      'fire n1 Propose',
      'deliver 2',
      'deliver n3 n1 Promise',
      'fire n2 Propose',
      'deliver n2 n3 Prepare',
    ];
    const rest = ['deliver n3 n2 Promise', 'restart n3', 'deliver n1 n3 Accept', 'deliver n2 n3 Accept', 'q'];
    const input = ['crash n9', 'crash n3', 'undo', 'hint', ...phase1, ...rest].join('\n');
    const { stdout } = spawnSync(process.execPath, [binary, 'learn', 'break-it'], {
      cwd: root,
      input,
      encoding: 'utf8',
    });
    expect(stdout).toMatch(/Unknown node 'n9'[\s\S]*Hold back[\s\S]*ballot \(1, n1\)[\s\S]*✔ Solved in 9 commands/);
    expect(stdout).not.toMatch(/.{81}/);
  });

  it("checks a user's lesson, and exits with 1 if a claim is false", () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'mine.md'), '# Mine\n\n## One\n\nText.\n');
    const { code, stdout } = splitbrain(['learn', 'check', 'mine.md'], { directory });
    expect(code).toBe(1);
    expect(stdout).toContain('✖ mine.md:3  One: a step must have a question, an exercise or a puzzle');
  });
});

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from './binary.ts';

/** The planted bug loses votes in a crash, and five servers repeatedly vote and restart. */
const forgetful = `scenario: forgetful
protocol: { use: raft, electionTimeout: 100..200ms, heartbeat: 40ms }
nodes: 5
clients: { count: 1, rate: 10/s }
network: { latency: 10..50ms }
run: { for: 4s, settle: 2s, seeds: 1..12 }
faults:
  - { at: 1s, crash: leader, for: 1s }
  - { at: 1.10s..1.30s, restart: { any: 2 } }
  - { at: 1.10s..1.30s, restart: { any: 2 } }
  - { at: 2.5s, crash: leader, for: 1s }
  - { at: 2.60s..2.80s, restart: { any: 2 } }
bug: vote-not-persisted
expect: { always: [vote-durability], eventually: [] }
`;

interface Kept {
  readonly seed: number;
  readonly hash: string;
  readonly violation: { readonly property: string; readonly message: string };
  readonly [field: string]: unknown;
}

/** Runs the bug, and returns the working directory and the first artifact. */
function fail(): { readonly directory: string; readonly path: string; readonly kept: Kept; readonly stdout: string } {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'forgetful.yaml'), forgetful);
  const { code, stdout } = splitbrain(['run', 'forgetful.yaml'], { directory });
  expect(code).toBe(1);
  const path = /^Artifact: +(\S+)$/m.exec(stdout)![1]!;
  return { directory, path, kept: JSON.parse(readFileSync(join(directory, path), 'utf8')), stdout };
}

describe('the artifact of a failing seed', () => {
  it('is written for the first failing seeds and named in the report', () => {
    const { directory, path, kept, stdout } = fail();
    expect(path).toBe(`splitbrain-failures/forgetful-${kept.seed}.json`);
    expect(stdout).toContain(`first in seed ${kept.seed}`);
    expect(kept).toMatchObject({
      kind: 'failure',
      source: { text: forgetful },
      violation: { property: 'vote-durability' },
    });
    const count = readdirSync(join(directory, 'splitbrain-failures')).length;
    expect(count).toBeGreaterThan(0);
    expect(count).toBeLessThanOrEqual(5);
  });

  it('gets a unique name if two files contain scenarios with the same name', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'one.yaml'), forgetful);
    writeFileSync(join(directory, 'two.yaml'), forgetful.replace('nodes: 5', 'nodes: 7'));
    const { stdout } = splitbrain(['run', 'one.yaml', 'two.yaml'], { directory });
    const files = readdirSync(join(directory, 'splitbrain-failures'));
    const sources = files.map((file) => JSON.parse(readFileSync(join(directory, 'splitbrain-failures', file), 'utf8')));
    expect(stdout).toContain('Artifact:');
    expect(new Set(sources.map(({ source }) => source.file))).toEqual(new Set(['one.yaml', 'two.yaml']));
  });

  it('replays without the original scenario file', () => {
    const { directory, path, kept } = fail();
    writeFileSync(join(directory, 'forgetful.yaml'), 'scenario: another\n');
    const { code, stdout } = splitbrain(['replay', path], { directory });
    expect(stdout).toContain(`This run matches the artifact: hash ${kept.hash}.`);
    expect(stdout).toContain('vote-durability');
    expect(code).toBe(1);
  });

  it('reports a changed run, and whether it still fails', () => {
    const { directory, kept } = fail();
    const changed = (changes: object) => {
      writeFileSync(join(directory, 'changed.json'), JSON.stringify({ ...kept, ...changes }));
      return splitbrain(['replay', 'changed.json'], { directory });
    };
    const hash = '0123456789abcdef';
    const { stdout } = changed({ hash });
    expect(stdout).toContain(
      `differs from the artifact: the hash is ${kept.hash}, not ${hash}. It still violates vote-durability.`,
    );
    expect(stdout).not.toContain('is from splitbrain');
    const other = { ...kept.violation, property: 'log-matching' };
    expect(changed({ hash, violation: other }).stdout).toContain('now violates vote-durability instead of');
    const mended = forgetful.replace('bug: vote-not-persisted\n', '');
    const passes = changed({
      hash,
      source: { file: 'x.yaml', text: mended },
      changes: { overrides: [], bug: null, variant: null },
      tool: { name: 'splitbrain', version: '0.0.9' },
    });
    expect(passes.stdout).toMatch(
      /artifact: the hash is [0-9a-f]{16}, not 0123456789abcdef\. This seed no longer fails/,
    );
    expect(passes.stdout).toContain(`recorded a violation of vote-durability: ${kept.violation.message}`);
    expect(passes.stdout).toMatch(/from splitbrain 0\.0\.9.* If your code has not changed, 0\.0\.9 reproduces/);
    expect(passes.code).toBe(0);
  });

  it('is rejected if it is corrupted', () => {
    const { directory, kept } = fail();
    const cases: readonly (readonly [string, string])[] = [
      ['{ "kind": ', 'is not JSON'],
      ['[]', 'is not a failure artifact'],
      ['null', 'is not a failure artifact'],
      [
        JSON.stringify({ ...kept, schemaVersion: 9 }),
        'has schema version 9, but this splitbrain supports versions up to 2',
      ],
      [JSON.stringify({ ...kept, seed: -1 }), 'seed is -1; expected >=0'],
      [JSON.stringify({ ...kept, hash: 'x' }), 'hash is "x"; expected 16 hexadecimal digits'],
      [JSON.stringify({ ...kept, source: null }), 'source is null; expected Object'],
      [JSON.stringify({ ...kept, changes: { overrides: [1] } }), 'changes.overrides.0 is 1; expected Object'],
    ];
    for (const [text, message] of cases) {
      writeFileSync(join(directory, 'damaged.json'), text);
      const { code, stdout, stderr } = splitbrain(['replay', 'damaged.json'], { directory });
      expect(stderr).toContain(message);
      expect([code, stdout]).toEqual([2, '']);
    }
    expect(splitbrain(['replay', 'gone.json'], { directory }).stderr).toContain('No such file: gone.json');
    expect(splitbrain(['replay', 'damaged.json', '--seed', '1'], { directory }).stderr).toContain(
      '--seed cannot change it',
    );
  });

  it('is skipped if it cannot be written', () => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'forgetful.yaml'), forgetful);
    writeFileSync(join(directory, 'splitbrain-failures'), 'in the way');
    const { code, stdout, stderr } = splitbrain(['run', 'forgetful.yaml'], { directory });
    expect(stderr).toContain('note: Cannot write splitbrain-failures: it is a file');
    expect(stdout).not.toContain('Artifact:');
    expect(code).toBe(1);
    mkdirSync(join(directory, 'empty'));
    expect(readdirSync(directory)).toEqual(['empty', 'forgetful.yaml', 'splitbrain-failures']);
  });
});

describe('the reproduce command', () => {
  const moody = `import { defineProtocol, Node } from 'splitbrain';
class Moody extends Node {
  onStart() { this.setTimer('Tell', 1000); }
  onTellTimeout() {
    const message = { type: 'Mood', mood: this.options.isRandom ? Math.random() : new Set() };
    this.send(this.nodes[0], message);
    if (this.options.isRandom) this.setTimer('Tell', Math.ceil(1e5 * message.mood));
  }
  onMood() {}
}
const isRandom = { kind: 'flag', about: 'Whether it is.', default: false };
export default defineProtocol({ name: 'moody', about: 'Is moody.', nodes: 1, node: Moody,
  receives: { Mood: true }, timers: { Tell: true }, options: { isRandom }, properties: [] });
`;

  it.each([
    ['--strict', 1],
    ['--check-determinism', 70],
  ])('reproduces a failure that only %s finds', (option, code) => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'moody.mjs'), moody);
    const use = `{ use: ./moody.mjs, isRandom: ${option !== '--strict'} }`;
    writeFileSync(join(directory, 'moody.yaml'), `scenario: moody\nprotocol: ${use}\nrun: { for: 1s, seeds: 1..2 }\n`);
    const found = splitbrain(['run', 'moody.yaml', option], { directory });
    const command = /^Reproduce: npx splitbrain (.*)$/m.exec(found.stdout)![1]!;
    expect(command).toContain(option);
    expect([found.code, splitbrain(command.split(' '), { directory }).code]).toEqual([code, code]);
  });
});

describe('replay --around', () => {
  it('prints only the events that led to the violation', () => {
    const { directory, path } = fail();
    const lines = (args: readonly string[]) => splitbrain(['replay', path, ...args], { directory }).stdout.split('\n');
    const around = lines(['--around', 'violation']);
    expect(around.length).toBeLessThan(lines([]).length);
    expect(around.join('\n')).toContain('vote-durability');
    expect(lines(['--around', '1s']).some((line) => /^\s*1\.\d+ s/.test(line))).toBe(true);
    expect(lines(['--around', '1s']).some((line) => /^\s*3\.\d+ s/.test(line))).toBe(false);
    expect(splitbrain(['replay', path, '--around', 'noon'], { directory }).stderr).toContain('--around');
  });
});

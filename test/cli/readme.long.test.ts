import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { version } from '../../src/core/base/version.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { sized } from '../size.ts';
import { root, splitbrain, temporaryDirectory } from './binary.ts';

const text = readFileSync(join(root, 'README.md'), 'utf8');
const block = (language: string) => new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, 'ms').exec(text)![1]!;

// test/docs/docs.long.test.ts checks the links.
describe('the README', () => {
  const firstCommand = /^ {4}npm ci && node bin\/splitbrain\.js (.*)$/m.exec(text)![1]!.split(' ');
  const [checks, failure] = [...text.matchAll(/^```text\n(.*?)^```/gms)].map(([, output]) => output!);

  it('shows the scenario of its first command', () => {
    const lines = readFileSync(join(root, firstCommand[1]!), 'utf8').split('\n');
    expect(block('yaml')).toBe(lines.filter((line) => !/^(#|about:)/.test(line)).join('\n'));
  });

  it('has a first command that passes on one screen, with the checks that it shows', () => {
    const { code, stdout } = splitbrain([...firstCommand, '--deny-warnings']);
    expect(code).toBe(0);
    expect(stdout).toContain(checks);
    expect(stdout.trimEnd().split('\n').length).toBeLessThanOrEqual(24);
  });

  it('shows the failure that its planted bug causes', () => {
    const flags = /`(--bug \S+)`/.exec(text)![1]!.split(' ');
    const { code, stdout } = splitbrain([...firstCommand, ...flags], { directory: temporaryDirectory() });
    expect(code).toBe(1);
    expect(stdout).toContain(failure);
  });

  it('has a gate that passes Paxos, and stops each of its planted bugs', () => {
    const gate = [.../ (run \S+ --hunt --hunt-seeds \d+)$/m.exec(text)![1]!.split(' '), '--bail', '--quiet'];
    const directory = temporaryDirectory();
    expect(splitbrain(gate, { directory }).code).toBe(0);
    // A hunt of one seed is the start of the whole hunt, so whatever it stops, the whole gate stops too.
    const shortened = sized([[...gate, '--hunt-seeds', '1']], []);
    for (const { name } of protocols.find((each) => each.name === 'paxos')!.bugs) {
      const stopsIn = (command: string[]) => splitbrain([...command, '--bug', name], { directory }).code === 1;
      expect([...shortened, gate].some(stopsIn), name).toBe(true);
    }
  });

  it('names the single points of failure of its drills, which the additions that it suggests then limit and compare', () => {
    const directory = temporaryDirectory();
    const [, source, ...weakPoints] = /```yaml\n(scenario: orders.*?)```.*?include "(.*?)".*?"(.*?)"/s.exec(text)!;
    const additions = [...text.matchAll(/add `((?:expect|matrix): .*?)`/g)].map(([, line]) => line);
    const run = (lines: readonly unknown[], ...flags: string[]) => {
      writeFileSync(join(directory, 'orders.yaml'), lines.join('\n'));
      return splitbrain(['run', 'orders.yaml', '--seeds', '1', ...flags], { directory });
    };
    const plain = run([source]);
    const [, named] = /Single points of failure: (.*?)\./.exec(plain.stdout.replaceAll('\n', ' '))!;
    expect([plain.code, named!.split(', ')]).toEqual([0, expect.arrayContaining(weakPoints)]);
    const { code, stdout } = run([source, ...additions], '--set', 'drills=region');
    expect([code, stdout]).toEqual([1, expect.stringContaining('No value of protocol.mode passes in every variant')]);
  });

  it('quotes the answer and the reason of its worked example', () => {
    const directory = temporaryDirectory();
    const [, source, sentences] = /```yaml\n(scenario: who-can-lead.*?)```\n\n(.*?)\n\n/s.exec(text)!;
    writeFileSync(join(directory, 'example.yaml'), source!);
    const quotes = [...sentences!.matchAll(/`(\w+) (--\w+)`.*?"(.*?)"/g)];
    expect(quotes).toHaveLength(2);
    for (const [, command, flag, quote] of quotes) {
      const { stdout } = splitbrain([command!, 'example.yaml', flag!], { directory });
      // The terminal prints a reason in a column of its own.
      expect(stdout.replace(/ {2,}/g, ' ')).toContain(quote!.replace(':', ''));
    }
  });

  it('has project commands that work in an empty directory', () => {
    const directory = temporaryDirectory();
    const commands = [...text.matchAll(/^ {4}npx splitbrain (.*)$/gm)].map(([, command]) => command!.split(' '));
    expect(commands.map((command) => splitbrain(command, { directory }).code)).toEqual([0, 0]);
  });

  it('states the current version and the numbers of protocols and found mistakes', () => {
    expect(text).toContain(`splitbrain-${version}.tgz`);
    expect(text).toContain(`${protocols.length - 5} further protocols`);
    const source = readFileSync(join(root, 'docs/evidence/bug-detection.md'), 'utf8');
    expect(source).toContain(/(\d+ of the \d+) mistakes/.exec(text)![1]);
  });
});

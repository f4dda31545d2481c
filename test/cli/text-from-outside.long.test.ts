import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { quoted } from '../../src/report/index.ts';
import { sampled } from '../size.ts';
import { splitbrain, temporaryDirectory } from './binary.ts';

const ESC = '\u001b';
/** Contains a colour code, a window title, GitHub commands, markup, a bidi override and wide characters. */
const odd =
  `a ${ESC}[31mRED${ESC}[0m ${ESC}]0;title\u0007\r\n::error::no error ##[warning]no warning\n` +
  '<b>not bold</b> | `code` \u0000 \u009b31m \u202etxet 共識 👍🏽';

/** A protocol that uses this string in every place where it can produce text. */
const protocol = `import { defineProtocol, Node } from 'splitbrain';
const odd = ${JSON.stringify(odd)};
class Speaker extends Node {
  said = this.disk.cell(odd, odd);
  onStart() {
    this.becomes('role ' + odd, { epoch: 1 });
    this.setTimer('T' + odd, 1_000);
    this.setTimer('Throw', 2_500_000);
  }
  ['onT' + odd + 'Timeout']() {
    this.said.set(odd + odd);
    this.observe({ kind: 'said:' + odd, [odd]: odd });
    this.mark(odd);
    this.send(this.peers[0], { type: 'S' + odd, [odd]: [odd] });
  }
  ['onS' + odd]() {}
  onThrowTimeout() {
    if (this.options.throws) throw new Error(odd);
  }
  status() {
    return { [odd]: odd, list: [odd] };
  }
}
class Quiet {
  constructor(context) { this.context = context; }
  onMark(node) { this.context.violate([node], odd); }
}
export default defineProtocol({
  name: 'speaker', about: odd, source: odd, nodes: 2, heldRoles: ['role ' + odd], survives: ['crash'],
  node: { ['node ' + odd]: Speaker, other: Speaker }, roles: { ['node ' + odd]: 1, other: 1 }, countedRole: 'other',
  receives: { ['S' + odd]: true }, timers: { ['T' + odd]: true, Throw: true }, marks: { [odd]: odd },
  options: {
    throws: { kind: 'flag', about: odd, default: false },
    [odd]: { kind: 'choice', of: [odd, 'x'], about: odd, default: odd },
  },
  properties: [{ name: 'quiet', about: odd, source: odd, create: (context) => new Quiet(context) }],
});
`;
const name = JSON.stringify(odd.slice(0, 12));
const scenario = `scenario: odd
about: ${JSON.stringify(odd)}
protocol: { use: ./speaker.js }
run: { for: 3s, settle: 1s, seeds: 1 }
faults: [{ at: 1s, crash: ${JSON.stringify(`role ${odd}`)}, for: 100ms }]
expect: { always: all, sometimes: [${JSON.stringify(odd)}] }
variants: { ${name}: { protocol.throws: true }, plain: {} }
`;

/** Builds a non-linearizable history, in which a read returns a value that was never written. */
const operation = (process: number, type: string, f: string, value: unknown) =>
  `${JSON.stringify({ process, type, f, key: odd, value })}\n`;
const history = [
  ...[operation(0, 'invoke', 'write', odd), operation(0, 'ok', 'write', odd)],
  ...[operation(1, 'invoke', 'read', null), operation(1, 'ok', 'read', `${odd}!`)],
].join('');
const append = (process: number, type: string, value: unknown) => operation(process, type, 'txn', value);
const transactions = [
  ...[append(0, 'invoke', [['append', odd, 1]]), append(0, 'ok', [['append', odd, 1]])],
  ...[append(1, 'invoke', [['r', odd, null]]), append(1, 'ok', [['r', odd, []]])],
].join('');

function project(): string {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'history.ndjson'), history);
  writeFileSync(join(directory, 'transactions.ndjson'), transactions);
  writeFileSync(join(directory, 'log.txt'), `${odd}\n`);
  writeFileSync(join(directory, 'speaker.js'), protocol);
  writeFileSync(join(directory, 'odd.yaml'), scenario);
  writeFileSync(join(directory, 'wrong.yaml'), scenario.replace('settle: 1s', `${name}: 1s`));
  return directory;
}

/** Matches terminal control sequences other than a report's own colours. */
const steering = new RegExp(`${ESC}(?!\\[\\d+m)|[\\0-\\x09\\x0b-\\x1a\\x1c-\\x1f\\x7f-\\x9f\\u202a-\\u202e]`, 'u');

const CHECKS = [
  ['check', 'history.ndjson', '--model', 'register'],
  ['check', 'transactions.ndjson', '--model', 'list-append'],
];

const commands: readonly (readonly string[])[] = [
  ['run', 'odd.yaml'],
  ['run', 'odd.yaml', '--reporter', 'verbose'],
  ['run', 'odd.yaml', '--quiet'],
  ['run', 'odd.yaml', '--reporter', 'markdown'],
  ['run', 'odd.yaml', '--reporter', 'junit'],
  ['run', 'odd.yaml', '--reporter', 'json'],
  ['run', 'odd.yaml', '--reporter', 'ndjson'],
  ['run', 'odd.yaml', '--variant', 'plain', '--trace', '-'],
  ['replay', 'odd.yaml', '--seed', '1', '--variant', 'plain'],
  ['replay', 'odd.yaml', '--seed', '1', '--variant', 'plain', '--verbose'],
  ['validate', 'odd.yaml', 'wrong.yaml', `missing${ESC}[31m.yaml`],
  ...['default', 'markdown', 'junit', 'github', 'json', 'ndjson'].flatMap((reporter, index) =>
    sampled(CHECKS, 2, index).map((check) => [...check, '--reporter', reporter]),
  ),
  ['check', 'log.txt', '--model', 'register'],
  ['explain', `${ESC}[31mRED`],
  ['run', `--${ESC}[31mRED`],
];

describe('untrusted text', () => {
  const directory = { path: '' };
  it.each(commands.map((args) => [args.join(' ').replaceAll(ESC, 'ESC'), args] as const))(
    'is not interpreted: %s',
    (_, args) => {
      directory.path = project();
      const options = { directory: directory.path, environment: { GITHUB_ACTIONS: 'true' } };
      const plain = splitbrain(args, options);
      // Only human-readable reports have colours.
      const isPainted = !/--reporter (markdown|junit|github|json|ndjson)/.test(args.join(' '));
      const answers = isPainted ? [plain, splitbrain(['--color', ...args], options)] : [plain];
      if (args[1] === 'odd.yaml' && args[0] === 'run') expect(plain.code).toBe(1);
      expect(plain.stdout + plain.stderr).not.toContain(ESC);
      for (const { stdout, stderr } of answers) {
        const output = stdout + stderr;
        expect(steering.exec(output)?.[0]).toBeUndefined();
        expect(output).not.toContain(`${ESC}[31mRED`);
        // The only GitHub commands must be splitbrain's own annotations, which name a file.
        const others = output.replace(/^::(error|warning) file=.*$/gm, '');
        expect(others).not.toMatch(/^\s*::[^:\n]+::|##\[/m);
      }
    },
  );

  it('is quoted intact in commands that can be pasted', () => {
    for (const word of [`a${ESC}3 'x' \\u{202e}\u202e`, "it's $HOME", 'two words', 'line\nbreak']) {
      expect(quoted(word)).not.toContain(ESC);
      if (process.platform === 'win32') continue;
      expect(execFileSync('bash', ['-c', `printf %s ${quoted(word)}`], { encoding: 'utf8' })).toBe(word);
    }
  });

  it('is underlined correctly at any display width', () => {
    const directory = temporaryDirectory();
    writeFileSync(
      join(directory, 'wide.yaml'),
      'scenario: a\nprotocol: raft\nclients: { 共識: 1, "é\u200b": 2, counts: 3 }\n',
    );
    const { stderr } = splitbrain(['validate', 'wide.yaml'], { directory });
    expect(stderr).toContain('  3 | clients: { 共識: 1, "é\\u{200b}": 2, counts: 3 }\n    |            ^^^^\n');
    expect(stderr).toContain(`\n    |${' '.repeat(37)}^^^^^^\n`);
  });
});

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the shell's variables.
import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { parseCommandLine } from '../../../src/programs/scenario/command-line.ts';
import { expand } from '../../../src/programs/servers/options.ts';
import { sized } from '../../size.ts';

const parse = (text: string) => parseCommandLine(text, ['PORT']);

it.each([
  'java -cp lib/* Main',
  'server --peers={"a":"b"} --url=http://a/?b&c --name={name}',
  'server --subject $SYS.> --match a|b --hosts a;b',
  "python3 -c print('a')",
  'server\n  --port 1\n--verbose\n',
])('splits %j only at its spaces', (text) => {
  expect(parse(text)).toMatchObject({ words: text.trim().split(/\s+/), shell: null });
});

it.each([
  ['migrate && test', '-c', 'migrate && test'],
  ['migrate&&test', '-c', 'migrate&&test'],
  ['migrate; test', '-c', 'migrate; test'],
  ['test | tee log', '-c', 'test | tee log'],
  ['server & test', '-c', 'server & test'],
  ['migrate\ntest\n', '-ec', 'migrate\ntest'],
  ['server --port "$PORT"', '-c', 'exec server --port "$PORT"'],
  ['server\n --port $PORT', '-c', 'exec server  --port $PORT'],
  ['server \\\n --verbose', '-c', 'exec server \\\n --verbose'],
  ['server >log 2>&1', '-c', 'exec server >log 2>&1'],
  ['server --id $(hostname)', '-c', 'exec server --id $(hostname)'],
  ['a && b\n c', '-c', 'a && b  c'],
  ['a\nb\n --c', '-ec', 'a\nb  --c'],
  ["a $PORT # it's\n --c", '-c', 'exec a $PORT    --c'],
  ['for a in 1; do\n b\n c; done', '-c', 'for a in 1; do\n b\n c; done'],
  ['cat <<E\n- a\nE', '-ec', 'cat <<E\n- a\nE'],
  ['A=~/a server', '-c', 'A=~/a exec server'],
  ['a\r\nb\r\n', '-ec', 'a\nb'],
  ['a \\\r\n b', '-c', 'exec a \\\n b'],
  ['printf "a\r\n" | b', '-c', 'printf "a\r\n" | b'],
  ['echo \\$PORT', '-c', 'exec echo \\$PORT'],
  ['DEBUG=1 server', '-c', 'DEBUG=1 exec server'],
])('runs %j in a shell', (text, flags, script) => {
  expect(parse(text).shell?.command).toEqual(['sh', flags, script]);
});

it('removes quotes without starting a shell', () => {
  const words = ['a', '', 'b; c', '--d=e "f"', 'g h', '$PORT'];
  expect(parse(String.raw`a "" 'b; c' --d="e \"f\"" g\ h '$PORT'`)).toEqual({ words, shell: null, ambiguities: [] });
});

it('restores any arguments that are quoted as POSIX specifies', async () => {
  const word = fc.string({ unit: fc.constantFrom(...'a \n\'"\\$(&|;>`#=') });
  await fc.assert(
    fc.property(fc.array(word, { minLength: 1 }), (words) => {
      const text = words.map((each) => `'${each.replaceAll("'", String.raw`'\''`)}'`).join(' ');
      expect(parse(text)).toEqual({ words, shell: null, ambiguities: [] });
    }),
    { seed: 1, numRuns: 300 },
  );
});

it.each([
  ['an operator inside a word', 'echo n1:7000;n2:7000', 'n1:7000;n2:7000'],
  ['a pipe without spaces', 'ls -l|wc', '-l|wc'],
  ['an undefined variable', 'java Main$Worker', 'Main$Worker'],
  ['a pattern', 'java -cp lib/* Main', 'lib/*'],
  ['an escape', 'match \\d+', '\\d+'],
  ['a lone quote', "echo it's", "it's"],
  ['a subject before another word', 'sub orders.> fast', 'orders.>'],
])('passes %s literally, and reports the second reading', (_, text, word) => {
  expect(parse(text)).toEqual({ words: text.split(' '), shell: null, ambiguities: [{ kind: 'word', text: word }] });
});

it.each([
  ['a final redirection, which sh rejects', 'sub orders.>'],
  ['a subshell after a pattern of case', 'case $PORT in\n  1) a ;;\nesac\n(\n  b\n)'],
  ['a pattern of case in a subshell', '(case $PORT in\n  1) a ;;\nesac\n  b\n)'],
  ['operators next to a space', 'a >log 2>&1; b>/dev/null | c&&d &'],
  ['variables that the command sets', 'A=1; for b in 1; do read c; echo $A$b $c $? $PPID; done'],
  ['a pattern in a list of commands', 'rm *.log && a'],
  ['alternatives of case', 'case $PORT in 1|2) a;; *) b;; esac'],
  ['the body of a function', 'f() {\n  echo done\n  b\n}\nf'],
])('finds only one reading of %s', (_, text) => {
  expect(parse(text).ambiguities).toEqual([]);
});

it.each([
  ['sub orders.> --port $PORT', 'orders.>'],
  ['java Main$Worker --port $PORT', 'Main$Worker'],
  ['java Main$1 && b', 'Main$1'],
  ['get --url http://h/?a=1&b=2 --port $PORT', 'http://h/?a=1&b=2'],
  ['a\njoin n1;n2', 'n1;n2'],
  ['java -cp lib/* Main $PORT', 'lib/*'],
])('lets sh interpret %j, and reports the literal reading', (text, word) => {
  const { shell, ambiguities } = parse(text);
  expect(shell?.command[2]?.replace(/^exec /, '')).toBe(text);
  expect(ambiguities).toEqual([{ kind: 'interpreted', text: word }]);
});

it.each([
  ['sub >', ['sub', '>']],
  ['sub <a>', ['sub', '<a>']],
  ['sub $PORT orders.>', ['sh', '-c', "exec sub $PORT orders.'>'"]],
  ['sub > && b', ['sh', '-c', "sub '>' && b"]],
  ['sub a.>; b', ['sh', '-c', "sub a.'>'; b"]],
  ['sub >\nb', ['sh', '-ec', "sub '>'\nb"]],
])('passes a redirection without a file to the program in %j', (text, command) => {
  const { shell, words, ambiguities } = parse(text);
  expect([shell?.command ?? words, ambiguities]).toEqual([command, []]);
});

it('runs an indented line of a script as a command, and reports that it could be a continuation', () => {
  const text = 'echo if\nb\n  c';
  expect(parse(text)).toMatchObject({ shell: { command: ['sh', '-ec', text] }, ambiguities: [{ kind: 'line' }] });
});

it('tells placeholders from variables', () => {
  expect(expand('{name} ${name} {ip} ${ip}', { id: 0 as NodeId, nodeName: () => 'n1' })).toBe(
    'n1 ${name} 10.0.0.1 ${ip}',
  );
});

it.each([
  ['a ${name}_PORT ${name}', 'a $n1_PORT ${name}'],
  ['n0=4 n1=5; a ${name}', 'n0=4 n1=5; a $n1'],
  ['a --peers n1=b ${name}', 'a --peers n1=b ${name}'],
])('lets a placeholder select only a defined variable in %j', (text, expected) => {
  expect(expand(text, { id: 0 as NodeId, nodeName: () => 'n1' }, { n1_PORT: '1' })).toBe(expected);
});

it.skipIf(process.platform === 'win32')(
  'gives the arguments and variables that sh gives, or reports a second reading',
  async () => {
    const env = { PATH: process.env.PATH, HOME: '/no/home', PORT: '1  2' };
    const run = ([file, ...args]: readonly string[]) => {
      const { stdout, status } = spawnSync(file!, args, { env, encoding: 'utf8' });
      return { stdout, status };
    };
    const show = `sh -c 'printf "<%s>" "$A" "$B" "$@"' show`;
    const piece = fc.constantFrom(
      ...['a', 'b=', '/', ':', '~', 'a#', "'c'", "'d; e'", '"f\'"', '""', '\\ ', '\\"', '\\$', '\\\\', "'$PORT'"],
      ...[
        '$PORT',
        '"$PORT"',
        '${PORT}',
        '$A',
        '${NONE:-g h}',
        '$(echo i j)',
        '"$(echo "k l")"',
        '`echo m`',
        '$((1+2))',
      ],
    );
    const word = fc.string({ unit: piece, minLength: 1, maxLength: 3 });
    const assignment = fc.tuple(fc.constantFrom('A=', 'B='), word, fc.constant(' '));
    const argument = fc.tuple(fc.constantFrom(' ', ' ', '\t', ' \\\n', '\n  '), word);
    const command = fc.tuple(
      fc.constantFrom('', '', '', '', '! ', ': && ', '(true); ', 'cd /; ', '2>&1 '),
      fc.array(assignment, { maxLength: 2 }),
      fc.constant(show),
      fc.array(argument, { maxLength: 3 }),
      fc.constantFrom('', '', '', ' | cat', '|cat', ';false', ' 2>&1', " # it's", ' #a', ' || echo n'),
    );
    const numRuns = sized(100, 1000);
    let reported = 0;
    for (const parts of await fc.sample(command, { seed: 1, numRuns })) {
      const text = parts.flat(2).join('');
      const { words, shell, ambiguities } = parse(text);
      if (shell === null && ambiguities.length > 0) reported += 1;
      else expect(run(shell?.command ?? words), text).toEqual(run(['sh', '-c', text.replaceAll('\n  ', ' ')]));
    }
    expect(reported).toBeLessThan(numRuns / 10);
  },
);

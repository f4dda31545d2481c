import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseCommandLine } from '../../src/scenario/text/command-line.js';

const parse = (text: string) => parseCommandLine(text, ['PORT']);

it.each([
  'java -cp lib/* Main',
  'server --peers={"a":"b"} --url=http://a/?b&c --name={name}',
  'server --subject $SYS.> --match a|b --hosts a;b',
  "python3 -c print('a')",
  'server\n  --port 1\n--verbose\n',
])('splits %j only at its spaces', (text) => {
  expect(parse(text)).toEqual({ words: text.trim().split(/\s+/), shell: null });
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
  ['DEBUG=1 server', '-c', 'exec env DEBUG=1 server'],
])('runs %j in a shell', (text, flags, script) => {
  expect(parse(text).shell?.command).toEqual(['sh', flags, script]);
});

it('removes quotes without starting a shell', () => {
  const words = ['a', '', 'b; c', '--d=e "f"', 'g h', '$PORT'];
  expect(parse(String.raw`a "" 'b; c' --d="e \"f\"" g\ h '$PORT'`)).toEqual({ words, shell: null });
});

it('restores any arguments that are quoted as POSIX specifies', () => {
  const word = fc.string({ unit: fc.constantFrom(...'a \n\'"\\$(&|;>`#=') });
  fc.assert(
    fc.property(fc.array(word, { minLength: 1 }), (words) => {
      const text = words.map((each) => `'${each.replaceAll("'", String.raw`'\''`)}'`).join(' ');
      expect(parse(text)).toEqual({ words, shell: null });
    }),
    { seed: 1, numRuns: 300 },
  );
});

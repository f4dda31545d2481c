import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from './binary.ts';

/** The two EDN events of an operation. */
function op(process: number, f: string, asked: string, returned = asked, type = 'ok', more = ''): string {
  const event = (kind: string, value: string) =>
    `{:process ${process} :type :${kind} :f :${f} :value ${value}${more}}\n`;
  return event('invoke', asked) + event(type, returned);
}

const read = (process: number, value: string) => op(process, 'read', 'nil', value);
const finalRead = (process: number, value: string) => op(process, 'read', 'nil', value, 'ok', ' :final? true');
const send = (offset: number, message: number, process = 0) =>
  op(process, 'send', `[[:send "k" ${message}]]`, `[[:send "k" [${offset} ${message}]]]`);
const poll = (entries: string, process = 1) => op(process, 'poll', '[[:poll]]', `[[:poll {"k" [${entries}]}]]`);
const assign = op(1, 'assign', '["k"]');
const sent = send(0, 10) + send(2, 11) + send(3, 12);
const all = '[0 10] [2 11] [3 12]';
const ownSend = op(0, 'send', '["k" 10]', '0') + op(0, 'send', '["k" 11]', '1');

/** Histories by name, with the expected verdict and a part of the explanation. */
const cases: Readonly<Record<string, readonly [string, string, string]>> = {
  'broadcast-late': [op(0, 'broadcast', '1') + read(1, '[]') + read(1, '[1]'), 'pass', 'set-full'],
  'broadcast-lost': [op(0, 'broadcast', '1') + finalRead(1, '[]') + finalRead(0, '[1]'), 'fail', 'lost'],
  'g-set-late': [op(0, 'add', '1') + read(1, '[]') + finalRead(1, '[1]'), 'pass', 'set-full'],
  'set-stale': [op(0, 'add', '1') + read(1, '[]') + read(1, '[1]'), 'fail', '--condition set-full'],
  'set-never-read': [op(0, 'broadcast', '1', '1', 'info') + read(1, '[]'), 'inconclusive', 'no element was read'],
  'ids-unique': [op(0, 'generate', 'nil', '"a"') + op(1, 'generate', 'nil', '"b"'), 'pass', '2 IDs'],
  'ids-repeated': [op(0, 'generate', 'nil', '[1 2]') + op(1, 'generate', 'nil', '[1 2]'), 'fail', 'again'],
  'echo-right': [op(0, 'echo', '"a"', '{:type "echo_ok" :echo "a"}'), 'pass', 'echoed'],
  'echo-wrong': [op(0, 'echo', '"a"', '{:type "echo_ok" :echo "b"}'), 'fail', 'received'],
  'kafka-right': [sent + poll('[0 10]') + poll('[2 11] [3 12]') + assign + poll(all), 'pass', '3 polled'],
  'kafka-unpolled': [sent, 'inconclusive', '0 polled'],
  'kafka-inconsistent': [sent + poll('[0 11]'), 'fail', 'inconsistent offsets'],
  'kafka-lost': [sent + poll('[0 10] [3 12]'), 'fail', 'lost write'],
  'kafka-duplicate': [sent + poll(`${all} [4 12]`), 'fail', 'duplicate'],
  'kafka-aborted': [op(0, 'send', '[[:send "k" 9]]', undefined, 'fail') + poll('[0 9]'), 'fail', 'failed send'],
  'kafka-skip': [sent + poll(all, 2) + poll('[0 10]') + poll('[3 12]'), 'fail', 'skips offset 2'],
  'kafka-backward': [sent + poll(all) + poll('[3 12]'), 'fail', 'nonmonotonic poll'],
  'kafka-own': [ownSend + op(1, 'poll', '{"k" 0}', '{"k" [[0 10] [1 11]]}').repeat(2), 'pass', '2 polled'],
  'bank-of-fifty': [
    op(0, 'transfer', '{:from "c" :to "e" :amount 7}') + read(1, '{"a" 50 "b" 50 "c" 43 "d" 50 "e" 57}'),
    'pass',
    'only read',
  ],
  'initial-value': [op(0, 'write', '4').replace('\n', `\n${read(1, '0')}`), 'fail', '--initial 0'],
  'not-a-history': ['junk\n', 'inconclusive', 'not checked'],
};

describe('check, without options', () => {
  it('recognizes each workload and reports on every file', () => {
    const directory = temporaryDirectory();
    for (const [name, [history]] of Object.entries(cases)) writeFileSync(join(directory, `${name}.edn`), history);
    const { code, stdout } = splitbrain(['check', '.', '--reporter', 'json'], { directory });
    const reports: { history: { file: string }; verdict: string }[] = JSON.parse(stdout).histories;
    for (const [name, [, verdict, text]] of Object.entries(cases)) {
      const report = reports.find(({ history }) => history.file.endsWith(`${name}.edn`));
      expect
        .soft([name, report?.verdict, JSON.stringify(report)])
        .toEqual([name, verdict, expect.stringContaining(text)]);
    }
    expect(code).toBe(2);
  });

  it('refuses to check linearizability for a model without a sequential specification', () => {
    const { code, stderr } = splitbrain(['check', '-', '--model', 'unique-ids', '--condition', 'linearizable']);
    expect([code, stderr]).toEqual([2, expect.stringContaining("only 'unique-ids' applies")]);
  });
});

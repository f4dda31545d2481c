import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { problemWithNativePrograms } from '../../../src/programs/shared/node/platforms.ts';
import { directoryWith, splitbrain } from '../../cli/binary.ts';

const scenario = `scenario: a
protocol:
  speaks: sockets
  run: while read -r line; do echo "$line" >> $SPLITBRAIN_EVENTS; done < /home/lines
  files: { /home/lines: { from: ./lines } }
nodes: 1
clients: { from: node, workload: lin-kv }
run: { for: 100ms, settle: 100ms, seed: 1 }
expect: { eventually: [] }`;

const record = (type: string, f: string, value: string) =>
  `{"process":0,"type":"${type}","f":"${f}","value":${value}}\n`;
const update = (f: string, value: string, outcome = 'ok') => record('invoke', f, value) + record(outcome, f, value);
const read = (value: string) => record('invoke', 'read', 'null') + record('ok', 'read', value);

function run(lines: string) {
  const directory = directoryWith({ 'a.yaml': scenario });
  writeFileSync(join(directory, 'lines'), lines, 'latin1');
  const { stdout, stderr } = splitbrain(['run', 'a.yaml', '--seed', '1', '--history', 'history.jsonl'], { directory });
  return { text: (stdout + stderr).replace(/\s+/g, ' '), directory };
}

describe.runIf(problemWithNativePrograms() === null)('the events file', () => {
  it("accepts Jepsen's records, and an SDK's event with any name", () => {
    const others = '{"process":"nemesis","type":"info","f":"start"}\r\n{"value":{"x":1}}\n';
    const updates = update('write', '1', 'OK') + update('cas', '[1,2]') + update('cas', '[1,3]', 'fail');
    expect(run(others + updates + read('2')).text).toContain('PASS');
  });

  it.each([
    ['it is not UTF-8', update('write', '"é"')],
    ['[key, value] pair', record('invoke', 'read', '["x",null]')],
    ['it is EDN', '{:process 0, :type :invoke, :f :read}\n'],
  ])('refuses a line: %s', (problem, lines) => {
    expect(run(lines).text).toContain(problem);
  });

  it('keeps the digits of 64-bit values, also for `check`', () => {
    const [stale, latest] = ['9223372036854775806', '9223372036854775807'];
    const { text, directory } = run(update('write', stale) + update('write', latest) + read(stale));
    expect(text).toContain(`returned ${stale}`);
    expect(text).not.toContain('$integer');
    expect(splitbrain(['check', 'history.jsonl'], { directory })).toMatchObject({
      code: 1,
      stdout: expect.stringContaining(stale),
    });
  });
});

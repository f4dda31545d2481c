import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { splitbrain, temporaryDirectory } from './binary.ts';

/** A single Maelstrom node. Its argument selects a bug. */
const node = `
import { writeSync } from 'node:fs';
import { createInterface } from 'node:readline';
const mode = process.argv[2];
const print = (line) => writeSync(1, JSON.stringify(line) + '\\n');
const values = new Map();
let count = 0;
function handle({ src, dest, body }) {
  const reply = (more) => print({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, ...more } });
  const error = (code) => reply({ type: 'error', code });
  if (body.type === 'init') return reply();
  if (body.type === 'read') {
    if (mode === 'wrong-type') return reply({ type: 'write_ok' });
    return values.has(body.key) ? reply({ value: values.get(body.key) }) : error(20);
  }
  const isRejected = mode === 'rejects-all' || (mode.startsWith('rejects') && ++count % 3 === 0);
  if (isRejected && mode !== 'rejects-but-applies') return error(11);
  if (body.type === 'cas' && values.get(body.key) !== body.from) return error(values.has(body.key) ? 22 : 20);
  values.set(body.key, body.type === 'cas' ? body.to : body.value);
  if (mode === 'stores') print({ store: ['count', ++count] });
  return isRejected ? error(11) : reply();
}
print({ idle: null });
for await (const text of createInterface({ input: process.stdin })) {
  const line = JSON.parse(text);
  if (line.body) handle(line);
  print({ idle: null });
}`;

describe.skipIf(process.platform === 'win32')('the verdict on a program', () => {
  const run = (mode: string, more = '', flags = ['--deny-warnings']) => {
    const directory = temporaryDirectory();
    writeFileSync(join(directory, 'node.mjs'), node);
    const protocol = `{ run: [${JSON.stringify(process.execPath)}, node.mjs, ${mode}], speaks: maelstrom }`;
    const rest = 'clients: { count: 2, workload: lin-kv, rate: 20/s }\nrun: { for: 1s, settle: 1s, seed: 1 }';
    writeFileSync(join(directory, 'a.yaml'), `scenario: a\nprotocol: ${protocol}\nnodes: 1\n${rest}\n${more}`);
    return splitbrain(['run', 'a.yaml', '--quiet', '--jobs', '1', ...flags], { directory });
  };

  it.each([
    ['rejects-some', 0, 'PASS'],
    ['rejects-but-applies', 1, 'linearizable'],
    ['wrong-type', 1, 'read_ok'],
  ])('that %s is exit code %i', (mode, code, text) => {
    expect(run(mode)).toMatchObject({ code, stdout: expect.stringContaining(text) });
  });

  it('that is never available for an update fails progress', () => {
    expect(run('rejects-all', '', [])).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('no response since the start'),
    });
  });

  it('counts a fault that waits for a stored key as fired only if that key is written', () => {
    const waitingFor = (key: string) =>
      run('stores', `faults: [{ when: { write: ${key} }, pause: sender, for: 10ms }]`);
    expect(waitingFor('count').code).toBe(0);
    expect(waitingFor('other')).toMatchObject({ code: 3, stdout: expect.stringContaining('never fired') });
  });
});

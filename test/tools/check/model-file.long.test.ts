import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { library, written } from '../../api/built.ts';

const history = [
  { process: 0, type: 'invoke', f: 'read', value: null },
  { process: 0, type: 'ok', f: 'read', value: 7 },
];

function checkWith(apply: string, options: Parameters<typeof library.checkHistory>[1] = {}) {
  const file = written({
    'history.jsonl': history.map((event) => JSON.stringify(event)).join('\n'),
    'model.mjs': `export default { name: 'mine', about: 'A test.', initial: 0, perKey: false,
      operations: { read: { about: 'reads', readOnly: true } }, apply(state) { ${apply} } };`,
  });
  return library.checkHistory(file, { ...options, model: join(dirname(file), 'model.mjs') });
}

it('reports the line of a violation that a worker found', async () => {
  const { histories, text } = await checkWith('return { state, ok: true, value: state };');
  expect(histories[0]!.verdicts).toMatchObject([{ verdict: 'fail', line: 2 }]);
  expect(text).toContain('7');
});

it('stops a model that does not return when the signal fires', async () => {
  const controller = new AbortController();
  const onProgress = () => controller.abort();
  const result = await checkWith('for (;;);', { signal: controller.signal, onProgress });
  expect(result).toMatchObject({ verdict: 'inconclusive', stopped: 'interrupt' });
});

it('survives a model that ends its process', async () => {
  const { verdict, histories } = await checkWith("process.kill(process.pid, 'SIGKILL');");
  expect([verdict, histories[0]!.verdicts[0]!.detail]).toEqual(['inconclusive', expect.stringContaining('model.mjs')]);
});

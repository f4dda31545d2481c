import { describe, expect, it } from 'vitest';
import { valueHistoryLines } from '../../../src/report/diagnosis/value-history.ts';
import { diagnose } from '../../../src/report/index.ts';
import { plainPainter } from '../../../src/report/painter.ts';
import { simulateBody } from '../../programs/async/simulate.ts';

describe('the history of a value that every server has received', () => {
  /** n1 copies each write to its peers, which acknowledge it. Reads return nothing. */
  async function historyWith(encoded: string): Promise<string> {
    const body = `const { gzipSync } = await import('node:zlib');
      node.handle('Copy', () => true);
      node.serve(async ({ f, key, value }) => {
        const text = key + ' ' + value;
        if (f === 'write') await Promise.all(node.peers.map((peer) => node.call(peer, 'Copy', ${encoded})));
        return { outcome: 'ok', value: null };
      });`;
    const clients = { workload: 'lin-kv', count: 1, keys: 1, rate: '5/s', mix: { read: 1, write: 1 } };
    const { result, trace } = await simulateBody(body, { nodes: 3, clients, expect: { always: ['linearizable'] } });
    const { valueHistory } = diagnose(trace, result.violations[0]!, [], 'leader');
    return valueHistoryLines(valueHistory, plainPainter, 200).join('\n');
  }

  it.each([
    ['compressed', 'gzipSync(text.repeat(20))'],
    ['masked', 'Buffer.from(text).map((byte) => byte ^ 0x80)'],
    ['in base64', 'btoa(text)'],
  ])('does not say that a server lacks it if it is %s', async (_, encoded) => {
    const text = await historyWith(encoded);
    expect(text).not.toMatch(/lacks it|not seen|\(received by n/);
    expect(text).toMatch(/n\d n\d may have received the value in a form that splitbrain cannot read/);
  });

  it('has no doubt if the messages are plain', async () => {
    const text = await historyWith('{ key, value }');
    expect(text.match(/receives it/g)).toHaveLength(3);
    expect(text).not.toContain('cannot read');
  });
});

it('shows the election between two conflicting entries, although a timer hides it from the causal chain', async () => {
  const body = `const rank = Number(node.name[1]);
    await sleep(rank * 500);
    node.report({ observe: 'role', role: 'leader', epoch: rank });
    await sleep(100);
    node.report({ observe: 'apply', index: 1, command: node.name });`;
  const { result, trace } = await simulateBody(body, { nodes: 2 });
  const { timeline } = diagnose(trace, result.violations[0]!, [], 'leader');
  expect(JSON.stringify(timeline)).toContain('leader of epoch 2');
});

it('shows both elections if a deposed leader applies a conflicting entry later', async () => {
  const body = `const rank = Number(node.name[1]);
    await sleep(rank * 100);
    node.report({ observe: 'role', role: 'leader', epoch: rank });
    await sleep(500);
    node.report({ observe: 'apply', index: 1, command: node.name });`;
  const { result, trace } = await simulateBody(body, { nodes: 2 });
  const { timeline } = diagnose(trace, result.violations[0]!, [], 'leader');
  expect(JSON.stringify(timeline)).toMatch(/leader of epoch 1.*leader of epoch 2/);
});

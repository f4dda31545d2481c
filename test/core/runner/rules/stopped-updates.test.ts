import { expect, it } from 'vitest';
import type { Reply, Request } from '../../../../src/core/models/client.ts';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../../src/core/scenario/index.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { defaultRegistry } from '../../../../src/operations/default-registry.ts';

/** Ignores the writes between two times, which are given in seconds. */
class ReadOnly extends Node<Reply, { readonly from: number; readonly until: number }> {
  onRequest(client: NodeId, { session, sequence, operation }: Request): void {
    const isIgnoring = this.now() >= this.options.from * 1e6 && this.now() < this.options.until * 1e6;
    if (operation.f === 'read' || !isIgnoring)
      this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: null } });
  }
}

const readOnly = defineProtocol<Request, never>({
  name: 'read-only',
  about: 'Stops accepting writes.',
  nodes: 2,
  node: ReadOnly,
  receives: { Request: true },
  timers: {},
  options: {
    from: { kind: 'count', about: 'the start', default: 1 },
    until: { kind: 'count', about: 'the end', default: 99 },
  },
  workloads: ['register'],
});

function violationsOf({ options = '', clients = '', count = 2, more = '' }): readonly string[] {
  const text = `scenario: a
protocol: { use: ./read-only.js, ${options} }
clients: { count: ${count}, rate: 20/s, mix: { read: 1, write: 1 }, timeout: 100ms, retry: { attempts: 1 }, ${clients} }
run: { for: 2s, settle: 6s }
expect: { always: [], eventually: [{ progress: true, within: 2s }] }
${more}`;
  const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry(readOnly) });
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([]);
  return runSeed(scenarios[0]!, 1).result.violations.map(({ message }) => message);
}

it.each(['closed', 'open'])('progress fails if only reads get a response, with %s arrivals', (arrivals) => {
  expect(violationsOf({ clients: `arrivals: ${arrivals}` })).toEqual([expect.stringContaining('(write of')]);
});

it('a deployment does not excuse what it breaks', () => {
  const more = 'faults: [{ at: 1s, deploy: all, set: { from: 1 }, for: forever }]';
  expect(violationsOf({ options: 'from: 99', more })).toEqual([expect.stringContaining('(write of')]);
});

it('a permanent fault does not excuse a stop of all updates if progress is listed', () => {
  const more = 'faults: [{ at: 1s, block: { from: n1, to: n2 }, for: forever }]';
  expect(violationsOf({ more })).toEqual([expect.stringContaining('(write of')]);
});

it.each([
  ['writes resume after the limit', { options: 'until: 7' }],
  ['no write has ever succeeded', { options: 'from: 0' }],
])('progress fails although the reads are quick, if %s', (_, fields) => {
  expect(violationsOf(fields)).toEqual([expect.stringMatching(/^not within 2 s .* \(write of/)]);
});

it.each([
  ['writes resume within the limit', { options: 'until: 3' }],
  [
    'only the writes from before the settle phase fail',
    { options: 'until: 3', clients: 'finalReads: true', count: 40 },
  ],
])('progress holds if %s', (_, fields) => {
  expect(violationsOf(fields)).toEqual([]);
});

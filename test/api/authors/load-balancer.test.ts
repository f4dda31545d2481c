import { describe, expect, it } from 'vitest';
import { defineProtocol, type Listener, type NodeId, type PropertyContext } from '../../../src/api/index.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';
import loadBalancer, { Balancer, Server, type Work } from './load-balancer.ts';

/** Checks that a server is still working on every request that it has not answered. */
class NothingForgotten implements Listener {
  private readonly context: PropertyContext;
  private readonly asked = new Map<NodeId, number>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onDeliver(_from: NodeId, to: NodeId, { type }: { readonly type: string }): void {
    if (type === 'Work') this.asked.set(to, (this.asked.get(to) ?? 0) + 1);
  }

  onSend(from: NodeId, _to: NodeId, { type }: { readonly type: string }): void {
    if (type === 'Done') this.asked.set(from, this.asked.get(from)! - 1);
  }

  onEnd(): void {
    const { world } = this.context;
    for (const [server, open] of this.asked) {
      const known = world.statusOf(server)?.open;
      if (open !== known)
        this.context.violate([server], `${world.nameOf(server)} owes ${open} answers, and works on ${known}.`);
    }
  }
}

/** A planted bug: the server ignores whether the queue accepted the request. */
class Careless extends Server {
  override onWork(_balancer: NodeId, job: Work): void {
    this.work('Served', this.draw(this.options.service), job);
  }
}

const protocol = defineProtocol({
  ...loadBalancer,
  node: { balancer: Balancer, server: Server },
  properties: [
    {
      name: 'nothing-forgotten',
      about: 'A server answers everything that it is asked for.',
      source: 'test/api/authors/load-balancer.test.ts',
      create: (context) => new NothingForgotten(context),
    },
  ],
  promises: () => ['nothing-forgotten'],
  bugs: [
    {
      name: 'refusals-forgotten',
      about: 'A full server says nothing.',
      source: 'test/api/authors/load-balancer.test.ts',
      caughtBy: 'nothing-forgotten',
      node: { server: Careless },
    },
  ],
});

/** Server 1 slows down for two seconds under load from thirty clients. */
function slowServer(policy: string, bug?: string): RunResult {
  const lines = [
    'scenario: slow-server',
    `protocol: { use: ./test.js, policy: ${policy}, queue: 5 }`,
    ...(bug === undefined ? [] : [`bug: ${bug}`]),
    'clients: { count: 30, rate: 16/s, timeout: 1s }',
    'run: { for: 4s, settle: 1s }',
    'faults: [{ at: 1s, slow: server1, by: 30x, for: 2s }]',
  ];
  return runSeed(scenariosOf(lines.join('\n'), protocol)[0]!, 1).result;
}

describe('a user-written load balancer with service times', () => {
  it('sees rejections from a slow server unless it uses the least-loaded policy', () => {
    const blind = slowServer('round-robin');
    expect(blind.verdict).toBe('pass');
    expect(blind.marks).toContain('refused');
    const seeing = slowServer('least-loaded');
    expect(seeing.verdict).toBe('pass');
    expect(seeing.marks).not.toContain('refused');
    expect(seeing.operations.ok).toBeGreaterThan(blind.operations.ok);
  });

  it('fails if a server ignores a full queue', () => {
    const { violations } = slowServer('round-robin', 'refusals-forgotten');
    expect(violations.map(({ property }) => property)).toEqual(['nothing-forgotten']);
  });
});

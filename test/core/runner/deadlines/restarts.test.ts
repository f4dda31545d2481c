import { describe, expect, it } from 'vitest';
import type { ProtocolDefinition } from '../../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { HeartbeatDetector } from '../../../../src/protocols/detection/heartbeat/heartbeat.ts';
import { heartbeat } from '../../../../src/protocols/detection/heartbeat/index.ts';
import { scenarioOf } from '../scenario-of.ts';
import { checked, eventually, faults } from './checked.ts';

describe('a rollout', () => {
  it.each([
    ['49800us', 'fail'],
    ['100ms', 'pass'],
  ])("does not excuse a detector's later mistakes: a shift of %s gives %s", (shift, verdict) => {
    const result = checked([
      'protocol: heartbeat',
      'network: { latency: 1..50ms }',
      'run: { for: 10s, settle: 3s }',
      faults(`{ at: 2s, deploy: all, set: { shift: ${shift} }, for: forever }`),
      eventually('{ eventual-strong-accuracy: true, within: 2s, after: deploy }'),
    ]);
    expect(result.verdict).toBe(verdict);
  });

  it('gives a restarted observer time to learn again', () => {
    const { verdict } = checked([
      'protocol: phi-accrual',
      'run: { for: 10s }',
      faults(
        '{ at: 1s, deploy: [n2, n3, n4], every: 3s, down: 100ms, for: forever }',
        '{ at: 3s, crash: n1, for: forever }',
      ),
      eventually('{ strong-completeness: true, within: 500ms, after: crash }'),
    ]);
    expect(verdict).toBe('pass');
  });

  class IdleAfterRestart extends HeartbeatDetector {
    override onStart(): void {
      if (this.now() < 1_000_000) super.onStart();
    }
  }

  it.each([
    ['pass', HeartbeatDetector],
    ['fail', IdleAfterRestart],
  ])('gives an observer the time for its longer timeout, and no more: %s', (verdict, node) => {
    const lines = [
      'run: { for: 10s }',
      faults(
        '{ at: 1s, deploy: [n1, n2], set: { timeout: 3s }, every: 5s, for: forever }',
        '{ at: 2s, crash: n1, for: forever }',
      ),
      eventually('{ strong-completeness: true, within: 1s, after: crash }'),
    ];
    const scenario = scenarioOf(lines.join('\n'), { ...heartbeat, name: 'own', node } as ProtocolDefinition);
    expect(runSeed(scenario, 1).result.verdict).toBe(verdict);
  });

  describe('that gives n1 and n2 a long timeout does not excuse n3', () => {
    const N1 = 0 as NodeId;
    const N3 = 2 as NodeId;
    const MISTAKE_US = 8_000_000;
    const ROLLOUT = '{ at: 1s, deploy: [n1, n2], set: { timeout: 30s }, every: 3s, down: 10ms, for: forever }';

    class NeverSuspects extends HeartbeatDetector {
      override onFreshnessTimeout(): void {
        if (this.id !== N3) super.onFreshnessTimeout();
      }
    }

    class TrustsOnce extends HeartbeatDetector {
      override onBeatTimeout(): void {
        super.onBeatTimeout();
        if (this.id === N3 && this.now() === MISTAKE_US) this.suspicions.trust(N1);
      }
    }

    class SuspectsOnce extends HeartbeatDetector {
      override onBeatTimeout(): void {
        super.onBeatTimeout();
        if (this.id === N3 && this.now() === MISTAKE_US) this.suspicions.suspect(N1);
      }
    }

    function messagesOf(node: typeof HeartbeatDetector, entry: string, ...others: readonly string[]) {
      const lines = ['nodes: 3', 'run: { for: 10s, start: 0 }', faults(ROLLOUT, ...others), eventually(entry)];
      const protocol = { ...heartbeat, name: 'own', node } as ProtocolDefinition;
      const scenario = scenarioOf(lines.join('\n'), protocol);
      return runSeed(scenario, 1).result.violations.map(({ message }) => message);
    }

    it.each([
      ['is correct', HeartbeatDetector, []],
      ['never suspects it', NeverSuspects, [expect.stringContaining('n3 does not suspect n1')]],
      ['trusts it again', TrustsOnce, [expect.stringContaining('n3 does not permanently suspect n1')]],
    ])('if n1 crashes, and n3 %s', (_, node, messages) => {
      const entry = '{ strong-completeness: true, within: 1s, after: crash }';
      expect(messagesOf(node, entry, '{ at: 2s, crash: n1, for: forever }')).toEqual(messages);
    });

    it.each([
      ['is correct', HeartbeatDetector, []],
      ['suspects it', SuspectsOnce, [expect.stringContaining('n3 started to suspect n1')]],
    ])('if n1 runs, and n3 %s', (_, node, messages) => {
      expect(messagesOf(node, '{ eventual-strong-accuracy: true, within: 1s, after: deploy }')).toEqual(messages);
    });
  });
});

describe('a missed deadline', () => {
  const paxos = (fault: string, after: string) =>
    checked(['protocol: paxos', faults(fault), eventually(`{ all-decided: true, within: 2s, after: ${after} }`)]);

  it('names a restart that came just before it, and the advice gives a pass', () => {
    const crash = '{ at: 10ms, crash: n1, for: 1999ms }';
    const { message } = paxos(crash, 'crash').runs[0]!.violations[0]!;
    expect(message).toMatch(/n1 restarted only 1 ms before this deadline.*'after: settle'/);
    expect(paxos(crash, 'settle').verdict).toBe('pass');
  });

  it('names no restart if there was none', () => {
    const { message } = paxos('{ at: 0s, isolate: n5, for: 3s }', 'isolate').runs[0]!.violations[0]!;
    expect(message).toMatch(/n5 has not learned any decision\.$/);
  });
});

// A detector must stay right from its deadline until the next fault starts or ends.
import { describe, expect, it } from 'vitest';
import type { ProtocolDefinition } from '../../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { HeartbeatDetector } from '../../../../src/protocols/detection/heartbeat/heartbeat.ts';
import { heartbeat } from '../../../../src/protocols/detection/heartbeat/index.ts';
import { scenarioOf } from '../scenario-of.ts';
import { eventually, faults } from './checked.ts';

const [N1, N2, N3] = [0, 1, 2] as [NodeId, NodeId, NodeId];
const MISTAKE_US = 3_000_000;

/** n3 trusts n1 and suspects n2 for a moment. */
class Lapses extends HeartbeatDetector {
  override onBeatTimeout(): void {
    super.onBeatTimeout();
    if (this.id !== N3 || this.now() !== MISTAKE_US) return;
    this.suspicions.trust(N1);
    this.suspicions.suspect(N2);
  }
}

function violationsOf(node: typeof HeartbeatDetector, entry: string, ...all: readonly string[]) {
  const lines = ['nodes: 3', 'run: { for: 6s, start: 0 }', faults(...all), eventually(entry)];
  const scenario = scenarioOf(lines.join('\n'), { ...heartbeat, name: 'own', node } as ProtocolDefinition);
  return runSeed(scenario, 1).result.violations.map(({ message }) => message);
}

describe.each([
  ['strong-completeness', 'n3 does not permanently suspect n1'],
  ['eventual-strong-accuracy', 'n3 started to suspect n2'],
])('%s', (property, mistake) => {
  const entry = `{ ${property}: true, within: 1s, after: crash }`;
  const CRASH = '{ at: 1s, crash: n1, for: forever }';

  it.each([
    ['the start of another fault', [CRASH, '{ at: 4s, pause: n2, for: 1s }']],
    ['a restart of the observer', [CRASH, '{ at: 4s, restart: n3 }']],
    ['the end of the crash', ['{ at: 1s, crash: n1, for: 3s }']],
    ['the settle phase', ['{ at: 1s, crash: n1 }']],
  ])('must last until %s', (_, all) => {
    expect(violationsOf(Lapses, entry, ...all)).toEqual([expect.stringContaining(mistake)]);
    expect(violationsOf(HeartbeatDetector, entry, ...all)).toEqual([]);
  });

  it('need not last beyond the next fault', () => {
    expect(violationsOf(Lapses, entry, CRASH, '{ at: 2500ms, pause: n2, for: 1s }')).toEqual([]);
  });
});

describe('a correct detector may suspect a live node', () => {
  const accuracy = (after: string) => `{ eventual-strong-accuracy: true, within: 500ms, after: ${after} }`;

  it('while a temporary fault loses messages', () => {
    expect(
      violationsOf(HeartbeatDetector, accuracy('link'), '{ at: 1s, link: { from: all, to: all }, loss: 3%, for: 4s }'),
    ).toEqual([]);
  });

  it('while a temporary fault other than that of the deadline delays messages', () => {
    const all = [
      '{ at: 500ms, link: { from: all, to: all }, delay: 0..105ms, for: 5s }',
      '{ at: 1050ms, crash: n1, for: forever }',
    ];
    expect(violationsOf(HeartbeatDetector, accuracy('crash'), ...all)).toEqual([]);
  });
});

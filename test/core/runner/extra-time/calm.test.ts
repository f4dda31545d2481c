// The calm phase, and the properties that only it decides. The rules are in docs/reference/liveness.md.
import { describe, expect, it } from 'vitest';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { scenarioOf } from '../scenario-of.ts';
import { damagedStore } from './damaged-store.ts';
import { outcomeOf } from './outcome.ts';

type Message = { readonly type: 'Ask' } | { readonly type: 'Yes' };

interface Habits {
  /** Whether n1 asks for a vote after a restart. */
  readonly campaignsAgain?: boolean;
  /** The milliseconds for which n1 leads and then rests, in turn. It otherwise leads for good. */
  readonly cycle?: readonly [leadsMs: number, restsMs: number];
}

const ASK_AGAIN_US = 2_500_000;
const FOREVER = '{ leader: one, within: forever }';
const DEADLINE = '{ leader: one, within: 2s, after: settle }';

/** n1 leads once n2 has answered it. */
function election({ campaignsAgain = true, cycle }: Habits) {
  class Member extends Node<Message, 'Ask' | 'Rest'> {
    override onStart(): void {
      this.becomes('follower', { epoch: 0 });
      if (this.id === 0 && (campaignsAgain || this.wallClock() === 0)) this.onAskTimeout();
    }

    onAskTimeout(): void {
      this.send(1 as NodeId, { type: 'Ask' });
      this.setTimer('Ask', ASK_AGAIN_US);
    }

    onAsk(from: NodeId): void {
      this.send(from, { type: 'Yes' });
    }

    onYes(): void {
      this.cancelTimer('Ask');
      this.becomes('leader', { epoch: 1 });
      if (cycle !== undefined) this.setTimer('Rest', cycle[0] * 1_000);
    }

    onRestTimeout(): void {
      this.becomes('follower', { epoch: 1 });
      this.setTimer('Ask', cycle![1] * 1_000);
    }
  }
  return defineProtocol<Message, 'Ask' | 'Rest'>({
    name: 'election',
    about: 'An election with slow retries.',
    node: Member,
    nodes: 3,
    receives: { Ask: true, Yes: true },
    timers: { Ask: true, Rest: true },
    heldRoles: ['leader', 'follower'],
    leaderRole: 'leader',
  });
}

/** Returns what each of a few seeds finds, without repetitions. */
function findings(habits: Habits, wanted: string, rest = 'faults: [{ at: 500ms..900ms, restart: n1 }]') {
  const scenario = scenarioOf(
    `run: { for: 1s, settle: 3s }\nexpect: { always: [], ${wanted} }\n${rest}`,
    election(habits),
  );
  const found = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12].map((seed) => {
    const { violations, facts = [] } = runSeed(scenario, seed).result;
    return [
      ...violations.map(({ property }) => property),
      ...facts.filter(({ property }) => property === 'leader').map(({ kind }) => kind),
    ].join();
  });
  return [...new Set(found)];
}

describe('leader', () => {
  const cases = [
    ['implied', '', 'undeclared-stop'],
    ['without a deadline', `eventually: [${FOREVER}]`, 'leader'],
    ['with a deadline', `eventually: [${DEADLINE}]`, 'leader'],
  ];

  it.each(cases)('%s is not satisfied by a leader for 100 ms of every 400 ms', (_, wanted, found) => {
    expect(findings({ cycle: [100, 300] }, wanted)).toEqual([found]);
  });

  it('without a deadline is satisfied by a leader that rests for 20 ms each second', () => {
    expect(findings({ cycle: [1_000, 20] }, `eventually: [${FOREVER}]`)).toEqual(['']);
  });

  it('without a deadline is satisfied by a leader for 300 ms of every 400 ms', () => {
    expect(findings({ cycle: [300, 100] }, `eventually: [${FOREVER}]`)).toEqual(['']);
  });

  it.each(cases.slice(0, 2))('%s gets a note if the leader returns long after the run', (_, wanted) => {
    expect(findings({ cycle: [1_500, 50_000] }, wanted, '')).toEqual(['needed-more-time']);
  });

  it.each(cases)('%s is violated if the leader is lost without any fault', (_, wanted, found) => {
    expect(findings({ cycle: [200, 1e9] }, wanted, '')).toEqual([found]);
  });

  it.each(['0%', '30%', '50%'])('tells a node that never campaigns from a slow one at a loss of %s', (loss) => {
    const rest = `network: { loss: ${loss} }\nfaults: [{ at: 500ms, restart: n1 }]`;
    expect(findings({ campaignsAgain: false }, `eventually: [${FOREVER}]`, rest)).toEqual(['leader']);
    expect(['', 'needed-more-time']).toEqual(expect.arrayContaining(findings({}, `eventually: [${FOREVER}]`, rest)));
  });
});

describe('the calm phase', () => {
  it('keeps a link that loses every message', () => {
    expect(findings({}, `eventually: [${FOREVER}]`, 'network: { loss: 100% }')).toEqual(['leader']);
  });

  it.each([
    ['', 'leader'],
    ['calmLatency: 1ms', 'needed-more-time'],
  ])("has the scenario's latency unless { %s } replaces it", (field, found) => {
    expect(findings({}, `eventually: [${FOREVER}], ${field}`, 'network: { latency: 100s }')).toEqual([found]);
  });
});

describe('the default deadline of progress on a lossy network', () => {
  const fields = 'clients: { count: 2, rate: 10/s, timeout: 500ms }\nrun: { for: 1s, settle: 3s }';

  it.each([
    [6, 'pass'],
    [8, 'inconclusive'],
  ])('counts from the end of the loss: a recovery at %i s gives the verdict %s', (recoverySeconds, verdict) => {
    const slow = damagedStore(({ seconds }) => (seconds > 0.5 && seconds < recoverySeconds ? 'ignore' : 'serve'));
    expect(outcomeOf(scenarioOf(`${fields}\nnetwork: { loss: 1% }`, slow)).result.verdict).toBe(verdict);
  });

  it('is still missed after a permanent fault, even if every request is lost before it would be ignored', () => {
    const rest = `${fields}\nnetwork: { loss: 90% }\nfaults: [{ at: 500ms, crash: n1, for: forever }]`;
    const { result } = outcomeOf(
      scenarioOf(
        rest,
        damagedStore(() => 'serve'),
      ),
    );
    expect(result.violations).toMatchObject([{ message: expect.stringContaining('not within 2') }]);
  });
});

it('a list in eventually does not turn off the progress that the protocol guarantees', () => {
  const hangs = damagedStore(({ hasRestarted }) => (hasRestarted ? 'ignore' : 'serve'));
  const rest = 'clients: { count: 2, rate: 10/s }\nrun: { for: 2s }\nfaults: [{ at: 1s, restart: n1 }]';
  const { found } = outcomeOf(scenarioOf(`${rest}\nexpect: { eventually: [some-decided] }`, hangs));
  expect(found).toEqual(['progress']);
});

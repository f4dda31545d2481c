// The deadline of `some-decided` covers every proposal in its window. The rule is in docs/reference/liveness.md.
import { expect, it } from 'vitest';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { outcomeOf } from '../extra-time/outcome.ts';
import { scenarioOf } from '../scenario-of.ts';
import { eventually, faults } from './checked.ts';

/** One node votes in one slot after the other. `delayMs` says how long the decision of a vote at a given time takes. */
function voter(delayMs: (atMs: number) => number) {
  class Voter extends Node<never> {
    private slot = 0;

    override onStart(): void {
      if (this.id === 0) this.vote();
    }

    onDecideTimeout(): void {
      this.observe({ kind: 'paxos:learn', slot: this.slot, value: this.slot });
      this.vote();
    }

    private vote(): void {
      this.slot += 1;
      this.observe({ kind: 'paxos:vote', slot: this.slot, ballot: 1, value: this.slot });
      this.setTimer('Decide', 1_000 * delayMs(this.wallClock() / 1_000));
    }
  }
  return defineProtocol<never, 'Decide'>({
    name: 'voter',
    about: 'Decides one slot after the other.',
    node: Voter,
    nodes: 2,
    receives: {},
    timers: { Decide: true },
  });
}

const stallsAt = (stallMs: number, lengthMs: number) => voter((atMs) => (atMs === stallMs ? lengthMs : 100));
const CRASH = '{ at: 1050ms, crash: n2, for: 100ms }';

function verdictOf(protocol: ReturnType<typeof voter>, after: string, ...all: readonly string[]) {
  const entry = `{ some-decided: true, within: 1s, after: ${after} }`;
  const lines = ['run: { for: 8s, settle: 1s, start: 0 }', faults(...all), eventually(entry)];
  return outcomeOf(scenarioOf(lines.join('\n'), protocol)).sweep.verdict;
}

it.each([
  ['needs a decision within the limit', 1500, 5000, 'fail'],
  ['has the whole limit, even if that ends after the window', 1500, 1000, 'pass'],
  ['is not covered if it follows the window', 2100, 5000, 'pass'],
])("a vote that follows the window's first decision %s", (_, atMs, lengthMs, verdict) => {
  expect(verdictOf(stallsAt(atMs, lengthMs), 'crash', CRASH)).toBe(verdict);
});

it.each(['1650ms', '2060ms'])('a further fault at %s does not put a deadline in doubt that was met', (at) => {
  expect(verdictOf(stallsAt(-1, 0), 'crash', CRASH, `{ at: ${at}, pause: n1, for: 3s }`)).toBe('pass');
});

it('a slow system meets its deadline although a vote is undecided when the run ends', () => {
  const slow = voter(() => 900);
  expect(verdictOf(slow, 'settle', CRASH)).toBe('pass');
});

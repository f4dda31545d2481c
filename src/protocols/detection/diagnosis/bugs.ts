import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Passed } from './messages.ts';
import { Unit } from './unit.ts';

/** Trusts every test result, as if no tester were faulty. */
class TrustsEveryTester extends Unit {
  protected override explained(): ReadonlySet<NodeId> {
    return new Set([...this.syndrome.values()].flatMap(({ failed }) => failed));
  }
}

/** Tests t - 1 nodes instead of t. */
class OneTesterTooFew extends Unit {
  protected override testedBy(tester: NodeId): readonly NodeId[] {
    return super.testedBy(tester).slice(1);
  }
}

class NeverClearsDiagnosis extends Unit {
  protected override name(faulty: ReadonlySet<NodeId>): void {
    super.name(new Set([...faulty, ...this.named.all]));
  }
}

/** Treats any response as a passed test. */
class AcceptsAnyResult extends Unit {
  protected override isRight(): boolean {
    return true;
  }
}

/** Keeps the first test result that it learns for each node. */
class KeepsStaleResults extends Unit {
  protected override hearOf(next: NodeId, passed: Passed): void {
    super.hearOf(
      next,
      passed.map((each, index) => this.passed[index] ?? each),
    );
  }
}

const pmc = 'Preparata, Metze & Chien, "On the Connection Assignment Problem of Diagnosable Systems", 1967';
const adaptive = 'Bianchini & Buskens, "Implementation of On-Line Distributed System-Level Diagnosis Theory", 1992';

export const diagnosisBugs: readonly BugDefinition[] = [
  {
    name: 'every-tester-believed',
    about: 'Any node that fails a test is diagnosed as faulty, even if the tester is the faulty node.',
    source: pmc,
    caughtBy: 'correct',
    shownBy: 'bent-syndrome',
    node: TrustsEveryTester,
  },
  {
    name: 'one-tester-too-few',
    about: 'Each node has t - 1 testers, although t nodes may be faulty.',
    source: pmc,
    caughtBy: 'complete',
    shownBy: 'random-liars',
    node: OneTesterTooFew,
  },
  {
    name: 'named-for-good',
    about: 'A node that was diagnosed as faulty is still considered faulty after it recovers.',
    source: adaptive,
    caughtBy: 'correct',
    shownBy: 'recovery',
    node: NeverClearsDiagnosis,
  },
  {
    name: 'any-answer-will-do',
    about: 'A node passes a test as long as it responds, even if its result is wrong.',
    source: adaptive,
    caughtBy: 'correct',
    shownBy: 'last-two',
    node: AcceptsAnyResult,
  },
  {
    name: 'old-news-kept',
    about: 'A node never replaces old test results with newer ones.',
    source: adaptive,
    caughtBy: 'complete',
    shownBy: 'recovery',
    node: KeepsStaleResults,
  },
];

import { TESTS } from '../../plugin/check-names.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { whyUnfinished } from '../checks/unfinished-test.ts';
import { withFacts } from '../facts/seed-facts.ts';
import type { ProgramEnd, RunResult } from '../run-result.ts';
import { SeedTally } from './seed-tally.ts';

/** Passing seeds in which the same nodes were still waiting, with the programs of the first such seed. */
export interface WaitingSeeds {
  readonly tally: SeedTally;
  readonly waiting: readonly ProgramEnd[];
}

export interface UnfinishedSeeds {
  readonly seeds: number;
  readonly lowest: number;
  /** A test that was waiting in the lowest of these seeds. */
  readonly test: ProgramEnd;
}

/**
 * How the programs of a sweep ended. A single run cannot always tell a test that hangs from an endless loop, but a
 * program that finishes in another seed is a test.
 */
export class TestTotals {
  /** Whether a test has finished in any seed. */
  hasFinishedTest = false;
  /** @internal The roles in which a program that was still running had reported a step of a protocol. */
  readonly reportingRoles = new Set<string>();
  private readonly finished = new Set<string>();
  private readonly groups = new Map<string, WaitingSeeds>();

  add({ seed, verdict, programs = [] }: RunResult): void {
    for (const { node, kind } of programs.filter(({ isFinished }) => isFinished)) {
      this.finished.add(node);
      this.hasFinishedTest ||= kind === 'test';
    }
    const waiting = programs.filter(({ isFinished }) => !isFinished);
    for (const { role, hasReported } of waiting) if (hasReported) this.reportingRoles.add(role);
    if (verdict !== 'pass' || waiting.length === 0) return;
    const key = waiting.map(({ node }) => node).join();
    this.groups.getOrInsertComputed(key, () => ({ tally: new SeedTally(), waiting })).tally.add(seed);
  }

  /** The seeds that passed by themselves although a test was waiting, or null if there are none. */
  get unfinished(): UnfinishedSeeds | null {
    const groups = [...this.groups.values()].filter(({ waiting }) => this.testIn(waiting) !== undefined);
    const [first] = groups.sort((a, b) => a.tally.lowest! - b.tally.lowest!);
    if (first === undefined) return null;
    const seeds = groups.reduce((sum, { tally }) => sum + tally.seeds, 0);
    return { seeds, lowest: first.tally.lowest!, test: this.testIn(first.waiting)! };
  }

  /** For each role that never finished and is not known to be a server, one of its programs. */
  get unknown(): readonly ProgramEnd[] {
    const all = [...this.groups.values()].flatMap(({ waiting }) => waiting);
    const never = all.filter(({ node }) => !this.finished.has(node));
    return never.filter(({ role }, at) => never.findIndex((each) => each.role === role) === at);
  }

  /** Returns a run with the verdict that it has in the light of the other runs. */
  revised(run: RunResult, scenario: Scenario): RunResult {
    const test = run.verdict === 'pass' ? this.testIn(run.programs ?? []) : undefined;
    if (test === undefined) return run;
    return withFacts(run, [{ kind: 'test-unfinished', property: TESTS, message: whyUnfinished(test, scenario) }]);
  }

  private testIn(programs: readonly ProgramEnd[]): ProgramEnd | undefined {
    return programs.find(({ node, isFinished }) => !isFinished && this.finished.has(node));
  }
}

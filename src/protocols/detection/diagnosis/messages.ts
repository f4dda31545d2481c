import type { NodeId } from '../../../core/sim/message.ts';

/** A node's output for the test job of a round. */
export type Result = number;

/** In the adaptive model, asks a node to run the test job of a round. */
export interface Test {
  readonly type: 'Test';
  readonly round: number;
}

/**
 * A node's test output. In the adaptive model, this message also carries the test results that the node has collected.
 */
export interface Answer {
  readonly type: 'Answer';
  readonly round: number;
  readonly result: Result;
  readonly passed: Passed | null;
}

/** For each tester, the next node in the ring that passed its test. */
export type Passed = readonly (NodeId | null)[];

/** The nodes that passed and the nodes that failed the tests of one tester. */
export interface Found {
  readonly passed: readonly NodeId[];
  readonly failed: readonly NodeId[];
}

/** In the PMC model, broadcasts a tester's results for a round. */
export interface Findings extends Found {
  readonly type: 'Findings';
  readonly round: number;
}

export type DiagnosisMessage = Test | Answer | Findings;

/** A node's diagnosis at the end of a round, with the number of tests that it ran. */
export interface Verdict {
  readonly round: number;
  readonly named: readonly NodeId[];
  readonly tests: number;
}

import { hashOf } from '../../../core/sim/hash.ts';
import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import type { Status } from '../../../core/sim/world.ts';
import { Suspicions } from '../shared/suspicions.ts';
import type { Answer, DiagnosisMessage, Findings, Found, Passed, Result, Test, Verdict } from './messages.ts';
import { type DiagnosisOptions, roundLength } from './options.ts';
import { faultyBy, minorityOf } from './syndrome.ts';

/** One of n units that test each other. Any unit may be faulty and report arbitrary results. */
export class Unit
  extends Node<DiagnosisMessage, DiagnosisOptions>
  implements Handlers<DiagnosisMessage>, Timeouts<'Round' | 'Findings' | 'Verdict' | 'Answer'>
{
  /** The nodes that this unit has diagnosed as faulty. */
  protected readonly named = new Suspicions(this.host);
  /**
   * The number of the current or next round, which is the round's wall-clock start time divided by the round length.
   */
  protected round = -1;
  /** The test outputs received in this round. */
  protected readonly results = new Map<NodeId, Result>();
  protected readonly syndrome = new Map<NodeId, Found>();
  /**
   * State for the adaptive model: the node under test, the number of tests in this round, and the collected results.
   */
  protected tested = this.id;
  protected tests = 0;
  protected passed: Passed = this.nodes.map(() => null);

  // === Rounds ========================================================================================================

  override onStart(): void {
    this.waitForRound();
  }

  protected get length(): Microseconds {
    return roundLength(this.options);
  }

  protected waitForRound(): void {
    const now = this.wallClock();
    this.round = Math.max(this.round + 1, Math.ceil(now / this.length));
    this.results.clear();
    this.syndrome.clear();
    this.tests = 0;
    this.setTimer('Round', Math.max(0, this.round * this.length - now));
  }

  /**
   * Each node sends its output to all its testers at once, so a node that crashes during a round passes either all of
   * its tests or none.
   */
  onRoundTimeout(): void {
    const { model, wait } = this.options;
    // The node was paused. Skip the round, because some testers might not receive the node's test output in time.
    if (this.wallClock() - this.round * this.length > wait / 2) {
      this.waitForRound();
      return;
    }
    this.observe({ kind: 'diagnosis:round', round: this.round });
    if (model === 'adaptive') {
      this.test(this.after(this.id, 1));
      return;
    }
    this.results.set(this.id, this.resultOf(this.round));
    for (const tester of this.testers()) this.answer(tester, this.round);
    if (model === 'pmc') this.setTimer('Findings', wait);
    this.setTimer('Verdict', model === 'pmc' ? 2 * wait : wait);
  }

  /** Computes the output of the test job. Only a healthy node produces the correct output. */
  protected resultOf(round: number): Result {
    return hashOf(`job ${round}`);
  }

  protected isRight(result: Result | undefined): boolean {
    return result === this.resultOf(this.round);
  }

  protected answer(tester: NodeId, round: number): void {
    const passed = this.options.model === 'adaptive' ? this.passed : null;
    this.send(tester, { type: 'Answer', round, result: this.resultOf(round), passed });
  }

  onAnswer(from: NodeId, answer: Answer): void {
    if (answer.round !== this.round) return;
    if (this.options.model === 'adaptive') this.judge(from, answer);
    else this.results.set(from, answer.result);
  }

  /** Returns the node that is `steps` positions further along the ring. */
  protected after(node: NodeId, steps: number): NodeId {
    return this.nodes[(this.nodes.indexOf(node) + steps) % this.nodes.length]!;
  }

  /** Replaces the current diagnosis. */
  protected name(faulty: ReadonlySet<NodeId>): void {
    for (const node of this.nodes) {
      if (faulty.has(node)) this.named.suspect(node);
      else this.named.trust(node);
    }
  }

  protected endRound(tests: number): void {
    const verdict: Verdict = { round: this.round, named: this.named.all, tests };
    this.observe({ kind: 'diagnosis:verdict', ...verdict });
    this.waitForRound();
  }

  // === PMC model (Preparata, Metze & Chien 1967): the combined test results identify faulty testers ==================

  /** The number of testers per node (t). */
  protected get depth(): number {
    return this.options.testers ?? minorityOf(this.nodes.length);
  }

  /** Each node tests the next t nodes in the ring. In the comparison model, every node receives every output. */
  protected testers(): readonly NodeId[] {
    if (this.options.model === 'comparison') return this.peers;
    return this.peers.filter((peer) => this.testedBy(peer).includes(this.id));
  }

  protected testedBy(tester: NodeId): readonly NodeId[] {
    return Array.from({ length: this.depth }, (_, index) => this.after(tester, index + 1));
  }

  onFindingsTimeout(): void {
    const tested = this.testedBy(this.id);
    const passed = tested.filter((node) => this.isRight(this.results.get(node)));
    const found: Found = { passed, failed: tested.filter((node) => !passed.includes(node)) };
    this.syndrome.set(this.id, found);
    this.broadcast({ type: 'Findings', round: this.round, ...found });
  }

  onFindings(from: NodeId, { round, passed, failed }: Findings): void {
    if (round === this.round) this.syndrome.set(from, { passed, failed });
  }

  onVerdictTimeout(): void {
    const isCompared = this.options.model === 'comparison';
    const faulty = isCompared ? this.outvoted() : this.explained();
    if (faulty === null) this.mark('unexplained');
    else this.name(faulty);
    this.endRound(isCompared ? this.peers.length : this.testedBy(this.id).length);
  }

  protected explained(): ReadonlySet<NodeId> | null {
    return faultyBy(this.syndrome, this.nodes, this.depth);
  }

  // === Comparison model (Malek 1980): the correct output is unknown, but healthy nodes agree on it ===================

  protected outvoted(): ReadonlySet<NodeId> {
    const alike = (result: Result | undefined) => this.nodes.filter((node) => this.results.get(node) === result);
    const groups = [...this.results.values()].map(alike);
    const healthy = groups.reduce((largest, group) => (group.length > largest.length ? group : largest));
    return new Set(this.nodes.filter((node) => !healthy.includes(node)));
  }

  // === Adaptive diagnosis (Bianchini & Buskens 1992): test nodes until one passes, then adopt its results ============

  protected test(node: NodeId): void {
    this.tested = node;
    if (node === this.id) {
      this.hearOf(node, this.passed);
      return;
    }
    this.tests += 1;
    this.send(node, { type: 'Test', round: this.round });
    this.setTimer('Answer', this.options.wait);
  }

  onTest(from: NodeId, { round }: Test): void {
    this.answer(from, round);
  }

  onAnswerTimeout(): void {
    this.test(this.after(this.tested, 1));
  }

  protected judge(from: NodeId, { result, passed }: Answer): void {
    if (from !== this.tested) return;
    this.cancelTimer('Answer');
    if (this.isRight(result)) this.hearOf(from, passed!);
    else this.test(this.after(from, 1));
  }

  /**
   * Adopts the test results that the next healthy node has collected, except for the result of this node's own test.
   */
  protected hearOf(next: NodeId, passed: Passed): void {
    this.passed = this.nodes.map((node, index) => (node === this.id ? next : passed[index]!));
    const healthy = this.wayAround();
    if (healthy !== null) this.name(new Set(this.nodes.filter((node) => !healthy.includes(node))));
    this.endRound(this.tests);
  }

  /** Follows the chain of healthy nodes around the ring. Returns null if a link is missing or stale. */
  protected wayAround(): readonly NodeId[] | null {
    const { length } = this.nodes;
    const way: NodeId[] = [];
    let place = this.nodes.indexOf(this.id);
    for (let left = length; left > 0;) {
      way.push(this.nodes[place]!);
      const next = this.passed[place];
      if (next === null || next === undefined) return null;
      const to = this.nodes.indexOf(next);
      left -= ((to - place - 1 + length) % length) + 1;
      if (left < 0) return null;
      place = to;
    }
    return way;
  }

  override status(): Status {
    return { round: this.round, named: this.named.all };
  }
}

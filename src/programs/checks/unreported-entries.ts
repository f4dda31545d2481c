import { converged } from '../../core/checkers/liveness/converged.ts';
import { stateMachineSafety } from '../../core/checkers/state-machine-safety.ts';
import type { ReportedFact } from '../../core/runner/checks/check-log.ts';
import type { PropertyChecker } from '../../core/runner/checks/property-checker.ts';
import type { Listener } from '../../core/sim/listening/listener.ts';
import type { NodeId } from '../../core/sim/message.ts';
import type { World } from '../../core/sim/world.ts';
import type { AtIndex } from '../../core/workloads/reported/applied-indexes.ts';
import { isReported, SNAPSHOT } from '../shared/observations/kinds.ts';

/** Two indexes that one process has reported in a row. */
interface Jump {
  readonly node: NodeId;
  readonly from: number;
  readonly to: number;
}

interface GroupReports {
  /** The latest index of each replica, or null if it has reported none since its crash. */
  readonly latest: Map<NodeId, number | null>;
  /** The node that first applied each index. */
  readonly appliers: Map<number, NodeId>;
  readonly jumps: Jump[];
}

/**
 * Finds the entries that a program's replica has not accounted for. That is no violation, because the replica may have
 * got them from a snapshot or from stored state without saying so.
 */
export class UnreportedEntries implements Listener {
  private readonly world: World;
  private readonly checker: PropertyChecker;
  private readonly groups = new Map<string | undefined, GroupReports>();

  constructor(world: World, checker: PropertyChecker) {
    this.world = world;
    this.checker = checker;
  }

  onApply(node: NodeId, applied: AtIndex): void {
    if (!isReported(applied)) return;
    const { index: to, group } = applied;
    const { latest, appliers, jumps } = this.reportsOf(group);
    const from = latest.get(node) ?? to;
    if (to > from + 1) jumps.push({ node, from, to });
    if (!appliers.has(to)) appliers.set(to, node);
    latest.set(node, to);
  }

  onRestore(node: NodeId, restored: AtIndex): void {
    if (isReported(restored)) this.reportsOf(restored.group).latest.set(node, restored.index);
  }

  onCrash(node: NodeId): void {
    for (const { latest } of this.groups.values()) if (latest.has(node)) latest.set(node, null);
  }

  onEnd(): void {
    this.check();
  }

  /** Reports what is missing so far. After the extra time, a second call adds what the first could not see. */
  check(): void {
    for (const [group, reports] of this.groups) {
      const place = group === undefined ? '' : ` in group ${group}`;
      this.reportOmission(reports, place);
      this.reportSilence(reports, place);
    }
  }

  private reportOnce(fact: ReportedFact): void {
    if (!this.checker.facts.some(({ message }) => message === fact.message)) this.checker.report(fact);
  }

  private reportsOf(group: string | undefined): GroupReports {
    return this.groups.getOrInsertComputed(group, () => ({ latest: new Map(), appliers: new Map(), jumps: [] }));
  }

  /** Every replica skips an internal entry, so only an index that some replica has applied counts. */
  private reportOmission({ appliers, jumps }: GroupReports, place: string): void {
    const { world } = this;
    const indexes = [...appliers.keys()].sort((a, b) => a - b);
    const previous = new Map(indexes.slice(1).map((index, position) => [index, indexes[position]!]));
    const jump = jumps.find(({ from, to }) => (previous.get(to) ?? from) > from);
    if (jump === undefined) return;
    const omitted = previous.get(jump.to)!;
    const message =
      `${world.nameOf(jump.node)} went from index ${jump.from} to ${jump.to}${place}, but ` +
      `${world.nameOf(appliers.get(omitted)!)} applied index ${omitted}. ` +
      `Either an entry was omitted or reordered, or a snapshot was not reported as '${SNAPSHOT}'`;
    this.reportOnce({ kind: 'probable-mistake', property: stateMachineSafety.name, message });
  }

  private reportSilence({ latest }: GroupReports, place: string): void {
    const [node] = [...latest].find(([each, index]) => index === null && this.world.isUp(each)) ?? [];
    if (node === undefined) return;
    const message =
      `${this.world.nameOf(node)} reported no index${place} between its restart and the end of the run, so it is ` +
      `unknown whether it kept its state. Report '${SNAPSHOT}' at every start`;
    this.reportOnce({ kind: 'not-covered', property: converged.name, message });
  }
}

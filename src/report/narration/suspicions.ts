import { span } from '../../core/base/text/quantities.ts';
import type { FaultDefinition } from '../../core/faults/definition.ts';
import { faultNamed } from '../../core/faults/traits.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Draft, Narration, Topic } from './caption.ts';

/**
 * Captions the first time that a node is suspected, and compares the suspicion with the node's true state. For a
 * failure detector, the captions also show how many nodes share the suspicion.
 */
export const suspicions: Topic = (narration) => {
  const watch = new SuspicionWatch(narration);
  return (row) => watch.read(row);
};

const lies = (fault: FaultDefinition | undefined) => fault?.lies !== undefined;

class SuspicionWatch {
  private readonly narration: Narration;
  /** For each node, the running nodes that suspect it now. */
  private readonly suspectedBy = new Map<string, Set<string>>();
  /** The nodes that a caption has reported as suspected since they last crashed. */
  private readonly captioned = new Set<string>();
  /** Each node's latest crash, restart, pause or resumption. */
  private readonly changes = new Map<string, TraceRow>();
  /** The nodes that have acted. A node that joins later is not running, although it has not crashed. */
  private readonly started = new Set<string>();
  private readonly trustedAgain = new Set<string>();
  /** For each node, the nodes from which it has received a message. */
  private readonly heardFrom = new Map<string, Set<unknown>>();
  private readonly haveLied = new Set<unknown>();

  constructor(narration: Narration) {
    this.narration = narration;
  }

  read(row: TraceRow): Draft | undefined {
    const { kind, node } = row;
    if (kind === 'fault' && lies(faultNamed(String(row.verb)))) {
      for (const name of row.nodes as readonly string[]) this.haveLied.add(name);
    }
    if (node === null || kind === 'drop') return;
    this.started.add(node);
    if (kind === 'deliver') this.heardFrom.getOrInsertComputed(node, () => new Set()).add(row.from);
    if (kind === 'crash' || kind === 'restart' || kind === 'pause' || kind === 'resume') this.changes.set(node, row);
    if (kind === 'crash') {
      this.captioned.delete(node);
      for (const observers of this.suspectedBy.values()) observers.delete(node);
    }
    if (kind === 'trust') return this.trust(node, String(row.trusted));
    return kind === 'suspect' ? this.suspect(node, String(row.suspect), row.timeUs) : undefined;
  }

  private trust(by: string, trusted: string): Draft | undefined {
    const observers = this.suspectedBy.get(trusted);
    if (!observers?.delete(by) || this.narration.protocol.isDetector !== true) return;
    const isFirst = !this.trustedAgain.has(trusted);
    this.trustedAgain.add(trusted);
    return { weight: isFirst ? 2 : 1, tone: 'good', text: `${by} trusts ${trusted} again` };
  }

  private suspect(by: string, suspect: string, timeUs: number): Draft | undefined {
    if (this.comesFromGivenState(by, suspect)) return;
    const observers = this.suspectedBy.getOrInsertComputed(suspect, () => new Set());
    const isNew = !observers.has(by);
    observers.add(by);
    const isDetector = this.narration.protocol.isDetector === true;
    const isFirst = !this.captioned.has(suspect);
    this.captioned.add(suspect);
    const note = () => this.truthAbout(suspect, by, timeUs);
    if (isFirst) return { weight: isDetector ? 3 : 2, tone: 'warn', text: `${by} suspects ${suspect}`, note: note() };
    if (!isDetector || !isNew) return;
    const others = this.narration.nodes.filter(({ name }) => name !== suspect && this.isRunning(name));
    const count = others.filter(({ name }) => observers.has(name)).length;
    if (count === 1) return { weight: 1, tone: 'warn', text: `${by} suspects ${suspect}`, note: note() };
    if (count === others.length) {
      const tone = this.isRunning(suspect) ? 'warn' : 'good';
      const all = count === 2 ? 'Both' : `All ${count}`;
      return { weight: 3, tone, text: `${all} other running nodes suspect ${suspect}`, note: note() };
    }
    if (count !== Math.ceil(others.length / 2)) return;
    const text = `${count} of ${others.length} other running nodes suspect ${suspect}`;
    return { weight: 2, tone: 'warn', text, note: note() };
  }

  /** A given state can name a former leader, whose silence is no news if it is running and has never been heard. */
  private comesFromGivenState(by: string, suspect: string): boolean {
    const { given, protocol } = this.narration;
    if (given === undefined || protocol.isDetector === true) return false;
    return !this.changes.has(suspect) && !this.heardFrom.get(by)?.has(suspect);
  }

  private isRunning(node: string): boolean {
    return this.started.has(node) && this.changes.get(node)?.kind !== 'crash';
  }

  private truthAbout(suspect: string, by: string, timeUs: number): string | null {
    const { context, protocol } = this.narration;
    const change = this.changes.get(suspect);
    const ago = span(timeUs - (change?.timeUs ?? 0));
    if (change?.kind === 'crash') return `${suspect} went down ${ago} ago`;
    if (change?.kind === 'pause') return `${suspect} is paused`;
    if (context.isTargeted(suspect, lies)) return `${suspect} is Byzantine`;
    if (!this.started.has(suspect)) return null;
    if (context.isCut(suspect, by)) return `${suspect} is running, but its link to ${by} is cut`;
    if (context.isCut(by, suspect)) return `${suspect} is running, but its link from ${by} is cut`;
    if (this.haveLied.has(suspect)) return `${suspect} was Byzantine earlier`;
    if (change !== undefined) return `${suspect} ${change.kind === 'restart' ? 'restarted' : 'resumed'} ${ago} ago`;
    // Only a failure detector's suspicion is called a false positive. Other protocols may correctly suspect a node that
    // is running but makes no progress.
    return protocol.isDetector === true ? `a false positive: ${suspect} is running` : `${suspect} is running`;
  }
}

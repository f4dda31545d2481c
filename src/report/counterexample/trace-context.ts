import type { FaultDefinition } from '../../core/faults/definition.ts';
import { faultNamed } from '../../core/faults/traits.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { ReceivedVotes } from './received-votes.ts';
import { ReplacedDisks } from './replaced-disks.ts';

/** The kinds of trace rows that start a handler for a reason other than a message or a timer. */
const otherTriggers: ReadonlySet<string> = new Set(['durable', 'restart', 'resume', 'disconnect', 'must-refuse']);

export const startsHandler = ({ kind }: TraceRow): boolean =>
  kind === 'deliver' || kind === 'timeout' || otherTriggers.has(kind);

/** The facts that earlier rows of a trace have established. Call `follow` after a row has been described. */
export class TraceContext {
  readonly disks = new ReplacedDisks();
  private readonly roles = new Map<string | null, string>();
  private readonly votes = new ReceivedVotes();
  private readonly triggers = new Map<string | null, TraceRow>();
  private readonly down = new Set<string | null>();
  private readonly faults = new Map<unknown, TraceRow>();

  follow(row: TraceRow): void {
    const { kind, node } = row;
    this.disks.follow(row);
    this.votes.follow(row);
    if (kind === 'crash') this.down.add(node);
    if (kind === 'restart') this.down.delete(node);
    if (kind === 'deliver' || kind === 'timeout') this.triggers.set(node, row);
    else if (otherTriggers.has(kind)) this.triggers.delete(node);
    else if (kind === 'role') this.roles.set(node, String(row.role));
    else if (kind === 'crash') this.roles.delete(node);
    else if (kind === 'fault') {
      this.triggers.clear();
      if (row.phase === 'end') this.faults.delete(row.fault);
      else if (faultNamed(String(row.verb))?.momentary !== true) this.faults.set(row.fault, row);
    }
  }

  isDown(node: string | null): boolean {
    return this.down.has(node);
  }

  /** The role that a node has announced since it last started. */
  roleOf(node: string | null): string | undefined {
    return this.roles.get(node);
  }

  /** The nodes whose votes a candidate has received, including its own. */
  votersFor(candidate: unknown, epoch: unknown): readonly string[] {
    return this.votes.votersFor(candidate, epoch);
  }

  /** The delivery or timeout whose handler produced a row, if any. */
  triggerOf({ node, timeUs }: TraceRow): TraceRow | undefined {
    const trigger = this.triggers.get(node);
    return trigger?.timeUs === timeUs ? trigger : undefined;
  }

  /** Returns true if the node is the target of an active fault that satisfies `hasTrait`. */
  isTargeted(node: string | null, hasTrait: (fault: FaultDefinition) => boolean): boolean {
    return this.activeFaults(hasTrait).some(({ nodes }) => (nodes as readonly unknown[]).includes(node));
  }

  /** Whether an active fault blocks the link in this direction. */
  isCut(from: string, to: string): boolean {
    return this.activeFaults(({ cutsLinks }) => cutsLinks === true).some(({ cut }) =>
      (cut as readonly (readonly string[])[]).some((link) => link[0] === from && link[1] === to),
    );
  }

  private activeFaults(hasTrait: (fault: FaultDefinition) => boolean): readonly TraceRow[] {
    return [...this.faults.values()].filter(({ verb }) => {
      const fault = faultNamed(String(verb));
      return fault !== undefined && hasTrait(fault);
    });
  }
}

import { instant } from '../../core/base/text/quantities.ts';
import { faultNamed, stopsNodes } from '../../core/faults/traits.ts';
import { backup } from '../../core/faults/verbs/backup.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { printable } from '../terminal/text.ts';

/** Returns true for the row in which a fault stops nodes and gives them other disks. */
export function replacesDisks(row: TraceRow): boolean {
  return (
    row.kind === 'fault' &&
    row.phase === 'start' &&
    stopsNodes(row) &&
    faultNamed(String(row.verb))?.altersDisks === true
  );
}

/** Returns true for a fault row that adds nothing to the rows in which its nodes crash, pause or come back. */
export function isShownByNodes(row: TraceRow): boolean {
  return stopsNodes(row) && !replacesDisks(row);
}

/** Tracks what is on the disk that a fault gives to a node. */
export class ReplacedDisks {
  private readonly backupsUs = new Map<string, number>();
  /** The description of each new disk from which its node has not started yet. */
  private readonly unused = new Map<string | null, string>();

  follow(row: TraceRow): void {
    if (row.kind === 'restart') this.unused.delete(row.node);
    if (row.kind !== 'fault' || row.phase !== 'start') return;
    for (const node of row.nodes as readonly string[]) {
      if (row.verb === backup.verb) this.backupsUs.set(node, row.timeUs);
      if (replacesDisks(row)) this.unused.set(node, this.replacement(row, node));
    }
  }

  /** Returns the time of the backup that a fault restores, or undefined if the new disk is empty. */
  backupUs({ modifiers }: TraceRow, node: string): number | undefined {
    return (modifiers as { readonly empty?: boolean } | undefined)?.empty === true
      ? undefined
      : this.backupsUs.get(node);
  }

  /** Describes the new disk with which a node restarts, as in `an empty disk`. */
  atRestart(node: string | null): string | undefined {
    return this.unused.get(node);
  }

  /** Describes a row for which `replacesDisks` is true, as in `n3 loses its disk`. */
  describe(row: TraceRow): { readonly text: string; readonly note: string } {
    const nodes = row.nodes as readonly string[];
    const replacements = new Set(nodes.map((node) => this.replacement(row, node)));
    return {
      text: printable(`${nodes.join(' ')} ${nodes.length === 1 ? 'loses its disk' : 'lose their disks'}`),
      note: `replaced by ${[...replacements].join(' or ')}`,
    };
  }

  private replacement(row: TraceRow, node: string): string {
    const backupUs = this.backupUs(row, node);
    return backupUs === undefined ? 'an empty disk' : `the backup from ${instant(backupUs)}`;
  }
}

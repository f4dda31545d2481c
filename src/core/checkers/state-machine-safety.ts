import { Column } from '../models/column.ts';
import { canonicalText } from '../models/json.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { NodeId } from '../sim/message.ts';
import { AppliedCommands, type ApplyChecker } from '../workloads/applied-commands.ts';
import { commandId, SEQUENCES } from '../workloads/history.ts';
import type { PropertyContext, PropertyDefinition } from './property.ts';
import { reportViolation } from './property.ts';

/** The sentinel for an index that no server has applied. */
const NONE = -1;
const CHARACTERS_SHOWN = 120;

/**
 * Checks that all servers, in all their incarnations, apply the same command at a given log index as the first server
 * to apply that index.
 */
class StateMachineSafety implements ApplyChecker {
  private readonly context: PropertyContext;
  /** The first command applied at each index, and the server that applied it. */
  private readonly commands = new Column(Float64Array);
  private readonly nodes = new Column(Int32Array);
  /** For external programs, the content of the first command applied at each index, and the server that applied it. */
  private readonly contents = new Map<number, { readonly node: NodeId; readonly content: string }>();
  private hasDiverged = false;

  constructor(context: PropertyContext) {
    this.context = context;
    AppliedCommands.sharedBy(context).tell(this);
  }

  noteRepetition(): void {
    this.context.compared?.();
  }

  checkApply(node: NodeId, { index, session, sequence, command: content }: Observations['apply']): void {
    if (content !== undefined) {
      // A node class in JavaScript may report the command itself.
      this.checkContent(node, index, typeof content === 'string' ? content : canonicalText(content));
      return;
    }
    const command = commandId(session, sequence);
    for (let next = this.nodes.length; next <= index; next += 1) {
      this.nodes.push(NONE);
      this.commands.push(0);
    }
    const first = this.nodes.at(index);
    if (first === NONE) {
      this.nodes.set(index, node);
      this.commands.set(index, command);
      return;
    }
    this.noteRepetition();
    if (this.commands.at(index) !== command) {
      const { world } = this.context;
      const applied = this.commands.at(index);
      const earlier = { session: Math.floor(applied / SEQUENCES), sequence: applied % SEQUENCES };
      reportViolation(
        this.context,
        [first as NodeId, node],
        {
          text: `at index ${index}, ${world.nameOf(first as NodeId)} applied ${commandName(earlier)}, but ${world.nameOf(node)} applied ${commandName({ session, sequence })}.`,
          indexes: [index],
          commands: [earlier, { session, sequence }],
        },
        world.now(),
        undefined,
        index,
      );
    }
  }

  private checkContent(node: NodeId, index: number, content: string): void {
    const { world } = this.context;
    const first = this.contents.get(index);
    if (first === undefined) {
      this.contents.set(index, { node, content });
      return;
    }
    this.noteRepetition();
    if (first.content !== content) {
      const [earlier, later] = [contentName(first.content, content), contentName(content, first.content)];
      const hint =
        !this.hasDiverged && this.mayBeMiscounted(index, content)
          ? ` If ${world.nameOf(node)} has loaded a snapshot, check that its indexes also count the snapshot's entries.`
          : '';
      this.hasDiverged = true;
      reportViolation(
        this.context,
        [first.node, node],
        {
          text: `at index ${index}, ${world.nameOf(first.node)} applied ${earlier}, but ${world.nameOf(node)} applied ${later}.${hint}`,
          indexes: [index],
        },
        world.now(),
        undefined,
        index,
      );
    }
  }

  /** A counter outside the replicated state starts again after a restart, and falls behind after a snapshot. */
  private mayBeMiscounted(index: number, content: string): boolean {
    const entries = [...this.contents];
    const startsAgain = entries.length > 1 && entries.every(([other]) => other >= index);
    const places = entries.filter(([, entry]) => entry.content === content);
    return startsAgain || (places.length === 1 && places[0]![0] > index);
  }
}

/**
 * Formats a command for a violation message. A long command is shortened to the part where it first differs from
 * `other`.
 */
function contentName(content: string, other: string): string {
  if (content === 'null') return 'a no-op';
  let same = 0;
  while (content[same] === other[same]) same += 1;
  const start = same < CHARACTERS_SHOWN ? 0 : same - CHARACTERS_SHOWN / 2;
  const end = start + CHARACTERS_SHOWN;
  return `${start > 0 ? '…' : ''}${content.slice(start, end)}${end < content.length ? '…' : ''}`;
}

/** Returns the name of a command in violation messages, based on its session and sequence number. */
export function commandName({ session, sequence }: { readonly session: number; readonly sequence: number }): string {
  return session < 0 ? 'a no-op' : `command ${sequence} of session ${session}`;
}

export const stateMachineSafety: PropertyDefinition = {
  name: 'state-machine-safety',
  about: 'No two servers, or incarnations of a server, apply different commands at the same index.',
  source: 'Ongaro & Ousterhout 2014, Figure 3 and section 5.4.3',
  subject: { callback: 'onApply', whyIdle: 'no server reported that it applied a command' },
  whyUnfailable: 'no index was applied by two servers, or again after a restart',
  create: (context) => new StateMachineSafety(context),
};

import { EXTRA_LOAD_SESSIONS } from '../models/extra-load.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { NodeId } from '../sim/message.ts';
import { AppliedCommands, type ApplyChecker } from '../workloads/applied-commands.ts';
import { commandId, SEQUENCES } from '../workloads/history.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from './property.ts';
import { commandName } from './state-machine-safety.ts';

const NO_REPORTS = "no server observes 'apply'";

/** Checks that each command takes effect at a single log index, across all replicas and incarnations. */
class ExactlyOnce implements Listener, ApplyChecker {
  private readonly context: PropertyContext;
  private readonly applied: AppliedCommands;
  private readonly effects = new Map<number, (number | undefined)[]>();
  /** The command most recently applied at each index. */
  private readonly commands: number[] = [];
  private events = 0;
  private hasCompletedUpdate = false;
  /**
   * The sessions whose latest operation is an update. This set is maintained only until the first update completes.
   * Reads are excluded because they need no `apply`.
   */
  private readonly updating = new Set<number>();
  private readonly invoked = new Map<number, number>();

  constructor(context: PropertyContext) {
    this.context = context;
    this.applied = AppliedCommands.sharedBy(context);
    this.applied.tell(this);
  }

  onInvoke(_client: NodeId, { process, sequence, f }: Observations['invoke']): void {
    this.events += 1;
    this.invoked.set(process, sequence);
    if (this.hasCompletedUpdate) return;
    if (this.context.model?.operations[f]?.readOnly === true) this.updating.delete(process);
    else this.updating.add(process);
  }

  onOk(_client: NodeId, { process }: Observations['ok']): void {
    if (this.hasCompletedUpdate || !this.updating.has(process)) return;
    this.hasCompletedUpdate = true;
    this.updating.clear();
  }

  /** The number of commands that clients invoked and replicas applied, or 0 if the replicas do not report theirs. */
  get examined(): number {
    return this.lacksReports ? 0 : this.events;
  }

  private get lacksReports(): boolean {
    return this.hasCompletedUpdate && this.commands.length === 0;
  }

  onEnd(): void {
    if (this.lacksReports)
      this.context.leavesOut?.(
        `exactly-once was not checked, because ${NO_REPORTS}. To check it, apply commands with ReplicatedMachine`,
      );
  }

  checkApply(node: NodeId, { index, session, sequence, duplicate }: Observations['apply']): void {
    this.events += 1;
    const command = commandId(session, sequence);
    const before = this.commands[index];
    if (before !== undefined && before !== command) this.forget(before, index);
    this.commands[index] = command;
    if (session < 0 || session >= EXTRA_LOAD_SESSIONS || duplicate) return;
    this.context.compared?.();
    let indexes = this.effects.get(session);
    if (indexes === undefined) {
      indexes = [];
      this.effects.set(session, indexes);
    }
    const earlier = indexes[sequence];
    if (earlier === undefined) {
      indexes[sequence] = index;
      if (sequence > (this.invoked.get(session) ?? 0))
        this.report(node, { session, sequence }, [index], 'took effect although no client submitted it');
    } else if (index < earlier) {
      // Assume that a crash undid the command at the higher index. If that assumption is wrong, the command will be
      // applied at that index again and the duplicate will be reported.
      indexes[sequence] = index;
      this.applied.dispute();
    } else if (index > earlier) {
      this.report(
        node,
        { session, sequence },
        [earlier, index],
        `took effect at index ${earlier} and again at index ${index}`,
      );
    }
  }

  /**
   * Forgets a command whose index now holds a different command. A crash undid the old command before any client saw
   * its effect.
   */
  private forget(command: number, index: number): void {
    const indexes = this.effects.get(Math.floor(command / SEQUENCES));
    const sequence = command % SEQUENCES;
    if (indexes?.[sequence] === index) indexes[sequence] = undefined;
  }

  private report(
    node: NodeId,
    command: { session: number; sequence: number },
    indexes: readonly number[],
    what: string,
  ): void {
    const { world } = this.context;
    reportViolation(
      this.context,
      [node],
      { text: `${commandName(command)} ${what}, on ${world.nameOf(node)}.`, commands: [command], indexes },
      world.now(),
      undefined,
      indexes.at(-1),
    );
  }
}

export const exactlyOnce: PropertyDefinition = {
  name: 'exactly-once',
  about: 'Every submitted command takes effect at most once, even if it is retried, and no other command takes effect.',
  source: 'Ongaro & Ousterhout 2014, section 8; thesis, section 6.3',
  subject: {
    callback: 'onApply',
    whyIdle: NO_REPORTS,
    count: (_shared, listener) => (listener as ExactlyOnce).examined,
  },
  whyUnfailable: 'no command of a client was applied',
  create: (context) => new ExactlyOnce(context),
};

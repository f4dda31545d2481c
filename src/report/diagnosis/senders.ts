import { DISK_WRITES } from '../../core/models/durable-writes.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { DescribedRow } from '../counterexample/counterexample.ts';
import { messageTypeOf, type Step, triggerOf } from './step.ts';

interface Passed {
  readonly step: Step;
  /** The total number of writes that the node had made by the end of the step. */
  readonly written: number;
  readonly wrote: boolean;
}

/**
 * Finds the step that sent each message. A message that was transmitted immediately is attributed to the step that
 * transmitted it. A message that waited for a disk sync is attributed to one of the steps whose writes the sync made
 * durable. The step that handled the receiver's request is preferred, and the fallback is the last step that wrote to
 * disk.
 */
export class Senders {
  private readonly byMessage = new Map<unknown, Step>();
  private readonly sends = new Map<unknown, TraceRow>();
  private readonly byStep = new Map<Step, DescribedRow[]>();
  private readonly awaited = new Map<Step, readonly Step[]>();
  private readonly passed = new Map<string, Passed[]>();
  private readonly written = new Map<string, number>();
  private readonly durable = new Map<string, number>();

  constructor(steps: readonly Step[]) {
    for (const step of steps) if (step.node !== null) this.follow(step, step.node);
  }

  /** Returns the step that sent the message of a `send`, `deliver` or `drop` row, or null if it is not in the trace. */
  of({ id }: TraceRow): Step | null {
    return this.byMessage.get(id) ?? null;
  }

  /** Returns the messages of a step. If several handlers waited for one sync, their messages belong to the sync's step. */
  sentBy(step: Step): readonly DescribedRow[] {
    return this.byStep.get(step) ?? [];
  }

  /** Returns the `send` row of a `deliver` row's message, or null if it is not in the trace. */
  sendOf({ id }: TraceRow): TraceRow | null {
    return this.sends.get(id) ?? null;
  }

  /**
   * Returns the steps that were waiting for a disk sync that has just completed. These are the steps whose messages
   * were held back until the sync. If there are none, the last step that wrote to disk is returned.
   */
  awaitedBy(step: Step): readonly Step[] {
    return this.awaited.get(step) ?? [];
  }

  /** Returns the steps whose writes a sync made durable, with the most recent first. */
  private covered(node: string, from: number, to: number): readonly Passed[] {
    const covered: Passed[] = [];
    const passed = this.passed.get(node) ?? [];
    for (let at = passed.length - 1; at >= 0 && passed[at]!.written > from; at -= 1) {
      if (passed[at]!.written <= to) covered.push(passed[at]!);
    }
    return covered;
  }

  private follow(step: Step, node: string): void {
    const trigger = triggerOf(step);
    const from = this.durable.get(node) ?? 0;
    let written = this.written.get(node) ?? 0;
    let candidates: readonly Passed[] = [];
    if (trigger.kind === 'durable') {
      const to = from + Number(trigger.writes);
      candidates = this.covered(node, from, to);
      this.durable.set(node, to);
    }
    if (trigger.kind === 'crash') written = from;
    const changes = step.rows.filter(({ row }) => DISK_WRITES.has(row.kind)).length;
    written += changes;
    const wrote = changes > 0;
    this.written.set(node, written);
    this.sendsOf(step, candidates);
    this.passed.getOrInsert(node, []).push({ step, written, wrote });
  }

  private sendsOf(step: Step, candidates: readonly Passed[]): void {
    const awaited = new Set<Step>();
    const handlers = candidates.filter(
      (each) => each.wrote || !['drop', 'durable'].includes(triggerOf(each.step).kind),
    );
    for (const described of step.rows) {
      const { row } = described;
      if (row.kind !== 'send' || row.id === undefined) continue;
      const sender = senderAmong(candidates, row);
      this.byMessage.set(row.id, sender ?? step);
      this.byStep.getOrInsert(handlers.length === 1 ? handlers[0]!.step : step, []).push(described);
      this.sends.set(row.id, row);
      if (sender !== null) awaited.add(sender);
    }
    const last = candidates.find(({ wrote }) => wrote);
    if (awaited.size === 0 && last !== undefined) awaited.add(last.step);
    if (awaited.size > 0) this.awaited.set(step, [...awaited]);
  }
}

function senderAmong(candidates: readonly Passed[], send: TraceRow): Step | null {
  const type = messageTypeOf(send) ?? '';
  const answers = candidates.find(({ step }) => {
    const asked = triggerOf(step);
    const question = asked.kind === 'deliver' && asked.from === send.to ? messageTypeOf(asked) : null;
    return question !== null && question !== type && type.startsWith(question);
  });
  return (answers ?? candidates.find(({ wrote }) => wrote))?.step ?? null;
}

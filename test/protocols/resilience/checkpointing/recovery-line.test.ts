import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Outline, recoveryLine } from '../../../../src/protocols/resilience/checkpointing/checkpoint.ts';

const PROCESSES = [0, 1, 2];

/** Simulates processes that send, receive, acknowledge and checkpoint in any order, and returns their checkpoints. */
function outlinesOf(events: readonly (readonly [what: number, one: number, other: number])[]): readonly Outline[][] {
  const zeros = () => PROCESSES.map(() => 0);
  const [sent, received, confirmed] = [0, 1, 2].map(() => PROCESSES.map(zeros)) as [number[][], number[][], number[][]];
  const outline = (process: number, number: number): Outline => ({
    number,
    sent: [...sent[process]!],
    received: [...received[process]!],
    confirmed: [...confirmed[process]!],
  });
  const taken = PROCESSES.map((process) => [outline(process, 0)]);
  for (const [what, one, other] of events) {
    if (what === 0) taken[one]!.push(outline(one, taken[one]!.length));
    else if (one === other) continue;
    else if (what === 1) sent[one]![other]! += 1;
    else if (what === 2) received[one]![other] = Math.min(received[one]![other]! + 1, sent[other]![one]!);
    else confirmed[one]![other] = received[other]![one]!;
  }
  return taken;
}

/** Returns true if the line has no orphan message and no acknowledgement of an undelivered message. */
function goTogether(line: readonly Outline[]): boolean {
  return line.every((one, from) =>
    line.every((other, to) => other.received[from]! <= one.sent[to]! && other.received[from]! >= one.confirmed[to]!),
  );
}

describe('the recovery line', () => {
  it('is the latest common checkpoint with coordinated checkpointing', () => {
    const have = (...numbers: number[]) => numbers.map((number) => ({ number, sent: [], received: [], confirmed: [] }));
    expect(recoveryLine([have(0, 4, 5), have(0, 4), have(0, 4, 5)], 'coordinated')).toEqual([4, 4, 4]);
    expect(recoveryLine([have(0), have(0, 1), have(0, 1)], 'coordinated')).toEqual([0, 0, 0]);
  });

  it('falls back to the start if every checkpoint has an orphan message', () => {
    const send = [1, 0, 1] as const;
    const back = [1, 1, 0] as const;
    const events = [
      send,
      [2, 1, 0],
      [0, 1, 0],
      back,
      [2, 0, 1],
      [0, 0, 0],
      send,
      [2, 1, 0],
      [0, 1, 0],
      back,
      [2, 0, 1],
    ] as const;
    const outlines = outlinesOf([...events, [0, 0, 0], [0, 1, 0]]);
    expect(recoveryLine(outlines, 'uncoordinated')).toEqual([2, 3, 0]);
    // Without the last checkpoint, the rollback cascades through all the others.
    expect(recoveryLine(outlinesOf([...events, [0, 0, 0]]), 'uncoordinated')).toEqual([0, 0, 0]);
  });

  it('is the latest consistent set of checkpoints', async () => {
    const process = fc.nat({ max: 2 });
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat({ max: 3 }), process, process), { maxLength: 40 }), (events) => {
        const outlines = outlinesOf(events);
        const lines = outlines[0]!.flatMap((a) => outlines[1]!.flatMap((b) => outlines[2]!.map((c) => [a, b, c])));
        const together = lines.filter(goTogether).map((line) => line.map(({ number }) => number));
        const latest = PROCESSES.map((each) => Math.max(...together.map((line) => line[each]!)));
        expect(recoveryLine(outlines, 'uncoordinated')).toEqual(latest);
      }),
      { seed: 1985, numRuns: 300 },
    );
  });
});

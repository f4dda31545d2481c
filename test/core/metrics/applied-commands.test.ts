import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../src/core/sim/message.ts';
import type { World } from '../../../src/core/sim/world.ts';
import { AppliedCommands } from '../../../src/core/workloads/applied-commands.ts';

const servers = [0, 1] as NodeId[];
const world = { servers, members: servers, isDown: () => false } as unknown as World;

/** Two replicas that applied these sequence numbers of session 1. */
function appliedBy(first: readonly number[], second: readonly number[]): AppliedCommands {
  const commands = new AppliedCommands(world);
  for (const [node, sequences] of [first, second].entries()) {
    sequences.forEach((sequence, index) => {
      commands.onApply(node as NodeId, { index: index + 1, session: 1, sequence, duplicate: false });
    });
  }
  return commands;
}

const asked = (sequences: readonly number[]) => sequences.map((sequence) => ({ process: 1, sequence }));

describe('lost commands', () => {
  const hundred = Array.from({ length: 100 }, (_, index) => index + 1);

  it('are zero if all were applied, in any response order', () => {
    const commands = appliedBy(hundred, hundred);
    expect(commands.lostAmong(asked(hundred))).toHaveLength(0);
    expect(commands.lostAmong(asked(hundred.toReversed()))).toHaveLength(0);
  });

  it('are those that no live replica holds', () => {
    const commands = appliedBy(hundred.slice(0, 50), hundred.slice(0, 60));
    expect(commands.lostAmong(asked(hundred))).toHaveLength(40);
    expect(appliedBy([], []).lostAmong(asked([1, 2]))).toHaveLength(2);
  });
});

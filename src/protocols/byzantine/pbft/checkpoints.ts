import type { Json } from '../../../core/models/model.ts';
import { hashOf } from '../../../core/sim/hash.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { Signed } from '../../../core/sim/signatures.ts';
import type { Tally } from '../../../core/sim/tally.ts';
import type { Checkpoint, Position } from './messages.ts';
import type { Replica } from './replica.ts';
import { tallyOf } from './tallies.ts';

/** Garbage collection (section 4.3): a checkpoint becomes stable when a quorum has signed the same state. */
export class Checkpoints {
  /** For each sequence number, the state digest that each replica signed. */
  readonly positions = new Map<number, Tally<Signed<Position>>>();
  /** This replica's states at checkpoints that are not yet stable. */
  readonly states = new Map<number, Json>();
  private readonly replica: Replica;
  private readonly host: Host;

  constructor(replica: Replica, host: Host) {
    this.replica = replica;
    this.host = host;
  }

  /** Saves the current state and signs its digest. */
  take(number: number): Signed<Position> {
    const state = this.replica.machine.snapshot();
    this.states.set(number, state);
    return this.host.sign({ number, digest: hashOf(JSON.stringify(state)) });
  }

  onCheckpoint(from: NodeId, { position }: Checkpoint): void {
    const { number } = position.content;
    if (number <= this.replica.checkpoint.value.number || this.replica.signerOf(position) !== from) return;
    tallyOf(this.positions, number).set(from, position);
    const state = this.states.get(number);
    if (state === undefined) return;
    const digest = hashOf(JSON.stringify(state));
    const proof = [...tallyOf(this.positions, number).values()].filter(({ content }) => content.digest === digest);
    if (proof.length >= this.replica.quorum) this.replica.stabilise({ number, digest, proof, state });
  }
}

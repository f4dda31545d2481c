import { bank } from '../../../../src/core/models/bank.ts';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type { Message, NodeId } from '../../../../src/core/sim/message.ts';
import type { CommitMessage, Execute } from '../../../../src/protocols/commit/shared/messages.ts';
import { commitOptions } from '../../../../src/protocols/commit/shared/options.ts';
import { ThreePhaseCoordinator } from '../../../../src/protocols/commit/three-phase-commit/coordinator.ts';
import { ThreePhaseParticipant } from '../../../../src/protocols/commit/three-phase-commit/participant.ts';
import { TwoPhaseCoordinator } from '../../../../src/protocols/commit/two-phase-commit/coordinator.ts';
import { twoPhaseOptions } from '../../../../src/protocols/commit/two-phase-commit/options.ts';
import { TwoPhaseParticipant } from '../../../../src/protocols/commit/two-phase-commit/participant.ts';
import { FakeHost } from '../../fake-host.ts';

export function id(node: number): NodeId {
  return node as NodeId;
}

/** The coordinator is node 0, the participants are nodes 1 to 3, and the client is node 9. */
export const COORDINATOR = id(0);
export const CLIENT = id(9);
export const participants = [1, 2, 3].map(id);
export const T = '0.1.1';

const OPTIONS = {
  model: bank,
  voteTimeout: 300_000,
  decisionTimeout: 300_000,
  lockTimeout: 100_000,
  voteYes: 1,
  presumed: 'abort',
  cooperative: true,
  initiator: 'coordinator',
  readOnly: false,
  onePhase: false,
};

const classes = {
  'two-phase coordinator': TwoPhaseCoordinator,
  'two-phase participant': TwoPhaseParticipant,
  'three-phase coordinator': ThreePhaseCoordinator,
  'three-phase participant': ThreePhaseParticipant,
} as const;

type Handler = (from: NodeId, message: Message) => void;

/** A single site that a test drives one event at a time. Its disk syncs immediately, unless `instant` is false. */
export class Site {
  readonly disk: NodeDisk;
  host!: FakeHost;
  private process!: object;
  private readonly kind: keyof typeof classes;
  private readonly coordinators: readonly NodeId[];
  private readonly self: number;
  private readonly options: object;
  private time = 0;

  constructor(
    kind: keyof typeof classes,
    { self = kind.endsWith('coordinator') ? 0 : 1, instant = true, coordinators = [COORDINATOR], ...options } = {},
  ) {
    this.disk = new NodeDisk(instant);
    this.coordinators = coordinators;
    this.kind = kind;
    this.self = self;
    this.options = { ...OPTIONS, ...options };
    this.restart();
  }

  /** Restarts the process with the same disk. */
  restart(): this {
    const roles = { coordinator: this.coordinators, participant: participants };
    const nodes = [...this.coordinators, ...participants];
    const declared = this.kind.startsWith('two-phase') ? twoPhaseOptions : commitOptions;
    this.host = new FakeHost({ id: id(this.self), nodes, roles, declared, options: this.options, disk: this.disk });
    this.host.time = this.time;
    const process = new classes[this.kind](this.host);
    this.process = process;
    process.onStart();
    return this;
  }

  /** Restarts the site with only the writes that its messages waited for. */
  losePower(): this {
    this.host.losePower();
    return this.restart();
  }

  receive(from: number, message: CommitMessage | Message): this {
    (this.process as Record<string, Handler>)[`on${message.type}`]!(id(from), message);
    return this;
  }

  /** Advances the clock to the timer's deadline and fires it. */
  expire(timer: string): this {
    this.time += this.host.timers.get(timer)!;
    this.host.time = this.time;
    this.host.timers.delete(timer);
    (this.process as Record<string, () => void>)[`on${timer}Timeout`]!();
    return this;
  }

  /** Returns the messages sent since the last call, with their receivers. */
  take(): [number, Message][] {
    return this.host.sent.splice(0).map(({ to, message }) => [to, message]);
  }

  /** Like `take`, but formats each message as its type and receiver, such as `Vote to 0`. */
  told(): string[] {
    return this.take().map(([to, message]) => {
      const { type, vote, outcome, state } = message as Message & Record<string, unknown>;
      return [type, vote ?? outcome ?? state, `to ${to}`].filter((word) => word !== undefined).join(' ');
    });
  }

  get records(): unknown[] {
    const log = this.disk.log<{ record: string }>('log');
    return log.slice(1, log.length).map(({ record }) => record);
  }

  get incarnation(): number {
    return this.disk.cell('incarnation', 0).value;
  }

  get marks(): unknown[] {
    return this.host.observed.flatMap((each) => (each.kind === 'mark' ? [(each as { name: string }).name] : []));
  }
}

/** An Execute message that makes participant 1 withdraw from account a. */
export function execute(
  change: number,
  { transaction = T, reads = [] as readonly string[], incarnation = 1 } = {},
): Execute {
  const changes: Readonly<Record<string, number>> = change === 0 ? {} : { a: change };
  return {
    type: 'Execute',
    transaction,
    incarnation,
    session: 0,
    sequence: 1,
    reads,
    changes,
    participants,
    initiates: false,
  };
}

export function prepare(incarnation = 1, transaction = T) {
  return { type: 'Prepare', transaction, incarnation, onePhase: false } as const;
}

export function decision(outcome: 'commit' | 'abort', transaction = T) {
  return { type: 'Decision', transaction, outcome } as const;
}

export const ask = { type: 'DecisionRequest', transaction: T } as const;

/** A client read that involves all participants. */
export const readAll = {
  type: 'Request',
  session: 0,
  sequence: 1,
  operation: { f: 'read', key: '', value: null },
} as const;

/** A client transfer that involves only participant 1. */
export function transferWithin(sequence: number) {
  const operation = { f: 'transfer', key: '', value: { from: 'a', to: 'd', amount: 1 } } as const;
  return { type: 'Request', session: 0, sequence, operation } as const;
}

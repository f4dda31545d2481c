/** A message of a probe, a client or a built-in protocol. Its `type` decides which fields it has. */
export interface Payload {
  readonly type: string;
  /** A random number that identifies the sending process. */
  readonly life?: number;
  readonly n: number;
  readonly odd: boolean;
  /** The Byzantine behaviours that have altered the message. */
  readonly lies?: readonly string[];
  readonly session: number;
  readonly sequence: number;
  readonly operation: { readonly value: unknown };
  readonly result: { readonly outcome: string; readonly value?: unknown };
}

interface MessageFields {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly message: Payload;
  readonly reason: string;
}

interface FaultFields {
  readonly phase: 'start' | 'end';
  readonly fault: number;
  /** The entry's path, such as `faults[0]`. */
  readonly entry: string;
  readonly verb: string;
  readonly nodes: readonly string[];
  readonly cut: readonly (readonly [from: string, to: string])[];
  readonly intercepted?: Pick<MessageFields, 'from' | 'to' | 'message'>;
}

interface ProbeFields {
  readonly life: number;
  /** The number of the latest message or write of the process. */
  readonly count: number;
  readonly localUs: number;
  readonly wallUs: number;
  readonly peer: string;
  readonly record: string;
  readonly records: readonly string[];
  readonly forced: boolean;
  readonly isUpgraded: boolean;
}

interface OperationFields {
  readonly process: number;
  readonly session: number;
  readonly sequence: number;
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
  readonly transaction: unknown;
  readonly outcome: string;
}

/** An event of a recorded trace. Its `kind` decides which fields it has. */
export interface TraceEvent extends MessageFields, FaultFields, ProbeFields, OperationFields {
  readonly timeUs: number;
  readonly kind: string;
  readonly node: string;
  readonly name: string;
  readonly role: string;
  readonly index: number;
}

export interface Moment {
  readonly timeUs: number;
  /** The position in the trace, which orders the events of one instant. */
  readonly place: number;
}

export interface Row extends Moment {
  readonly kind: string;
  readonly event: TraceEvent;
}

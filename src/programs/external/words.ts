import type { Model, Operation } from '../../core/models/model.ts';
import type { Message } from '../../core/sim/message.ts';
import type { Conventions } from './conventions.ts';

/** The body of a Maelstrom message. */
export interface Body {
  readonly type: string;
  readonly [field: string]: unknown;
}

/**
 * A message between programs. Its type is copied from its body, so that faults and reports can distinguish message
 * types.
 */
export interface Passed extends Message {
  readonly body: Body;
  /** The original sender, if a node forwards a request. */
  readonly src?: string;
}

/** The Maelstrom message format of an operation. */
interface OperationFormat {
  /** The request type, if it differs from the name of the operation. */
  readonly type?: string;
  /**
   * The request field that holds the operation's argument, or the fields that hold the parts of that argument. Omitted
   * if the operation has no argument.
   */
  readonly requestField?: string | readonly string[];
  /** The response field that holds the result. Omitted if the response is only an acknowledgment. */
  readonly responseField?: string;
}

const txn = { txn: { requestField: 'txn', responseField: 'txn' } };

/** Maelstrom's client messages (doc/workloads.md), by model and operation. */
const words: Readonly<Record<string, Readonly<Record<string, OperationFormat>>>> = {
  register: {
    read: { responseField: 'value' },
    write: { requestField: 'value' },
    cas: { requestField: ['from', 'to'] },
  },
  'list-append': txn,
  'rw-register': txn,
  broadcast: { read: { responseField: 'messages' }, broadcast: { requestField: 'message' } },
  set: { read: { responseField: 'value' }, add: { requestField: 'element' } },
  counter: { read: { responseField: 'value' }, increment: { type: 'add', requestField: 'delta' } },
  kafka: {
    send: { requestField: ['key', 'msg'], responseField: 'offset' },
    poll: { requestField: 'offsets', responseField: 'msgs' },
    commit_offsets: { requestField: 'offsets' },
    list_committed_offsets: { requestField: 'keys', responseField: 'offsets' },
  },
  'unique-ids': { generate: { responseField: 'id' } },
  echo: { echo: { requestField: 'echo', responseField: 'echo' } },
};

/** Encodes and decodes the client messages of one workload. */
export class Language {
  /** The names of the operations. */
  readonly operations: readonly string[];
  private readonly words: Readonly<Record<string, OperationFormat>>;
  /** Whether requests have a key. */
  readonly namesKeys: boolean;
  private readonly hasIntegerKeys: boolean;

  constructor(model: Model | null, keys: Conventions['keys'] = 'strings') {
    this.hasIntegerKeys = keys === 'integers';
    this.words = words[model?.name ?? ''] ?? {};
    this.operations = Object.keys(this.words);
    this.namesKeys = model?.perKey === true;
  }

  /** Whether transactions have string keys, although Maelstrom's manual lets programs assume integers. */
  get hasStringKeys(): boolean {
    return !this.hasIntegerKeys && this.operations.includes('txn');
  }

  requestFor(operation: Operation): Body {
    const { f } = operation;
    const key = this.hasIntegerKeys ? integerOf(operation.key) : operation.key;
    const value = this.hasIntegerKeys && f === 'txn' ? withKeys(operation.value, integerOf) : operation.value;
    const { type = f, requestField: asks } = this.words[f]!;
    const about = this.namesKeys ? { type, key } : { type };
    if (asks === undefined) return about;
    if (typeof asks === 'string') return { ...about, [asks]: value };
    const parts = asks.map((field, part) => [field, (value as readonly unknown[])[part]]);
    return { ...about, ...Object.fromEntries(parts) };
  }

  /** Decodes a request. Returns null if its type is unknown. */
  operationOf(request: Body): Operation | null {
    const f = this.operations.find((each) => (this.words[each]!.type ?? each) === request.type);
    if (f === undefined) return null;
    const { requestField: asks = [] } = this.words[f]!;
    const value = typeof asks === 'string' ? request[asks] : asks.map((field) => request[field]);
    return { f, key: this.namesKeys ? String(request['key']) : '', value: asks.length === 0 ? null : value };
  }

  /** The message type of the request for an operation. */
  typeOf(f: string): string {
    return this.words[f]!.type ?? f;
  }

  answerFor(f: string, value: unknown): Body {
    const { type = f, responseField: answers } = this.words[f]!;
    return { type: `${type}_ok`, ...(answers === undefined ? {} : { [answers]: value }) };
  }

  /** Returns the result in a response, or null if it is only an acknowledgment. */
  valueOf(f: string, answer: Body): unknown {
    const { responseField: answers } = this.words[f]!;
    const value = (answers === undefined ? null : answer[answers]) ?? null;
    return this.hasIntegerKeys && f === 'txn' ? withKeys(value, nameOf) : value;
  }
}

/** Workloads name their keys `x1`, `x2` and so on. */
function integerOf(key: unknown): number {
  return Number(String(key).slice(1));
}

/** A key of a different type is quoted, so that it does not match any key of the request. */
function nameOf(key: unknown): string {
  return Number.isInteger(key) ? `x${key}` : JSON.stringify(key);
}

/** Converts the keys of a transaction. Malformed parts are left for the checker to report. */
function withKeys(steps: unknown, convert: (key: unknown) => unknown): unknown {
  if (!Array.isArray(steps)) return steps;
  return steps.map((step) => (Array.isArray(step) && step.length > 1 ? step.with(1, convert(step[1])) : step));
}

import type { Fields } from '../../../core/histories/fields.ts';
import { isPair, namesOf } from '../../../core/histories/operation-events.ts';
import { eventTypes, isNemesis } from '../../../core/histories/parsed-event.ts';
import { stringifyExact } from '../../../core/models/exact-json.ts';
import type { Json, Model } from '../../../core/models/model.ts';
import type { OperationReporter } from '../../../core/sim/process/reported-operations.ts';
import { MalformedLine } from './lines.ts';

const EXAMPLE = '{"process":0,"type":"invoke","f":"write","key":"x","value":1}';

/** One of a program's processes, as the client history knows it. */
interface Session {
  readonly process: number;
  sequence: number;
  inFlight: { readonly f: string; readonly key: string; readonly write: number } | null;
}

/** Validates a program's history records, and adds them to the client history. */
export class Operations {
  private readonly reporter: OperationReporter | null;
  private readonly model: Model | null;
  private readonly names: ReadonlyMap<string, string> | null;
  /** By the name that the program uses. */
  private readonly sessions = new Map<string, Session>();

  constructor(reporter: OperationReporter | null, model: Model | null) {
    this.reporter = reporter;
    this.model = model;
    this.names = model && namesOf(model);
  }

  /**
   * @param write identifies the write that contained the record
   * @throws MalformedLine
   */
  add(record: Fields, write: number): void {
    const { process } = record;
    const type = typeof record.type === 'string' ? record.type.toLowerCase() : null;
    if (type === null || !eventTypes.includes(type))
      throw new MalformedLine(`expected 'type' to be invoke, ok, fail or info, as in ${EXAMPLE}`);
    if (process == null) throw new MalformedLine(`'process' is missing; expected a record such as ${EXAMPLE}`);
    if (type === 'info' && isNemesis(textOf(process)) && !this.sessions.has(textOf(process))) return;
    if (this.reporter === null)
      throw new MalformedLine("it reports an operation, but this node is not a client. Add its role to 'clients.from'");
    if (type === 'invoke') this.invoke(textOf(process), record, write);
    else this.complete(textOf(process), { ...record, type }, write);
  }

  private invoke(name: string, record: Fields, write: number): void {
    const { model } = this;
    const session = this.sessions.get(name) ?? {
      process: this.reporter!.newProcess(name),
      sequence: 0,
      inFlight: null,
    };
    if (session.inFlight !== null)
      throw new MalformedLine(
        `process ${name} still has a '${session.inFlight.f}' in flight. Complete it with ok, fail or info, and give each thread its own process`,
      );
    const f = this.operationName(record.f ?? (this.names?.has('txn') ? 'txn' : undefined));
    const key = textOf(record.key ?? '');
    const value = record.value ?? (model?.valuesNameClients ? session.process : null);
    if (record.key == null && model?.operations[f]?.readOnly && isPair(value) && value[1] === null)
      throw new MalformedLine(
        "its 'value' is a [key, value] pair, as in Jepsen's independent tests. In every record, put the key in 'key' and only the value in 'value'",
      );
    const problem = model?.problemWith?.({ f, key, value }) ?? null;
    if (problem !== null) throw new MalformedLine(problem);
    if (record.value === undefined && model?.operations[f]?.overwrites)
      throw new MalformedLine(`the invocation of '${f}' has no 'value'`);
    this.sessions.set(name, session);
    session.sequence += 1;
    session.inFlight = { f, key, write };
    this.reporter!.report({ kind: 'invoke', process: session.process, sequence: session.sequence, f, key, value });
  }

  private complete(name: string, record: Fields, write: number): void {
    const session = this.sessions.get(name);
    if (session?.inFlight == null)
      throw new MalformedLine(
        `process ${name} has no operation in flight. Write an invoke record before each operation`,
      );
    const { process, sequence, inFlight } = session;
    const { type, f, key, value = null, refused } = record;
    if (this.operationName(f ?? inFlight.f) !== inFlight.f || textOf(key ?? inFlight.key) !== inFlight.key)
      throw new MalformedLine(
        `its 'f' or 'key' differs from that of the '${inFlight.f}' that process ${name} has in flight`,
      );
    if (write === inFlight.write)
      throw new MalformedLine(
        'it was written together with its invoke record, so the times of the operation are unknown. Flush the file after every line',
      );
    if (type === 'ok' && record.value === undefined && this.model?.operations[inFlight.f]?.readOnly)
      throw new MalformedLine(
        `the ok record of '${inFlight.f}' has no 'value'. Put the result in 'value', or null if there is none`,
      );
    session.inFlight = null;
    // An operation with an unknown outcome may still take effect, so the next one belongs to a new process.
    if (type === 'info') this.sessions.delete(name);
    const { report } = this.reporter!;
    if (type === 'ok') report({ kind: 'ok', process, sequence, value });
    else if (type === 'info') report({ kind: 'info', process, sequence });
    else if (refused === true) report({ kind: 'fail', process, sequence, refused });
    // Any other failure, such as a refused connection, is no response and says nothing about the state.
    else report({ kind: 'info', process, sequence, rejected: true });
  }

  private operationName(f: Json | undefined): string {
    if (typeof f !== 'string' || f === '')
      throw new MalformedLine(`expected 'f' to name an operation, as in ${EXAMPLE}`);
    if (this.names === null) return f;
    const name = this.names.get(f) ?? this.names.get(f.toLowerCase());
    if (name !== undefined) return name;
    const known = Object.keys(this.model!.operations).join(', ');
    throw new MalformedLine(`the workload has no such operation; expected 'f' to be one of ${known}`);
  }
}

function textOf(value: Json): string {
  return typeof value === 'string' ? value : stringifyExact(value);
}

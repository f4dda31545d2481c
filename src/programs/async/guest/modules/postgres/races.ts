// Finds the single statements that could race in a real PostgreSQL. The evidence is the plans that the engine makes,
// because they include the queries inside functions and triggers.
import type { Engine } from './engine.ts';
import { fieldIn, query, type WireMessage } from './wire.ts';

/** A table in the range table of a plan, and the lock on it. The kind `c` is the row `excluded` of ON CONFLICT. */
const TABLE = /:relid (\d+) (?::inh \w+ )?:relkind [^c] :rellockmode (\d)/g;
/** A table and the privileges that the plan needs on it. An odd number includes the privilege to insert. */
const INSERTED_TABLE = /:relid (\d+) :inh \w+ :requiredPerms \d*[13579] /g;
const FUNCTION = /:funcid (\d+)/g;
const MERGE = ':commandType 5 ';
/** FOR KEY SHARE, with which the engine checks a foreign key. */
const KEY_CHECK = ':strength 1 ';
/** PostgreSQL's `FirstNormalObjectId`. Lower IDs belong to its catalogues. */
const FIRST_USER_ID = 16_384;
const [ACCESS_SHARE_LOCK, ROW_EXCLUSIVE_LOCK] = ['1', '3'];

/** What the plans of one transaction show. */
class Plans {
  readonly locks = new Set<string>();
  /** The user's functions that the statement calls directly. */
  readonly functions: string[] = [];
  /** A search locks only the rows that it finds, so another connection could insert the row that it missed. */
  insertsAfterSearch = false;
  /** The branches of a function that did not run have no plans, so they may hold any write. */
  searchesInFunction = false;

  add(plan: string, context: string): void {
    const all = (pattern: RegExp) => [...plan.matchAll(pattern)].filter(([, id]) => Number(id) >= FIRST_USER_ID);
    const idsIn = (pattern: RegExp) => all(pattern).map(([, id]) => id!);
    for (const [, , lock] of all(TABLE)) this.locks.add(lock!);
    const inserted = idsIn(INSERTED_TABLE);
    const searched = idsIn(TABLE);
    if (!plan.includes(MERGE))
      for (const id of inserted) if (searched.includes(id)) searched.splice(searched.indexOf(id), 1);
    this.insertsAfterSearch ||= inserted.some((id) => searched.includes(id));
    if (context === '') this.functions.push(...idsIn(FUNCTION));
    else if (context.includes(' function ') && !plan.includes(KEY_CHECK))
      this.searchesInFunction ||= searched.length > 0;
  }
}

export class RaceWatch {
  readonly #engine: Engine;
  /** While plans are logged, the SQL that restores the client's level of messages. */
  #restore: string | null = null;
  #plans = new Plans();
  #nextTransactionId: string | undefined;

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** Makes `hasWritten` ignore the writes so far. No transaction may be open. */
  forgetWrites(): void {
    [this.#nextTransactionId] = this.#engine.inspect(query('select pg_snapshot_xmax(pg_current_snapshot())'));
  }

  /** Whether anything was written since the last call. No transaction may be open. */
  hasWritten(): boolean {
    const before = this.#nextTransactionId;
    this.forgetWrites();
    return this.#nextTransactionId !== before;
  }

  /** Makes the engine send every plan as a notice. Cached plans are discarded, so that they are made again. */
  start(): void {
    const [level] = this.#engine.inspect(
      query(`select setting from pg_settings where name = 'client_min_messages' and source = 'session';
        discard plans; set debug_pretty_print = off; set client_min_messages = log; set debug_print_plan = on`),
    );
    this.#restore = level === undefined ? 'reset client_min_messages' : `set client_min_messages = ${level}`;
    this.#plans = new Plans();
  }

  /** Reads the plans among the responses, and returns the responses that are meant for the client. */
  withoutPlans(responses: readonly WireMessage[]): readonly WireMessage[] {
    if (this.#restore === null) return responses;
    const isLog = ({ type, body }: WireMessage) => type === 'N' && fieldIn(body, 'V') === 'LOG';
    for (const { body } of responses.filter(isLog))
      this.#plans.add(fieldIn(body, 'D').replace(/\s+/g, ' '), fieldIn(body, 'W'));
    return responses.filter((response) => !isLog(response));
  }

  /** Ends the watch, after the transaction has ended. Returns true if a concurrent write could have changed what it wrote. */
  stop(): boolean {
    if (this.#restore === null) return false;
    const [level] = this.#engine.inspect(
      query('reset debug_print_plan; reset debug_pretty_print; show client_min_messages'),
    );
    // The transaction itself may have chosen another level.
    if (level === 'log') this.#engine.inspect(query(this.#restore));
    this.#restore = null;
    const { locks, functions, insertsAfterSearch, searchesInFunction } = this.#plans;
    if (locks.has(ROW_EXCLUSIVE_LOCK)) return locks.has(ACCESS_SHARE_LOCK) || insertsAfterSearch || searchesInFunction;
    return searchesInFunction && !this.#areReadOnly(functions);
  }

  /** PostgreSQL lets only a volatile function write. Without a function, the statement is a DO or a CALL. */
  #areReadOnly(functions: readonly string[]): boolean {
    const sql = `select bool_and(provolatile <> 'v') from pg_proc where oid in (${functions})`;
    return functions.length > 0 && this.#engine.inspect(query(sql))[0] === 't';
  }
}

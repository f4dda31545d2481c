import type { AsyncNode } from '../../api.ts';
import { system } from '../support.ts';
import { checkInput, checkResponses, refuse } from './limits.ts';
import { frame, outcomesIn, query, readable, split, type WireMessage } from './wire.ts';

const LOG = 'postgres';

interface Input {
  readonly $input: string;
  readonly $ms: number;
  readonly $seed: number;
}

/**
 * The database of one node, with its single session. The engine is deterministic, so the log of its inputs on the
 * node's disk serves as its write-ahead log.
 */
export class Engine {
  /** Resolves when everything that has been executed is durable. */
  durable: Promise<void> = Promise.resolve();
  readonly #node: AsyncNode;
  readonly #database = system.port.project?.openDatabase() ?? system.unsupported('PostgreSQL in a page');

  constructor(node: AsyncNode, schema: string) {
    this.#node = node;
    const log = [...system.port.stored].filter(({ key }) => key === LOG);
    for (const { value } of log) this.#run(value as Input);
    if (log.length > 0) {
      this.rollBack();
      this.execute(query('DISCARD ALL'));
      if (this.inspect(query("select 1 from pg_class where relpersistence = 'u' limit 1")).length > 0)
        refuse('Recovering an unlogged table');
      return;
    }
    const [responses] = split(this.execute(query(schema)));
    checkResponses(responses);
    const error = outcomesIn(responses).find((outcome) => outcome.startsWith('ERROR'));
    if (error !== undefined) throw new Error(`The schema of postgres() failed with ${error}`);
  }

  execute(input: string): string {
    checkInput(split(input)[0]);
    const record = { $input: input, $ms: Date.now(), $seed: Math.floor(Math.random() * 2 ** 32) };
    this.durable = this.#node.disk.set(LOG, record);
    return this.#run(record);
  }

  /** Runs queries that change nothing and are therefore not logged. Returns the only column of each row. */
  inspect(input: string): readonly string[] {
    const [responses] = split(this.#database(input, Date.now(), 0));
    return responses.filter(({ type }) => type === 'D').map(({ body }) => readable(body.slice(6)));
  }

  /** Ends the open transaction, even if its client stopped in the middle of a statement. */
  rollBack(): void {
    // Two rollbacks are needed. After an error, the engine skips everything up to a Sync message, including the first
    // rollback. Without an error, the first rollback keeps the Sync message from committing the transaction.
    for (const input of [query('ROLLBACK'), frame('S'), query('ROLLBACK')]) this.execute(input);
  }

  #run({ $input, $ms, $seed }: Input): string {
    return this.#database($input, $ms, $seed);
  }
}

/** Whether the last response says that no transaction is open. */
export function isIdle(responses: readonly WireMessage[]): boolean {
  const last = responses.at(-1);
  return last?.type === 'Z' && last.body === 'I';
}

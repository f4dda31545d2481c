// A PostgreSQL server as a node. The engine has one session, which the connections use one transaction at a time.
import type { Labeller } from '../../../../../os/net/tcp.js';
import type { PostgresOptions } from '../../../postgres-options.js';
import type { AsyncNode } from '../../api.js';
import { Server } from '../net/server.js';
import { Socket } from '../net/socket.js';
import { system } from '../support.js';
import { Engine, isIdle } from './engine.js';
import {
  bindingIn,
  frame,
  int32At,
  outcomesIn,
  query,
  split,
  statementIn,
  type WireMessage,
  withStatementPrefix,
} from './wire.js';

const PROTOCOL_3 = 3 << 16;
const CANCEL_REQUEST = 80_877_102;
const SETTINGS = 'server_version client_encoding standard_conforming_strings integer_datetimes DateStyle TimeZone';
const SERIAL =
  'A statement had to wait for the transaction of another connection. The simulated PostgreSQL runs one transaction at ' +
  'a time, which hides the races that READ COMMITTED allows. To accept that, add `transactions: serial` to `protocol`';

/** One client's connection. */
class Client implements Labeller {
  readonly socket: Socket;
  readonly prefix: string;
  /** The SET statements that the session must execute before it serves this client. */
  readonly settings: string[] = [];
  /** The text of each prepared statement, by name. */
  readonly #statements = new Map<string, string>();
  /** The summary of the response that is about to be sent. */
  #summary: string | null = null;

  constructor(socket: Socket, prefix: string) {
    this.socket = socket;
    this.prefix = prefix;
    Socket.label(socket, this);
  }

  /** Returns the statements that the messages execute, with their parameters. */
  statementsIn(messages: readonly WireMessage[]): string {
    const texts = messages.flatMap((message) => {
      if (message.type === 'P') this.#statements.set(...statementIn(message));
      if (message.type === 'Q') return statementIn(message)[1];
      if (message.type !== 'B') return [];
      const [name, parameters] = bindingIn(message);
      return (this.#statements.get(name) ?? name).replace(/\$(\d+)/g, (text, number) => parameters[number - 1] ?? text);
    });
    return texts.join('; ').trim();
  }

  respond(output: string, summary: string | null): void {
    this.#summary = summary;
    if (this.socket.writable) this.socket.write(output, 'latin1');
  }

  received(): void {}

  label(): ReturnType<Labeller['label']> {
    const summary = this.#summary;
    this.#summary = null;
    return summary === null ? null : { type: 'SqlResult', summary };
  }
}

/** A client's messages up to the next Query, Sync or Flush. Null stands for the end of the connection. */
interface Batch {
  readonly client: Client;
  readonly messages: readonly WireMessage[] | null;
}

/** Schedules the clients' messages on the engine. */
class Session {
  readonly #node: AsyncNode;
  readonly #engine: Engine;
  readonly #greeting: string;
  readonly #waiting: Batch[] = [];
  /** The client whose transaction is open. */
  #owner: Client | null = null;
  #isInBlock = false;
  #hasChanges = false;
  #isSyncing = false;
  #settings = '';
  #clients = 0;

  constructor(node: AsyncNode, schema: string) {
    this.#node = node;
    this.#engine = new Engine(node, schema);
    const names = SETTINGS.split(' ');
    const [rows] = split(this.#engine.execute(query(names.map((name) => `show ${name}`).join(';'))));
    const values = rows.filter(({ type }) => type === 'D').map(({ body }) => body.slice(6));
    const statuses = names.map((name, at) => frame('S', `${name}\0${values[at]}\0`));
    this.#greeting = [frame('R', '\0\0\0\0'), ...statuses, frame('K', '\0\0\0\x01\0\0\0\0'), frame('Z', 'I')].join('');
  }

  /** Every user, password and database name is accepted. */
  accept(socket: Socket): void {
    const client = new Client(socket, `${++this.#clients}:`);
    let [input, hasStarted] = ['', false];
    const batch: WireMessage[] = [];
    socket.on('error', () => {}).on('close', () => this.#submit({ client, messages: null }));
    socket.on('data', (data: Buffer) => {
      input += data.toString('latin1');
      while (!hasStarted && input.length >= Math.max(8, int32At(input, 0))) {
        const code = int32At(input, 4);
        input = input.slice(Math.max(8, int32At(input, 0)));
        hasStarted = code >> 16 === PROTOCOL_3 >> 16;
        // A cancel request only closes the connection, because statements take no time. Any other request that precedes
        // the startup message asks for encryption, which `N` declines.
        if (code === CANCEL_REQUEST) socket.end();
        else client.respond(hasStarted ? this.#greeting : 'N', null);
      }
      const [messages, rest] = hasStarted ? split(input) : [[], input];
      input = rest;
      for (const message of messages) {
        if (message.type === 'X') socket.end();
        else if (batch.push(message) && 'QSH'.includes(message.type))
          this.#submit({ client, messages: batch.splice(0) });
      }
    });
  }

  #submit(batch: Batch): void {
    this.#waiting.push(batch);
    void this.#drain();
  }

  async #drain(): Promise<void> {
    while (!this.#isSyncing) {
      const at = this.#waiting.findIndex(({ client }) => this.#owner === null || client === this.#owner);
      const isHidingRace =
        this.#isInBlock && this.#waiting.some(({ client, messages }) => client !== this.#owner && messages);
      if (isHidingRace && !system.port.acceptsSerialTransactions) system.giveUp(SERIAL);
      if (at < 0) return;
      const [{ client, messages }] = this.#waiting.splice(at, 1) as [Batch];
      if (messages !== null) await this.#execute(client, messages);
      else if (client === this.#owner) {
        this.#engine.rollBack();
        console.log('the connection has closed → ROLLBACK');
        [this.#owner, this.#isInBlock, this.#hasChanges] = [null, false, false];
      }
    }
  }

  async #execute(client: Client, messages: readonly WireMessage[]): Promise<void> {
    const sql = client.statementsIn(messages);
    refuseSessionState(sql);
    if (this.#owner === null) this.#applySettings(client);
    const output = this.#engine.execute(
      messages.map((message) => withStatementPrefix(message, client.prefix)).join(''),
    );
    const [responses] = split(output);
    const outcomes = outcomesIn(responses);
    if (outcomes.includes('SET') || outcomes.includes('RESET')) client.settings.push(...sessionSettingsIn(sql));
    this.#settings = client.settings.join(';');
    const summary = sql === '' ? null : `${sql.replace(/\s+/g, ' ')} → ${outcomes.join(', ')}`;
    if (summary !== null) console.log(summary);
    this.#hasChanges ||= outcomes.some((tag) => /^(INSERT|UPDATE|DELETE|MERGE) (0 )?[1-9]/.test(tag));
    this.#owner = isIdle(responses) ? null : client;
    if (responses.at(-1)?.type === 'Z') this.#isInBlock = this.#owner !== null;
    if (this.#owner === null) await this.#commit(!/^(ROLLBACK|ERROR)/.test(outcomes.at(-1) ?? ''));
    client.respond(output, summary && outcomes.join(', '));
  }

  /** No client may see the results of a transaction before they are durable. */
  async #commit(hasSucceeded: boolean): Promise<void> {
    this.#isSyncing = true;
    await this.#engine.durable;
    this.#isSyncing = false;
    if (this.#hasChanges && hasSucceeded) this.#node.mark('committed');
    this.#hasChanges = false;
  }

  #applySettings({ settings }: Client): void {
    if (settings.join(';') !== this.#settings) this.#engine.execute(query(['RESET ALL', ...settings].join(';')));
  }
}

function sessionSettingsIn(sql: string): readonly string[] {
  return sql
    .split(';')
    .filter((statement) => /^\s*(reset|set(?!\s+(local|transaction|constraints)\b))\s/i.test(statement));
}

/** These features belong to a session, so all connections would share them. */
function refuseSessionState(sql: string): void {
  const statement = /(?:^|;)\s*(listen|prepare|discard|copy|create\s+temp(?:orary)?|create\s+extension)\s/i;
  const [, feature] = statement.exec(sql) ?? /\b(pg_(?:try_)?advisory_lock\w*|pg_sleep\w*)\s*\(/i.exec(sql) ?? [];
  if (feature !== undefined) system.unsupported(`PostgreSQL's ${feature}`);
}

export function postgres({ schema = '', port = 5432 }: PostgresOptions = {}): (node: AsyncNode) => void {
  return (node) => {
    refuseSessionState(schema);
    const session = new Session(node, schema);
    new Server((socket: Socket) => session.accept(socket)).listen(port);
  };
}

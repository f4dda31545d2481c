// A PostgreSQL server as a node. The engine has one session, which the connections use one transaction at a time.

import { ROLLBACK_ON_CLOSE } from '../../../../../core/base/text/log-lines.ts';
import type { Labeller } from '../../../../os/net/tcp-interfaces.ts';
import type { PostgresOptions } from '../../../postgres-options.ts';
import type { AsyncNode } from '../../api.ts';
import { Server } from '../net/server.ts';
import { Socket } from '../net/socket.ts';
import { system } from '../support.ts';
import { Engine, isIdle } from './engine.ts';
import { checkHandover, checkResponses, guardedFunctionIn, NATIVE_POSTGRES, refuse, settingsOf } from './limits.ts';
import { RaceWatch } from './races.ts';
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
} from './wire.ts';

const PROTOCOL_3 = 3 << 16;
const CANCEL_REQUEST = 80_877_102;
const SETTINGS = 'server_version client_encoding standard_conforming_strings integer_datetimes DateStyle TimeZone';
const SERIAL =
  'A statement ran at the same time as a transaction of another connection. The simulated PostgreSQL runs one ' +
  'transaction at a time, which hides the races that READ COMMITTED allows. To accept that, add `transactions: serial` ' +
  `to \`protocol\`. ${NATIVE_POSTGRES}`;
const SLOW_COMMIT =
  'A query waited while the commit of another connection reached the disk, and could then see its changes. A real ' +
  'PostgreSQL answers at once, without those changes. To accept that, add `transactions: serial` ' +
  `to \`protocol\`. ${NATIVE_POSTGRES}`;
const STALL =
  'the run failed after postgres() had made a statement wait for the whole transaction of another connection, which a ' +
  `real PostgreSQL may not do. ${NATIVE_POSTGRES}`;
/** A shorter wait for another transaction is within the usual delays of a database, so a program must tolerate it. */
const USUAL_WAIT_MS = 100;
/** The start-up parameters that cannot change a result, because statements take no time and drivers ask for defaults. */
const HARMLESS =
  /^(user|database|(fallback_)?application_name|client_encoding|datestyle|extra_float_digits|(statement|lock)_timeout)$/i;
const WRITE = /^(INSERT|UPDATE|DELETE|MERGE) /;

/** One client's connection. */
class Client implements Labeller {
  readonly socket: Socket;
  readonly prefix: string;
  /** The SQL that restores this client's settings, or null if it has the defaults. */
  settings: string | null = null;
  /** The words with a dot in this client's SET statements, which may name custom parameters. */
  readonly parameters = new Set<string>();
  hasSetInTransaction = false;
  idleLimitMs = Number.POSITIVE_INFINITY;
  idleSinceMs = Date.now();
  /** The last Parse message for the unnamed statement. */
  unnamed: WireMessage | null = null;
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
      if (message.type === 'P') {
        const [name, sql] = statementIn(message);
        this.#statements.set(name, sql);
      }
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
  readonly arrivedMs: number;
  /** Set if another connection committed a change while this batch waited. */
  overlapsWrite?: boolean;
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
  #settings: string | null = null;
  #clients = 0;
  readonly #defaults: string;
  /** The names under which the database may be opened. If none is known, the first connection decides. */
  #databases: readonly string[];
  /** Null if the scenario accepts hidden races. */
  readonly #races: RaceWatch | null;
  /** The client that used the session last. */
  #previous: Client | null = null;
  /** A function that has read or changed the state of the session, which no other connection may then use. */
  #boundBy: string | null = null;
  #hasStalled = false;

  constructor(node: AsyncNode, schema: string, databases: readonly string[]) {
    this.#databases = databases;
    this.#node = node;
    this.#engine = new Engine(node, schema);
    this.#defaults = settingsOf(this.#engine, []).restore;
    this.#races = system.port.acceptsSerialTransactions ? null : new RaceWatch(this.#engine);
    system.distortion = () => (this.#hasStalled || this.#waiting.some((each) => this.#isStalled(each)) ? STALL : null);
    const names = SETTINGS.split(' ');
    const [rows] = split(this.#engine.execute(query(names.map((name) => `show ${name}`).join(';'))));
    const values = rows.filter(({ type }) => type === 'D').map(({ body }) => body.slice(6));
    const statuses = names.map((name, at) => frame('S', `${name}\0${values[at]}\0`));
    this.#greeting = [frame('R', '\0\0\0\0'), ...statuses, frame('K', '\0\0\0\x01\0\0\0\0'), frame('Z', 'I')].join('');
  }

  /** Every user and password is accepted. */
  accept(socket: Socket): void {
    const client = new Client(socket, `${++this.#clients}:`);
    if (this.#owner === null && !this.#isSyncing) this.#races?.forgetWrites();
    let [input, hasStarted] = ['', false];
    const batch: WireMessage[] = [];
    socket.on('error', () => {}).on('close', () => this.#submit(client, null));
    socket.on('data', (data: Buffer) => {
      input += data.toString('latin1');
      while (!hasStarted && input.length >= Math.max(8, int32At(input, 0))) {
        const code = int32At(input, 4);
        hasStarted = code >> 16 === PROTOCOL_3 >> 16;
        if (hasStarted) this.#checkStartup(client, input.slice(8, int32At(input, 0)));
        input = input.slice(Math.max(8, int32At(input, 0)));
        // A cancel request only closes the connection, because statements take no time. Any other request that precedes
        // the startup message asks for encryption, which `N` declines.
        if (code === CANCEL_REQUEST) socket.end();
        else client.respond(hasStarted ? this.#greeting : 'N', null);
      }
      const [messages, rest] = hasStarted ? split(input) : [[], input];
      input = rest;
      for (const message of messages) {
        if (message.type === 'X') socket.end();
        else if (batch.push(message) && 'QSH'.includes(message.type)) this.#submit(client, batch.splice(0));
      }
    });
  }

  #checkStartup(client: Client, body: string): void {
    const given = new Map([...body.matchAll(/([^\0]+)\0([^\0]*)\0/g)].map(([, name, value]) => [name!, value!]));
    for (const [name, value] of given) {
      if (name === 'idle_in_transaction_session_timeout' && Number(value) >= 0)
        client.idleLimitMs = Number(value) || client.idleLimitMs;
      else if (value !== '' && !HARMLESS.test(name) && !(/^timezone$/i.test(name) && value === 'UTC'))
        refuse(`The connection parameter '${name}'`);
    }
    const database = given.get('database') ?? given.get('user') ?? '';
    const [first] = this.#databases;
    if (first !== undefined && !this.#databases.includes(database))
      system.giveUp(
        `A client asked for the database '${database}', but postgres() simulates only one database, which is '${first}'. ` +
          `To rename it, set the option \`database\`. ${NATIVE_POSTGRES}`,
      );
    this.#databases = [database];
  }

  #isStalled({ client, messages, arrivedMs }: Batch): boolean {
    const isBlocked = messages !== null && this.#owner !== null && this.#owner !== client;
    return isBlocked && Date.now() - arrivedMs > USUAL_WAIT_MS;
  }

  #submit(client: Client, messages: Batch['messages']): void {
    this.#waiting.push({ client, messages, arrivedMs: Date.now() });
    void this.#drain();
  }

  async #drain(): Promise<void> {
    while (!this.#isSyncing) {
      const at = this.#waiting.findIndex(({ client }) => this.#owner === null || client === this.#owner);
      const isHidingRace =
        this.#isInBlock && this.#waiting.some(({ client, messages }) => client !== this.#owner && messages);
      if (isHidingRace && !system.port.acceptsSerialTransactions) system.giveUp(SERIAL);
      if (at < 0) return;
      this.#hasStalled ||= this.#waiting.some((each) => this.#isStalled(each));
      const [batch] = this.#waiting.splice(at, 1) as [Batch];
      const { client, messages } = batch;
      if (messages !== null) await this.#execute(batch, messages);
      else if (client === this.#owner) {
        this.#engine.rollBack();
        this.#races?.stop();
        this.#races?.forgetWrites();
        console.log(ROLLBACK_ON_CLOSE);
        [this.#owner, this.#isInBlock, this.#hasChanges] = [null, false, false];
      }
    }
  }

  async #execute({ client, arrivedMs, overlapsWrite = false }: Batch, messages: readonly WireMessage[]): Promise<void> {
    const sql = client.statementsIn(messages);
    if (this.#owner === client && Date.now() - client.idleSinceMs >= client.idleLimitMs)
      refuse('Ending an idle transaction after its timeout');
    const wasInTransaction = this.#owner !== null;
    this.#handOverTo(client);
    const isWatched = overlapsWrite && !wasInTransaction;
    if (isWatched) this.#races?.start();
    const responses = this.#send(client, messages);
    const output = responses.map(({ type, body }) => frame(type, body)).join('');
    const outcomes = outcomesIn(responses);
    // A write may wait for a commit in a real PostgreSQL too, and the race watch examines it.
    const hasWaitedLong = isWatched && Date.now() - arrivedMs > USUAL_WAIT_MS;
    if (hasWaitedLong && !outcomes.some((tag) => WRITE.test(tag))) system.giveUp(SLOW_COMMIT);
    if (outcomes.includes('SET') || outcomes.includes('RESET')) {
      client.hasSetInTransaction = true;
      for (const name of sql.match(/\b[a-z_]\w*(\.[a-z_]\w*)+/gi) ?? []) client.parameters.add(name);
    }
    if (isIdle(responses)) {
      // The statements of one message could also interleave with those of another, and deadlock.
      const hasSeveral = outcomes.length > 1 && messages[0]!.type === 'Q' && outcomes.some((tag) => WRITE.test(tag));
      const mayRace = this.#races !== null && (this.#races.stop() || hasSeveral);
      if (isWatched && mayRace) system.giveUp(SERIAL);
      if (client.hasSetInTransaction) this.#readSettings(client);
    }
    client.idleSinceMs = Date.now();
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
    // The tag of a command does not show the writes of a function that it calls. One connection cannot race.
    if (this.#clients > 1 && this.#races?.hasWritten() && hasSucceeded)
      for (const batch of this.#waiting) batch.overlapsWrite ||= batch.client !== this.#previous;
    if (this.#hasChanges && hasSucceeded) this.#node.mark('committed');
    this.#hasChanges = false;
  }

  /** Executes a client's messages, and returns the responses that are meant for the client. */
  #send(client: Client, messages: readonly WireMessage[]): readonly WireMessage[] {
    // The unnamed statement lasts until the client replaces it, but any other use of the session has dropped it.
    const first = messages.find((each) =>
      each.type === 'P' ? each.body[0] === '\0' : each.type === 'B' && bindingIn(each)[0] === '',
    );
    const lost = first?.type === 'B' && client.unnamed !== null && this.#owner === null ? [client.unnamed] : [];
    client.unnamed = messages.findLast(({ type, body }) => type === 'P' && body[0] === '\0') ?? client.unnamed;
    const input = [...lost, ...messages].map((message) => withStatementPrefix(message, client.prefix));
    const [responses] = split(this.#engine.execute(input.join('')));
    for (const name of checkResponses(responses)) {
      // A lock that the other transaction held would have been refused at once.
      if (!name.includes('_xact_')) this.#boundBy = name;
      else if (this.#hasStalled) refuse(`PostgreSQL's ${name} during another transaction`);
    }
    if (this.#boundBy !== null && this.#clients > 1) refuse(`PostgreSQL's ${this.#boundBy} with several connections`);
    if (lost.length > 0 && responses[0]?.type === '1') responses.shift();
    const own = responses.filter((response) => guardedFunctionIn(response) === null);
    return this.#races?.withoutPlans(own) ?? own;
  }

  #handOverTo(client: Client): void {
    if (this.#previous !== null && this.#previous !== client) checkHandover(this.#engine);
    this.#previous = client;
    if (client.settings === this.#settings) return;
    this.#engine.execute(query(`RESET ALL;${client.settings ?? this.#defaults}`));
    this.#settings = client.settings;
  }

  #readSettings(client: Client): void {
    const { restore, idleMs } = settingsOf(this.#engine, client.parameters);
    client.settings = restore === this.#defaults ? null : restore;
    client.idleLimitMs = Math.min(client.idleLimitMs, idleMs);
    client.hasSetInTransaction = false;
    this.#settings = client.settings;
  }
}

/** The databases that the environment names, in connection URLs or as libpq's `PGDATABASE`. */
function databasesIn({ PGDATABASE: named, ...others }: NodeJS.ProcessEnv): readonly string[] {
  const inUrls = Object.values(others).map(
    (value) => /^postgres(?:ql)?:\/\/[^/]*\/([\w-]+)(\?|$)/.exec(value ?? '')?.[1],
  );
  return [named, ...inUrls].filter((name) => name !== undefined);
}

export function postgres({ schema = '', port = 5432, database }: PostgresOptions = {}): (node: AsyncNode) => void {
  return (node) => {
    const session = new Session(node, schema, database === undefined ? databasesIn(process.env) : [database]);
    new Server((socket: Socket) => session.accept(socket)).listen(port);
  };
}

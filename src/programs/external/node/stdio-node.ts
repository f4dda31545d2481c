import { randomInt } from 'node:crypto';
import { createInterface } from 'node:readline';
import type { Reply, Request } from '../../../core/models/client.ts';
import type { Model } from '../../../core/models/model.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import { NodeDisk } from '../../../core/sim/disk/node-disk.ts';
import type { Message, NodeId } from '../../../core/sim/message.ts';
import type { Handler, Host, Process } from '../../../core/sim/node.ts';
import type { Program } from '../../../core/sim/node-plan.ts';
import { Signatures, type Signed } from '../../../core/sim/signatures.ts';
import { type Body, Language } from '../words.ts';

/** A client request that one node forwards to another, because Maelstrom clients do not follow redirects. */
interface Passed extends Body {
  readonly client: string;
  readonly request: Body;
  readonly hops: number;
}

/** Client IDs are higher than all server IDs. Client IDs identify sessions, so they must be the same on every node. */
const FIRST_CLIENT = 1000;

/** The largest range that `randomInt` supports. */
const DRAWS = 2 ** 48 - 1;

const NO_SUCH_KEY = { type: 'error', code: 20, text: 'no such key' };
const HAS_CHANGED = { type: 'error', code: 22, text: 'the key has a different value' };
const NO_LEADER = { type: 'error', code: 11, text: 'no leader is known' };

/** Runs a node of a built-in protocol as a Maelstrom program, in real time, over standard input and output. */
export class StdioNode implements Host {
  id = 0 as NodeId;
  nodes: readonly NodeId[] = [];
  initialMembers: readonly NodeId[] = [];
  /** Maelstrom never restarts a node, so the disk can be in memory. */
  readonly disk = new NodeDisk(true);
  readonly options: unknown;
  private readonly node: Program;
  private readonly language: Language;
  private readonly lacks: readonly string[];
  private process: Process | null = null;
  private names: readonly string[] = [];
  private readonly timers = new Map<string, NodeJS.Timeout>();
  private readonly signatures = new Signatures('maelstrom');
  /** The pending requests, by session and sequence number. */
  private readonly asked = new Map<string, Passed>();

  constructor(protocol: ProtocolDefinition, options: { readonly model: Model }) {
    this.node = protocol.node as Program;
    this.language = new Language(options.model);
    this.lacks = protocol.unsupportedOperations ?? [];
    this.options = options;
  }

  /** Handles input line by line, and resolves when the input ends. */
  async run(): Promise<void> {
    for await (const line of createInterface({ input: process.stdin })) {
      if (line.trim() !== '') this.hear(JSON.parse(line));
    }
    // Pending timers would keep the process alive.
    for (const timer of this.timers.values()) clearTimeout(timer);
  }

  private hear({ src, body }: { readonly src: string; readonly body: Body }): void {
    if (body.type === 'init') this.begin(src, body);
    else if (body.type === 'passed') this.ask(body as Passed);
    else if (body['message'] !== undefined) this.handle(`on${body.type}`, this.idOf(src), body['message']);
    else this.ask({ type: 'passed', client: src, request: body, hops: 0 });
  }

  private begin(src: string, { node_id, node_ids, msg_id }: Body): void {
    this.names = node_ids as readonly string[];
    this.id = this.names.indexOf(node_id as string) as NodeId;
    this.nodes = this.names.map((_, index) => index as NodeId);
    this.initialMembers = this.nodes;
    this.print(src, { type: 'init_ok', in_reply_to: msg_id });
    const node = new this.node(this);
    this.process = node;
    node.onStart();
  }

  private handle(method: string, ...given: readonly unknown[]): void {
    const handler = (this.process as unknown as Record<string, Handler | undefined>)[method];
    handler?.call(this.process, ...given);
  }

  private ask(passed: Passed): void {
    const { client, request } = passed;
    const msg_id = Number(request['msg_id'] ?? 0);
    const session = this.idOf(client);
    const operation = this.language.operationOf(request);
    if (operation === null || this.lacks.includes(operation.f)) {
      const text = `this node does not support the request '${request.type}'`;
      this.print(client, { type: 'error', code: 10, text, in_reply_to: msg_id });
      return;
    }
    this.asked.set(`${session} ${msg_id}`, passed);
    this.handle('onRequest', session, { type: 'Request', session, sequence: msg_id, operation } satisfies Request);
  }

  private answer({ session, sequence, result }: Reply): void {
    const name = `${session} ${sequence}`;
    const passed = this.asked.get(name);
    if (passed === undefined || result.outcome === 'unknown') return;
    this.asked.delete(name);
    const { client, request, hops } = passed;
    const reply = (body: Body) => this.print(client, { ...body, in_reply_to: sequence });
    if (result.outcome === 'fail') reply(HAS_CHANGED);
    else if (result.outcome === 'redirect') {
      if (result.hint === null || hops > this.names.length) reply(NO_LEADER);
      else this.print(this.nameOf(result.hint as NodeId), { ...passed, hops: hops + 1 });
    } else if (request.type === 'read' && result.value === null) reply(NO_SUCH_KEY);
    else reply(this.language.answerFor(this.language.operationOf(request)!.f, result.value));
  }

  private idOf(name: string): NodeId {
    const server = this.names.indexOf(name);
    return (server < 0 ? FIRST_CLIENT + Number(name.replace(/\D/g, '')) : server) as NodeId;
  }

  private nameOf(node: NodeId): string {
    return this.names[node] ?? `c${node - FIRST_CLIENT}`;
  }

  private print(dest: string, body: object): void {
    process.stdout.write(`${JSON.stringify({ src: this.names[this.id], dest, body })}\n`);
  }

  // --- The Host interface ---

  nodesOf(): readonly NodeId[] {
    return this.nodes;
  }

  now(): number {
    return Math.round(performance.now() * 1000);
  }

  wallClock(): number {
    return Date.now() * 1000;
  }

  random(): number {
    return randomInt(DRAWS) / DRAWS;
  }

  send(to: NodeId, message: Message): void {
    if (message.type === 'Reply') this.answer(message as Reply);
    else this.print(this.nameOf(to), { type: message.type, message });
  }

  sendUnforced(to: NodeId, message: Message): void {
    this.send(to, message);
  }

  setTimer(name: string, delayUs: number, about?: string | number): void {
    this.cancelTimer(name, about);
    const timer = setTimeout(() => this.handle(`on${name}Timeout`, about), delayUs / 1000);
    this.timers.set(`${name} ${about}`, timer);
  }

  cancelTimer(name: string, about?: string | number): void {
    clearTimeout(this.timers.get(`${name} ${about}`));
  }

  work(name: string, durationUs: number, argument: unknown): boolean {
    setTimeout(() => this.handle(`on${name}Timeout`, argument), durationUs / 1000);
    return true;
  }

  openWork(): number {
    return 0;
  }

  sign<Content>(content: Content) {
    return this.signatures.sign(this.id, content);
  }

  signedBy(signed: Signed<unknown>): NodeId | null {
    return this.signatures.signerOf(signed);
  }

  observe(): void {}

  mark(): void {}

  becomes(role: string, epoch: number): void {
    process.stderr.write(`${this.names[this.id]} is ${role} in epoch ${epoch}\n`);
  }
}

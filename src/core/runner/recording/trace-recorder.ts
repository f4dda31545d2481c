import type { Episode } from '../../faults/episode.ts';
import type { FaultWatcher } from '../../faults/injector.ts';
import { faultNamed, processOf } from '../../faults/traits.ts';
import type { WireDecoder } from '../../plugin/wire-decoder.ts';
import { FILES } from '../../sim/disk/file-record.ts';
import type { DropReason, FaultEffect, LateResponse, Listener } from '../../sim/listening/listener.ts';
import type { Observation } from '../../sim/listening/observation.ts';
import type { Message, Microseconds, NodeId } from '../../sim/message.ts';
import type { Interception } from '../../sim/network/message-types.ts';
import type { World } from '../../sim/world.ts';
import type { Intercepted, TraceRow } from '../run-result.ts';
import { MessageNumbers } from './message-numbers.ts';
import { NodeNames } from './node-names.ts';
import { maskedRows } from './program-text.ts';
import { withoutSplitSecrets } from './split-secrets.ts';
import { MAX_NARRATED_ROWS, MAX_TRACE_ROWS, type TraceWindow, WindowStart } from './trace-window.ts';

/** The observation fields that hold a node ID. */
const NODE_FIELDS = ['suspect', 'trusted', 'candidate', 'members', 'disconnected'];

/**
 * The fields of a trace row that may hold large protocol data. Node IDs in these fields are converted to names only
 * when the trace is read.
 */
const LARGE = ['message', 'entry', 'value'] as const;

/**
 * The fields that every trace row has. If an observation has a field with one of these names, that field is moved under
 * `observed`.
 */
const OWN_FIELDS: ReadonlySet<string> = new Set(['timeUs', 'kind', 'node', 'observed']);

/**
 * The kinds of trace rows that are never discarded. Such rows are rare, and a counterexample may depend on one that was
 * recorded much earlier.
 */
const ALWAYS_KEPT: ReadonlySet<string> = new Set([
  ...['fault', 'settle', 'role', 'configuration'],
  ...['crash', 'restart', 'pause', 'resume', 'corruption', 'disk-failure'],
]);

/**
 * What keeps a message or a written value from changing after it is recorded: the run freezes it, or all code that has
 * it comes with splitbrain.
 */
type Protection = 'none' | 'strict' | 'built-in';

type Row = { -readonly [K in keyof TraceRow]: TraceRow[K] };

/**
 * A lazily built trace row for an observation. Copying objects of many different shapes is slow, so the copy is
 * deferred until the trace is read.
 */
class Reported implements TraceRow {
  readonly [field: string]: unknown;
  readonly timeUs: Microseconds;
  readonly kind: string;
  readonly node: string;
  readonly observation: Observation;

  constructor(timeUs: Microseconds, node: string, observation: Observation) {
    this.timeUs = timeUs;
    this.kind = observation.kind;
    this.node = node;
    this.observation = observation;
  }
}

/** Records every event of a run, with node names instead of IDs. */
export class TraceRecorder implements Listener, FaultWatcher {
  private readonly world: World;
  private readonly names: NodeNames;
  private kept: Row[] = [];
  private readonly window: TraceWindow | null;
  private readonly start: WindowStart | null;
  /** When the trace reaches this number of rows, old rows are discarded. */
  private fullAt: number;
  /** Whether any trace rows have been discarded. */
  private isCut = false;
  /** The number of trace rows whose node IDs have been converted to names. */
  private named = 0;
  /** The named rows, with their secrets masked. */
  private shown: readonly TraceRow[] = this.kept;
  /** Message IDs by receiver. */
  private readonly numbers = new Map<NodeId, MessageNumbers>();
  private readonly protection: Protection;
  private readonly isTimerOverdue: (() => boolean) | undefined;
  private sent = 0;
  private readonly decoder: WireDecoder | undefined;
  /** The original of the altered message that a Byzantine node is about to send. */
  private altered: Message | null = null;
  private readonly bodyOf: ((message: Message) => object | undefined) | undefined;

  /**
   * @param window null to keep every row
   * @param bodyOf the result of the protocol's `clientBodies`
   * @param isTimerOverdue whether a step has skipped the deadline of the timer that is expiring
   */
  constructor(
    world: World,
    nodeFields: readonly string[],
    window: TraceWindow | null = null,
    protection: Protection = 'none',
    bodyOf?: (message: Message) => object | undefined,
    decoder?: WireDecoder,
    isTimerOverdue?: () => boolean,
  ) {
    this.isTimerOverdue = isTimerOverdue;
    this.bodyOf = bodyOf;
    this.decoder = decoder;
    this.protection = protection;
    this.window = window;
    // A decoder must follow each connection from its first segment.
    this.start = window === null || decoder !== undefined ? null : new WindowStart(window);
    this.fullAt = window === null ? Number.POSITIVE_INFINITY : MAX_TRACE_ROWS;
    this.world = world;
    this.names = new NodeNames(world, [...NODE_FIELDS, ...nodeFields]);
  }

  get length(): number {
    return this.kept.length;
  }

  get rows(): readonly TraceRow[] {
    if (this.named > 0 && this.named === this.kept.length) return this.shown;
    if (this.isCut) this.forget(this.window!);
    for (; this.named < this.kept.length; this.named += 1) {
      const kept = this.kept[this.named]!;
      const row = kept instanceof Reported ? this.toRow(kept) : kept;
      for (const field of LARGE) {
        const value = row[field];
        if (typeof value !== 'object') continue;
        if (this.protection === 'built-in' || Object.isFrozen(value)) row[field] = this.names.within(value);
      }
      this.kept[this.named] = row;
    }
    this.shown = maskedRows(this.decoder === undefined ? this.kept : withoutSplitSecrets(this.kept));
    return this.shown;
  }

  /** See `RunRecord`. */
  get missingFromUs(): Microseconds | null {
    return this.start?.missingFromUs ?? null;
  }

  /** Whether a discardable row would only be discarded again. Call this once for each such row. */
  private skipsRow(): boolean {
    if (this.window === null) return false;
    const nowUs = this.world.now();
    if (nowUs > this.window.untilUs) return this.isCut;
    if (!this.start?.skips(nowUs)) return false;
    this.isCut = true;
    return true;
  }

  private keepRow(row: Row): void {
    this.kept.push(row);
    if (this.kept.length >= this.fullAt) this.forget(this.window!);
  }

  private forget({ untilUs }: TraceWindow): void {
    this.isCut = true;
    const { kept } = this;
    const passing = kept.filter(({ kind, timeUs }) => !ALWAYS_KEPT.has(kind) && timeUs <= untilUs);
    const first = passing[Math.max(0, passing.length - MAX_NARRATED_ROWS)];
    const from = first === undefined ? kept.length : kept.indexOf(first);
    this.kept = kept.filter(({ kind, timeUs }, index) => ALWAYS_KEPT.has(kind) || (index >= from && timeUs <= untilUs));
    this.fullAt = this.kept.length + MAX_NARRATED_ROWS;
    const oldest = this.kept.find(({ kind }) => kind === 'send')?.['id'] ?? this.sent;
    for (const numbers of this.numbers.values()) numbers.forgetBefore(oldest as number);
    this.named = 0;
    this.names.forget();
  }

  /** Copies data now if it may change. Other data is converted only when the trace is read. */
  private keep(value: unknown): unknown {
    return this.protection !== 'none' || Object.isFrozen(value) ? value : this.names.within(value);
  }

  onObservation(node: NodeId, observation: Observation): void {
    if (!ALWAYS_KEPT.has(observation.kind) && this.skipsRow()) return;
    const row = new Reported(this.world.now(), this.world.nameOf(node), observation);
    this.keepRow(mayChange(observation) ? this.toRow(row) : row);
    if (observation.kind === 'crash' && observation.interruptedSync !== undefined)
      this.markUnreached(row.node, observation.interruptedSync);
  }

  /** Marks the file operations that follow an interrupted sync. Their rows remain, because `durable` rows count them. */
  private markUnreached(node: string, interruptedSync: number): void {
    for (let position = this.kept.length - 1; position >= 0; position -= 1) {
      const row = this.kept[position]!;
      if (row.node !== node || row.kind !== 'append' || row['name'] !== FILES) continue;
      if (Number(row['index']) <= interruptedSync) return;
      row['unreached'] = true;
    }
  }

  private toRow({ timeUs, kind, node, observation }: Reported): Row {
    const row: Row = { timeUs, kind, node };
    const fields = observation as unknown as Record<string, unknown>;
    const observed: Record<string, unknown> = {};
    for (const field of Object.keys(fields)) {
      if (field === 'kind' || field === 'lacksEpoch') continue;
      const isTaken = OWN_FIELDS.has(field);
      (isTaken ? observed : row)[field] = this.names.of(field, fields[field]);
      if (isTaken) row['observed'] = observed;
    }
    if (kind === 'role' && fields['lacksEpoch']) row['epoch'] = 0;
    return row;
  }

  onSend(from: NodeId, to: NodeId, message: Message): void {
    this.sent += 1;
    const { altered } = this;
    this.altered = null;
    if (this.skipsRow()) return;
    let known = this.numbers.get(to);
    if (known === undefined) {
      known = new MessageNumbers();
      this.numbers.set(to, known);
    }
    known.add(message, this.sent);
    const row = this.messageRow('send', from, from, to, message, this.sent);
    this.keepRow(altered === null ? row : { ...row, original: this.names.within(altered) });
  }

  onFaultEffect(_effect: FaultEffect, original?: Message): void {
    // If another fault effect occurs before the altered message is sent, a crash has discarded that message.
    this.altered = original ?? null;
  }

  onDeliver(from: NodeId, to: NodeId, message: Message): void {
    if (this.skipsRow()) return;
    this.keepRow(this.messageRow('deliver', to, from, to, message, this.numbers.get(to)?.of(message)));
  }

  onDrop(from: NodeId, to: NodeId, message: Message, reason: DropReason): void {
    if (this.skipsRow()) return;
    const id = this.numbers.get(to)?.of(message);
    this.keepRow({ ...this.messageRow('drop', to, from, to, message, id), reason });
  }

  onTimeout(node: NodeId, timer: string): void {
    if (this.skipsRow()) return;
    const row = { timeUs: this.world.now(), kind: 'timeout', node: this.world.nameOf(node), timer };
    this.keepRow(this.isTimerOverdue?.() ? { ...row, overdue: true } : row);
  }

  onCell(node: NodeId, name: string, written: unknown): void {
    if (this.skipsRow()) return;
    const value = this.names.of(name, written);
    this.keepRow({ timeUs: this.world.now(), kind: 'cell', node: this.world.nameOf(node), name, value });
  }

  onAppend(node: NodeId, name: string, index: number, written: unknown): void {
    if (this.skipsRow()) return;
    const entry = this.keep(written);
    this.keepRow({ timeUs: this.world.now(), kind: 'append', node: this.world.nameOf(node), name, index, entry });
  }

  onTruncate(node: NodeId, name: string, length: number): void {
    if (this.skipsRow()) return;
    this.keepRow({ timeUs: this.world.now(), kind: 'truncate', node: this.world.nameOf(node), name, length });
  }

  onCompact(node: NodeId, name: string, firstKept: number): void {
    if (this.skipsRow()) return;
    this.keepRow({ timeUs: this.world.now(), kind: 'compact', node: this.world.nameOf(node), name, firstKept });
  }

  onMap(node: NodeId, name: string, key: string | number, written: unknown): void {
    if (this.skipsRow()) return;
    this.keepRow({
      timeUs: this.world.now(),
      kind: 'map',
      node: this.world.nameOf(node),
      name,
      key: String(key),
      value: this.keep(written),
    });
  }

  onDurable(node: NodeId, writes: number): void {
    if (this.skipsRow()) return;
    this.keepRow({ timeUs: this.world.now(), kind: 'durable', node: this.world.nameOf(node), writes });
  }

  onLate(client: NodeId, response: LateResponse): void {
    if (this.skipsRow()) return;
    const value = this.keep(response.value);
    this.keepRow({ timeUs: this.world.now(), kind: 'late', node: this.world.nameOf(client), ...response, value });
  }

  onStderr(node: NodeId, text: string): void {
    if (this.skipsRow()) return;
    const name = this.world.nameOf(node);
    this.keepRow({ timeUs: this.world.now(), kind: 'console:output', node: name, text, stream: 'stderr' });
  }

  beforeFaultStart(episode: Episode): void {
    this.addFault('start', episode);
  }

  faultEnded(episode: Episode): void {
    this.addFault('end', episode);
  }

  messageIntercepted({ id, entry }: Episode, from: NodeId, to: NodeId, message: Message, fate: Interception): void {
    if (entry.subject.kind !== 'message') return;
    const { action } = entry.subject;
    const intercepted: Intercepted = {
      from: this.world.nameOf(from),
      to: this.world.nameOf(to),
      message: this.names.within(message) as Message,
      action,
      delayUs: action === 'delay' ? fate.extraDelay : 0,
    };
    for (const phase of ['start', 'end']) {
      const row = this.kept.findLast((row) => row.kind === 'fault' && row['fault'] === id && row['phase'] === phase);
      if (row !== undefined) row['intercepted'] = intercepted;
    }
  }

  settleStarts(): void {
    this.keepRow({ timeUs: this.world.now(), kind: 'settle', node: null });
  }

  private addFault(phase: 'start' | 'end', { id, entry, nodes, cut }: Episode): void {
    const names = nodes.map((node) => this.world.nameOf(node));
    const fault = faultNamed(entry.verb);
    const needsModifiers = fault?.altersDisks === true || fault?.mayDisrupt === true || processOf(entry) !== undefined;
    const pairs = cut.map(([from, to]) => [this.world.nameOf(from), this.world.nameOf(to)]);
    this.keepRow({
      timeUs: this.world.now(),
      kind: 'fault',
      node: null,
      phase,
      fault: id,
      entry: entry.path,
      verb: entry.verb,
      nodes: names,
      cut: pairs,
      ...(needsModifiers && phase === 'start' && { modifiers: entry.modifiers }),
    });
  }

  private messageRow(
    kind: string,
    node: NodeId,
    from: NodeId,
    to: NodeId,
    message: Message,
    id: number | undefined,
  ): TraceRow {
    const body = this.bodyOf?.(message);
    const decoded = this.decoder?.follow(kind, from, to, message);
    const row: Row = {
      timeUs: this.world.now(),
      kind,
      node: this.world.nameOf(node),
      id,
      from: this.world.nameOf(from),
      to: this.world.nameOf(to),
      message: this.keep(body === undefined ? message : { ...message, body }),
    };
    if (decoded !== undefined) row['decoded'] = decoded;
    return row;
  }
}

/** Whether a field holds data that its node may modify later. */
function mayChange(observation: Observation): boolean {
  for (const field in observation) {
    const value: unknown = observation[field as keyof Observation];
    if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) return true;
  }
  return false;
}

import { instant } from '../../base/text/quantities.ts';
import { isUpdate } from '../../models/model.ts';
import type { DropReason } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Message, Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { Late, LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import { notChecked } from './not-checked.ts';
import { leaderNames } from './one-leader.ts';
import type { LivenessContext, LivenessProperty } from './property.ts';
import { KINDS, type Request, type Wait, Waits } from './waits.ts';

/**
 * Checks that each request that is in flight during a window gets a response within the limit. The limit counts from the
 * start of the window or from the request, whichever is later, so the check may finish after the window ends.
 */
export class Progress implements LivenessMonitor {
  private readonly context: LivenessContext;
  private readonly world: World;
  /** The request of each process that has one in flight. */
  private readonly inFlight = new Map<number, Request>();
  /** The time of the latest response in each slot. */
  private readonly answeredUs: (Microseconds | undefined)[] = [];
  private readonly windows = new Map<number, Waits>();
  /** Programs may report a leader, but most of them report no role at all. */
  private hasRoles = false;
  private hasEpochs = true;
  private hasEnded = false;

  constructor(context: LivenessContext) {
    this.context = context;
    this.world = context.remaining;
  }

  onRole(_node: NodeId, { lacksEpoch }: Observations['role']): void {
    if (lacksEpoch) this.hasEpochs = false;
    this.hasRoles = true;
  }

  onInvoke(client: NodeId, { process, f, key, value }: Observations['invoke']): void {
    const { model, mayStop } = this.context;
    const isRead = model != null && !isUpdate(model, { f, value });
    const kind = mayStop?.({ client, f, key }) ? 'waived' : isRead ? 'read' : 'update';
    const request: Request = { client, kind, slot: client * KINDS.length + KINDS.indexOf(kind), f, key };
    this.inFlight.set(process, request);
    for (const waits of this.windows.values()) waits.noteRequest(request, this.world.now());
  }

  onOk(_client: NodeId, { process }: Observations['ok']): void {
    this.finish(process, true);
  }

  onFail(_client: NodeId, { process, refused }: Observations['fail']): void {
    this.finish(process, refused);
  }

  onInfo(_client: NodeId, { process }: Observations['info']): void {
    this.finish(process, false);
  }

  private finish(process: number, hasResponse: boolean): void {
    const request = this.inFlight.get(process);
    if (request === undefined) return;
    this.inFlight.delete(process);
    const nowUs = this.world.now();
    for (const waits of this.windows.values()) {
      if (hasResponse) waits.noteResponse(request, nowUs, this.answeredUs[request.slot]);
      else waits.noteGivingUp(request, nowUs);
    }
    if (hasResponse) this.answeredUs[request.slot] = nowUs;
  }

  onDrop(from: NodeId, to: NodeId, _message: Message, reason: DropReason): void {
    if (reason !== 'loss' && reason !== 'corrupt') return;
    const client = [from, to].find((node) => this.world.clients.includes(node));
    if (client !== undefined) this.noteLoss(client);
  }

  /** @internal The client waits for one timeout by bad luck. */
  noteLoss(client: NodeId): void {
    for (const waits of this.windows.values()) waits.noteLoss(client, this.world.now());
  }

  onEnd(): void {
    this.hasEnded = true;
  }

  begin(window: Window): void {
    const { clientTimeoutUs: timeoutUs = 0, hasWrittenLimit = false } = this.context;
    this.windows.set(window.id, new Waits(window, this.inFlight.values(), { timeoutUs, hasWrittenLimit }));
  }

  end({ id, toUs }: Window): WindowOutcome {
    const waits = this.windows.get(id)!;
    const open = this.owed(waits.open.values());
    const leftUs = (wait: Wait) => waits.limitUs - waits.waitedUs(wait, toUs);
    const late = [...this.owed(waits.overrun), ...open.filter((wait) => leftUs(wait) <= 0)];
    if (late.length > 0) return this.late(waits, late);
    // A wait that may stop cannot be late, but the report says if it would have been.
    const waived = waits.open.values().filter((wait) => wait.request.kind === 'waived' && leftUs(wait) > 0);
    const pending = [...open, ...waived];
    if (pending.length > 0) {
      // Only its next request shows how the wait of a client that has given up ends.
      const nextUs = (wait: Wait) => (wait.inFlight > 0 ? leftUs(wait) : Math.max(leftUs(wait), waits.limitUs));
      return { kind: 'pending', untilUs: toUs + Math.min(...pending.map(nextUs)) };
    }
    this.windows.delete(id);
    const [doubtful] = this.owed(waits.doubtful);
    if (doubtful !== undefined) return this.gaveUp(doubtful);
    const exemption = this.exemptionIn(waits, toUs);
    return waits.slowestUs === null
      ? { kind: 'idle', ...exemption }
      : { kind: 'met', tookUs: waits.slowestUs, ...exemption };
  }

  cutShort({ id }: Window): boolean {
    const waits = this.windows.get(id)!;
    waits.cutShort(this.world.now(), this.hasEnded && this.context.clientsAskAgain === true);
    return waits.closesUs <= this.world.now() && this.owed(waits.open.values()).length === 0;
  }

  /** @internal The waits that are still open in a missed window, and the longest one that has ended. */
  waitsIn(id: number): { readonly waiting: readonly Wait[]; readonly slowestUs: Microseconds } {
    const { open, slowestUs } = this.windows.get(id)!;
    return { waiting: this.owed(open.values()), slowestUs: slowestUs ?? 0 };
  }

  /** @internal Names the clients that a window still waits for, as if their time had run out. */
  describeWaiting({ id }: Window): Late {
    const waits = this.windows.get(id)!;
    return this.late(waits, this.owed(waits.open.values()));
  }

  /** A client that is permanently cut off needs no response. */
  private owed(waits: Iterable<Wait>): readonly Wait[] {
    const { clients } = this.world;
    return [...waits].filter(({ request }) => request.kind !== 'waived' && clients.includes(request.client));
  }

  private late({ servedBeforeCut }: Waits, late: readonly Wait[]): Late {
    const requests = late.map(({ request }) => request);
    const nodes = [...new Set(requests.map(({ client }) => client))];
    const answers = late.flatMap((wait) => this.responseBefore(wait) ?? []);
    const ends = late.flatMap(({ lateResponse }) => lateResponse?.atUs ?? []);
    const until = ends.length === 0 ? '' : `, until one arrived at ${instant(Math.min(...ends))}`;
    const since = answers.length === 0 ? 'the start' : instant(Math.max(...answers));
    const clients = nodes.map((node) => this.describe(requests.find(({ client }) => client === node)!));
    const message = `no response since ${since} for ${clients.join(', ')}${until}${this.describeLeaders()}.`;
    if (!nodes.every((node) => servedBeforeCut?.has(node))) return { kind: 'late', nodes, message };
    const doubt = "A later fault may be to blame. To see which one is, leave more time before it than 'within'";
    return { kind: 'late', nodes, message, doubt };
  }

  private responseBefore({ request, lateResponse }: Wait): Microseconds | undefined {
    return lateResponse === undefined ? this.answeredUs[request.slot] : lateResponse.previousUs;
  }

  private gaveUp({ request, gaveUpUs }: Wait): Late {
    const message = `${this.describe(request)} gave up at ${instant(gaveUpUs)}, and did not ask again in time.`;
    const doubt = "To see whether the servers had recovered, keep the clients asking, as with 'clients.retry.attempts'";
    return { kind: 'late', nodes: [request.client], message, doubt };
  }

  /** Names the first wait that would have missed the limit without `mayStop`. */
  private exemptionIn(waits: Waits, nowUs: Microseconds): { readonly exemption?: string } {
    const overdue = waits.open.values().filter((wait) => waits.waitedUs(wait, nowUs) >= waits.limitUs);
    const waived = [...waits.overrun, ...overdue].find(({ request }) => request.kind === 'waived');
    if (waived === undefined) return {};
    const why = `'expect.mayStop' waives the deadline that it missed at ${instant(waived.sinceUs + waits.limitUs)}`;
    return { exemption: notChecked(progress.name, why, this.world.nameOf(waived.request.client)) };
  }

  private describe({ client, f, key }: Request): string {
    return `${this.world.nameOf(client)} (${key === '' ? f : `${f} of ${key}`})`;
  }

  private describeLeaders(): string {
    const { leaderRole = null } = this.context;
    if (leaderRole === null) return '';
    const holders = this.world.servers.filter(
      (node) => this.world.isUp(node) && this.world.roleOf(node) === leaderRole,
    );
    if (holders.length === 0) return this.hasRoles ? `; no node is ${leaderRole}` : '';
    return `; ${leaderRole}: ${leaderNames(this.world, holders, this.hasEpochs).join(', ')}`;
  }
}

/** This monitor checks the deadline. The extra time checks that every operation works again. */
export const progress: LivenessProperty = {
  name: 'progress',
  about: 'every waiting client gets a response in time, and every operation works again after the faults',
  source: 'Ongaro & Ousterhout 2014, section 5.6',
  needsClients: true,
  waitsFor: ({ leaderRole = null }) => leaderRole,
  create: (context) => new Progress(context),
};

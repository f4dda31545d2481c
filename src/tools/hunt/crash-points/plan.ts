import type { Document } from '../../../core/scenario/index.ts';
import type { Shard } from '../../../operations/jobs/seeds/seeds.ts';
import type { CrashPointKind } from '../generate/result.ts';
import { FileNames } from './file-names.ts';
import type { Origin } from './origins.ts';
import { entryFor, type LastRestart, lastRestartOf, POINT_FAULTS, type PointEffect } from './point-faults.ts';
import { type CrashPoint, DISCARDING } from './points.ts';
import type { Recording } from './survey-job.ts';

interface Source {
  readonly origin: Origin;
  /** Whether the first fault comes before the programs are first ready. */
  readonly isCreation: boolean;
}

/** One fault at one point. */
export interface Attempt extends Source {
  readonly point: CrashPoint;
  /** The fault at the point. If the point is part of a recovery, the fault that led to the recovery comes first. */
  readonly faults: readonly Document[];
  /** The type of the fault at the point, or its error. */
  readonly name: string;
  readonly effect: PointEffect;
  readonly lastRestart: LastRestart;
}

interface Waiting {
  readonly attempt: Attempt;
  /** Compared element by element; lower values come first. */
  readonly order: readonly number[];
}

export interface PlanSettings {
  /** The types of fault that may be injected. */
  readonly verbs: readonly string[];
  readonly shard: Shard | null;
  /** Gives every point long runs, and a recovery all its kinds of point. */
  readonly isExhaustive: boolean;
  roleOf(node: string): string | null;
}

/** Calls that give up data come first. */
const CALLS: readonly CrashPoint['call'][] = [...DISCARDING, 'sync', 'write', 'create', 'link', 'mkdir', 'fail'];

/** Orders the attempts so that every kind of point gets each fault before any kind gets one twice. */
export class CrashPlan {
  /** The number of attempts, including those that have been taken. It grows when a recovery shows new operations. */
  size = 0;
  /** The number of attempts that failures have made needless. */
  dropped = 0;
  private readonly settings: PlanSettings;
  private readonly names = new FileNames();
  private readonly counts = new Map<string, number>();
  private readonly points = new Map<
    CrashPoint,
    { readonly kind: string; readonly attempts: number; complete: number }
  >();
  /** The kinds that occur without a restart, once there is data. */
  private readonly usualKinds = new Set<string>();
  /** The next attempt is the last. */
  private waiting: Waiting[] = [];

  constructor(main: Recording, creation: Recording | null, settings: PlanSettings) {
    this.settings = settings;
    const { index, of } = settings.shard ?? { index: 1, of: 1 };
    const earlyLast = main.points.toSorted((a, b) => Number(a.isEarly) - Number(b.isEarly));
    const origins = { main: this.originOf(main, null), creation: creation && this.originOf(creation, null) };
    for (const [position, point] of [...earlyLast, ...(creation?.points ?? [])].entries()) {
      const isCreation = position >= earlyLast.length;
      if (!point.isEarly && !isCreation) this.usualKinds.add(this.kindOf(point, false));
      // Each shard counts all points, so that a point gets the same faults however the hunt is divided.
      const attempts = this.attemptsAt(point, [], {
        origin: isCreation ? origins.creation! : origins.main,
        isCreation,
      });
      if (position % of === index - 1) this.add(point, this.kindOf(point, false), attempts);
    }
    this.sort();
  }

  take(isReady: (attempt: Attempt) => boolean = () => true): Attempt | null {
    const index = this.waiting.findLastIndex(({ attempt }) => isReady(attempt));
    return index < 0 ? null : this.waiting.splice(index, 1)[0]!.attempt;
  }

  /** Puts complete attempts back, ahead of all others. */
  reopen(attempts: readonly Attempt[]): void {
    for (const [position, attempt] of attempts.entries()) {
      this.points.get(attempt.point)!.complete -= 1;
      this.waiting.push({ attempt, order: [-1, position] });
    }
    this.sort();
  }

  /** The attempts that have not been taken. The next one is the last. */
  get remaining(): readonly Attempt[] {
    return this.waiting.map(({ attempt }) => attempt);
  }

  /** Records that an attempt has passed or failed, and plans the operations of its recovery that are worth trying. */
  complete({ point, faults, origin, isCreation }: Attempt, recovery: Recording | null): void {
    this.points.get(point)!.complete += 1;
    if (recovery === null) return;
    const points = recovery.points.filter((each) => this.isNewAfter(point, each, this.kindOf(each, true)));
    const firstFault = { origin: origin.number, node: point.node, index: point.index };
    const source = { origin: this.originOf({ ...recovery, points }, firstFault), isCreation };
    for (const each of points) this.add(each, this.kindOf(each, true), this.attemptsAt(each, faults, source));
    if (points.length > 0) this.sort();
  }

  /** Drops the attempts that would probably repeat a failure: those with its type of fault at its kind of point. */
  dropRepeatsOf(failed: Attempt): void {
    const kindOf = ({ point }: Attempt) => this.points.get(point)!.kind;
    const { length } = this.waiting;
    // The further restart may have caused the failure, and hidden what the fault does alone.
    const isShorter = ({ lastRestart }: Attempt) => lastRestart === 'none' && failed.lastRestart !== 'none';
    this.waiting = this.waiting.filter(
      ({ attempt }) => attempt.name !== failed.name || kindOf(attempt) !== kindOf(failed) || isShorter(attempt),
    );
    this.dropped += length - this.waiting.length;
    this.size -= length - this.waiting.length;
  }

  /** A point counts as tried once all its attempts are complete. */
  get coverage(): Readonly<Record<string, CrashPointKind>> {
    const kinds = new Map<string, Record<keyof CrashPointKind, number>>();
    for (const { kind, attempts, complete } of this.points.values()) {
      const totals = kinds.getOrInsertComputed(kind, () => ({
        points: 0,
        tried: 0,
        partlyTried: 0,
        attempts: 0,
        done: 0,
      }));
      totals.points += 1;
      totals.attempts += attempts;
      totals.done += complete;
      if (complete === attempts) totals.tried += 1;
      else if (complete > 0) totals.partlyTried += 1;
    }
    return Object.fromEntries(kinds);
  }

  private originOf({ document, points }: Recording, firstFault: Origin['firstFault']): Origin {
    const untilUs = points.reduce((latest, { timeUs }) => Math.max(latest, timeUs), 0);
    return { number: this.count('origins'), document, firstFault, untilUs };
  }

  private isNewAfter(interrupted: CrashPoint, point: CrashPoint, kind: string): boolean {
    const isUsual = this.usualKinds.has(this.kindOf(point, false));
    if (isUsual && point.isServing && !this.settings.isExhaustive) return false;
    // Whether a recovery may discard a file depends on what the first fault has left unfinished.
    const isRepair = DISCARDING.includes(point.call) && !isUsual;
    const key = isRepair ? `${kind}, following ${this.kindOf(interrupted, false)}` : kind;
    const isFirst = this.count(key) === 0;
    const isFirstWithData = !interrupted.isEarly && this.count(`${key}, with data`) === 0;
    return isFirst || isFirstWithData;
  }

  private add(point: CrashPoint, kind: string, attempts: readonly Waiting[]): void {
    if (attempts.length === 0) return;
    this.points.set(point, { kind, attempts: attempts.length, complete: 0 });
    this.waiting.push(...attempts);
    this.size += attempts.length;
  }

  private attemptsAt(point: CrashPoint, earlier: readonly Document[], source: Source): readonly Waiting[] {
    const kind = this.kindOf(point, earlier.length > 0);
    return POINT_FAULTS.flatMap((fault, index) => {
      if (!this.settings.verbs.includes(fault.verb) || !fault.appliesTo(point)) return [];
      const { name, rank } = fault;
      const repeats = this.count(`fault ${index} at ${kind}`);
      // Among new kinds, prefer a new call or file to new neighbours.
      const similar = repeats === 0 ? this.count(`fault ${index} at ${this.operationOf(point)}`) : 0;
      const novelty = repeats > 0 ? 'none' : similar > 0 ? 'kind' : 'operation';
      const lastRestart = lastRestartOf(fault, novelty, this.settings.isExhaustive);
      if (lastRestart === null) return [];
      const number = this.count('attempts') + 1;
      const faults = [...earlier, entryFor(fault, point, number)];
      const attempt = { ...source, point, faults, name, effect: fault.effect(number), lastRestart };
      return { attempt, order: [repeats, similar + rank, CALLS.indexOf(point.call), number] };
    });
  }

  private operationOf({ node, call, file, isStore }: CrashPoint): string {
    const role = this.settings.roleOf(node);
    return `${isStore ? 'store' : call} ${this.names.patternOf(file)}${role === null ? '' : ` on ${role}`}`;
  }

  private kindOf(point: CrashPoint, isRecovery: boolean): string {
    const [previous, next] = point.neighbours;
    const between = point.isStore ? 'through a mapping' : `between ${previous ?? 'the start'} and ${next ?? 'the end'}`;
    return `${this.operationOf(point)}, ${between}${isRecovery ? ', after a restart' : ''}`;
  }

  /** Returns how often the key has been counted before. */
  private count(key: string): number {
    const before = this.counts.get(key) ?? 0;
    this.counts.set(key, before + 1);
    return before;
  }

  private sort(): void {
    this.waiting.sort((a, b) => {
      const at = a.order.findIndex((value, index) => value !== b.order[index]);
      return b.order[at]! - a.order[at]!;
    });
  }
}

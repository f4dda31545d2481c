import { nearest } from '../../base/text/nearest.ts';
import { type PropertyDefinition, RESPONSES } from '../../checkers/property.ts';
import { customCallbacks, type Listener } from '../../sim/listening/listener.ts';
import { callbackNames } from '../../sim/listening/listener-index.ts';
import type { UserListener } from './user-listener.ts';

/** Returns the key that is used to count how often nodes enter a role. */
export function entering(role: string): string {
  return `entering ${role}`;
}

/** Holds a safety property during one run, and records which parts of its context the property has used. */
export class RunningProperty {
  readonly definition: PropertyDefinition;
  readonly name: string;
  listener: Listener = {};
  /** Null for a built-in property. */
  user: UserListener | null = null;
  readonly shared: Listener[] = [];
  readsHistory: boolean;
  /** True if the requests of a worked example gave the property nothing to check. */
  lacksRequests = false;
  hasViolate = false;
  /** Says why the property could not have failed, until it has compared something. */
  whyUnfailable: string | null;
  private readonly subject: PropertyDefinition['subject'];
  private readonly leaderRole: string | null;

  constructor(property: PropertyDefinition, leaderRole: string | null) {
    this.definition = property;
    this.name = property.name;
    this.subject = property.subject;
    this.whyUnfailable = property.whyUnfailable ?? null;
    this.readsHistory = property.subject?.callback === RESPONSES.callback;
    this.leaderRole = leaderRole;
  }

  /** @param events the number of events in the run, by callback */
  countEvidence(events: ReadonlyMap<string, number>): number {
    return (
      this.subject?.count?.(this.shared, this.listener) ??
      this.callbacks.reduce((sum, callback) => sum + (events.get(callback) ?? 0), 0)
    );
  }

  /** @param succeeded the number of client operations that succeeded */
  countOperations(succeeded: number): number {
    return this.subject?.count?.(this.shared, this.listener) ?? succeeded;
  }

  /** The callbacks through which the property examines a run before its end. */
  get callbacks(): readonly string[] {
    if (this.subject?.callback === 'onRole') return this.leaderRole === null ? [] : [entering(this.leaderRole)];
    if (this.subject !== undefined) return [this.subject.callback];
    const others: readonly string[] = ['onEnd', ...(this.definition.cacheCallbacks ?? [])];
    const all = new Set([this.listener, ...this.shared].flatMap(callbackNames));
    return [...all].filter((method) => !others.includes(method));
  }

  /**
   * True if a user's property checks the final state. This is the case if its `onEnd` reads the state of a node, or if
   * `onEnd` is its only callback.
   */
  get examinesFinalState(): boolean {
    if (this.user === null || this.listener.onEnd === undefined) return false;
    return this.user.readsFinalState || this.callbacks.length === 0;
  }

  /** True if a user's property follows the responses to clients, but not those that arrive after a timeout. */
  get ignoresLateResponses(): boolean {
    return this.user !== null && [this.listener, ...this.shared].some(({ onOk, onLate }) => onOk && !onLate);
  }

  /** Explains why the property examined nothing. */
  get whyIdle(): string {
    if (this.subject?.callback === 'onRole' && this.leaderRole === null) return "the protocol has no 'leaderRole'";
    if (this.subject !== undefined) return this.subject.whyIdle;
    if (this.readsHistory) return RESPONSES.whyIdle;
    if (this.user === null) return 'none of the events that the property checks occurred';
    const { callbacks } = this;
    return callbacks.length === 0
      ? 'it has no callbacks'
      : `${callbacks.join(', ')} was never called. For an event that must never occur, use a mark and 'expect.never'`;
  }

  /**
   * Lists the callbacks that may be misnamed. A callback for a custom observation is listed if it was never called and
   * some other custom observation had no listener.
   *
   * @param unhandled the callbacks of the custom observations that no listener received
   */
  unusedCallbacks(called: readonly string[], unhandled: readonly string[]) {
    const unused =
      unhandled.length === 0 ? [] : customCallbacks(this.callbacks).filter((each) => !called.includes(each));
    return unused.map((method) => {
      const meant = nearest(method, unhandled);
      const hint = meant === null ? `nothing handles ${unhandled.join(', ')}` : `probably ${meant} was meant`;
      return { property: `${this.name}.${method}`, why: `it was never called, and ${hint}` };
    });
  }
}

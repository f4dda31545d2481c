import type { PropertyDefinition } from '../../checkers/property.js';
import { nearest } from '../../options/nearest.js';
import { customCallbacks, type Listener } from '../../sim/listening/listener.js';
import { callbackNames } from '../../sim/listening/listener-index.js';
import type { UserListener } from './user-listener.js';

/** A safety property in one run, and what it has used of its context. */
export class RunningProperty {
  readonly name: string;
  listener: Listener = {};
  /** Null for a built-in property. */
  user: UserListener | null = null;
  readonly shared: Listener[] = [];
  readsHistory = false;
  hasViolate = false;
  private readonly subject: PropertyDefinition['subject'];
  private readonly lacksLeaderRole: boolean;

  constructor(property: PropertyDefinition, leaderRole: string | null) {
    this.name = property.name;
    this.subject = property.subject;
    this.lacksLeaderRole = this.subject?.callback === 'onRole' && leaderRole === null;
  }

  /** The callbacks through which the property examines a run before its end. */
  get callbacks(): readonly string[] {
    if (this.subject !== undefined) return this.lacksLeaderRole ? [] : [this.subject.callback];
    return [...new Set([this.listener, ...this.shared].flatMap(callbackNames))].filter((method) => method !== 'onEnd');
  }

  /** A user's `onEnd` examines the final state if it reads a node, or if nothing else can have given it data. */
  get examinesFinalState(): boolean {
    if (this.user === null || this.listener.onEnd === undefined) return false;
    return this.user.readsFinalState || this.callbacks.length === 0;
  }

  /** Explains why the property examined nothing. */
  get whyIdle(): string {
    if (this.lacksLeaderRole) return "the protocol has no 'leaderRole'";
    if (this.subject !== undefined) return this.subject.whyIdle;
    if (this.readsHistory) return 'no client operation succeeded';
    if (this.user === null) return 'no event that it checks occurred';
    const { callbacks } = this;
    return callbacks.length === 0
      ? 'it has no callbacks'
      : `${callbacks.join(', ')} was never called. For an event that must never occur, use a mark and 'expect.never'`;
  }

  /**
   * Returns a hint for each callback that was never called although it resembles an observation that nothing handled.
   *
   * @param unhandled the callbacks of the custom observations that no listener received
   */
  misspellings(wasCalled: (callback: string) => boolean, unhandled: readonly string[]): readonly string[] {
    return customCallbacks(this.callbacks).flatMap((method) => {
      const meant = wasCalled(method) ? null : nearest(method, unhandled);
      return meant === null ? [] : `its method ${method} was never called; probably ${meant} was meant`;
    });
  }
}

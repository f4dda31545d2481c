// A defect wraps some handlers of a built-in node class, and lasts for ever.

// biome-ignore lint/suspicious/noExplicitAny: a defect reaches into the classes, nodes and messages of any protocol.
export type Untyped = any;

type Replacement = (node: Untyped, handle: () => void, parameters: Untyped[]) => void;

/** What a defect knows about its cell. */
export interface Stage {
  /** Converts the milliseconds of the unscaled scenario to the microseconds of this cell. */
  microseconds(ms: number): number;
  /** Records that the defect has acted. A defect that never acts cannot be found. */
  shows(node: Untyped): void;
}

export type Defect = (Base: Untyped, stage: Stage) => Untyped;

/** Replaces the handlers that the class has. Each replacement receives a function that calls the original. */
export function replacing(Base: Untyped, names: readonly string[], replacement: Replacement) {
  class Defective extends Base {}
  for (const name of names.filter((each) => each in Base.prototype)) {
    Defective.prototype[name] = function (...parameters: Untyped[]) {
      replacement(this, () => Base.prototype[name].apply(this, parameters), parameters);
    };
  }
  return Defective;
}

interface Condition {
  readonly nodes?: readonly number[];
  readonly fromMs?: number;
}

export function ignores(handlers: readonly string[], { nodes, fromMs = 0 }: Condition = {}): Defect {
  return (Base, stage) =>
    replacing(Base, handlers, (node, handle) => {
      const isAffected = nodes?.includes(node.id) ?? true;
      if (isAffected && node.wallClock() >= stage.microseconds(fromMs)) stage.shows(node);
      else handle();
    });
}

export function both(first: Defect, second: Defect): Defect {
  return (Base, stage) => second(first(Base, stage), stage);
}

/** After a restart, a participant never accepts one of every `every` aborts of the transactions that it has prepared. */
export function ignoresAborts(every: number): Defect {
  return (Base, stage) =>
    replacing(Base, ['onDecision'], (node, handle, [, { transaction, outcome }]) => {
      const isInDoubt = node.status().inDoubt?.includes(transaction);
      if (!isInDoubt || node.incarnation.value === 1 || outcome === 'commit') return handle();
      node.aborts ??= [];
      if (!node.aborts.includes(transaction)) node.aborts.push(transaction);
      if ((node.aborts.indexOf(transaction) + 1) % every === 0) stage.shows(node);
      else handle();
    });
}

/** The second node errs in the lapses below. The third is always up, and the fourth crashes for good. */
const [OBSERVER, LIVE_PEER, DEAD_PEER] = [1, 2, 3];

interface Lapse {
  applies(node: Untyped): boolean;
  /** The observation that makes the error, and the one that takes it back. */
  readonly wrong: object;
  readonly right: object;
}

/** Errs at one of every `every` heartbeats. It takes the error back at the next one, or at once if `every` is 1. */
function lapses(every: number, { applies, wrong, right }: Lapse): Defect {
  return (Base, stage) =>
    replacing(Base, ['onBeatTimeout'], (node, handle) => {
      handle();
      if (node.id !== OBSERVER || !applies(node)) return;
      node.turn = (node.turn ?? 0) + 1;
      if (node.turn % every === 0) {
        node.observe(wrong);
        stage.shows(node);
      }
      if (every === 1 || (node.turn > 1 && node.turn % every === 1)) node.observe(right);
    });
}

export function suspectsLiveNode(every: number): Defect {
  return lapses(every, {
    applies: () => true,
    wrong: { kind: 'suspect', suspect: LIVE_PEER },
    right: { kind: 'trust', trusted: LIVE_PEER },
  });
}

export function trustsCrashedNode(every: number): Defect {
  return lapses(every, {
    applies: (node) => node.status().suspected.includes(DEAD_PEER),
    wrong: { kind: 'trust', trusted: DEAD_PEER },
    right: { kind: 'suspect', suspect: DEAD_PEER },
  });
}

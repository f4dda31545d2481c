import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';

/**
 * A second reading of a trace, which shares no code with the narrator. It keeps no running state: each question is
 * answered by searching the rows before a position. Faults are recognised by name instead of by trait.
 */
export class Facts {
  readonly trace: readonly TraceRow[];
  readonly scenario: Scenario;
  private readonly byKind = new Map<string, number[]>();
  private readonly firstAction = new Map<string | null, number>();

  constructor(trace: readonly TraceRow[], scenario: Scenario) {
    this.trace = trace;
    this.scenario = scenario;
    trace.forEach(({ kind, node }, index) => {
      if (!this.byKind.has(kind)) this.byKind.set(kind, []);
      this.byKind.get(kind)!.push(index);
      if (kind !== 'drop' && !this.firstAction.has(node)) this.firstAction.set(node, index);
    });
  }

  /** The rows of these kinds and with these fields, up to and including a position. */
  upTo(at: number, kinds: string, fields: object = {}): TraceRow[] {
    const wanted = Object.entries(fields);
    return kinds
      .split(' ')
      .flatMap((kind) => this.byKind.get(kind) ?? [])
      .filter((index) => index <= at && wanted.every(([name, value]) => this.trace[index]![name] === value))
      .sort((a, b) => a - b)
      .map((index) => this.trace[index]!);
  }

  last(at: number, kinds: string, fields: object = {}): TraceRow | undefined {
    return this.upTo(at, kinds, fields).at(-1);
  }

  /** The row that started the handler which produced the row at a position. */
  trigger(at: number): TraceRow | undefined {
    const { node, timeUs } = this.trace[at]!;
    for (let index = at - 1; this.trace[index]?.timeUs === timeUs; index -= 1) {
      const row = this.trace[index]!;
      if (row.node === node && /^(deliver|timeout|durable|restart|resume|disconnect)$/.test(row.kind)) return row;
    }
    return undefined;
  }

  isRunning(at: number, node: string): boolean {
    return (this.firstAction.get(node) ?? at + 1) <= at && this.last(at, 'crash restart', { node })?.kind !== 'crash';
  }

  activeFaults(at: number, verbs: RegExp): TraceRow[] {
    const ended = new Set(this.upTo(at, 'fault', { phase: 'end' }).map(({ fault }) => fault));
    return this.upTo(at, 'fault', { phase: 'start' }).filter(
      (row) => !ended.has(row.fault) && verbs.test(`${row.verb}`),
    );
  }

  isCut(at: number, from: string, to: string): boolean {
    return this.activeFaults(at, /^(partition|isolate|block)$/).some((row) => linksOf(row).includes(`${from}>${to}`));
  }

  /** The disk that a node has been given since it last started, if any. */
  newDisk(at: number, node: string): string | undefined {
    const own = this.upTo(at, 'fault restart').filter(
      (row) => row.node === node || (row.phase === 'start' && targetsOf(row).includes(node)),
    );
    const last = own.findLastIndex(({ kind, verb }) => kind === 'restart' || verb === 'restore');
    if (own[last]?.verb !== 'restore') return undefined;
    const backup = own.slice(0, last).findLast(({ verb }) => verb === 'backup');
    const isEmpty = backup === undefined || (own[last].modifiers as { empty?: boolean }).empty;
    return isEmpty ? 'an empty disk' : `the backup from ${(backup.timeUs / 1e6).toFixed(3)} s`;
  }

  hasBeenByzantine(at: number, node: string): boolean {
    return this.upTo(at, 'fault', { verb: 'byzantine' }).some((row) => targetsOf(row).includes(node));
  }

  /** The other running servers, and those of them that suspect a node. */
  suspicionsOf(at: number, suspect: string) {
    const others = this.scenario.nodes
      .map(({ name }) => name)
      .filter((name) => name !== suspect && this.isRunning(at, name));
    const rows = this.upTo(at, 'suspect trust crash').filter(
      (row) => (row.suspect ?? row.trusted ?? suspect) === suspect,
    );
    return {
      others,
      suspecting: others.filter((name) => rows.findLast(({ node }) => node === name)?.kind === 'suspect'),
    };
  }

  /** The last entry that a node appended at an index of the replicated log, as JSON. */
  entry(at: number, node: unknown, index: number): string | undefined {
    const row = this.last(at, 'append', { node, index, name: this.scenario.protocol.replicatedLog });
    return row && JSON.stringify(row.entry);
  }

  completions(at = this.trace.length): TraceRow[] {
    return this.upTo(at, 'ok fail').filter(({ kind, refused }) => kind === 'ok' || refused === true);
  }
}

export const targetsOf = ({ nodes }: TraceRow) => nodes as readonly string[];
export const linksOf = ({ cut }: TraceRow) => (cut as readonly string[][]).map((link) => link.join('>')).sort();

/** Whether a rounded duration such as `3.2 ms` is the given number of microseconds. */
export function isDuration(text: string, us: number): boolean {
  const [, digits = '', decimals = '', unit] = /^([\d,]+)(?:\.(\d+))? (µs|ms|s)$/.exec(text) ?? [];
  const scale = unit === 's' ? 1e6 : unit === 'ms' ? 1e3 : 1;
  const value = Number(`${digits.replaceAll(',', '')}.${decimals}0`);
  return unit !== undefined && Math.abs(value * scale - us) <= scale / 10 ** decimals.length / 2 + 0.001;
}

/** Whether a phrase such as `partition n1 | n2 n3` names exactly the nodes or links of a fault. */
export function namesFault(phrase: string, row: TraceRow): boolean {
  const same = (a: readonly string[], b: readonly string[]) =>
    `${[...new Set(a)].sort()}` === `${[...new Set(b)].sort()}`;
  const pairs = (from: string[], to: string[]) =>
    from.flatMap((a) => to.filter((b) => a !== b).map((b) => `${a}>${b}`));
  const intercepted = row.intercepted as { from: string; to: string; message: { type: string } } | undefined;
  if (intercepted)
    return phrase.endsWith(` of ${intercepted.message.type} from ${intercepted.from} to ${intercepted.to}`);
  const [, links] = /^partition of the links (.*)$/i.exec(phrase) ?? [];
  if (links)
    return same(
      links.split(' ').flatMap((link) => pairs(link.split('–'), link.split('–'))),
      linksOf(row),
    );
  const groups = /^partition (.*)$/i
    .exec(phrase)?.[1]
    ?.split(' | ')
    .map((group) => group.split(' '));
  if (groups)
    return same(
      groups.flatMap((a) => groups.flatMap((b) => (a === b ? [] : pairs(a, b)))),
      linksOf(row),
    );
  const [, from, to] = / from (.*) to (.*)$/.exec(phrase) ?? [];
  if (from && to) return same(pairs(from.split(' '), to.split(' ')), linksOf(row));
  if (row.verb === 'block' || row.verb === 'link') return false;
  const nodes = phrase.endsWith(' of all faults') ? [] : (/ of (.*)$/.exec(phrase)?.[1]?.split(' ') ?? []);
  return same(nodes, targetsOf(row)) && (nodes.length > 0 || linksOf(row).length === 0);
}

export function ballotOf(value: unknown): string {
  const { round, node } = (value ?? {}) as { round?: number; node?: string };
  return `(${round}, ${node})`;
}

import * as v from 'valibot';
import type {
  ClusterPainter,
  ClusterPicture,
  EntryLabel,
  FollowerProgress,
  MessageLabel,
  NodeLabel,
  PictureContext,
  PicturedEvent,
  PicturedMessage,
  PicturedNode,
} from '../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../core/protocol/picture-definition.ts';
import type { Status } from '../../core/sim/world.ts';

const count = v.pipe(v.number(), v.safeInteger());
const colour = v.optional(v.union([count, v.picklist(['plain', 'good', 'warn', 'bad', 'accent'])]));
const text = v.optional(v.string());
const texts = v.array(v.string());
const coloured = v.strictObject({ text: v.string(), colour });
const flag = v.optional(v.boolean());
const amount = v.pipe(v.number(), v.finite(), v.minValue(0));

/**
 * The result that each function of a picture must return. Results are checked at run time, because JavaScript protocols
 * are not type-checked.
 */
const results = {
  formatEpoch: v.string(),
  formatValue: text,
  node: v.strictObject({ text, details: v.optional(texts), colour, isHighlighted: flag, gauge: v.optional(amount) }),
  message: v.strictObject({ text, colour, answer: v.optional(v.picklist(['yes', 'no'])) }),
  'log.entry': v.strictObject({ text, title: text, colour }),
  'log.committed': count,
  'log.progress': v.array(v.strictObject({ follower: v.string(), nextIndex: count, matchIndex: count })),
  cluster: v.looseObject({ draw: v.function() }),
  'cluster().onEvent': v.unknown(),
  'cluster().draw': v.strictObject({
    headline: v.optional(coloured),
    detail: text,
    isReady: flag,
    notes: v.optional(v.record(v.string(), coloured)),
    arrows: v.optional(v.array(v.strictObject({ from: v.string(), to: v.string(), colour }))),
    order: v.optional(texts),
    ranges: v.optional(v.array(v.strictObject({ size: amount, holders: texts, isMoving: flag }))),
    table: v.optional(
      v.strictObject({
        title: v.string(),
        legend: text,
        columns: texts,
        rows: v.array(v.array(v.union([v.string(), coloured]))),
      }),
    ),
  }),
};

/**
 * Calls the functions of a protocol's picture. If a function throws or returns an invalid result, the error is recorded
 * and the default picture applies from then on, so that a bug in a picture never hides the run.
 */
export class Painter {
  readonly definition: PictureDefinition;
  readonly errors: string[] = [];
  private readonly context: PictureContext;
  private readonly checksResults: boolean;
  private readonly failed = new Set<string>();
  private readonly cluster: ClusterPainter | undefined;

  constructor(definition: PictureDefinition, context: PictureContext, checksResults: boolean) {
    this.definition = definition;
    this.context = context;
    this.checksResults = checksResults;
    this.cluster = definition.cluster && this.call('cluster', () => definition.cluster!(context));
  }

  epoch(epoch: number): string | undefined {
    const { definition, context } = this;
    return definition.formatEpoch && this.call('formatEpoch', () => definition.formatEpoch!(epoch, context));
  }

  /** Replaces the objects and IDs that have their own notation with strings, at any depth. */
  withNotation(value: unknown): unknown {
    const { definition } = this;
    if (typeof value === 'string') return definition.formatText?.(value) ?? value;
    const hasNotation = definition.formatValue !== undefined || definition.formatText !== undefined;
    if (!hasNotation || typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => this.withNotation(item));
    return (
      this.call('formatValue', () => definition.formatValue?.(value as Status)) ??
      Object.fromEntries(Object.entries(value).map(([name, field]) => [name, this.withNotation(field)]))
    );
  }

  node(node: PicturedNode): NodeLabel {
    const { definition, context } = this;
    return (definition.node && this.call('node', () => definition.node!(node, context))) ?? {};
  }

  message(message: PicturedMessage): MessageLabel {
    const { definition, context } = this;
    return (definition.message && this.call('message', () => definition.message!(message, context))) ?? {};
  }

  entry(entry: unknown): EntryLabel {
    const { log } = this.definition;
    return (log?.entry && this.call('log.entry', () => log.entry!(entry, this.context))) ?? {};
  }

  committed(status: Status): number | undefined {
    const { log } = this.definition;
    return log?.committed && this.call('log.committed', () => log.committed!(status));
  }

  progress(node: object): readonly FollowerProgress[] {
    const { log } = this.definition;
    return (log?.progress && this.call('log.progress', () => log.progress!(node, this.context))) ?? [];
  }

  /** Returns true if the row changes the picture of the cluster. */
  onEvent(row: PicturedEvent): boolean {
    const { cluster } = this;
    return cluster?.onEvent !== undefined && this.call('cluster().onEvent', () => cluster.onEvent!(row)) === true;
  }

  draw(nodes: readonly PicturedNode[]): ClusterPicture {
    const { cluster } = this;
    // If `onEvent` has failed, the picture has missed events and would be wrong, so it is not drawn.
    if (cluster === undefined || this.failed.has('cluster().onEvent')) return {};
    return this.call('cluster().draw', () => cluster.draw(nodes)) ?? {};
  }

  private call<T>(name: keyof typeof results, paint: () => T): T | undefined {
    if (this.failed.has(name)) return undefined;
    let problem: string;
    try {
      const result = paint();
      const issue = this.checksResults ? v.safeParse(results[name], result).issues?.[0] : undefined;
      if (issue === undefined) return result;
      const field = v.getDotPath(issue);
      problem = `returned an invalid ${field === null ? 'result' : `'${field}'`} (${issue.message})`;
    } catch (error) {
      problem = `threw ${String(error)}`;
    }
    this.failed.add(name);
    this.errors.push(`picture.${name} ${problem}. The player uses the default picture from that point on.`);
    return undefined;
  }
}

import { capabilitiesOf } from '../../core/plugin/capabilities-of.ts';
import type { PicturedEvent, PicturedMessage } from '../../core/protocol/picture.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { type Reasons, reasonsOf } from '../narration/reasons.ts';
import type { TraceSetting } from '../traces/trace-setting.ts';
import { attempt } from './attempt.ts';

/** A protocol's own way of writing epochs and values, from its `picture`. */
export interface Notation {
  readonly epochName: string | undefined;
  /** @internal True if the timers in the trace belong to the plugin of an executable, and not to the program. */
  readonly hasPluginTimers?: boolean;
  epoch(epoch: number): string | undefined;
  /** Replaces the objects that have their own notation, such as ballots, with strings, at any depth. */
  value(value: unknown): unknown;
  /** The label of a message in a diagram. */
  message(message: unknown): string | undefined;
  /** The sentence for one of the protocol's own observations. */
  observation?(row: PicturedEvent): string | undefined;
  /** @internal Explains the decisions in a trace. */
  reasons?(trace: readonly TraceRow[]): Reasons;
}

export function notationOf(setting: TraceSetting): Notation {
  const { protocol, nodes, options = {} } = setting;
  const { picture } = protocol;
  const context = { servers: nodes.map(({ name }) => name), options };
  const hasNotation = picture?.formatValue !== undefined || picture?.formatText !== undefined;
  const value = (given: unknown): unknown => {
    if (typeof given === 'string') return picture?.formatText?.(given) ?? given;
    if (!hasNotation || typeof given !== 'object' || given === null) return given;
    if (Array.isArray(given)) return given.map(value);
    if (given instanceof Map || given instanceof Set) return given;
    return (
      textOf(() => picture.formatValue?.(given as Readonly<Record<string, unknown>>)) ??
      Object.fromEntries(Object.entries(given).map(([name, field]) => [name, value(field)]))
    );
  };
  return {
    epochName: picture?.epochName,
    hasPluginTimers: capabilitiesOf(protocol).runsExecutables,
    epoch: (epoch) => textOf(() => picture?.formatEpoch?.(epoch, context)),
    value,
    reasons: (trace) => reasonsOf(trace, setting),
    observation: (row) => textOf(() => picture?.observation?.(row)),
    message: (message) => textOf(() => picture?.message?.(message as PicturedMessage, context).text),
  };
}

function textOf(format: () => unknown): string | undefined {
  const text = attempt(format);
  return typeof text === 'string' ? text : undefined;
}

import { nearest } from '../../base/text/nearest.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

interface Context {
  readonly world: World;
  readonly protocol: { readonly metrics?: readonly { readonly metrics: object }[] };
}

/** Collects the values that nodes report with `measure`. Each value is one sample. */
export class MeasuredByNodes<Name extends string> implements Listener {
  private readonly context: Context;
  private readonly values: Readonly<Record<Name, number[]>>;

  constructor(names: readonly Name[], context: Context) {
    this.context = context;
    this.values = Object.fromEntries(names.map((name) => [name, []])) as unknown as Record<Name, number[]>;
  }

  /** @throws Error if the value is not a number or the metric is undefined */
  onMeasure(node: NodeId, { name, value }: Observations['measure']): void {
    const { world, protocol } = this.context;
    if (!Number.isFinite(value)) {
      throw new Error(
        `${world.nameOf(node)} reported the value ${String(value)} for the metric '${name}'; expected a number`,
      );
    }
    if (Object.hasOwn(this.values, name)) {
      this.values[name as Name].push(value);
      return;
    }
    const known = (protocol.metrics ?? []).flatMap(({ metrics }) => Object.keys(metrics));
    if (known.includes(name)) return;
    const meant = nearest(name, known);
    const advice = meant === null ? `Defined metrics: ${known.join(', ')}` : `Did you mean '${meant}'?`;
    throw new Error(
      `${world.nameOf(node)} reported a value for '${name}', but 'metrics' defines no metric with that name. ${advice}`,
    );
  }

  samples(): Readonly<Record<Name, readonly number[]>> {
    return this.values;
  }
}

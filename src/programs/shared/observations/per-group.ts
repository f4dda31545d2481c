import type { PropertyContext, PropertyDefinition } from '../../../core/checkers/property.ts';
import { areMet } from '../../../core/checkers/property.ts';
import { type Listener, listenerMethod } from '../../../core/sim/listening/listener.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { GROUP_ROLE, howToReport, isReported, type Kind, type Needs } from './kinds.ts';

type Callbacks = Readonly<Record<string, ((node: NodeId, observation: Observation) => void) | undefined>>;

interface Adaptation {
  /** Creates a shared listener that reads reports, before the property can create the one that reads disks. */
  readonly facts?: (context: PropertyContext) => unknown;
  /** Replaces the property's own `create`, if that takes its facts from disks and messages. */
  readonly create?: PropertyDefinition['create'];
  /** Selects the observations that the property sees. */
  readonly sees?: (observation: Observation) => boolean;
}

/**
 * Applies a property of node classes to programs. It sees only their observations, and each group separately.
 *
 * @param needs the kinds without which the property cannot be checked
 * @param lacking says what is missing, if `sees` ignores some observations of those kinds
 */
export function whenReported(
  property: PropertyDefinition,
  needs: Needs,
  { lacking, ...adaptation }: Adaptation & { readonly lacking?: string } = {},
): PropertyDefinition {
  const adapted = { facts: () => {}, create: property.create, sees: isReported, ...adaptation };
  return {
    ...property,
    needs,
    subject: {
      callback: 'onObservation',
      whyIdle: lacking === undefined ? howToReport(needs) : `${lacking}; ${howToReport(needs)}`,
      count: ([groups]) => (groups as PerGroup).examined,
    },
    create(context) {
      context.shared(`${property.name} by group`, () => new PerGroup(context, needs, adapted));
      return {};
    },
  };
}

class PerGroup implements Listener {
  private readonly context: PropertyContext;
  private readonly needs: Needs;
  private readonly adaptation: Required<Adaptation>;
  private readonly seen = new Set<string>();
  private readonly groups = new Map<string | undefined, readonly object[]>();
  private count = 0;
  /** A violation waits until every needed kind has occurred. A program that reports no votes has not skipped the vote. */
  private violation: Parameters<PropertyContext['violate']> | null = null;

  constructor(context: PropertyContext, needs: Needs, adaptation: Required<Adaptation>) {
    this.context = context;
    this.needs = needs;
    this.adaptation = adaptation;
  }

  get examined(): number {
    return areMet(this.needs, [...this.seen]) ? this.count : 0;
  }

  onObservation(node: NodeId, observation: Observation): void {
    if (!this.adaptation.sees(observation)) return;
    const kind = observation.kind === GROUP_ROLE ? 'role' : observation.kind;
    const { group } = observation as { group?: string };
    if (this.needs.flat().includes(kind as Kind)) this.count += 1;
    this.seen.add(kind);
    const method = listenerMethod(kind);
    for (const listener of this.listenersOf(group)) (listener as Callbacks)[method]?.(node, observation);
    if (this.violation === null || this.examined === 0) return;
    this.context.violate(...this.violation);
    this.violation = null;
  }

  onDrop(...dropped: Parameters<NonNullable<Listener['onDrop']>>): void {
    for (const listener of this.groups.get(undefined) ?? []) (listener as Listener).onDrop?.(...dropped);
  }

  private listenersOf(group: string | undefined): readonly object[] {
    const known = this.groups.get(group);
    if (known !== undefined) return known;
    const { world } = this.context;
    const common = new Map<string, Listener>();
    const shared: PropertyContext['shared'] = (name, create) =>
      common.getOrInsertComputed(name, () => create(world)) as never;
    const violate: PropertyContext['violate'] = (nodes, message, atUs = world.now(), evidence = () => [], ...rest) => {
      const moments = evidence();
      const prefix = group === undefined ? '' : `in group ${group}, `;
      this.violation ??= [nodes, prefix + message, atUs, () => moments, ...rest];
    };
    // A copy of the context would call its getters, which record that the property reads the history.
    const context = Object.create(this.context, { shared: { value: shared }, violate: { value: violate } });
    this.adaptation.facts(context);
    const own = this.adaptation.create(context);
    const listeners = [...common.values(), own];
    this.groups.set(group, listeners);
    return listeners;
  }
}

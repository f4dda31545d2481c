import type { LinkOptions } from '../sim/network/link.ts';
import type { LinkRule, Scenario } from './scenario.ts';

/**
 * Returns a function that computes the options of a link from the network defaults, the latency between its regions,
 * and the first matching rule. Links with equal options share one object.
 * @param end the ID of the first external service. Links to services never duplicate messages, because services cannot
 * detect duplicates.
 */
export function linkOptions(
  { network }: Pick<Scenario, 'network'>,
  names: readonly string[],
  end: number,
): (from: number, to: number) => LinkOptions {
  const { links, between = [] } = network;
  const distances = [network, ...between.map(({ latency }) => ({ ...network, latency: latency! }))];
  const options = distances.map((distance) => [distance, ...links.map((rule) => ({ ...distance, ...rule }))]);
  const toServices: LinkOptions = { ...network, duplicate: 0 };
  return (from, to) => {
    if (from >= end || to >= end) return toServices;
    const isOfLink = (rule: LinkRule) => matches(rule, names[from]!, names[to]!);
    return options[between.findIndex(isOfLink) + 1]![links.findIndex(isOfLink) + 1]!;
  };
}

function matches(rule: LinkRule, from: string, to: string): boolean {
  return (rule.from === null || rule.from.includes(from)) && (rule.to === null || rule.to.includes(to));
}

import type { Regions } from '../cluster-plan.ts';
import type { LinkRule } from '../scenario.ts';
import type { Problems } from '../text/problem.ts';
import type { Span } from '../text/tree.ts';

/** Warns about a rule that sets the latency from one region to another if no rule sets it for the reverse direction. */
export function warnAboutOneWayLatency(
  rules: readonly { readonly rule: LinkRule; readonly span: Span }[],
  regions: Regions,
  problems: Problems,
): void {
  const withLatency = rules.filter(({ rule }) => rule.latency !== undefined);
  const covers = (ends: LinkRule['from'], region: string) =>
    ends === null || regions[region]!.every((node) => ends.includes(node));
  const joins = (rule: LinkRule, from: string, to: string) => covers(rule.from, from) && covers(rule.to, to);
  const names = Object.keys(regions);
  const pairs = names.flatMap((from) => names.filter((to) => to !== from).map((to) => [from, to] as const));
  for (const { rule, span } of withLatency) {
    const oneWay = pairs.find(
      ([from, to]) => joins(rule, from, to) && !withLatency.some((other) => joins(other.rule, to, from)),
    );
    if (oneWay === undefined) continue;
    problems.warning(span, `this latency applies from ${oneWay[0]} to ${oneWay[1]}, but not in the other direction`, {
      suggestion: "Use 'network.between' for both directions, or add a rule for the reverse direction.",
    });
  }
}

/** Warns about a rule that never applies, because the first rule that matches a link wins. */
export function warnAboutShadowedRules(
  rules: readonly { readonly rule: LinkRule; readonly span: Span }[],
  problems: Problems,
): void {
  const includes = (ends: LinkRule['from'], others: LinkRule['from']) =>
    ends === null || others?.every((node) => ends.includes(node)) === true;
  for (const [index, { rule, span }] of rules.entries()) {
    const first = rules.findIndex((other) => includes(other.rule.from, rule.from) && includes(other.rule.to, rule.to));
    if (first === index) continue;
    problems.warning(span, `this rule has no effect, because links[${first}] matches all of its links first`, {
      code: 'unused-setting',
      suggestion: 'Put the more specific rule first.',
    });
  }
}

// Words the faults that a failure needs, and the assumptions of the protocol that they break.

import { sentence } from '../../../core/base/text/display.ts';
import { instant, limit, plural, span } from '../../../core/base/text/quantities.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { hitInWords, interceptedInWords } from '../../faults-in-words.ts';
import type { NeededFault, Needs } from '../../results/shrinking.ts';
import { printable } from '../../terminal/text.ts';

/** A longer list is no explanation, and only shrinking can make it one. */
const NAMED_AT_MOST = 4;

/** Formats a sentence such as `In this seed, the failure needs the isolation of n2 at 1.000 s for 2 s.` */
export function needsSentence({ faults, network, isComplete, hasAlternative }: Needs, run = 'this seed'): string {
  const unnamed = Math.max(0, faults.length - NAMED_AT_MOST);
  const parts = [
    ...(unnamed > 0 ? [plural(unnamed, 'earlier fault')] : []),
    ...faults.slice(unnamed).map(faultInWords),
    ...network.map((setting) => `the network's '${setting}'`),
    ...(isComplete ? [] : ['perhaps other faults']),
  ];
  if (faults.length + network.length === 0) return sentence(`${run} also fails without the scheduled faults`);
  const list = parts.length === 1 ? parts[0] : `${parts.slice(0, -1).join(', ')} and ${parts.at(-1)}`;
  const replaced = parts.length === 1 ? 'it' : 'at least one of them';
  const alternative = hasAlternative ? ` Other faults of the run can replace ${replaced}.` : '';
  return printable(`In ${run}, the failure needs ${list}.${alternative}`);
}

function faultInWords({ verb, nodes, cut, process, startUs, endUs, intercepted, size }: NeededFault): string {
  if (intercepted !== undefined) return `the ${interceptedInWords(intercepted)} at ${instant(startUs)}`;
  const modifiers = size.length === 0 ? '' : ` (${size.join(', ')})`;
  const length = endUs === null || endUs === startUs ? '' : ` for ${span(endUs - startUs)}`;
  return `the ${hitInWords(verb, nodes, cut, process)}${modifiers} at ${instant(startUs)}${length}`;
}

/**
 * Says that the clocks drift more than the protocol's leases allow for, or returns null if they do not. The loader
 * reports the faults that are outside a protocol's fault model.
 */
export function brokenAssumption({ protocol, options, clocks }: Scenario, needs: Needs | undefined): string | null {
  const option = protocol.driftBound?.(options) ?? null;
  if (option === null) return null;
  const bound = Number(options[option]);
  const drifts = [
    ...(needs?.faults ?? []).map(({ nodes, drift = 0 }) => ({
      what: `the clock of ${nodes.join(' ')} drifts by`,
      drift,
    })),
    ...[clocks.drift.min, clocks.drift.max].map((drift) => ({ what: "'clocks.drift' reaches", drift })),
  ];
  const excess = drifts.find(({ drift }) => Math.abs(drift) > bound);
  if (excess === undefined) return null;
  return printable(
    `The scenario breaks an assumption of ${protocol.name}: its leases allow for a drift of ` +
      `${limit(bound, 'share')} ('${option}'), but ${excess.what} ${limit(excess.drift, 'share')}.`,
  );
}

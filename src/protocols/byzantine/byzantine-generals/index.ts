import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { generalsBugs } from './bugs.ts';
import { commanderObeyed, samePlan } from './consistency.ts';
import { General } from './general.ts';
import { generalsLies } from './lies.ts';
import type { GeneralsMessage } from './messages.ts';
import { type GeneralsOptions, generalsOptions, generalsTiming } from './options.ts';
import { generalsPicture } from './picture.ts';

function warningsFor(options: Readonly<Record<string, unknown>>, { nodes, latency, isLossy }: Surroundings) {
  const { messages, traitors, round } = options as Pick<GeneralsOptions, 'messages' | 'traitors' | 'round'>;
  const warnings: string[] = [];
  if (messages === 'oral' && nodes !== null && nodes <= 3 * traitors) {
    warnings.push(
      `oral messages need at least ${3 * traitors + 1} generals to tolerate 'traitors: ${traitors}', but there are only ${nodes}`,
    );
  }
  if (round < latency.maxUs)
    warnings.push("'round' is below the maximum latency, so messages from loyal generals may arrive too late");
  if (isLossy) warnings.push('the network loses messages, but the algorithms assume reliable delivery');
  return warnings;
}

export const byzantineGenerals = defineBuiltInProtocol<GeneralsMessage, 'Order' | 'Decision'>({
  name: 'byzantine-generals',
  about: "Byzantine agreement on a commander's order, using oral or signed messages.",
  source: 'Lamport, Shostak & Pease, "The Byzantine Generals Problem", 1982',
  node: General,
  nodes: 4,
  heldRoles: ['lieutenant', 'commander'],
  options: generalsOptions,
  timing: generalsTiming,
  warnings: warningsFor,
  receives: { Told: true, Written: true },
  timers: { Order: true, Decision: true },
  nodeFields: ['by'],
  needsTime: () => 'it assumes synchronous rounds',
  properties: [samePlan, commanderObeyed],
  lies: generalsLies,
  tolerates: (nodes) => Math.floor((nodes - 1) / 3),
  survives: ['byzantine'],
  picture: generalsPicture,
  bugs: generalsBugs,
});

import type { LinkOptions } from '../sim/network/link.js';
import type { Scenario } from './scenario.js';

/** Whether messages are lost until the end of the run, because of the network settings or a permanent fault. */
export function losesMessages({ network, faults }: Scenario): boolean {
  const lasting = faults.filter(({ subject, lasts }) => subject.kind === 'link' && lasts === 'forever');
  const losses = lasting.map(({ modifiers }) => modifiers as Pick<LinkOptions, 'loss' | 'corrupt'>);
  return [network, ...network.links, ...losses].some(({ loss, corrupt }) => (loss ?? 0) + (corrupt ?? 0) > 0);
}

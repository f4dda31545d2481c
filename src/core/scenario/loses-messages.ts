import type { FaultEntry } from '../faults/fault.ts';
import type { LinkOptions } from '../sim/network/link.ts';
import type { Scenario } from './scenario.ts';

type Losses = { readonly [Name in 'loss' | 'corrupt']?: LinkOptions[Name] | null | undefined };

/** Whether messages are lost until the end of the run, because of the network settings or a permanent fault. */
export function losesMessages(scenario: Scenario): boolean {
  return losesAtRandom(scenario) || losesForGood(scenario);
}

/** The extra time ends random loss, but neither a permanent fault nor a link that loses every message. */
export function losesForGood({ faults, network }: Scenario): boolean {
  const losesAll = ({ loss, corrupt }: Losses) => loss === 1 || corrupt === 1;
  const isPermanentLoss = (fault: FaultEntry) => fault.lasts === 'forever' && isLossyLink(fault);
  return [network, ...network.links].some(losesAll) || faults.some(isPermanentLoss);
}

export function isLossyLink({ subject, modifiers }: FaultEntry): boolean {
  return subject.kind === 'link' && isLossy(modifiers as Losses);
}

/** Whether the network settings lose messages. */
export function losesAtRandom({ network }: Scenario): boolean {
  return isLossy(network) || network.links.some(isLossy);
}

function isLossy({ loss, corrupt }: Losses): boolean {
  return (loss ?? 0) + (corrupt ?? 0) > 0;
}

import type { NodeId } from '../../../../core/sim/message.ts';

/** A log, as the terms of its entries. */
export type Terms = readonly number[];

export interface GivenServer {
  readonly id: NodeId;
  readonly name: string;
  readonly term: number;
  /** Undefined if the scenario does not say. */
  readonly votedFor?: NodeId | null | undefined;
  readonly log: Terms;
  /** True if the server may hold any log. `log` is then empty. */
  readonly hasAnyLog?: boolean;
}

/** Returns the entries of a log that are older than a term. */
export function before(term: number, log: Terms): Terms {
  return log.filter((each) => each < term);
}

export function lastTermOf(log: Terms): number {
  return log.at(-1) ?? 0;
}

export function isMoreUpToDate(log: Terms, other: Terms): boolean {
  return (lastTermOf(log) - lastTermOf(other) || log.length - other.length) > 0;
}

export function isPrefix(prefix: Terms, log: Terms): boolean {
  return prefix.every((term, at) => log[at] === term);
}

export function logInWords(log: Terms): string {
  return `[${log.join(', ')}]`;
}

/** Whether some server has voted for this one in a term, which makes it a candidate of that term. */
export function isCandidate({ id }: GivenServer, term: number, servers: readonly GivenServer[]): boolean {
  return servers.some((voter) => voter.term === term && voter.votedFor === id);
}

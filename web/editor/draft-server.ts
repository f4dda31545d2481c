/** A server as the user is typing it. Its log ends at the last cell that is not empty. */
export interface DraftServer {
  readonly cells: readonly string[];
  readonly term: string;
  /** A server's name or `none`. It is absent if the user leaves the vote open. */
  readonly votedFor?: string | undefined;
  readonly isDown: boolean;
}

export const MOST_ENTRIES = 14;
export const MOST_SERVERS = 9;
export const NO_VOTE = 'none';

/** The grid names its servers by their rows. */
export const nameInGrid = (server: number): string => `n${server + 1}`;

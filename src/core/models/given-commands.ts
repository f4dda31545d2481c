import type { Request } from './client.ts';
import { EXTRA_LOAD_SESSIONS } from './extra-load.ts';

/** The first session ID of the commands in a given state. Like background load, they have no client. */
export const GIVEN_SESSIONS = 1.5 * EXTRA_LOAD_SESSIONS;

/** The name of the command that fills a hole in a log. */
export const NO_OP = 'no-op';

/**
 * Returns a command that has only a name, as in a textbook's figure. Applying it changes nothing, because no client's
 * history could account for the change.
 *
 * @param number distinguishes the command from the other given ones
 */
export function givenCommand(name: string, number: number): Request {
  return {
    type: 'Request',
    session: GIVEN_SESSIONS + number,
    sequence: 1,
    operation: { f: name, key: '', value: null },
  };
}

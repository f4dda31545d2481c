// Says why a scenario lacks a usual check, and how to get it.
import type { Scenario } from '../../scenario/scenario.js';
import type { Omission, UsualCheck } from '../../scenario/usual-checks.js';
import { displayName } from '../../text/names.js';
import type { UncheckedProperty } from '../../verdicts/account.js';

export type Why = Pick<UncheckedProperty, 'cause' | 'reason' | 'remedy' | 'hasOwnNote'>;

const OVERRIDES = {
  file: "the file replaces that part of the 'expect' that it extends",
  variant: "the variant replaces that part of the file's 'expect'",
  flag: "--set replaces that part of 'expect'",
} as const;

/** An omission that no setting explains must still be named. */
const UNEXPLAINED: Why = { cause: 'idle', reason: 'no run included that check' };

export function whyOmitted(check: UsualCheck, scenario: Scenario): Why {
  const { omittedBy } = check;
  if (omittedBy === undefined || omittedBy.cause === 'no-load') return withoutLoad(scenario) ?? UNEXPLAINED;
  return { cause: omittedBy.cause, ...wordsFor(omittedBy, check) };
}

/** Returns null if the clients send requests of their own, or if the protocol has no clients. */
export function withoutLoad({ clients: { workload, stepClients, count, from } }: Scenario): Why | null {
  const cause = 'no-load';
  const remedy = "To add load, set 'clients.count'";
  if (stepClients) return { cause, reason: "with 'given' or 'steps', the clients send only listed requests", remedy };
  if (workload === null || count > 0 || from !== undefined) return null;
  return { cause, reason: 'there are no clients', remedy };
}

function wordsFor(omission: Omission, { name, kind }: UsualCheck): Pick<Why, 'reason' | 'remedy'> {
  const field = `'expect.${kind === 'safety' ? 'always' : 'eventually'}'`;
  switch (omission.cause) {
    case 'options': {
      const list = `[${kind === 'safety' ? 'all, ' : ''}${displayName(name)}]`;
      const remedy = `To check one anyway, set ${field} to a list such as ${list}`;
      return { reason: "the protocol's options give no such guarantee", remedy };
    }
    case 'violated':
      return {
        reason: "'expect.violated' turns the defaults off",
        remedy: `To check a default too, list it in ${field}`,
      };
    case 'list': {
      const remedy =
        kind === 'safety' ? "To check every guarantee, add 'all' to the list" : 'To check a default too, list it';
      return { reason: `'expect.${omission.field}' replaces the defaults`, remedy };
    }
    case 'lost-role':
      return { reason: `no ${omission.role} is left` };
    case 'replaced':
      return { reason: OVERRIDES[omission.by], remedy: 'To keep a check, repeat it there' };
    default:
      return { reason: "'run.settle' is 0", remedy: "To check liveness, give 'run.settle' a duration" };
  }
}

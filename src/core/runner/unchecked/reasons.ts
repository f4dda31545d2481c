// Says why a scenario lacks a usual check. It gives no remedy, because a run without the check cannot show that one works.
import type { Omission, Scenario, UsualCheck } from '../../scenario/scenario.ts';
import type { UncheckedProperty } from '../../verdicts/unchecked.ts';

export type Why = Pick<UncheckedProperty, 'cause' | 'reason' | 'hasOwnNote'>;

const OVERRIDES = {
  file: "the file replaces that part of the 'expect' that it extends",
  variant: "the variant replaces that part of the file's 'expect'",
  flag: "--set replaces that part of 'expect'",
} as const;

/** An omission that no setting explains must still be named. */
const UNEXPLAINED: Why = { cause: 'idle', reason: 'no run included that check' };

export function whyOmitted({ omittedBy }: UsualCheck, scenario: Scenario): Why {
  if (omittedBy === undefined || omittedBy.cause === 'no-load') return withoutLoad(scenario) ?? UNEXPLAINED;
  return { cause: omittedBy.cause, reason: reasonFor(omittedBy) };
}

/** Returns null if the clients send requests of their own, or if the protocol has no clients. */
export function withoutLoad({ clients: { workload, stepClients, count, from } }: Scenario): Why | null {
  const cause = 'no-load';
  if (stepClients) return { cause, reason: "with 'given' or 'steps', the clients send only listed requests" };
  if (workload === null || count > 0 || from !== undefined) return null;
  return { cause, reason: 'there are no clients' };
}

function reasonFor(omission: Omission): string {
  switch (omission.cause) {
    case 'options':
      return "the protocol's options give no such guarantee";
    case 'violated':
      return "'expect.violated' turns the defaults off";
    case 'list':
      return `'expect.${omission.field}' replaces the defaults`;
    case 'lost-role':
      return `no ${omission.role} is left`;
    case 'replaced':
      return OVERRIDES[omission.by];
    default:
      return "'run.settle' is 0";
  }
}

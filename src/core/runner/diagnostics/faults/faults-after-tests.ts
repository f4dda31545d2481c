import type { FaultEntry } from '../../../faults/fault.ts';
import { stopsNodes } from '../../../faults/traits.ts';
import { entryInWords } from '../../sweep/wording.ts';
import type { Finding, Rule } from '../rule.ts';
import type { Firings } from './firings.ts';

interface Found extends Finding<'untested-faults' | 'late-fault'> {
  readonly entry: FaultEntry | 'nemesis';
}

/** Reports the scripted faults, and the nemesis as a whole, that never started while a test or a client was running. */
export const faultsAfterTests: Rule<Found, Firings> = {
  start: () => ({ finish }),
  word: ({ entry }) => ({
    message: `${entry === 'nemesis' ? 'the nemesis' : entryInWords(entry)} started only after every test had finished, so no test met it`,
    remedy: 'Start it earlier, or make the test run for longer',
  }),
};

function finish({
  scenario: { faults, nemesis, clients },
  evidence: { fired },
  hasVerdict,
}: Firings): readonly Found[] {
  if (clients.count > 0) return [];
  const areLate = (entries: readonly { readonly path: string }[]) => {
    const counts = entries.flatMap(({ path }) => fired.get(path) ?? []);
    return counts.length > 0 && counts.every((each) => each.afterTests === each.episodes);
  };
  const random = nemesis?.entries ?? [];
  const all = [...faults, ...random];
  // A server that restarts may check its own state, so the pass can be right.
  const restartsNode = all.some((entry) => fired.has(entry.path) && stopsNodes(entry) && entry.lasts !== 'forever');
  const kind = areLate(all) && !hasVerdict && !restartsNode ? 'untested-faults' : 'late-fault';
  const scripted = faults.filter((entry) => areLate([entry])).map((entry): Found => ({ kind, entry }));
  return areLate(random) ? [...scripted, { kind, entry: 'nemesis' }] : scripted;
}

import type { Request } from '../../models/client.ts';
import type { PicturedEvent } from '../picture.ts';

export const startsFault = ({ kind, phase }: PicturedEvent): boolean => kind === 'fault' && phase === 'start';

/**
 * Returns the leader's `append` row of the command that each fault hits. This is the latest command whose client is
 * still waiting, or else the next command of the same leader.
 */
export function interruptedAppends(trace: readonly PicturedEvent[], leaderRole: string): ReadonlySet<PicturedEvent> {
  const interrupted = new Set<PicturedEvent>();
  const bySession = new Map<unknown, PicturedEvent>();
  let leader: string | null = null;
  let takesNext = false;
  for (const event of trace) {
    const { kind, node } = event;
    const command = (event.entry as { readonly command?: Request | null } | undefined)?.command;
    if (kind === 'role' && event.role === leaderRole && node !== leader) {
      leader = node;
      takesNext = false;
    } else if (kind === 'append' && node === leader && command) {
      bySession.delete(command.session);
      bySession.set(command.session, event);
      if (takesNext) interrupted.add(event);
      takesNext = false;
    } else if (kind === 'ok' || kind === 'fail' || kind === 'info') {
      bySession.delete(event.process);
    } else if (startsFault(event)) {
      const latest = [...bySession.values()].at(-1);
      if (latest !== undefined) interrupted.add(latest);
      takesNext = latest === undefined;
    }
  }
  return interrupted;
}

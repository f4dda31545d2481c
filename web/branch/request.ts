import { LONGEST_PLAY_MS } from '../../src/core/runner/steps/play-command.ts';
import type { Order } from '../../src/report/page/opening.ts';
import type { ActionPlace, Branch, SteerRequest, TracePoint } from './steered.ts';

export function actionsOf({ request, steered }: Branch): readonly ActionPlace[] {
  const { actions = [], action, commands } = request;
  if (action === undefined) return actions.filter(({ at }) => at < steered.played.length);
  return [...actions, { from: commands.length, at: steered.played.lastIndexOf(action) }];
}

/**
 * Returns the request that reproduces a run, or a branch of it, up to a point. The commands after that point are left
 * out, and a point before the branch begins a new one.
 */
export function requestUpTo(order: Order, branch: Branch | null, { rows, atUs }: TracePoint): SteerRequest {
  const fresh = { order, from: { rows, atUs }, setup: [], commands: [] };
  if (branch === null) return fresh;
  const { setup, takesSteps = false } = branch.request;
  const { takeover, start, played, ends, position } = branch.steered;
  if (!takesSteps && (rows < start.rows || atUs < start.atUs)) return fresh;
  const count = ends.findLastIndex((end) => end.rows <= rows && end.atUs <= atUs) + 1;
  // After its last command, the cluster runs by itself, except in a puzzle.
  const command = played[count] ?? (takesSteps ? null : `play ${LONGEST_PLAY_MS}ms`);
  return {
    order,
    from: takeover,
    setup,
    takesSteps,
    commands: played.slice(0, count),
    actions: actionsOf(branch).filter(({ at }) => at < count),
    interrupted: command === null ? undefined : { command, rows, atUs },
    syncsAutomatically: position.syncsAutomatically,
  };
}

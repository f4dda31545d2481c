// Another planted bug changes the run, so the commands that led to an action may name messages that no longer exist.
import { LONGEST_PLAY_MS, PLAY_SLICE_MS } from '../../src/core/runner/steps/play-command.ts';
import { askToSteer } from '../player/simulator.ts';
import { actionsOf } from './request.ts';
import type { ActionPlace, Branch, SteerRequest } from './steered.ts';

/** One of the user's actions, with the commands that the page has added around it. */
interface Leg {
  readonly before: readonly string[];
  readonly action: string;
  readonly after: readonly string[];
  /** The time at which the user acted. */
  readonly atUs: number;
}

export interface Replanted {
  readonly request: SteerRequest;
  /** Names the actions that are impossible in the new run, or is null if all are kept. */
  readonly notice: string | null;
}

/** The page stops automatic syncs to reach a moment exactly, and resumes them with this command after the action. */
const RESUME_SYNCS = 'disks auto';

function legsOf(branch: Branch): readonly Leg[] {
  const { played, ends, start } = branch.steered;
  const known = actionsOf(branch);
  // A link that was written by hand does not mark its actions, so each of its commands is one.
  const written = played.slice(0, known[0]?.from).map((_, index) => index);
  const places = [...written, ...known.map(({ at }) => at)];
  let next = 0;
  return places.map((at) => {
    const before = played.slice(next, at);
    const after = played[at + 1] === RESUME_SYNCS && !places.includes(at + 1) ? [RESUME_SYNCS] : [];
    next = at + 1 + after.length;
    return { before, action: played[at]!, after, atUs: (ends[at - 1] ?? start).atUs };
  });
}

function withLeg(request: SteerRequest, { before, action, after }: Leg): SteerRequest {
  const { commands, actions = [] } = request;
  const place: ActionPlace = { from: commands.length, at: commands.length + before.length };
  return { ...request, commands: [...commands, ...before, action, ...after], actions: [...actions, place] };
}

/** Returns the commands that let the cluster run by itself for about this long. */
function playFor(durationUs: number): readonly string[] {
  const commands = [];
  const totalMs = Math.round(durationUs / 1_000 / PLAY_SLICE_MS) * PLAY_SLICE_MS;
  for (let leftMs = totalMs; leftMs > 0; leftMs -= LONGEST_PLAY_MS)
    commands.push(`play ${Math.min(leftMs, LONGEST_PLAY_MS)}ms`);
  return commands;
}

const attempt = (request: SteerRequest) => askToSteer({ ...request, aheadMs: 0, isPreview: true });

/**
 * Returns the request for a branch's actions with another bug. Each action follows the same events if they still
 * occur, and otherwise comes at the same time. Resolves to null if the run cannot be played or was cancelled.
 */
export async function replanted(branch: Branch, bug: string | null): Promise<Replanted | null> {
  const { order, setup, aheadMs = 0 } = branch.request;
  const { takeover, played, start } = branch.steered;
  const planted = { order: { ...order, bug }, setup, aheadMs };
  const moved = await attempt({ ...planted, from: takeover, isFromOtherRun: true, commands: [] });
  if (moved === null) return null;
  const base = { ...planted, from: moved.takeover };
  const unchanged = { ...base, commands: played, actions: actionsOf(branch) };
  const whole = await attempt(unchanged);
  if (whole === null) return null;
  if (whole.refusal === null) return { request: unchanged, notice: null };

  let request: SteerRequest = { ...base, commands: [], actions: [] };
  let nowUs = start.atUs;
  const dropped: string[] = [];
  for (const leg of legsOf(branch)) {
    let longer = withLeg(request, leg);
    // After a dropped action, the same commands would lead to an earlier time.
    let steered = dropped.length === 0 ? await attempt(longer) : undefined;
    if (steered !== null && steered?.refusal !== null) {
      longer = withLeg(request, { ...leg, before: playFor(leg.atUs - nowUs) });
      steered = await attempt(longer);
    }
    if (steered === null) return null;
    if (steered.refusal === null) {
      request = longer;
      nowUs = steered.ends.at(-1)!.atUs;
    } else dropped.push(leg.action);
  }
  return { request, notice: noticeOf(dropped) };
}

function noticeOf(dropped: readonly string[]): string | null {
  if (dropped.length === 0) return null;
  const names = dropped.map((action) => `'${action}'`).join(', ');
  return dropped.length === 1
    ? `Your action ${names} is impossible in this run, so it was dropped. Undo brings it back.`
    : `Your actions ${names} are impossible in this run, so they were dropped. Undo brings them back.`;
}

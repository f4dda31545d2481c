import { asInvoked, replayCommand, replayFileCommand } from '../core/base/text/commands.ts';
import { INLINE_FILE } from '../core/base/text/names.ts';
import type { ScenarioResult } from '../core/runner/scenario-result.ts';

/**
 * Returns the shell command that reproduces a seed. This is normally `replay`, but a nondeterministic seed needs a
 * command that compares two runs. For an inline scenario, which has no file, it returns the equivalent
 * `splitbrain/node` call.
 *
 * @param window flags that select a part of the timeline, if the command prints one
 */
export function reproduceCommand(
  { scenario, evidence }: Pick<ScenarioResult, 'scenario' | 'evidence'>,
  seed: number,
  window: readonly string[] = [],
): string {
  if (scenario.artifact !== undefined) return [asInvoked(replayFileCommand(scenario.artifact)), ...window].join(' ');
  const { file, variant, bug, flags, protocol, options } = scenario;
  const { firstFailure, isStrict } = evidence;
  const hasDiverged = firstFailure?.seed === seed && firstFailure.violation.property === 'determinism';
  // A real-time run cannot be replayed, so it must be recorded while it runs.
  const isReal = protocol.keepsRealTime?.(options) === true;
  const command = hasDiverged || isReal ? 'run' : 'replay';
  const extra = [...(isReal ? ['--trace', 'run.ndjson'] : []), ...(hasDiverged ? ['--check-determinism'] : [])];
  const whole = asInvoked(
    replayCommand({ file, variant, bug: bug?.name ?? null, flags, isStrict }, seed, command, extra),
  );
  return command === 'replay' && file !== INLINE_FILE ? [whole, ...window].join(' ') : whole;
}

/** The flags of `replay` that show only the events around a violation. */
export const AROUND_VIOLATION: readonly string[] = ['--around', 'violation'];

export { quoted, type ReplayTarget, replayCommand, replayFileCommand } from '../core/base/text/commands.ts';

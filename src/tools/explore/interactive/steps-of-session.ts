import { asMilliseconds } from '../../../core/base/text/written-durations.ts';
import type { TraceRow } from '../../../core/runner/scenario-result.ts';
import { commandOf, Interpreter } from '../../../core/runner/steps/interpreter.ts';
import { LONGEST_PLAY_MS, withCommand } from '../../../core/runner/steps/play-command.ts';
import type { Takeover } from '../../../core/runner/steps/schedule.ts';
import { parseCommand } from '../../../core/scenario/text/step-syntax.ts';
import { HandsOnSession } from './hands-on.ts';

const PLAY_ON = `play ${LONGEST_PLAY_MS}ms`;

/**
 * Returns commands that lead from the start of the run to a session's takeover, followed by the session's own. They
 * ignore the scenario's faults, so the caller must check that they give the same run.
 *
 * @throws CommandError if one of the session's commands does not apply after the others
 */
export function stepsOfSession(session: HandsOnSession, takeover: Takeover): readonly string[] {
  const trial = trialOf(session, takeover);
  playUpTo(trial, session, takeover);
  const commands = withScriptedFaultIds(session);
  const [first] = commands;
  if (first === undefined) return merged(trial.commands);
  if (trial.syncsAutomatically || parseCommand(first).verb === 'disks') return merged([...trial.commands, ...commands]);
  // The session began with automatic syncs, but `disks auto` would complete those that are pending before its first command.
  if (parseCommand(first).verb === 'flush') flushUntilSynced(trial, first);
  const opening = trial.hasPendingSync ? [first, 'disks auto'] : ['disks auto', first];
  return merged([...trial.commands, ...opening, ...commands.slice(1)]);
}

/** Omits the rows that only announce a fault or a phase, which a scenario's crashes have and a user's have not. */
export function eventsOf(trace: readonly TraceRow[]): readonly TraceRow[] {
  return trace.filter(({ kind }) => kind !== 'fault' && kind !== 'settle');
}

function merged(commands: readonly string[]): readonly string[] {
  return commands.reduce(withCommand, []);
}

function trialOf({ scenario }: HandsOnSession, takeover: Takeover): HandsOnSession {
  const trial = new HandsOnSession({ ...scenario, faults: [], nemesis: null }, { ...takeover, events: 0, atUs: 0 });
  trial.start();
  return trial;
}

/** Takes the scenario's steps, and then lets the cluster run, up to the very event at which the user took over. */
function playUpTo(trial: HandsOnSession, session: HandsOnSession, takeover: Takeover): void {
  const { atUs } = takeover;
  const events = eventsOf(session.trace.slice(0, session.rowsAtStart)).length;
  const scout = trialOf(session, takeover);
  let interrupted = PLAY_ON;
  for (const command of scout.givenCommands) {
    scout.execute(command);
    if (eventsOf(scout.trace).length > events || scout.player.now > atUs) {
      interrupted = command;
      break;
    }
    trial.execute(command);
  }
  const rows = trial.trace.length + events - eventsOf(trial.trace).length;
  for (const command of trial.commandsUpTo(interrupted, { rows, atUs })) trial.execute(command);
  if (trial.player.now >= atUs) return;
  if (trial.hasPendingSync && trial.syncsAutomatically) trial.execute('disks manual');
  trial.execute(`wait ${asMilliseconds(atUs - trial.player.now)}`);
}

/** Takes single events in the order of a `flush` with automatic syncs. */
function flushUntilSynced(trial: HandsOnSession, flush: string): void {
  for (const step of new Interpreter(trial.scenario, trial.player).stepsOf(flush)) {
    if (!trial.hasPendingSync) return;
    trial.execute(commandOf(step));
  }
}

/** In a scenario, a crash is a fault with a number of its own, so `end` must name the user's later cuts by a higher number. */
function withScriptedFaultIds({ commands, schedule: { steps }, player }: HandsOnSession): readonly string[] {
  const crashesBeforeCut = steps.flatMap((step, index) =>
    'cut' in step ? steps.slice(0, index).filter((each) => 'crash' in each).length : [],
  );
  const firstCut = player.run.episodes.length - crashesBeforeCut.length;
  return commands.map((command) => {
    const { verb, words } = parseCommand(command);
    const id = Number(words[0]);
    return verb === 'end' ? `end ${id + (crashesBeforeCut[id - firstCut] ?? 0)}` : command;
  });
}

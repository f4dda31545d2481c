import { withCommand } from '../../../runner/steps/play-command.js';
import type { Takeover } from '../../../runner/steps/schedule.js';
import { DISK_FIELDS, LINK_FIELDS } from '../../../scenario/fields/table.js';
import { hasTimerPhases } from '../../../scenario/periods/periods.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { type Document, writeDocument } from '../../../scenario/text/document.js';
import { CommandError } from '../../../scenario/text/step-syntax.js';
import { isEqual } from '../../../sim/plain-data.js';
import { asMilliseconds } from '../../../text/written-durations.js';
import { HandsOnSession } from './hands-on.js';

const SECOND_US = 1_000_000;

/**
 * Writes a hands-on session as a scenario with `steps`. Returns null if steps cannot reproduce the run up to the
 * takeover, as after one of the scenario's faults.
 *
 * @param document the scenario that was taken over
 */
export function scenarioWithSteps(session: HandsOnSession, document: Document): string | null {
  const { scenario, origin, player } = session;
  const { takeover } = origin;
  if (takeover === undefined || origin.steps.length > 0) return null;
  const lead = commandsUpToTakeover(session, takeover);
  if (lead === null) return null;
  const { faults: _faults, nemesis: _nemesis, expect, ...rest } = document;
  const always = (expect as Document | undefined)?.always;
  const seconds = Math.ceil(player.now / SECOND_US) + 1;
  const saved = {
    ...rest,
    ...(scenario.steps === undefined && usualDefaults(document, scenario)),
    run: { for: `${seconds}s`, seed: takeover.seed, ...(hasTimerPhases(scenario) && { timerPhases: true }) },
    steps: [...lead, ...session.commands].reduce(withCommand, []),
    ...(always !== undefined && { expect: { always } }),
  };
  return writeDocument(saved, ['Saved in the player.']);
}

/** A scenario with steps has other defaults, so those that applied to the session are written out. */
function usualDefaults({ network, disk, clients }: Document, scenario: Scenario): Document {
  return {
    network: { latency: LINK_FIELDS.latency.default, ...(network as Document) },
    disk: { sync: DISK_FIELDS.sync.default, ...(disk as Document) },
    clients: { count: scenario.clients.count, ...(clients as Document) },
  };
}

/** Takes the scenario's steps that precede the takeover and waits for the rest, and checks that the state is the same. */
function commandsUpToTakeover(session: HandsOnSession, takeover: Takeover): readonly string[] | null {
  const { scenario } = session;
  // In a scenario with steps, all nodes start at time 0.
  if (scenario.run.start.max > 0) return null;
  if (takeover.events === 0 && takeover.atUs === 0) return [];
  const trial = new HandsOnSession({ ...scenario, faults: [], nemesis: null }, { ...takeover, events: 0, atUs: 0 });
  const { player } = trial;
  player.start();
  try {
    for (const command of trial.givenCommands) if (player.now < takeover.atUs) trial.execute(command);
    // One command takes a limited number of events, so a long wait is split.
    for (let before = -1; before < player.now && player.now < takeover.atUs; ) {
      before = player.now;
      trial.execute(`wait ${asMilliseconds(takeover.atUs - before)}`);
    }
    const lead = [...trial.commands];
    for (const command of session.commands) trial.execute(command);
    return isEqual(stateOf(trial), stateOf(session)) ? lead : null;
  } catch (error) {
    if (error instanceof CommandError) return null;
    throw error;
  }
}

function stateOf(session: HandsOnSession): unknown {
  const { nodes, messages, faults } = session.position();
  return { nodes, messages, faults };
}

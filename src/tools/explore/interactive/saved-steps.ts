import { instant } from '../../../core/base/text/quantities.ts';
import { SteppedRun } from '../../../core/runner/stepped-run.ts';
import type { Takeover } from '../../../core/runner/steps/schedule.ts';
import { DISK_FIELDS, LINK_FIELDS } from '../../../core/scenario/fields/table.ts';
import { loadScenarios } from '../../../core/scenario/load.ts';
import { hasTimerPhases } from '../../../core/scenario/periods/periods.ts';
import type { Registry } from '../../../core/scenario/registry.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { type Document, writeDocument } from '../../../core/scenario/text/document.ts';
import { CommandError } from '../../../core/scenario/text/step-syntax.ts';
import { isEqual } from '../../../core/sim/plain-data.ts';
import type { HandsOnSession } from './hands-on.ts';
import { eventsOf, stepsOfSession } from './steps-of-session.ts';

const SECOND_US = 1_000_000;

/** A scenario file, or the reason why no steps give the same run. */
export type SavedSteps = { readonly text: string } | { readonly whyNot: string };

/**
 * Writes a hands-on session as a scenario with `steps`, and checks that its run has the same events.
 *
 * @param document the scenario that was taken over
 */
export function scenarioWithSteps(session: HandsOnSession, document: Document, registry: Registry): SavedSteps {
  const { takeover, steps: earlier } = session.origin;
  if (takeover === undefined || earlier.length > 0) return { whyNot: 'it continues a saved schedule' };
  if (session.scenario.run.start.max > 0)
    return { whyNot: "steps need all nodes to start at time 0, unlike 'run.start'" };
  const fault = session.trace.slice(0, session.rowsAtStart).find(({ kind }) => kind === 'fault');
  const hasTimedFaults = session.scenario.faults.length > 0 || session.scenario.nemesis !== null;
  if (fault !== undefined && hasTimedFaults)
    return { whyNot: `the scenario's ${fault.verb} at ${instant(fault.timeUs)} precedes your first action` };
  try {
    const text = textOf(session, takeover, document);
    const { scenarios, problems } = loadScenarios({ file: '', text, registry });
    const whyNot = problems[0]?.message ?? differenceOf(session, scenarios[0]!, takeover);
    return whyNot === null ? { text } : { whyNot };
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return { whyNot: 'they would give other events before your first action' };
  }
}

function textOf(session: HandsOnSession, takeover: Takeover, document: Document): string {
  const { scenario, player } = session;
  const { faults: _faults, nemesis: _nemesis, expect, ...rest } = document;
  const always = (expect as Document | undefined)?.always;
  const seconds = Math.ceil(player.now / SECOND_US) + 1;
  const saved = {
    ...rest,
    ...defaultsOf(document, scenario),
    run: { for: `${seconds}s`, seed: takeover.seed, ...(hasTimerPhases(scenario) && { timerPhases: true }) },
    steps: stepsOfSession(session, takeover),
    ...(always !== undefined && { expect: { always } }),
  };
  return writeDocument(saved, ['Saved in the player.']);
}

/** The defaults of a scenario depend on its steps, so those that applied to the session are written out. */
function defaultsOf({ network, disk, clients }: Document, scenario: Scenario): Document {
  const { count, workload, stepClients } = scenario.clients;
  if (stepClients) return { clients: { workload: workload!.name, ...(clients as Document) } };
  if (scenario.steps !== undefined) return {};
  return {
    network: { latency: LINK_FIELDS.latency.default, ...(network as Document) },
    disk: { sync: DISK_FIELDS.sync.default, ...(disk as Document) },
    clients: { count, ...(clients as Document) },
  };
}

/** Runs the saved scenario as `replay` does, and says where it departs from the session. */
function differenceOf(session: HandsOnSession, saved: Scenario, { seed, strict }: Takeover): string | null {
  const run = new SteppedRun(saved, seed, { record: true, strict });
  if (run.start()) while (run.simulation.now() <= session.player.now && run.advance());
  run.simulation.stop();
  const replayed = eventsOf(run.record()!.trace);
  const first = eventsOf(session.trace).find((row, index) => !isEqual(row, replayed[index]));
  if (first === undefined) return null;
  return `they would give other events from ${instant(first.timeUs)} on${first.node === null ? '' : `, first at ${first.node}`}`;
}

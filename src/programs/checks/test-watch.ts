import { capabilitiesOf } from '../../core/plugin/capabilities-of.ts';
import { TESTS } from '../../core/plugin/check-names.ts';
import { whyUnfinished } from '../../core/runner/checks/unfinished-test.ts';
import type { RunContext } from '../../core/runner/plugin.ts';
import type { ProgramEnd, RunResult } from '../../core/runner/run-result.ts';
import { gapIn } from './gaps.ts';
import { LeftoverWork } from './leftover-work.ts';
import { incompleteRun, START_UP } from './start-up.ts';
import { isReplacedByPeer, LateFaults, programEnds, ReportingNodes, reportSilentSdks } from './tests.ts';

/** Checks that the programs of one run have started, and that its tests have finished. */
export class TestWatch {
  /** How far the programs had got at the latest check. */
  programs: readonly ProgramEnd[] = [];
  readonly lateFaults: LateFaults;
  readonly leftovers: LeftoverWork;
  readonly reporting = new ReportingNodes();
  private readonly context: RunContext;

  constructor(context: RunContext) {
    const { scenario, simulation } = context;
    this.context = context;
    this.leftovers = new LeftoverWork(simulation);
    this.lateFaults = new LateFaults(scenario, simulation);
  }

  check(): void {
    const { scenario, checker } = this.context;
    const simulation = this.context.simulation();
    for (const why of simulation.serviceManager.describeStuck()) checker.report(incompleteRun(why));
    if (capabilitiesOf(scenario.protocol).hasTests) reportSilentSdks(simulation);
    const ticking = simulation.servers
      .filter((id) => this.leftovers.isOnlyTicking(id))
      .map((id) => simulation.nameOf(id));
    const ends = programEnds(scenario, simulation, this.reporting).filter(
      ({ kind, node }) => kind !== 'unknown' || !ticking.includes(node),
    );
    const replaced = ends.filter((end) => isReplacedByPeer(end, ends));
    for (const { node, role } of replaced) {
      const message = `${node} did not finish, because a fault kept it down. Another ${role} did`;
      if (!checker.facts.some((fact) => fact.message === message))
        checker.report({ kind: 'not-covered', property: TESTS, message });
    }
    this.programs = ends.filter((end) => !replaced.includes(end));
    const test = this.programs.find(({ kind, isFinished }) => kind === 'test' && !isFinished);
    if (test === undefined || checker.violations.some(({ property }) => property === TESTS)) return;
    const why = ticking.includes(test.node) ? describeTicking(test.node) : whyUnfinished(test, scenario);
    const message = [why, gapIn(simulation) ?? []].flat().join('\n');
    checker.report({ kind: 'test-unfinished', property: TESTS, message });
  }

  /** Forgets which programs were waiting, because the run has gone on. */
  withdraw(): void {
    this.context.checker.withdrawInconclusive([TESTS, START_UP]);
  }

  /** Adds the programs to a result, and marks the faults that came after the tests. */
  addTo(result: RunResult): RunResult {
    const { programs } = this;
    if (programs.length === 0) return result;
    return { ...result, programs, faults: this.lateFaults.marked(result.faults, programs) };
  }
}

function describeTicking(name: string): string {
  return (
    `${name} had only intervals left when the run ended. It awaits nothing, so it finishes only when it exits. ` +
    "Clear the intervals or call unref() on them. If they need more time, increase 'run.settle'."
  );
}

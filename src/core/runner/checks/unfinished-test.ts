import type { Scenario } from '../../scenario/scenario.ts';
import type { ProgramEnd } from '../run-result.ts';

/** Explains why a seed with this unfinished test is not counted as passed. */
export function whyUnfinished({ node, role, where, endedBy }: ProgramEnd, { run }: Pick<Scenario, 'run'>): string {
  if (endedBy === 'exit')
    return `${node} exited with a code that 'exitCodes' allows, but a test must exit with code 0. Set 'exitCodes' only for the roles of servers.`;
  if (endedBy === 'fault')
    return `${node} was down when the run ended, and had not finished. End the fault earlier, or remove ${role} from 'run.tests' if it need not finish.`;
  const remedy = run.tests
    ? ''
    : ` If ${role} is meant to run for ever, list the roles that must finish in 'run.tests'.`;
  return `${node} was still waiting ${where} when the run ended. If it needs more time, increase 'run.settle'.${remedy}`;
}

import { crash } from '../../../core/faults/verbs/crash.ts';
import { disk } from '../../../core/faults/verbs/disk.ts';
import type { Fact } from '../../../core/runner/facts/facts.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { plural } from '../../../report/terminal/text.ts';
import type { HuntResult } from '../generate/result.ts';
import { verbsFor } from './scenarios.ts';
import type { Survey } from './survey-job.ts';

type Coverage = NonNullable<HuntResult['crashPoints']>;

const KINDS_NAMED = 3;
const BLINDNESS = {
  'no-updates': { message: 'the clients only read, so no run could lose a write', remedy: 'Let them write' },
  'repeated-values': {
    message: 'the clients add the same values again, which hides their loss',
    remedy: 'Use new values at each start, for example from the time',
  },
} as const;

const SAMPLED_SEQUENCES = 'sequences of several faults were tried at only some points of each kind';

/** Says what a search has left out on purpose. */
export function* shortcutsOf(droppedAttempts: number): Generator<Fact> {
  yield { kind: 'not-covered', message: SAMPLED_SEQUENCES };
  if (droppedAttempts === 0) return;
  const message = `the search skipped ${plural(droppedAttempts, 'attempt')} with the same fault and kind of point as a failure`;
  yield { kind: 'not-covered', message, remedy: 'Fix the failures, and hunt again' };
}

/** Says what a search that has ended early left out. */
export function omissionsOf(coverage: Coverage): readonly Fact[] {
  const kinds = Object.entries(coverage);
  const untried = kinds.filter(([, { tried }]) => tried === 0).map(([name]) => name);
  const left = kinds.reduce((sum, [, { points, tried }]) => sum + points - tried, 0);
  if (left === 0) return [];
  const leftOut = `the search did not finish ${plural(left, 'point')}`;
  if (untried.length === 0) return [{ kind: 'budget-spent', message: `${leftOut}, but it tried every kind` }];
  const examples = untried.slice(0, KINDS_NAMED).join('; ');
  const message = `${leftOut}, including all those of ${plural(untried.length, 'kind')}, such as: ${examples}`;
  return [{ kind: 'points-not-tried', message, remedy: 'Allow more time or runs, or divide the search with --shard' }];
}

/** Says what even a complete search of this scenario leaves out. */
export function* limitsOfSurvey(
  { points, creation, mappedFiles, setup, spared, blindness, result }: Survey,
  scenario: Scenario,
): Generator<Fact> {
  if (result.verdict !== 'pass') {
    yield {
      kind: 'faults-omitted',
      message: 'no point was tried, because the scenario does not pass without added faults',
    };
    return;
  }
  if (points.length === 0) {
    const message = "no program changed a simulated file during 'run.for'";
    yield { kind: 'points-not-tried', message, remedy: 'Enable persistence, and let clients or a test write' };
  }
  if (blindness !== null) yield { kind: 'points-not-tried', ...BLINDNESS[blindness] };
  if (creation !== null && creation.result.verdict !== 'pass') {
    const message = 'the first start of the programs was not searched, because a run that includes it does not pass';
    yield { kind: 'points-not-tried', message, remedy: 'To see why, use run with --set run.includesStartUp=true' };
  }
  if ([scenario.options, ...Object.values(scenario.roleOptions ?? {})].some((options) => options['prepare']))
    yield { kind: 'not-covered', message: "no fault interrupted the command in 'prepare'" };
  if (mappedFiles.length > 0) yield uncoveredStores(mappedFiles.join(', '), setup?.watchesMappings === true);
  for (const [verb, faults] of [
    [crash.verb, 'power failures'],
    [disk.verb, 'disk errors'],
  ] as const) {
    if (verbsFor(scenario).includes(verb)) continue;
    yield { kind: 'not-covered', message: `no ${faults} were injected`, remedy: `Add ${verb} to 'protocol.survives'` };
  }
  if (spared.length > 0)
    yield { kind: 'not-covered', message: `the files of tests and clients got no faults: ${spared.join(', ')}` };
  if (scenario.nemesis !== null) yield { kind: 'faults-omitted', message: 'the nemesis was turned off' };
}

function uncoveredStores(files: string, isWatched: boolean): Fact {
  const message = `no fault came between two stores to the mapping of ${files}`;
  if (isWatched) return { kind: 'not-covered', message: `${message}, unless a system call separated them` };
  return {
    kind: 'not-covered',
    message: `${message}, unless a call on that file separated them`,
    remedy: "To try every system call, set 'disk: { watchMappings: true }'",
  };
}

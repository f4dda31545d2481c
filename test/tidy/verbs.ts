import { faults } from '../../src/core/faults/registry.ts';
import { isPluginCode } from './programs.ts';
import { blank, directoryOf, type Finding, lineAt, type Source } from './source.ts';

/** The files that describe observations of nodes. */
const observations = [
  'src/report/player/',
  ...['src/core/sim/', 'src/report/counterexample/', 'src/report/counterexample/short/', 'src/report/diagnosis/'],
  'src/report/processes/',
  ...['src/report/narration/', 'src/report/slides/', 'src/report/traces/sequence.ts'],
  ...[
    'src/core/runner/recording/trace-recorder.ts',
    'src/core/models/durable-writes.ts',
    'src/core/scenario/sections/faults/trigger.ts',
    'src/tools/hunt/generate/one-off-faults.ts',
  ],
];

/** The files that describe the next step of a schedule. */
const schedules = ['src/tools/explore/', 'src/core/runner/steps/'];

/** The files that write corrected fault entries, which have to spell out a verb. */
const suggestions = ['fixes', 'hints'].map((name) => `src/core/scenario/sections/faults/fault-${name}.ts`);

/** Verbs that also have other meanings, and the files that use those meanings. */
const homonyms: Readonly<Record<string, readonly string[]>> = {
  // In a Kafka history, it is the crash of a client.
  crash: [
    ...observations,
    ...schedules,
    'src/core/checkers/conditions/kafka-offsets.ts',
    'src/core/runner/recording/value-digest.ts',
  ],
  restart: [...observations, 'src/tools/explore/replay/replay.ts'],
  pause: [...observations, ...schedules],
  // Replacing a state machine with a snapshot.
  restore: [...observations, 'src/core/workloads/applied-commands.ts', 'src/tools/explore/search/'],
  // A kind of search in a lab.
  partition: ['src/tools/labs/node/'],
  // A copy of a disk.
  backup: ['src/core/sim/'],
  // A message to a worker, or the outcome of a job.
  stop: ['src/tools/explore/node/', 'src/operations/'],
  // A section of a scenario.
  disk: ['src/operations/store/corpus/signature.ts', 'src/core/scenario/', 'src/operations/jobs/shrink/'],
  // A fault's target, and also an ordinary word.
  link: ['src/'],
  message: ['src/'],
};

/**
 * Reports quoted fault verbs. Code that treats a fault specially should query a trait, so that new faults get the same
 * treatment. Protocols are exempt, because they list the faults that they tolerate.
 */
export function checkVerbs({ path, text }: Source): readonly Finding[] {
  if (
    ['faults', 'protocol', 'protocols'].includes(directoryOf(path)) ||
    isPluginCode(path) ||
    suggestions.includes(path)
  )
    return [];
  const code = blank(text, { strings: 'keep' });
  const lines = code.split('\n');
  return faults.flatMap(({ verb }) =>
    [...code.matchAll(new RegExp(`(['"])${verb}\\1`, 'g'))]
      .map((match) => lineAt(text, match.index))
      .filter((line) => /\bverb\b(?!\.)|\bsurvives\b/.test(lines[line - 1]!) || !isHomonym(verb, path))
      .map((line) => ({
        path,
        line,
        advice: `ask for a trait of the fault (src/core/faults/traits.ts), not for '${verb}'`,
      })),
  );
}

function isHomonym(verb: string, path: string): boolean {
  return (homonyms[verb] ?? []).some((place) => path.startsWith(place));
}

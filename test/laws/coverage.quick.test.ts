import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { describe, expect, it } from 'vitest';
import { traceLaws } from './checkers/index.ts';
import { experiments } from './experiments/index.ts';
import { EVENTS, FAULT_FEATURES, FEATURES, fieldsOf, VERBS } from './grid/features.ts';
import { FAULTS, TRIGGERS } from './grid/samples.ts';
import type { Law } from './law.ts';
import { distinct, without } from './model/collections.ts';
import { PROTOCOL_NAMES } from './recovery/run.ts';
import { MAIN_STORIES, OTHER_STORIES } from './recovery/stories.ts';
import { LIVENESS_PROPERTIES } from './verdicts/judge.ts';
import { SUBJECTS } from './verdicts/subjects.ts';

/** These act only on the processes and files of real programs, which a probe does not have. See `test/programs`. */
const FOR_PROGRAMS = [
  ...['exec', 'exec.run', 'kill.process', 'crash.unsynced', 'crash.subset'],
  ...['disk.error', 'disk.path', 'disk.once', 'disk.may-exit'],
  ...['when.change', 'when.create', 'when.rename', 'when.truncate', 'when.remove'],
];

const laws = [...traceLaws, ...experiments];
const coveredBy = (some: readonly Law[]) => distinct(some.flatMap(({ covers = [] }) => covers));

describe('the laws', () => {
  it('cover every fault, modifier, trigger and network setting', () => {
    const advice = 'Write a law for each missing name, and list the name in its `covers`';
    expect(coveredBy(laws), advice).toEqual(distinct(without(FEATURES, FOR_PROGRAMS)));
  });

  it('meet each fault and modifier in the grid, or else in an experiment', () => {
    const inGrid = FAULTS.flatMap((fault) => {
      const verb = Object.keys(fault).find((field) => VERBS.includes(field))!;
      return [verb, ...fieldsOf(verb, fault)];
    });
    const missing = without(FAULT_FEATURES, [...inGrid, ...coveredBy(experiments), ...FOR_PROGRAMS]);
    expect(missing, 'Add a sample to grid/samples.ts').toEqual([]);
  });

  it('meet each trigger in the grid', () => {
    const inGrid = TRIGGERS.flatMap((trigger) => fieldsOf('when', trigger));
    const all = EVENTS.map((event) => `when.${event}`);
    expect(without(all, [...inGrid, ...FOR_PROGRAMS]), 'Add a sample to grid/samples.ts').toEqual([]);
  });

  it('give every liveness property a lasting defect, beside its correct control', () => {
    const properties = SUBJECTS.map(({ property }) => property);
    expect(distinct(properties), 'Add a row to verdicts/subjects.ts').toEqual(distinct(LIVENESS_PROPERTIES));
  });

  it('let every protocol recover from a fault', () => {
    const withStory = [...MAIN_STORIES, ...OTHER_STORIES].map(({ protocol }) => protocol);
    // That protocol assumes that no message is lost, and has no liveness property.
    expect(without(PROTOCOL_NAMES, withStory), 'Add a story to recovery/stories.ts').toEqual(['byzantine-generals']);
  });

  it('have different names', () => {
    expect(distinct(laws.map(({ name }) => name))).toHaveLength(laws.length);
  });

  it('use the simulator only to list its features, define the probes and run a scenario', () => {
    const files = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' });
    const importers = files
      .filter((file) => file.endsWith('.ts'))
      .filter((file) => /from '(\.\.\/)+src\//.test(readFileSync(join(import.meta.dirname, file), 'utf8')))
      .map((file) => file.replaceAll(sep, '/'));
    expect(distinct(importers)).toEqual([
      'account-of-written.long.test.ts',
      'account/edits.ts',
      'account/forms.ts',
      'account/trial.ts',
      'caches.mocked.long.test.ts',
      'deadlines/trial.ts',
      'durability/judge.ts',
      'fitted-times.long.test.ts',
      'fixes/fixed.ts',
      'grid/features.ts',
      'histories.long.test.ts',
      'mistakes.long.test.ts',
      'mistakes/exemptions.ts',
      'probes/mesh.ts',
      'probes/probe.ts',
      'recovery/run.ts',
      'secrets.long.test.ts',
      'secrets/project.ts',
      'settings/flags.isolated.test.ts',
      'settings/initial.long.test.ts',
      'settings/keys.long.test.ts',
      'settings/library.long.test.ts',
      'simulate.ts',
      'syncs/crashes.ts',
      'timer-phases.long.test.ts',
      'verdicts/judge.ts',
    ]);
  });
});

// The public functions, which refuse unknown options. Commands pass further flags, so they call the unwrapped ones.

import { refuseUnknownOptions, withOptions } from '../../core/options/known-options.ts';
import * as shards from '../../operations/merge.ts';
import { CHANGE_OPTIONS, SWEEP_OPTIONS, WORK_OPTIONS } from '../../operations/options.ts';
import * as runs from '../../operations/run.ts';
import * as shrinking from '../../operations/shrink.ts';
import * as validation from '../../operations/validate.ts';
import * as histories from '../../tools/check/node/index.ts';
import * as comparisons from '../../tools/compare/node/index.ts';
import * as searches from '../../tools/explore/node/index.ts';
import * as hunts from '../../tools/hunt/node/index.ts';
import * as huntShards from '../../tools/hunt/node/merge.ts';
import * as labs from '../../tools/labs/node/create-lab.ts';
import * as grades from '../../tools/labs/node/grade.ts';
import * as replays from '../../tools/replay/node/index.ts';

const WORK = [...WORK_OPTIONS, 'painter'];
const ONE_SEED = [...WORK, ...CHANGE_OPTIONS, 'seed', 'strict', 'timeBudget'];
const SWEEP = [...SWEEP_OPTIONS, 'painter', 'onProgress'];
const GENERATION = ['name', 'crashPoints', 'isExhaustive', 'isSignalTimed'];
const HUNT = [...SWEEP, ...GENERATION, 'runId', 'corpus', 'resume', 'outputDir', 'writeArtifacts'];
const QUESTION = ['maxDeviations', 'steps', 'reach', 'outcomes', 'walks', 'timeBudget', 'memory'];
const EXPLORE = [...WORK, ...CHANGE_OPTIONS, ...QUESTION, 'outputDir', 'writeArtifact', 'onProgress'];
const MEANING = ['model', 'condition', 'independent', 'nil', 'fail', 'initial', 'total', 'allowOverdraft', 'level'];
const HISTORY = [...WORK, ...MEANING, 'budget', 'memory', 'witness', 'denyWarnings', 'onProgress'];
const VALIDATE = [...CHANGE_OPTIONS, 'fix', 'denyWarnings', 'painter'];
const GRADE = ['lab', 'stage', 'seeds', 'timeout', 'jobs', 'outputDir', 'signal', 'onProgress'];

export const run = withOptions('run', runs.run, [...SWEEP, 'seed', 'checkDeterminism', 'onRun']);
export const replay = withOptions('replay', replays.replay, ONE_SEED);
export const shrink = withOptions('shrink', shrinking.shrink, [...ONE_SEED, 'maxRuns', 'output', 'onProgress']);
export const validate = withOptions('validate', validation.validate, VALIDATE);
export const hunt = withOptions('hunt', hunts.hunt, HUNT);
export const explore = withOptions('explore', searches.explore, EXPLORE);
export const checkHistory = withOptions('checkHistory', histories.checkHistory, HISTORY);
export const merge = withOptions('merge', shards.merge, [...WORK, 'runId', 'denyWarnings']);
export const mergeHunts = withOptions('mergeHunts', huntShards.mergeHunts, ['runId', 'painter']);
export const compare = withOptions('compare', comparisons.compare, ['tolerance', 'denyWarnings', 'painter'], 2);
/** Writes a student's folder for a bundled lab or a lab folder. */
export const createLab: typeof labs.createLab = (nameOrPath, options) => {
  refuseUnknownOptions('createLab', options, ['language', 'output']);
  return labs.createLab(nameOrPath, options);
};
export const grade = withOptions('grade', grades.grade, GRADE);

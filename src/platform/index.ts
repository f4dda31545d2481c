/**
 * The commands of splitbrain as functions. They return plain data, and never print, exit or listen for signals.
 *
 *     import { run } from 'splitbrain/node';
 */

export type { CheckProgress } from '../jobs/check-history/options.js';
export type { Comparison, MetricComparison, ScenarioComparison } from '../jobs/compare/result.js';
export type { Finding, HuntResult, Regression } from '../jobs/hunt/result.js';
export { NothingSelected, UsageError } from '../options/usage-error.js';
export type { GradeReport, ScenarioGrade, StageGrade, SubmissionGrade } from '../report/grades/grades.js';
export type { ValidatedFile, ValidationProblem, ValidationResult } from '../report/validation.js';
export { type CreatedLab, type CreateLabOptions, createLab } from './labs/create-lab.js';
export { type GradeOptions, grade } from './labs/grade.js';
export { reloadProtocols } from './load/load-settings.js';
export { type InlineScenario, InvalidScenarioError, type ScenarioInput } from './load/select.js';
export {
  type CheckHistoryOptions,
  type CheckHistoryReport,
  checkHistory,
  type HistoryResult,
} from './operations/check-history.js';
export { type CompareOptions, type CompareReport, compare } from './operations/compare.js';
export { type ExploreOptions, type ExploreProgress, type ExploreResult, explore } from './operations/explore.js';
export { type HuntOptions, type HuntProgress, type HuntReport, hunt } from './operations/hunt.js';
export { type MergeOptions, merge } from './operations/merge.js';
export { mergeHunts } from './operations/merge-hunts.js';
export type { CommonOptions, TimeBudget } from './operations/options.js';
export { type ReplayOptions, type ReplayResult, replay } from './operations/replay.js';
export { type RunOptions, type RunReport, run, type ScenarioSummary } from './operations/run.js';
export { type ShrinkOptions, type ShrinkResult, type SmallestScenario, shrink } from './operations/shrink.js';
export type { RunProgress } from './operations/sweep.js';
export { type ValidateOptions, validate } from './operations/validate.js';
export { type PoolOptions, WorkerPool } from './pool/pool.js';
export type { StopReason } from './pool/stop.js';

/**
 * The commands of splitbrain as functions. They return plain data, and never exit or listen for signals.
 *
 *     import { run } from 'splitbrain/node';
 */

// The public types include the fields that this module adds to them.
import '../programs/scenario/support.js';

export { reloadProtocols } from '../environment/load-settings.js';
export type { CheckHistoryOptions, CheckHistoryReport, HistoryResult } from '../features/check/node/index.js';
export type { CheckProgress } from '../features/check/options.js';
export type { CompareOptions, CompareReport } from '../features/compare/node/index.js';
export type { ExploreOptions, ExploreProgress, ExploreResult } from '../features/explore/node/index.js';
export type { Finding, HuntResult, Regression } from '../features/hunt/generate/result.js';
export type { HuntOptions, HuntProgress, HuntReport } from '../features/hunt/node/index.js';
export type { CreatedLab, CreateLabOptions } from '../features/labs/node/create-lab.js';
export type { GradeOptions } from '../features/labs/node/grade.js';
export type { GradeReport, ScenarioGrade, StageGrade, SubmissionGrade } from '../features/labs/report/grades.js';
export { NothingSelected, UsageError } from '../options/usage-error.js';
export type { Comparison, MetricComparison, ScenarioComparison } from '../report/results/comparison.js';
export type { ValidatedFile, ValidationProblem, ValidationResult } from '../report/validation.js';
export * from './functions.js';
export { type InlineScenario, InvalidScenarioError, type ScenarioInput } from './load/select.js';
export type { MergeOptions } from './operations/merge.js';
export type { CommonOptions, TimeBudget } from './operations/options.js';
export type { ReplayOptions, ReplayResult } from './operations/replay.js';
export type { RunOptions, RunReport, ScenarioSummary } from './operations/run.js';
export type { ShrinkOptions, ShrinkResult, SmallestScenario } from './operations/shrink.js';
export type { RunProgress } from './operations/sweep.js';
export type { ValidateOptions } from './operations/validate.js';
export { type PoolOptions, WorkerPool } from './pool/pool.js';
export type { StopReason } from './pool/stop.js';

/**
 * The commands of splitbrain as functions. They return plain data, and never exit or listen for signals.
 *
 *     import { run } from 'splitbrain/node';
 */

// The public types include the fields that this module adds to them.
import '../programs/index.js';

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
export type { ReplayOptions, ReplayResult } from '../features/replay/node/index.js';
export { NothingSelected, UsageError } from '../options/usage-error.js';
export { type InlineScenario, InvalidScenarioError, type ScenarioInput } from '../platform/load/select.js';
export type { MergeOptions } from '../platform/operations/merge.js';
export type { CommonOptions, TimeBudget } from '../platform/operations/options.js';
export type { RunOptions, RunReport, ScenarioSummary } from '../platform/operations/run.js';
export type { ShrinkOptions, ShrinkResult, SmallestScenario } from '../platform/operations/shrink.js';
export type { RunProgress } from '../platform/operations/sweep.js';
export type { ValidateOptions } from '../platform/operations/validate.js';
export { type PoolOptions, WorkerPool } from '../platform/pool/pool.js';
export type { StopReason } from '../platform/pool/stop.js';
export type { Comparison, MetricComparison, ScenarioComparison } from '../report/results/comparison.js';
export type { ValidatedFile, ValidationProblem, ValidationResult } from '../report/validation.js';
export * from './functions.js';

/**
 * The commands of splitbrain as functions. They return plain data, and never exit or listen for signals.
 *
 *     import { run } from 'splitbrain/node';
 */

// The public types include the fields that this module adds to them.
import '../../programs/index.js';

export { NothingSelected, UsageError } from '../../core/options/usage-error.js';
export { reloadProtocols } from '../../io/load-settings.js';
export { type InlineScenario, InvalidScenarioError, type ScenarioInput } from '../../operations/load/select.js';
export type { MergeOptions } from '../../operations/merge.js';
export type { CommonOptions, TimeBudget } from '../../operations/options.js';
export type { RunOptions, RunReport, ScenarioSummary } from '../../operations/run.js';
export type { ShrinkOptions, ShrinkResult, SmallestScenario } from '../../operations/shrink.js';
export type { RunProgress } from '../../operations/sweep.js';
export type { ValidateOptions } from '../../operations/validate.js';
export { type PoolOptions, WorkerPool } from '../../operations/workers/pool/pool.js';
export type { StopReason } from '../../operations/workers/pool/stop.js';
export type { Comparison, MetricComparison, ScenarioComparison } from '../../report/results/comparison.js';
export type { ValidatedFile, ValidationProblem, ValidationResult } from '../../report/validation.js';
export type { CheckHistoryOptions, CheckHistoryReport, HistoryResult } from '../../tools/check/node/index.js';
export type { CheckProgress } from '../../tools/check/options.js';
export type { CompareOptions, CompareReport } from '../../tools/compare/node/index.js';
export type { ExploreOptions, ExploreProgress, ExploreResult } from '../../tools/explore/node/index.js';
export type { Finding, HuntResult, Regression } from '../../tools/hunt/generate/result.js';
export type { HuntOptions, HuntProgress, HuntReport } from '../../tools/hunt/node/index.js';
export type { CreatedLab, CreateLabOptions } from '../../tools/labs/node/create-lab.js';
export type { GradeOptions } from '../../tools/labs/node/grade.js';
export type { GradeReport, ScenarioGrade, StageGrade, SubmissionGrade } from '../../tools/labs/report/grades.js';
export type { ReplayOptions, ReplayResult } from '../../tools/replay/node/index.js';
export * from './functions.js';

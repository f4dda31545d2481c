/**
 * The commands of splitbrain as functions. They return plain data, and never exit or listen for signals.
 *
 *     import { run } from 'splitbrain/node';
 */

// The public types include the fields that this module adds to them.
import '../../programs/index.ts';

export { NothingSelected, UsageError } from '../../core/options/usage-error.ts';
export { reloadProtocols } from '../../io/process-state.ts';
export { type InlineScenario, InvalidScenarioError, type ScenarioInput } from '../../operations/load/select.ts';
export type { MergeOptions } from '../../operations/merge.ts';
export type { CommonOptions, TimeBudget } from '../../operations/options.ts';
export type { RunOptions, RunReport, ScenarioSummary } from '../../operations/run.ts';
export type { ShrinkOptions, ShrinkResult, SmallestScenario } from '../../operations/shrink.ts';
export type { RunProgress } from '../../operations/sweep.ts';
export type { ValidateOptions } from '../../operations/validate.ts';
export { type PoolOptions, WorkerPool } from '../../operations/workers/pool.ts';
export type { StopReason } from '../../operations/workers/stop.ts';
export type { Comparison, MetricComparison, ScenarioComparison } from '../../report/results/comparison.ts';
export type { ValidatedFile, ValidationProblem, ValidationResult } from '../../report/validation.ts';
export type { CheckHistoryOptions, CheckHistoryReport, HistoryResult } from '../../tools/check/node/index.ts';
export type { CheckProgress } from '../../tools/check/options.ts';
export type { CompareOptions, CompareReport } from '../../tools/compare/node/index.ts';
export type { ExploreOptions, ExploreProgress, ExploreResult } from '../../tools/explore/node/index.ts';
export type { Finding, HuntResult, Regression } from '../../tools/hunt/generate/result.ts';
export type { HuntOptions, HuntProgress, HuntReport } from '../../tools/hunt/node/index.ts';
export type { CreatedLab, CreateLabOptions } from '../../tools/labs/node/create-lab.ts';
export type { GradeOptions } from '../../tools/labs/node/grade.ts';
export type { GradeReport, ScenarioGrade, StageGrade, SubmissionGrade } from '../../tools/labs/report/grades.ts';
export type { ReplayOptions, ReplayResult } from '../../tools/replay/node/index.ts';
export * from './functions.ts';

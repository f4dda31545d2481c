import type { Turn } from '../../core/runner/turns.ts';
import type { Job } from '../jobs/job.ts';
import type { Subject } from '../jobs/subject.ts';

/** A `Job`, or an asynchronous variant of a `Job` that reads files. */
export type AnyJob = (
  ...args: Parameters<Job<unknown, object, unknown, Subject | null>>
) => Generator<Turn | object, unknown> | AsyncGenerator<Turn | object, unknown>;

type JobFunction = (...args: never[]) => { next(): unknown };

/** Loads a job's code on first use. Jobs also run in a browser, so this passes a job the services that need Node. */
type JobLoader = (subject: Subject | null, input: unknown) => Promise<JobFunction>;

/** A job, with the name under which a worker finds it. */
export interface NamedJob<Load extends JobLoader = JobLoader> {
  readonly name: string;
  readonly load: Load;
}

/** Names each job after its key. `api/node/worker.ts` lists every such table. */
export function nameJobs<Loaders extends Record<string, JobLoader>>(
  loaders: Loaders,
): { readonly [Name in keyof Loaders]: NamedJob<Loaders[Name]> } {
  return Object.fromEntries(Object.entries(loaders).map(([name, load]) => [name, { name, load }])) as never;
}

type Loaded<Named extends NamedJob> = Awaited<ReturnType<Named['load']>>;
type StepOf<Named extends NamedJob> = Awaited<ReturnType<ReturnType<Loaded<Named>>['next']>>;

export type SubjectOf<Named extends NamedJob> = Parameters<Loaded<Named>>[0];
export type InputOf<Named extends NamedJob> = Parameters<Loaded<Named>>[1];
export type UpdateOf<Named extends NamedJob> = Exclude<
  Extract<Exclude<StepOf<Named>, { done: true }>, { value: unknown }>['value'],
  Turn
>;
export type ResultOf<Named extends NamedJob> = Extract<StepOf<Named>, { done: true; value: unknown }>['value'];

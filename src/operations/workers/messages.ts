import type { JobEnd } from '../jobs/job.ts';
import type { SubjectOrigin } from '../jobs/subject.ts';

/** A subject to load. `revision` changes when protocol files must be read again. */
export interface LoadRequest {
  readonly origin: SubjectOrigin;
  readonly revision: number;
  readonly goBuilds: Readonly<Record<string, string>>;
}

/**
 * A message from the pool to a worker. Stop requests are sent as messages, because Windows has no signals that a child
 * process can catch.
 */
export type Request =
  | {
      readonly kind: 'run';
      readonly job: string;
      readonly subject: LoadRequest | null;
      readonly input: unknown;
      readonly maxBytes: number | undefined;
    }
  | { readonly kind: 'preload'; readonly subject: LoadRequest }
  | { readonly kind: 'start-coverage' }
  | { readonly kind: 'take-coverage' }
  | { readonly kind: 'stop' };

/** A message from a worker to the pool. If a job ends as `lost`, the pool discards the worker. */
export type Response =
  | { readonly kind: 'update'; readonly update: object }
  | { readonly kind: 'notice'; readonly text: string }
  | { readonly kind: 'end'; readonly end: JobEnd<unknown> }
  | { readonly kind: 'usage-error'; readonly message: string; readonly hint: string | null };

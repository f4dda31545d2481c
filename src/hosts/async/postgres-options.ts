/** The argument of `postgres`. */
export interface PostgresOptions {
  /** SQL that runs once, when the node first starts. */
  readonly schema?: string;
  /** Default: 5432. */
  readonly port?: number;
}

/** Starts the notice by which the engine reports a call of a function that depends on its session. */
export const SESSION_NOTICE = 'splitbrain: ';

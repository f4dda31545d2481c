/** The argument of `postgres`. */
export interface PostgresOptions {
  /** SQL that runs once, when the node first starts. */
  readonly schema?: string;
  /** The name of the only database. Default: the name in a connection URL in `env`, or the first that a client asks for. */
  readonly database?: string;
  /** Default: 5432. */
  readonly port?: number;
}

/** Starts the notice by which the engine reports a call of a function that depends on its session. */
export const SESSION_NOTICE = 'splitbrain: ';

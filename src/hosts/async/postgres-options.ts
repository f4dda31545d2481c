/** The argument of `postgres`. */
export interface PostgresOptions {
  /** SQL that runs once, when the node first starts. */
  readonly schema?: string;
  /** Default: 5432. */
  readonly port?: number;
}

// The export `splitbrain/postgres`. In a simulated process, the bundler substitutes the server for this module.
import type { AsyncNode, PostgresOptions } from '../../programs/index.ts';

export type { AsyncNode, PostgresOptions } from '../../programs/index.ts';

/**
 * Returns the main function of a PostgreSQL server. The project must have `@electric-sql/pglite` installed.
 *
 * @example export default postgres({ schema: 'create table charges (id text primary key)' });
 */
export function postgres(_options?: PostgresOptions): (node: AsyncNode) => void {
  return () => {
    throw new Error(
      'postgres() runs only as a node of a simulation. In a scenario, add the file that calls it to `protocol.main`.',
    );
  };
}

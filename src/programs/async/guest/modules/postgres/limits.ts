// All connections share the engine's one session. These checks end the run where that would make a difference. They
// read the engine's responses and catalogues, because the text of a statement does not show what it does.
import { SESSION_NOTICE } from '../../../postgres-options.ts';
import { system } from '../support.ts';
import type { Engine } from './engine.ts';
import { fieldIn, query, type WireMessage } from './wire.ts';

const COMMANDS = new RegExp(
  '^(SELECT|INSERT|UPDATE|DELETE|MERGE|BEGIN|START|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SHOW|SET|RESET|CREATE|DROP|DO|CALL|' +
    'ALTER(?! SYSTEM)|TRUNCATE|GRANT|REVOKE|REASSIGN|COMMENT|EXPLAIN|LOCK|DECLARE|FETCH|MOVE|CLOSE|VACUUM|ANALYZE|' +
    'REINDEX|REFRESH|CLUSTER|CHECKPOINT|NOTIFY|UNLISTEN)\\b',
);
/** These functions wait, or act on other sessions. */
const NEVER = /^pg_(sleep|cancel|terminate)/;

/** Names the state that the session holds beyond its settings. */
const SESSION_STATE = `select case
  when current_user <> 'postgres' then 'a role'
  when pg_my_temp_schema() <> 0 and exists (select from pg_class where relnamespace = pg_my_temp_schema())
    then 'a temporary table'
  when exists (select from pg_cursor()) then 'a cursor WITH HOLD'
  when exists (select from pg_listening_channels()) then 'LISTEN'
  when exists (select from pg_db_role_setting) then 'a setting of a role or a database'
  else '' end`;

export const NATIVE_POSTGRES =
  "On x86-64 Linux, a role such as 'db: { system: postgres }' runs the real PostgreSQL (see docs/real-software/systems.md)";

export function refuse(feature: string): never {
  return system.giveUp(
    `${feature} is not simulated, because postgres() has one session for all connections. ${NATIVE_POSTGRES}`,
  );
}

/** Returns the function that a guard in the engine has reported, or null for any other response. */
export function guardedFunctionIn({ type, body }: WireMessage): string | null {
  const text = type === 'N' ? fieldIn(body, 'M') : '';
  return text.startsWith(SESSION_NOTICE) ? text.slice(SESSION_NOTICE.length) : null;
}

/** `COPY … FROM STDIN` ends the engine instead of responding, so it alone must be recognised before it runs. */
export function checkInput(messages: readonly WireMessage[]): void {
  for (const { type, body } of messages)
    if ('QP'.includes(type) && /\bcopy\b[^;]*\bfrom\s+stdin\b/i.test(body)) refuse("PostgreSQL's COPY");
}

/** Refuses the commands that are not simulated, and returns the functions that depended on the session. */
export function checkResponses(responses: readonly WireMessage[]): readonly string[] {
  for (const { type, body } of responses) {
    if (type === 'C' && !COMMANDS.test(body)) refuse(`PostgreSQL's ${body.replace(/[ \d\0]+$/, '')}`);
    if (type === 'G' || type === 'H') refuse("PostgreSQL's COPY");
    const isMissing = type === 'E' && ['0A000', '58P01'].includes(fieldIn(body, 'C'));
    if (isMissing && ['extension.c', 'dfmgr.c'].includes(fieldIn(body, 'F'))) refuse('A PostgreSQL extension');
    if (type === 'E' && fieldIn(body, 'C') === '26000') refuse('Naming a prepared statement in SQL');
  }
  const functions = responses.flatMap((response) => guardedFunctionIn(response) ?? []);
  for (const name of functions) if (NEVER.test(name)) refuse(`PostgreSQL's ${name}`);
  return functions;
}

/** Refuses to hand the session to another connection while it holds the state of the previous one. */
export function checkHandover(engine: Engine): void {
  const [state] = engine.inspect(query(SESSION_STATE));
  if (state !== '') refuse(`Using ${state ?? 'the session'} with several connections`);
}

/**
 * Returns the SQL that restores the session's settings, and its shortest timeout for idle connections in milliseconds.
 *
 * @param names possible custom parameters, which `pg_settings` does not list
 */
export function settingsOf(engine: Engine, names: Iterable<string>): { restore: string; idleMs: number } {
  const [restore = '', idleMs] = engine.inspect(
    query(`select coalesce(string_agg(format('select unguarded_set_config(%L, %L, false)', name, value), ';'), '')
      from (select name, current_setting(name) as value from pg_settings
          where source = 'session' and name !~ '^transaction_(isolation|read_only|deferrable)'
        union select name, current_setting(name, true) from unnest('{${[...names]}}'::text[]) as name order by 1) as each
      where value <> '' or name !~ '[.]';
      select min(setting::int) from pg_settings where name ~ '^(idle_.*|transaction_)timeout' and setting <> '0'`),
  );
  return { restore, idleMs: Number(idleMs) || Number.POSITIVE_INFINITY };
}

// PGlite is PostgreSQL compiled to WebAssembly. It boots once per process, and is reset from a snapshot whenever a
// database node starts. Its clocks and randomness come from the simulation, so equal inputs give equal outputs.
import { readFileSync } from 'node:fs';
import module from 'node:module';
import { dirname, join } from 'node:path';
import { readCached, writeCached } from '../../../io/cache.ts';
import { CustomProtocolError } from '../../../io/custom-protocol-error.ts';
import { skipWebAssemblyOptimisation } from '../../../io/v8.ts';
import type { Database } from '../port.ts';
import { SESSION_NOTICE } from '../postgres-options.ts';
import { type Emscripten, snapshotOf } from './postgres-snapshot.ts';

const PACKAGE = '@electric-sql/pglite';
/** The snapshot depends on PGlite's internals, so other versions are refused. */
const SUPPORTED = '0.6';
const BOOT_MS = Date.UTC(2025, 0, 1);
/** Loading a shared library changes state outside the snapshot, so PL/pgSQL is loaded first. The rest fills the caches. */
const WARM_UP = `do $$ begin end $$; create table w (a text primary key, b serial);
  insert into w values (1) on conflict do nothing; update w set b = 1; select * from w; drop table w`;

/**
 * Wraps each function that depends on the session, so that a call of it sends a notice wherever the call is made. The
 * functions that wait or send signals are not called at all.
 */
const GUARDS = `do $guards$ declare f record; begin
  for f in select oid, proname, pronargs, prorettype from pg_proc
    where proname ~ '^(set_config|currval|lastval|setseed|pg_(backend_pid|sleep|(cancel|terminate)_backend))$'
      or proname ~ '^pg_(advisory_lock|try_advisory_)'
  loop
    execute format('alter function %s rename to %I', f.oid::regprocedure, 'unguarded_' || f.proname);
    execute format(
      'create function pg_catalog.%I(%s) returns %s language plpgsql as $$ begin if %s then raise info %L; end if; %s; end $$',
      f.proname, pg_get_function_arguments(f.oid), f.prorettype::regtype,
      case f.proname when 'set_config' then 'not $3' else 'true' end, '${SESSION_NOTICE}' || f.proname,
      case when f.proname ~ 'sleep' then 'return' when f.proname ~ '_backend$' then 'return false'
        else format('%s pg_catalog.%I(%s)', case f.prorettype when 'void'::regtype then 'perform' else 'return' end,
          'unguarded_' || f.proname, (select string_agg('$' || n, ', ') from generate_series(1, f.pronargs) n)) end);
  end loop; end $guards$`;

/** The part of PGlite that is used here. */
interface Pglite {
  readonly Module: Emscripten;
  exec(sql: string): Promise<unknown>;
  dumpDataDir(compression: 'none'): Promise<Blob>;
  execProtocolRawStream(
    input: Uint8Array,
    options: { syncToFs: false; onRawData(bytes: Uint8Array): void },
  ): Promise<void>;
}

interface Installation {
  readonly version: string;
  load(): { readonly defaultStartParams: readonly string[]; create(options: object): Promise<Pglite> };
}

/** @throws CustomProtocolError if the project lacks a supported version of PGlite */
export function findPglite(root: string, program: string): Installation {
  const require = module.createRequire(join(root, 'package.json'));
  const refuse = (problem: string) =>
    new CustomProtocolError(
      program,
      `postgres() needs ${PACKAGE} ${SUPPORTED}, ${problem}. Run: npm install --save-dev ${PACKAGE}@${SUPPORTED}`,
    );
  let entry: string;
  try {
    entry = require.resolve(PACKAGE);
  } catch {
    throw refuse('which is not installed');
  }
  const { version } = JSON.parse(readFileSync(join(dirname(entry), '../package.json'), 'utf8'));
  if (!version.startsWith(`${SUPPORTED}.`)) throw refuse(`but ${version} is installed`);
  return { version, load: () => require(PACKAGE).PGlite };
}

/** The clock and the random numbers that the engine sees while it runs. */
class VirtualInputs {
  #seed = 0;

  readonly randomByte = (): number => {
    this.#seed = (Math.imul(this.#seed, 1_664_525) + 1_013_904_223) >>> 0;
    return this.#seed >>> 24;
  };

  /** Replaces the functions that the engine calls, and returns the function that restores them. */
  install(nowMs: number, seed: number): () => void {
    const { now } = Date;
    const crypto = process.getBuiltinModule('node:crypto');
    const { randomFillSync } = crypto;
    this.#seed = seed;
    Date.now = () => nowMs;
    performance.now = () => nowMs;
    Object.assign(crypto, { randomFillSync: (view: Uint8Array) => view.set(view.map(this.randomByte)) ?? view });
    return () => {
      Date.now = now;
      Reflect.deleteProperty(performance, 'now');
      Object.assign(crypto, { randomFillSync });
    };
  }

  during<Result>(seed: number, action: () => Promise<Result>): Promise<Result> {
    const undo = this.install(BOOT_MS, seed);
    return action().finally(undo);
  }
}

async function boot({ version, load }: Installation, inputs: VirtualInputs): Promise<Pglite> {
  skipWebAssemblyOptimisation();
  const PGlite = load();
  const startParams = [...PGlite.defaultStartParams, '-c', 'shared_buffers=2MB', '-c', 'timezone=UTC'];
  const key = `initdb ${version} ${startParams.join(' ')}`;
  let files = readCached(key);
  if (files === null) {
    const fresh = await inputs.during(1, () => PGlite.create({ startParams }));
    files = Buffer.from(await (await fresh.dumpDataDir('none')).arrayBuffer());
    writeCached(key, files);
  }
  const loadDataDir = new Blob([files as Buffer<ArrayBuffer>]);
  const engine = await inputs.during(1, () => PGlite.create({ startParams, loadDataDir }));
  // Replace `/dev/urandom`, because the default device keeps a buffer of random bytes that a snapshot cannot restore.
  engine.Module.FS.unlink('/dev/urandom');
  engine.Module.FS.createDevice('/dev', 'urandom', inputs.randomByte);
  await inputs.during(2, () => engine.exec(`${WARM_UP}; ${GUARDS}`));
  return engine;
}

/** The outputs for the inputs that have followed one history. */
type Outputs = Map<string, { output: string; readonly next: Outputs }>;
const MOST_HISTORIES = 8;

/** Returns a function that creates an empty database. */
export async function bootPostgres(installation: Installation): Promise<() => Database> {
  const inputs = new VirtualInputs();
  const engine = await boot(installation, inputs);
  const restore = snapshotOf(engine.Module);
  const execute: Database = (input, nowMs, seed) => {
    const undo = inputs.install(nowMs, seed);
    const output: Buffer[] = [];
    try {
      // `execProtocolRawStream` does all of its work before its first `await`, so its promise need not be awaited.
      const onRawData = (bytes: Uint8Array) => output.push(Buffer.from(bytes));
      void engine.execProtocolRawStream(Buffer.from(input, 'latin1'), { syncToFs: false, onRawData });
      return Buffer.concat(output).toString('latin1');
    } finally {
      undo();
    }
  };
  // Several databases can exist at once, for example in the determinism check. They take turns on the one engine.
  // A turn replays the database's history, so a database that repeats the inputs of another takes its outputs instead.
  let loaded: unknown = null;
  const known: Outputs = new Map();
  return () => {
    const history: Parameters<Database>[] = [];
    let position = known;
    return (...input) => {
      const key = input.join(' ');
      const repeated = loaded === history ? undefined : position.get(key);
      if (repeated !== undefined) {
        history.push(input);
        position = repeated.next;
        return repeated.output;
      }
      if (loaded !== history) {
        restore();
        for (const earlier of history) execute(...earlier);
        loaded = history;
      }
      history.push(input);
      const step = position.get(key) ?? { output: '', next: new Map() };
      step.output = execute(...input);
      position.set(key, step);
      position = step.next;
      if (known.size > MOST_HISTORIES) known.delete(known.keys().next().value!);
      return step.output;
    };
  };
}

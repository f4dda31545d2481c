import { isRecord } from '../../core/protocol/check-rules.ts';
import { ProtocolSourceError } from '../../core/protocol/check-source.ts';
import { crashRecovery } from '../../core/protocol/crash-recovery.ts';
import { defineProtocol } from '../../core/protocol/define.ts';
import type { AsyncPrograms, ProtocolDefinition, ProtocolSource } from '../../core/protocol/definition.ts';
import { FILES } from '../../core/sim/disk/file-record.ts';
import { checksOfReports } from '../shared/observations/library-programs.ts';
import { AsyncHost } from './async-host.ts';
import type { Launch, Port, Project, TimerName } from './port.ts';

/** The fields of a class definition that do not apply to programs. */
const CLASS_FIELDS = ['node', 'receives', 'timers', 'disk', 'bugs', 'replicatedLog', 'asyncPrograms'] as const;

/** The faults that a named nemesis injects unless the definition lists what the program survives. */
const NEMESIS_FAULTS = ['crash', 'restart', 'kill', 'stop', 'pause', 'partition', 'isolate', 'block', 'link'];

/** The argument of `defineAsync`. */
export interface AsyncSource extends Omit<ProtocolSource<never, never>, (typeof CLASS_FIELDS)[number] | 'nodes'> {
  /** The path of the program, relative to the definition file, or one path per role. */
  readonly main: AsyncPrograms['main'];
  /** Substitutes for imported modules: a file, null for a module that is never called, or false for one that is not installed. */
  readonly replace?: AsyncPrograms['replace'];
  /** Environment variables for every node. `{name}` in a value stands for the node's name. */
  readonly env?: Readonly<Record<string, string>>;
  /** The default number of nodes. Default: 3. */
  readonly nodes?: number;
}

/** The programs of a protocol definition. The loader sets `launch` after it has bundled the programs. */
export interface LinkedPrograms extends AsyncPrograms {
  launch: Launch | null;
  project: Project | null;
}

/**
 * Defines a protocol whose nodes are async programs. This function takes the same fields as `defineProtocol`, with
 * `main` in place of `node`, `receives` and `timers`. With one program per role, each role has one node by default, and
 * the first role is the counted role.
 *
 * @throws ProtocolSourceError listing every missing or misspelled field
 */
export function defineAsync(source: AsyncSource): ProtocolDefinition {
  checkPrograms(source);
  const { main, replace = {}, env = {}, ...rest } = source;
  const programs: LinkedPrograms = { main, replace, launch: null, project: null };
  const classOf = (file: string) =>
    class extends AsyncHost {
      protected launch(port: Port) {
        if (programs.launch !== null) return programs.launch(file, port);
        throw new Error(
          `${file} has not been bundled. Run the scenario with splitbrain run or the splitbrain/node API.`,
        );
      }

      protected settings() {
        return { optionFields: rest.options ?? {}, env, project: programs.project };
      }
    };
  const roles = typeof main === 'string' ? [] : Object.entries(main);
  const byRole = <Value>(valueFor: (file: string) => Value) =>
    Object.fromEntries(roles.map(([role, file]) => [role, valueFor(file)]));
  return defineProtocol<never, TimerName | 'Retransmit' | 'Resume'>({
    nodes: 3,
    survives: [...new Set([...NEMESIS_FAULTS, ...crashRecovery])],
    ...(rest.survives === undefined && { nemesisFaults: NEMESIS_FAULTS }),
    ...(roles[0] && { roles: byRole(() => 1), countedRole: roles[0][0] }),
    ...(rest.observes !== undefined && checksOfReports),
    ...rest,
    node: typeof main === 'string' ? classOf(main) : byRole(classOf),
    receives: {},
    timers: { Timer: true, Call: true, Retransmit: true, Resume: true },
    disk: ['store', FILES],
    asyncPrograms: programs,
  });
}

function checkPrograms(source: unknown): void {
  const given = isRecord(source) ? source : {};
  const { name, main, replace = {} } = given;
  const files = isRecord(main) ? Object.values(main) : [main];
  const problems = CLASS_FIELDS.filter((field) => field in given).map(
    (field) => `'${field}' does not apply to async programs; remove it`,
  );
  if (files.length === 0 || files.some((file) => typeof file !== 'string')) {
    problems.push("'main' must be a path such as './server.ts', or an object with one path per role");
  }
  if (
    !isRecord(replace) ||
    Object.values(replace).some((file) => file !== null && file !== false && typeof file !== 'string')
  ) {
    problems.push("'replace' must map module names to paths, null or false, such as { leveldown: './memory.ts' }");
  }
  if (problems.length > 0)
    throw new ProtocolSourceError(typeof name === 'string' ? `'${name}'` : 'a protocol', problems);
}

/**
 * Returns the protocol definition for a scenario that names its programs directly. The result is plain data, so that an
 * HTML page can embed it.
 */
export function sourceWithoutFile({ main, replace }: AsyncPrograms): AsyncSource {
  const roles = typeof main === 'string' ? [] : Object.keys(main);
  return {
    name: 'async',
    about: 'Nodes are async programs.',
    main,
    replace,
    ...(roles[0] !== undefined && { entryRole: roles[0] }),
    heldRoles: ['node', 'follower', 'candidate', 'leader'],
    leaderRole: 'leader',
    singleLeader: true,
    observes: checksOfReports.observes,
  };
}

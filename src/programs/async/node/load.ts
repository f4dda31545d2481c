import { realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { ProtocolSourceError } from '../../../core/protocol/check-source.ts';
import type { AsyncPrograms, ProtocolDefinition } from '../../../core/protocol/definition.ts';
import { withoutPause } from '../../../core/runner/turns.ts';
import { timerCaches } from '../../../core/scenario/periods/probe.ts';
import { CustomProtocolError } from '../../../io/custom-protocol-error.ts';
import { cachedProbe } from '../../../io/probe-results.ts';
import { userCode } from '../../../io/process-state.ts';
import type { CarriedModules } from '../../../report/page/opening.ts';
import { NotSimulatedError } from '../../shared/errors.ts';
import { defineAsync, type LinkedPrograms, sourceWithoutFile } from '../define.ts';
import { PROGRAM_SCRIPT, type Project } from '../port.ts';
import { type Bundle, bundleProgram } from './bundle.ts';
import { bundleCoverage } from './bundle-coverage.ts';
import { bundledCode, ProgramInputs } from './inputs.ts';
import { POSTGRES } from './modules.ts';
import { bootPostgres, findPglite } from './postgres.ts';
import { projectRoot, readableProject } from './project.ts';
import { launchInContexts, runtimeCode } from './realms.ts';

type Bundles = Readonly<Record<string, Bundle>>;

const NOT_IN_PAGES = [POSTGRES, 'node:fs', 'node:fs/promises'];

/** Scenarios that run the same programs share their bundles until `reloadProtocols` is called. */
const cache = {
  revision: 0,
  bundles: new Map<string, Bundles>(),
  postgres: null as Promise<Project['openDatabase']> | null,
};

async function bundlesOf({ main, replace }: AsyncPrograms, directory: string): Promise<Bundles> {
  if (cache.revision !== userCode.revision) Object.assign(cache, { revision: userCode.revision, bundles: new Map() });
  const key = JSON.stringify([main, replace, directory]);
  const known = cache.bundles.get(key);
  if (known !== undefined) return known;
  const bundles: Record<string, Bundle> = {};
  for (const file of typeof main === 'string' ? [main] : Object.values(main)) {
    bundles[file] ??= await bundleProgram(file, replace, directory);
    bundleCoverage.onBundle?.(bundles[file], directory);
  }
  cache.bundles.set(key, bundles);
  return bundles;
}

/**
 * Bundles the programs of a definition, so that its nodes can start.
 *
 * @param file the scenario or definition that names the programs
 * @throws CustomProtocolError if a program is missing or does not compile
 */
export async function linkPrograms(programs: AsyncPrograms, file: string): Promise<void> {
  const directory = dirname(resolve(file));
  const bundles = await bundlesOf(programs, directory);
  const root = projectRoot(realpathSync(directory));
  const project = readableProject(root, await databasesFor(bundles, root));
  Object.assign(programs as LinkedPrograms, { launch: launchInContexts(bundles), project });
  const code = Object.values(bundles).map((bundle) => bundle.code);
  if (databaseProgramIn(bundles) === undefined) bundledCode.set(programs, code);
}

function databaseProgramIn(bundles: Bundles): string | undefined {
  return Object.keys(bundles).find((file) => POSTGRES in bundles[file]!.chains);
}

/**
 * Boots PostgreSQL if a program imports it. Booting takes seconds, so a process skips it if workers will run the seeds.
 */
async function databasesFor(bundles: Bundles, root: string): Promise<Project['openDatabase']> {
  const program = databaseProgramIn(bundles);
  const installation = program === undefined ? null : findPglite(root, program);
  if (installation === null || userCode.delegations > 0) {
    return () => {
      throw new NotSimulatedError('PostgreSQL was not started in this process');
    };
  }
  cache.postgres ??= bootPostgres(installation);
  return cache.postgres;
}

/** Loads the protocol of a scenario that has `protocol: { main }`. */
export async function loadWithoutDefinition(programs: AsyncPrograms, scenario: string): Promise<ProtocolDefinition> {
  try {
    const definition = defineAsync(sourceWithoutFile(programs));
    await linkPrograms(definition.asyncPrograms!, scenario);
    cacheTimersOf(definition, resolve(scenario));
    return definition;
  } catch (error) {
    if (error instanceof ProtocolSourceError) throw new CustomProtocolError('main', error.problems.join('; '));
    throw error;
  }
}

/**
 * Spares later commands the probe for periods, which starts every program at least once in each worker. This is not
 * possible with a definition file, because that runs in Node itself, where it can read any file or variable.
 */
function cacheTimersOf({ node, asyncPrograms }: ProtocolDefinition, scenario: string): void {
  const programs = asyncPrograms!;
  timerCaches.set(node, (servers, search) => {
    const inputs = ProgramInputs.of(programs);
    if (inputs === null) return search();
    const question = [dirname(scenario), programs.main, servers];
    // biome-ignore lint/correctness/useYield: this probe never pauses
    const probe = function* () {
      return search();
    };
    return withoutPause(cachedProbe(question, inputs, probe));
  });
}

/**
 * The modules that a page needs to run async programs. The last one exports the definition.
 *
 * @param definition the modules of the definition file, or null if the scenario has none
 * @throws UsageError if a program may need the project's files or PostgreSQL, which a page lacks
 */
export async function carriedPrograms(
  programs: AsyncPrograms,
  file: string,
  definition: CarriedModules | null,
): Promise<CarriedModules> {
  const source = JSON.stringify(sourceWithoutFile(programs));
  const first = definition ?? [['import { defineAsync } from "', -1, `"; export default defineAsync(${source});`]];
  const bundles = Object.entries(await bundlesOf(programs, dirname(resolve(file))));
  for (const [program, { chains }] of bundles) {
    const lacking = NOT_IN_PAGES.find((id) => id in chains);
    if (lacking !== undefined) throw new UsageError(`A page cannot run ${program}, because it imports ${lacking}.`);
  }
  const codes = bundles.map(([, { code }]) => [`export default ${code};\n//# sourceURL=${PROGRAM_SCRIPT}`]);
  const table = bundles.map(
    ([name, { code: _, ...info }], index) =>
      `${JSON.stringify(name)}: { ...${JSON.stringify(info)}, run: code${index} }`,
  );
  const linked = [
    'import definition from "',
    first.length - 1,
    '";',
    ...bundles.flatMap((_, index) => [`import code${index} from "`, first.length + index, '";']),
    `definition.asyncPrograms.launch = ${runtimeCode()}.inSharedRealm({ ${table.join(', ')} });`,
    'export default definition;',
  ];
  return [...first, ...codes, linked];
}

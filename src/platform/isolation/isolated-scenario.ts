import { dirname, resolve } from 'node:path';
import { checkInstallation } from '../../environment/build-tools.js';
import { entryModule } from '../../environment/package-root.js';
import type { Isolation } from '../../jobs/job.js';
import type { Subject } from '../../jobs/subject.js';
import { UsageError } from '../../options/usage-error.js';
import { hasUserClasses } from '../../protocols/kit/built-in.js';
import { customProtocolPath } from '../../scenario/load.js';
import { compileSubmission, isolated } from './isolation.js';
import { watchModuleState } from './module-state.js';

const known = new WeakMap<Subject, Promise<Isolation | null>>();

/** Returns null if the scenario has no user-defined classes, or if their file cannot be evaluated once per node. */
export function isolationOf(subject: Subject): Promise<Isolation | null> {
  return known.getOrInsertComputed(subject, isolate);
}

async function isolate({ scenario, source, changes }: Subject): Promise<Isolation | null> {
  const path = customProtocolPath(source, changes.overrides);
  if (path === null || !hasUserClasses(scenario.protocol)) return null;
  checkInstallation();
  try {
    const library = await import(entryModule('index.js').href);
    const compiled = await compileSubmission(resolve(dirname(source.file), path), new Set(), library);
    const protocol = await isolated(scenario.protocol, compiled, () => {});
    return { scenario: { ...scenario, protocol }, changedVariables: watchModuleState(scenario) };
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}

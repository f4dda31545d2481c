import { dirname, resolve } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.js';
import { hasUserClasses } from '../../../core/protocol/built-in.js';
import { customProtocolPath } from '../../../core/scenario/load.js';
import { checkInstallation } from '../../../io/build-tools.js';
import { entryModule } from '../../../io/package-root.js';
import type { Isolation } from '../../workers/jobs/job.js';
import type { Subject } from '../../workers/jobs/subject.js';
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

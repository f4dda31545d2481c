import { dirname, resolve } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { hasUserClasses } from '../../../core/protocol/built-in.ts';
import { customProtocolPath } from '../../../core/scenario/load.ts';
import { checkInstallation } from '../../../io/build-tools.ts';
import { entryModule } from '../../../io/package-root.ts';
import type { Isolation } from '../../jobs/job.ts';
import type { Subject } from '../../jobs/subject.ts';
import { compileSubmission, isolated } from './isolation.ts';
import { watchModuleState } from './module-state.ts';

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

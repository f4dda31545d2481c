import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Document } from '../../../core/scenario/text/document.ts';
import { buildIdentity, hashOf } from '../../../io/build-identity.ts';
import { isFile } from '../../../io/files.ts';
import { binariesOf } from '../../../programs/index.ts';
import type { Subject } from '../../jobs/subject.ts';
import { programHomeOf } from '../../load/program-home.ts';

/** Hashes that identify a scenario and its protocol code. The hashes do not depend on the location of the files. */
export type Identity = {
  /**
   * A hash of the scenario's fields after `--set`, `--bug` and `--variant` have been applied. Comments and layout do
   * not affect the hash.
   */
  readonly scenario: string;
  /**
   * A hash of the protocol file and its relative imports, or of the files named in a program's command. Null for a
   * built-in protocol.
   */
  readonly protocol: string | null;
};

/**
 * Identifies the run and the code that produced a report. Reports from earlier versions do not include this
 * information.
 */
export interface Origin {
  readonly build: string | null;
  readonly runId: string | null;
  /** True if the sweep ran only some scenarios of a project that has a baseline. */
  readonly isSelection: boolean;
  readonly identities: ReadonlyMap<Scenario, Identity | null>;
}

/** Call this before the seeds run, because files may be edited during the sweep. */
export async function originOf(
  subjects: readonly Subject[],
  { runId, isSelection = false }: { readonly runId?: string | undefined; readonly isSelection?: boolean },
): Promise<Origin> {
  const identities = new Map<Scenario, Identity>();
  for (const subject of subjects) identities.set(subject.scenario, await identityOf(subject));
  return { build: buildIdentity(), runId: runId ?? null, isSelection, identities };
}

export async function identityOf(subject: Subject): Promise<Identity> {
  const { document, isUserCode, source } = subject;
  const scenario = hashOfDocument(document);
  if (!isUserCode) return { scenario, protocol: null };
  const home = programHomeOf(source, subject.changes);
  const named = wordsIn(document.protocol).map((word) => resolve(home, word));
  const { localModules } = await import('../../../io/imports.ts');
  const files = await Promise.all(named.map((file) => (/\.[cm]?[jt]sx?$/.test(file) ? localModules(file) : [file])));
  // Git may convert line endings on checkout.
  const contents = [...new Set(files.flat())]
    .filter(isFile)
    .map((file) => readFileSync(file, 'latin1').replaceAll('\r\n', '\n'));
  const binaries = Object.values(binariesOf(subject.scenario.protocol) ?? {});
  return { scenario, protocol: hashOf([...contents, ...binaries]) };
}

export function hashOfDocument(document: Document | null): string {
  return hashOf([JSON.stringify(document)]);
}

/** One identity for several scenarios. */
export async function identityOfAll(subjects: readonly Subject[]): Promise<Identity> {
  const all = await Promise.all(subjects.map(identityOf));
  return {
    scenario: hashOf(all.map(({ scenario }) => scenario)),
    protocol: hashOf(all.map(({ protocol }) => protocol ?? '')),
  };
}

function wordsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value, ...value.split(/\s+/)];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(wordsIn) : [];
}

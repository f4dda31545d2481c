// Decides what stays fixed when scenarios that were written for `run` are hunted.

import { dirname, resolve } from 'node:path';
import { equalJson } from '../../../core/models/json.ts';
import type { Json } from '../../../core/models/model.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import { type Document, loadScenarios } from '../../../core/scenario/index.ts';
import { isProtocolFile } from '../../../core/scenario/registry.ts';
import { GENERATED, type Subject, subjectOf } from '../../../operations/jobs/subject.ts';
import type { Selection } from '../../../operations/load/select.ts';
import { labelOf } from '../../../report/label.ts';
import type { SkippedHunt } from '../generate/result.ts';
import { dropsMayStop, sharedExpectations } from './shared-expectations.ts';

/** The fields that describe one experiment, as opposed to the system under test and its guarantees. */
const EXPERIMENT = {
  scenario: ['scenario', 'about', 'tags', 'skip', 'explore', 'faults', 'nemesis'],
  clients: ['rate', 'think', 'arrivals', 'phases'],
  seeds: ['seed', 'seeds'],
  lengths: ['for', 'settle'],
  expect: ['sometimes', 'never', 'metrics'],
} as const;

/** The name of a scenario has at most 100 characters, and findings add a suffix to it. */
const LONGEST_STEM = 80;

/** What one hunt searches. */
export interface Configuration {
  readonly subject: Subject;
  /** The user's scenarios from which the subject was derived by removing their faults. */
  readonly sources: readonly Subject[];
}

/** Returns each distinct configuration, and the reason why each other scenario needs no hunt. */
export function configurationsOf(selection: Selection) {
  const found: { key: Json; name: string; derivedFrom: string; document: Document; sources: Subject[] }[] = [];
  const skipped: SkippedHunt[] = (selection.skipped ?? []).map((scenario) => {
    return { name: labelOf(scenario), file: scenario.file, reason: 'sets skip' };
  });
  // Among correct scenarios, a planted bug is an example. A user who selects nothing else wants the hunt to find it.
  const hasOnlyBugs = selection.subjects.every(({ scenario }) => scenario.bug !== null);
  for (const subject of selection.subjects) {
    const { scenario } = subject;
    const document = configurationOf(subject);
    const key = keyOf(document, subject);
    const same = found.find((each) => equalJson(each.key, key));
    const whyNot = whyNotHunted(subject, hasOnlyBugs);
    if (whyNot === undefined) same?.sources.push(subject);
    const reason = whyNot ?? (same && `has the same configuration as ${same.derivedFrom}`);
    if (reason !== undefined) skipped.push({ name: labelOf(scenario), file: scenario.file, reason });
    else {
      const names = found.map((each) => each.name);
      const origins = found.map((each) => each.derivedFrom);
      const name = unusedName(scenario.preset ?? scenario.protocol.name, names);
      found.push({ key, name, derivedFrom: unusedName(labelOf(scenario), origins), document, sources: [subject] });
    }
  }
  const configurations = found.map(({ name, derivedFrom, document, sources }): Configuration => {
    const expect = { ...(document.expect as Document), ...sharedExpectations(sources) };
    const complete = { scenario: name, ...document, ...(Object.keys(expect).length > 0 && { expect }) };
    return { subject: { ...withDocument(sources[0]!, complete), derivedFrom }, sources };
  });
  return { configurations, skipped };
}

/** Whether a configuration lacks the field of a section, such as `run.for`, that `--set` gave to its scenarios. */
export function discards({ subject, sources }: Configuration, path: string): boolean {
  const [section = '', field] = path.split('.');
  const [given, kept] = [sources[0]!, subject].map(({ document }) => document[section] as Document | undefined);
  return field !== undefined && given?.[field] !== undefined && kept?.[field] === undefined;
}

/** A named nemesis asks for random faults in general, and the hunt's own faults serve that purpose better. */
export function withoutNamedNemesis(subject: Subject): Subject {
  if (subject.scenario.nemesis?.mix === undefined) return subject;
  return withDocument(subject, without(subject.document, ['nemesis']));
}

function whyNotHunted({ scenario, changes }: Subject, huntsBugs: boolean): string | undefined {
  const { expect, bug, protocol, options, steps } = scenario;
  if (steps !== undefined) return "has 'given' or 'steps'";
  if (expect.violated.length > 0) return 'expects a violation';
  if (bug !== null && changes.bug === null && !huntsBugs) return 'enables a planted bug';
  return protocol.keepsRealTime?.(options) ? 'runs in real time' : undefined;
}

function configurationOf({ document, scenario }: Subject): Document {
  // Only the scenario says how long its test programs take.
  const { protocol, clients } = scenario;
  const runsTests = capabilitiesOf(protocol).hasTests && (clients.count === 0 || clients.from !== undefined);
  // An empty list turns liveness off, so it is a part of the configuration.
  const listsLiveness = scenario.expect.eventually.length > 0;
  const dropped = [...(listsLiveness ? ['eventually'] : []), ...(dropsMayStop(scenario) ? ['mayStop'] : [])];
  const sections = {
    clients: without(document.clients, EXPERIMENT.clients),
    run: without(document.run, [...EXPERIMENT.seeds, ...(runsTests ? [] : EXPERIMENT.lengths)]),
    expect: without(document.expect, [...EXPERIMENT.expect, ...dropped]),
  };
  const kept = Object.entries(sections).filter(([, fields]) => Object.keys(fields).length > 0);
  return { ...without(document, [...EXPERIMENT.scenario, ...Object.keys(sections)]), ...Object.fromEntries(kept) };
}

/** Paths are relative to the scenario file, so the same path can name different code, and different paths the same. */
function keyOf(document: Document, { scenario, source, isUserCode }: Subject): Json {
  const protocol = document.protocol as Document;
  const directory = resolve(dirname(source.file));
  const { use } = protocol;
  const code =
    typeof use === 'string' && isProtocolFile(use)
      ? { use: resolve(directory, use) }
      : isUserCode && capabilitiesOf(scenario.protocol).hasProcesses && { directory };
  return { ...document, protocol: { ...protocol, ...code } } as Json;
}

/** Turns a text into a scenario name that is not taken. */
function unusedName(text: string, taken: readonly string[]): string {
  const label = text.slice(0, LONGEST_STEM).toLowerCase();
  const stem = label.match(/[a-z0-9]+/g)?.join('-') ?? 'protocol';
  let name = stem;
  for (let number = 2; taken.includes(name); number += 1) name = `${stem}-${number}`;
  return name;
}

/** Returns the subject unchanged if the document is invalid, as when a link names a node that only a fault adds. */
function withDocument(subject: Subject, document: Document): Subject {
  const source = { file: subject.source.file, text: JSON.stringify(document) };
  const [scenario] = loadScenarios({ ...source, registry: subject.registry, ...GENERATED }).scenarios;
  if (scenario === undefined) return subject;
  const origin = { source, changes: GENERATED, index: 0 };
  return { ...subjectOf(scenario, origin, subject.isUserCode), isDerived: true };
}

function without(section: unknown, fields: readonly string[]): Document {
  return Object.fromEntries(Object.entries(section ?? {}).filter(([name]) => !fields.includes(name)));
}

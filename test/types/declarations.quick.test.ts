import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { version } from '../../src/version.js';
import { type Declarations, PublicTypes } from './public-types.js';

// Compares the public types with those of each release. To record a new release:
//   RECORD_DECLARATIONS=1 npx vitest run test/types/declarations.quick.test.ts

const directory = fileURLToPath(new URL('declarations', import.meta.url));
const current = new PublicTypes(fileURLToPath(new URL('../..', import.meta.url)));
afterAll(() => current.close());

/** Types whose values only splitbrain creates. These may gain required members; users may implement all others. */
const CREATED_BY_SPLITBRAIN = [
  /^splitbrain\/(Scenario|\w+Plan|\w*Expectations?|\w+Result|Run\w+|Sweep|Problem|TraceRow|Observations)\b/,
  /^splitbrain\/(Node|TransactionLog|ReplicatedMachine|Unanswered|Suspicions|AccrualDetector|Tally|Outages|Service|MeasuredRun|ReplicatedLogs)\b/,
  /^splitbrain\/(check\/CheckedScenario|node\/\w*(Report|Result|Grade|Summary|Progress|Finding))\b/,
  /^splitbrain\/Host \.fileStore .* \.journal$/,
  // Exported values, and the results of exported functions.
  /^[^ ]+=( [^(].*| \(\).*)?$/,
  /^splitbrain\/ReportOptions \.\w+ \(\)/,
];

/** Known differences, by release. */
const ACCEPTED: Readonly<Record<string, RegExp>> = {
  // The `monitors` of a finished definition have the form of `LivenessProperty`.
  '0.1.0.json': /^splitbrain\/ProtocolDefinition \.monitors \[\]/,
  // Calls of these members are untyped: see `AddedMembers`.
  '0.2.0.json': /^splitbrain\/Host \.(sign|signedBy) /,
  // This member was internal, and no loaded scenario had it.
  '0.6.0.json': /^splitbrain\/Scenario \.faults \[\](: hit\?| \.hit:)/,
  // This member was internal, so the published declarations did not have it.
  '0.7.0.json': /: needsNoDeadline\? was removed$/,
  // These members were internal too.
  '0.8.0.json':
    /(: formerKind\?|\/Scenario \.run: hasOldDefaults\?) was removed$|\.formerKind: removed$|\.examples \.goalFields /,
  '0.9.0.json': /: mayHaveMovedOn\? was removed$|^splitbrain\/defaultRegistry= \(\) \.plugins /,
};

/** `Outages` is exported only as a type, so no program can call its constructor. */
const NOT_CALLABLE = /^splitbrain\/Outages= \(0\)/;

/** These members were internal, so the published declarations did not have them. */
const INTERNAL = /^splitbrain\/Expectations(: | \.)(leftOut|lostRoles)\b/;

/** Literals that a wider template literal type now covers. */
const WIDENED = /^splitbrain\/MetricExpectation \.stat "p\d+"$/;

function breaksOf(released: Declarations): readonly string[] {
  return Object.entries(released).flatMap(([path, recorded]) => {
    const now = current.membersAt(path);
    if (now === null) return [`${path}: removed`];
    const before = recorded.split(' ').filter((member) => member !== '');
    const names = now.map((member) => member.replace('?', ''));
    const isKept = (member: string) => names.includes(member.replace('?', '')) || WIDENED.test(`${path} ${member}`);
    const removed = before.filter((member) => !isKept(member));
    // A type that was recorded under another path has no members here.
    const mayGrow = before.length === 0 || CREATED_BY_SPLITBRAIN.some((pattern) => pattern.test(path));
    const required = mayGrow ? [] : now.filter((member) => !/["?]$/.test(member) && !before.includes(member));
    return [
      ...removed.map((member) => `${path}: ${member} was removed`),
      ...required.map((member) => `${path}: ${member} is newly required; make it optional`),
    ];
  });
}

it.each(readdirSync(directory))('keeps the public types in %s', (file) => {
  const breaks = breaksOf(JSON.parse(readFileSync(join(directory, file), 'utf8')));
  expect(breaks.filter((text) => ![ACCEPTED[file], NOT_CALLABLE, INTERNAL].some((each) => each?.test(text)))).toEqual(
    [],
  );
});

it('reports a removed export, a removed member and a new required member', () => {
  expect(breaksOf({ 'splitbrain/Gone': '', 'splitbrain/Moment': 'atUs gone?' })).toEqual([
    'splitbrain/Gone: removed',
    'splitbrain/Moment: gone? was removed',
    'splitbrain/Moment: node is newly required; make it optional',
  ]);
});

it.runIf(process.env.RECORD_DECLARATIONS)('records the public types of this version', () => {
  writeFileSync(join(directory, `${version}.json`), `${JSON.stringify(current.record(), null, 2)}\n`);
});

import { sentence } from '../../../core/base/text/display.ts';
import { groupShapes } from '../../../core/faults/groups.ts';
import { partition } from '../../../core/faults/verbs/cuts.ts';
import { RANDOM_FAULT } from '../../../core/options/synonyms.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import { loadScenarios } from '../../../core/scenario/load.ts';
import {
  NEMESIS_FIELDS,
  TIMING_FIELDS,
  TRIGGER_EVENTS,
  TRIGGER_FIELDS,
} from '../../../core/scenario/sections/faults/fault-table.ts';
import { registryWith } from '../../../protocols/registry-with.ts';
import type { Entry } from './catalogue.ts';
import { faultRecipes, type Recipe, settingRecipes } from './recipes.ts';

type SyntaxEntry = Omit<Entry, 'kind'> & { readonly kind: string };
type Table = Readonly<Record<string, { readonly about: string }>>;

const SELECTORS: Table = {
  any: {
    about: 'one random running node; { any: 2 } selects two, and { any: 2, of: follower } two of a role or region',
  },
  all: {
    about:
      'every replica or participant, in a partition the remaining ones, and in link and block also a coordinator or view service; ' +
      '{ all: follower } selects a whole role',
  },
  'all-members': { about: 'every replica or participant, even in link and block' },
  'all-servers': { about: 'every server, including a coordinator or view service' },
  minority: { about: 'the largest number of random nodes that is less than half' },
  majority: { about: 'the smallest number of random nodes that is more than half' },
  regionOf: { about: "the region that holds another target; { regionOf: leader } is the leader's region" },
  sender: { about: "the node that sent the message which matched 'when', or on which its event occurred" },
  receiver: { about: "the node that is to receive the message which matched 'when'" },
};

const TRIGGER_EXAMPLES = [
  'Crash the coordinator before it has told anybody to commit:',
  '{ when: { send: Decision, where: { outcome: commit } }, crash: sender }',
  'Crash it after it has told one participant:',
  '{ when: { sent: Decision, where: { outcome: commit } }, crash: sender }',
  'Isolate the second leader 10 ms after its election:',
  '{ when: { observe: leader, nth: 2, delay: 10ms }, isolate: leader }',
];

function entryOf(
  name: string,
  kind: string,
  about: string,
  lists: Record<string, readonly string[]> = {},
): SyntaxEntry {
  const details = Object.entries(lists).map(([title, lines]) => ({ title, lines }));
  return { name, kind, about: sentence(about), protocols: [], source: null, details };
}

const linesOf = (table: Table): readonly string[] =>
  Object.entries(table).map(([name, { about }]) => `${name}: ${about}`);

function entriesOf(table: Table, kind: string, overview: string, prefix = ''): readonly SyntaxEntry[] {
  return Object.entries(table).map(([name, { about }]) =>
    entryOf(name, kind, prefix + about, { 'See also': [`splitbrain explain ${overview}`] }),
  );
}

/** Returns what `explain` says about the parts of a fault entry: its timing, its trigger and its target. */
export function faultSyntaxEntries(): readonly SyntaxEntry[] {
  const triggers = ['when', 'trigger', 'triggers'].map((name) =>
    entryOf(name, 'fault timing', "a fault with 'when' instead of 'at' starts at an event of the run", {
      Events: linesOf(TRIGGER_EVENTS),
      Fields: linesOf(TRIGGER_FIELDS),
      Examples: TRIGGER_EXAMPLES,
    }),
  );
  const targets = ['target', 'targets', 'selector', 'selectors'].map((name) =>
    entryOf(
      name,
      'fault target',
      'a node (n2), a role (leader), a region, a selector, or a list of these. A target is resolved when its fault starts',
      { Selectors: linesOf(SELECTORS) },
    ),
  );
  const nemeses = ['nemesis', 'chaos', 'random'].map((name) =>
    entryOf(name, 'fault schedule', "the top-level field 'nemesis' lists faults that start at random times", {
      Examples: [`nemesis: [${RANDOM_FAULT}]`, 'nemesis: default'],
      Fields: linesOf(NEMESIS_FIELDS),
    }),
  );
  return [
    ...nemeses,
    ...triggers,
    ...targets,
    ...entriesOf(
      {
        at: TIMING_FIELDS.at,
        repeatEvery: TIMING_FIELDS.repeatEvery,
        times: TIMING_FIELDS.times,
        for: TIMING_FIELDS.for,
      },
      'fault timing',
      'faults',
    ),
    ...entriesOf({ every: NEMESIS_FIELDS.every, gap: NEMESIS_FIELDS.gap }, 'nemesis timing', 'nemesis'),
    ...entriesOf(TRIGGER_EVENTS, 'trigger', 'when', 'fires '),
    ...entriesOf(TRIGGER_FIELDS, 'trigger field', 'when'),
    ...entriesOf(SELECTORS, 'selector', 'targets'),
    ...entriesOf(groupShapes, 'partition shape', partition.verb),
  ];
}

/**
 * Returns the lines that a user can copy into a scenario.
 * @param use the protocol's name, or the path of its file
 */
export function recipeEntries(protocol: ProtocolDefinition, use: string): readonly SyntaxEntry[] {
  const byGoal = (recipes: readonly Recipe[]) => Object.fromEntries(recipes.map(([goal, line]) => [goal, [line]]));
  const scope = `They are written for ${protocol.name}; --protocol selects another protocol`;
  const settings = settingRecipes(protocol, use, serversOf(protocol));
  return [
    entryOf(
      'faults',
      'examples',
      `add these entries to 'faults', or see 'nemesis' for random faults. ${scope}`,
      byGoal(faultRecipes(protocol)),
    ),
    entryOf('settings', 'examples', `set these fields at the top level of a scenario. ${scope}`, byGoal(settings)),
  ];
}

/** Returns the names of the servers in a cluster of the default size. */
function serversOf(protocol: ProtocolDefinition): readonly string[] {
  const text = `{ scenario: a, protocol: ${protocol.name} }`;
  const [scenario] = loadScenarios({ file: '', text, registry: registryWith([protocol]) }).scenarios;
  return scenario?.nodes.map(({ name }) => name) ?? ['n1', 'n2', 'n3'];
}

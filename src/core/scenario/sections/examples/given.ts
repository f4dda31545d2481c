import type { GivenState, ServerState, StateFields } from '../../../protocol/examples.ts';
import type { Scenario } from '../../scenario.ts';
import type { Tree } from '../../text/tree.ts';
import type { Reading } from '../topology.ts';
import type { Answer } from './answer.ts';
import { stateTable } from './state-table.ts';
import { readStates } from './states.ts';

/** The state of a protocol whose only field is `down`. */
const EMPTY_DISKS: GivenState = { impossible: null, write: () => {} };

/** Reads `given`, and returns the fields of the scenario that it changes. */
export function readGivenState(tree: Tree, scenario: Scenario, { problems }: Reading): Partial<Scenario> {
  const { protocol, nodes, options } = scenario;
  const definition = protocol.examples?.given;
  const servers = nodes.filter(({ joins }) => !joins);
  const names = servers.map(({ name }) => name);
  const states = readStates(
    tree,
    'given',
    servers,
    (role) => ({ ...definition?.fields(role), down: 'flag' }),
    problems,
  );
  const state = definition?.complete(states, { servers, options }) ?? EMPTY_DISKS;
  if (state.wrongDefault != null) {
    problems.error(tree.span, `the defaults do not fit this state: ${state.wrongDefault}`, {
      suggestion: 'Give the omitted fields.',
    });
  }
  const fields: StateFields = Object.assign({}, ...servers.map(({ role }) => definition?.fields(role)));
  const given = {
    ...state,
    servers: servers.length,
    down: names.filter((_, id) => states[id]!.down),
    written: states,
    hasContents: states.some(hasContents),
    answer: () => ({ ...canOccur(state, scenario), state: stateTable(states, fields, names) }),
  };
  return { given, options: { ...options, ...state.options } };
}

function hasContents(state: ServerState): boolean {
  return Object.keys(state).some((field) => field !== 'down');
}

/** Only a broken invariant shows that a state cannot occur, and only a history shows that it can. */
function canOccur(state: GivenState, scenario: Scenario) {
  const { impossible, findHistory, rules, defaults = [], premises = [], conditions = [] } = state;
  const isChanged = scenario.bug !== null || scenario.explore?.builtIn?.nodes !== 'all';
  const model = [
    ...(rules === undefined ? [] : [`the servers have followed ${rules}, and no disk has lost data`]),
    ...(isChanged ? ["the scenario's changed rule or planted bug had no effect before time 0"] : []),
  ];
  const answer = (kind: Answer['kind'], text: string, reason: readonly string[], filledIn: readonly string[]) => ({
    kind,
    answer: text,
    reason,
    assumptions: [...filledIn, ...model],
  });
  if (impossible !== null) {
    const condition = conditions.length === 0 ? '' : ` ${conditions.join(', and ')}`;
    return answer('no', `This state cannot occur${condition}.`, [`${capitalised(impossible)}.`], premises);
  }
  const history = findHistory?.() ?? null;
  if (history !== null) return answer('yes', 'This state can occur.', history.events, history.defaults);
  const reason = 'It breaks none of the invariants that splitbrain checks, but no history is known that ends in it.';
  return answer('unknown', 'This state is not ruled out, and not shown to be possible.', [reason], defaults);
}

/** A sentence may start with the name of a node, which keeps its spelling. */
function capitalised(text: string): string {
  return text.replace(/^[a-z](?=[a-z]* )/, (letter) => letter.toUpperCase());
}

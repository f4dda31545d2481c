import { CommandError, HandsOnSession } from '../explorer/hands-on.js';
import type { Position } from '../explorer/position.js';
import { contentOf } from '../report/counterexample/message-fields.js';
import { hitInWords } from '../report/faults-in-words.js';
import { tableLines } from '../report/terminal/table.js';
import { cut } from '../report/terminal/text.js';
import type { RunViolation } from '../runner/result.js';
import type { Scenario } from '../scenario/scenario.js';
import type { Puzzle } from './lesson.js';
import { linesOf, seedOf } from './witness.js';

/** The state of a puzzle after a list of commands. */
export interface Attempt {
  readonly isSolved: boolean;
  /** The first impossible command and the reason, or null. Later commands are not played. */
  readonly refusal: { readonly command: string; readonly reason: string } | null;
  readonly violations: readonly RunViolation[];
  readonly position: Position;
  /** The events of the run so far. */
  readonly events: readonly string[];
}

/** Plays the puzzle's setup and then the commands, from the start of the run. */
export function attemptOf(scenario: Scenario, { violate, setup }: Puzzle, commands: readonly string[]): Attempt {
  const session = new HandsOnSession(scenario, { seed: seedOf(scenario), strict: false, events: 0, atUs: 0 });
  session.player.start();
  let refusal: Attempt['refusal'] = null;
  for (const command of [...setup, ...commands]) {
    try {
      session.execute(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      refusal = { command, reason: error.message };
      break;
    }
  }
  const position = session.position();
  session.player.finish();
  const { result, record } = session.player.played();
  const { violations } = result;
  const events = linesOf(scenario, { violations: [] }, record!).map(({ text }) => text);
  return { isSolved: violations.some(({ property }) => property === violate), refusal, violations, position, events };
}

/** Formats the nodes, the messages in flight and the timers for a terminal. */
export function positionLines(
  { nodes, messages, events, faults, requests }: Position,
  columns: number,
): readonly string[] {
  const fields = (message: unknown) => contentOf({ message }) ?? '';
  const rows = [
    ...nodes
      .filter(({ isServer }) => isServer)
      .map(({ name, isDown, status }) => [name, isDown ? 'down' : fields(status)]),
  ];
  const timers = nodes.flatMap(({ name }) => {
    const own = events.filter(({ node }) => node === name).map(({ command }) => command);
    return own.length === 0 ? [] : [own.join(', ')];
  });
  const [client] = requests.clients;
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => cut(`  ${line}`, columns))];
  return [
    ...section('Nodes', tableLines(rows, { gap: 2 })),
    ...section(
      'Messages in flight (deliver, drop or duplicate NUMBER)',
      messages.length === 0
        ? []
        : tableLines(
            messages.map(({ id, content }, index) => [String(index + 1), id, fields(content)]),
            { gap: 2 },
          ),
    ),
    ...section('Timers', timers),
    ...section(
      'Faults',
      faults.map(({ id, verb, nodes: names, cut: links }) => `end ${id}: ${hitInWords(verb, names, links)}`),
    ),
    ...section(
      'Clients',
      client === undefined
        ? []
        : [
            `request ${requests.clients.map(({ name }) => name).join('|')} ${client.servers.join('|')} ${requests.operations.join('|')}`,
          ],
    ),
  ];
}

/** Replaces the number of a listed message, as in `deliver 2`, with the words that identify the message. */
export function withMessageNamed(command: string, { messages }: Position): string {
  return command.replace(/^(deliver|drop|duplicate)\s+(\d+)$/, (all, verb, number) => {
    const message = messages[Number(number) - 1];
    return message === undefined ? all : `${verb} ${message.id}`;
  });
}

import type { Scenario } from '../../scenario.ts';
import { type Problems, positionOf } from '../../text/problem.ts';
import { asList } from '../../text/section.ts';
import { CommandError, flushedBy, parseCommand } from '../../text/step-syntax.ts';
import { described, isNone, type ScalarTree, type Span, type Tree, textOf } from '../../text/tree.ts';
import { checkNames } from './step-names.ts';
import { commandsIn, type WrittenCommand } from './step-texts.ts';

type Steps = NonNullable<Scenario['steps']>;

export interface WrittenSteps {
  readonly steps: Steps;
  /** Reports the words that mean nothing in the scenario. Only the run can tell whether a step applies. */
  checkAgainst(scenario: Scenario): void;
}

/** Reads a list of commands, or a text with several commands. */
export function readSteps(tree: Tree | null, problems: Problems): WrittenSteps {
  const passes = ({ command, span }: WrittenCommand, check: () => unknown): boolean => {
    try {
      check();
      return true;
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      problems.error(span, `'${command}' is not a valid step`, { suggestion: error.message });
      return false;
    }
  };
  const written = commandsOf(tree, problems).filter((each) => passes(each, () => parseCommand(each.command)));
  return {
    steps: written.map(({ command, span }) => ({ command, line: positionOf(span).line })),
    checkAgainst(scenario) {
      for (const each of written) {
        const { verb, words } = parseCommand(each.command);
        if (!passes(each, () => checkNames({ verb, words }, scenario))) continue;
        if (verb === 'flush' && flushedBy(words).nodes.length === 1) warnOfIdleFlush(each.span, problems);
      }
    },
  };
}

function commandsOf(tree: Tree | null, problems: Problems): readonly WrittenCommand[] {
  if (tree === null || isNone(tree)) return [];
  const items = textOf(tree) === null ? asList(tree, 'steps', problems) : [tree];
  return items.flatMap((item) => {
    if (textOf(item) !== null) return commandsIn(item as ScalarTree);
    problems.error(item.span, `${described(item)} is not a step`, {
      suggestion: "A step is a command such as 'fire n1 Election'. A fault with a time belongs under 'faults'.",
    });
    return [];
  });
}

function warnOfIdleFlush(span: Span, problems: Problems): void {
  problems.warning(span, "'flush' with one node delivers no message", {
    suggestion: 'It delivers the messages between the nodes that it names, so name the senders and the receivers.',
  });
}

/** Returns the requests among some steps. `client` is the number in the client's name, or 0 if the name has none. */
export function requestsIn(steps: Steps = []): readonly { readonly client: number; readonly f: string }[] {
  return steps.flatMap(({ command }) => {
    const { verb, words } = parseCommand(command);
    return verb === 'request' ? { client: Number(/^c(\d\d?)$/.exec(words[0]!)?.[1] ?? 0), f: words[2]! } : [];
  });
}

/** The number of clients that some steps need. */
export function clientsIn(steps: Steps | undefined): number {
  return requestsIn(steps).reduce((most, { client }) => Math.max(most, client), 0);
}

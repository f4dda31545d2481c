import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import type { RunViolation, TraceRow } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { CommandError } from '../../core/scenario/text/step-syntax.ts';
import { pictureOf } from '../../protocols/pictures.ts';
import { ClusterFollower } from '../../report/player/cluster-follower.ts';
import { HandsOnSession } from '../explore/interactive/hands-on.ts';
import type { Position } from '../explore/interactive/position.ts';
import { overridesOf, type Puzzle } from './lesson.ts';
import { followEvent, type PictureText, recordedPictures } from './picture-text.ts';
import { scenariosOf, seedOf } from './witness.ts';

/** The state of a puzzle after a list of commands. */
export interface Attempt {
  readonly isSolved: boolean;
  /** The first impossible command and the reason, or null. Later commands are not played. */
  readonly refusal: { readonly command: string; readonly reason: string } | null;
  readonly violations: readonly RunViolation[];
  readonly position: Position;
  readonly picture: PictureText;
  readonly trace: readonly TraceRow[];
}

/** @throws Error if the scenario or the puzzle's goal is invalid */
export function scenarioOfPuzzle(puzzle: Puzzle, text: string, custom?: ProtocolDefinition, file?: string): Scenario {
  return scenariosOf(text, custom, file, 1, overridesOf(puzzle))[0]!;
}

/** Plays the scenario's steps, the puzzle's setup and then the commands, from the start of the run. */
export function attemptOf(scenario: Scenario, { goal, setup }: Puzzle, commands: readonly string[]): Attempt {
  const session = new HandsOnSession(scenario, { seed: seedOf(scenario), strict: false, events: 0, atUs: 0 });
  const { player } = session;
  const follower = new ClusterFollower(player.run.simulation, scenario, pictureOf(scenario.protocol));
  player.onEvent = () => followEvent(follower, player.run);
  player.start();
  followEvent(follower, player.run);
  let refusal: Attempt['refusal'] = null;
  for (const command of [...session.givenCommands, ...setup, ...commands]) {
    try {
      session.execute(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      refusal = { command, reason: error.message };
      break;
    }
  }
  const position = session.position();
  const trace = [...player.run.record()!.trace];
  const picture = recordedPictures(follower, trace)(position.nowUs);
  player.finish();
  const { result } = player.played();
  const { violations } = result;
  const isSolved =
    goal.verb === 'reach'
      ? session.hasReachedGoal(result)
      : violations.some(({ property }) => property === goal.target);
  return { isSolved, refusal, violations, position, picture, trace };
}

/** Replaces the number of a listed message, as in `deliver 2`, with the words that identify the message. */
export function withMessageNamed(command: string, { messages }: Position): string {
  return command.replace(/^(deliver|drop|duplicate)\s+(\d+)$/, (all, verb, number) => {
    const message = messages[Number(number) - 1];
    return message === undefined ? all : `${verb} ${message.id}`;
  });
}

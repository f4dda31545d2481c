import type { PicturedMessage } from '../../src/core/protocol/picture.ts';
import { resultOfSeed } from '../../src/core/runner/sweep/sweep.ts';
import type { Registry } from '../../src/core/scenario/registry.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { documentOf } from '../../src/core/scenario/text/document.ts';
import { CommandError } from '../../src/core/scenario/text/step-syntax.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { artifactOf } from '../../src/operations/store/formats/artifact-document.ts';
import { contentOf } from '../../src/report/counterexample/message-fields.ts';
import { notationOf } from '../../src/report/counterexample/notation.ts';
import { hitInWords } from '../../src/report/faults-in-words.ts';
import { effectsOf } from '../../src/report/narration/effects.ts';
import { outcomeOfSchedule } from '../../src/report/page/outcome.ts';
import { branchPointAt, scheduleUpTo } from '../../src/tools/explore/interactive/branch.ts';
import { HandsOnSession, takeoverAt, takeoverAtSameTime } from '../../src/tools/explore/interactive/hands-on.ts';
import { inNotation } from '../../src/tools/explore/interactive/in-notation.ts';
import { scenarioWithSteps } from '../../src/tools/explore/interactive/saved-steps.ts';
import type { Chapter } from '../animation.ts';
import type { Steered, SteerRequest, TracePoint } from '../branch/steered.ts';
import { Recorder } from './record.ts';
import type { Kept } from './timeline.ts';

/** After the commands, the cluster runs in portions of this length. */
const PORTION_MS = 50;
/** A busy cluster runs ahead by at most this many trace rows, so that a click is answered at once. */
const MOST_ROWS_AHEAD = 4_000;

/** A command, and the trace rows that it produced. */
interface Played {
  readonly command: string;
  readonly from: number;
  readonly to: number;
}

/** Plays the commands of a request, and records them. */
class Branch {
  readonly takeover: Steered['takeover'];
  readonly session: HandsOnSession;
  readonly recorder: Recorder;
  readonly start: TracePoint;
  readonly played: string[] = [];
  readonly ends: TracePoint[] = [];
  /** The user's last command, and the commands that dropped messages. */
  last: Played | null = null;
  readonly drops: Played[] = [];
  refusal: string | null = null;

  constructor(scenario: Scenario, request: SteerRequest) {
    const { order, setup, takesSteps } = request;
    const { seed, strict, schedule } = order;
    this.takeover = takeoverOf(scenario, request);
    this.session = new HandsOnSession(scenario, schedule ? scheduleUpTo(schedule, this.takeover) : this.takeover);
    const { player } = this.session;
    const { scenario: steered } = this.session;
    // The user chooses every step of a puzzle, so each decision is explained, as in a worked example.
    const narrated = takesSteps ? { ...steered, steps: steered.steps ?? [] } : steered;
    this.recorder = new Recorder(narrated, seed, strict, [], player.run);
    player.onEvent = () => this.recorder.follow();
    this.session.start();
    if (takesSteps) for (const command of this.session.givenCommands) this.session.execute(command);
    for (const command of setup) this.session.execute(command);
    this.start = this.now;
  }

  private get now(): TracePoint {
    return { rows: this.recorder.seen, atUs: this.session.player.now };
  }

  play({ commands, interrupted, action, syncsAutomatically, isPreview }: SteerRequest): void {
    const { session } = this;
    for (const command of commands) this.execute(command);
    const isAutomatic = syncsAutomatically ?? session.syncsAutomatically;
    if (interrupted !== undefined) {
      for (const command of session.commandsUpTo(interrupted.command, interrupted)) this.execute(command);
      this.last = null;
    }
    if (action !== undefined) this.execute(action);
    if (isPreview || action?.startsWith('disks ')) return;
    if (isAutomatic && !session.syncsAutomatically) this.execute('disks auto');
  }

  /** Does nothing once a command has been impossible. */
  private execute(command: string): void {
    if (this.refusal !== null) return;
    const from = this.recorder.seen;
    try {
      this.session.execute(command);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      this.refusal = `Cannot ${command}. ${error.message}`;
      return;
    }
    this.played.push(command);
    this.ends.push(this.now);
    if (command.startsWith('disks ')) return;
    this.last = { command, from, to: this.recorder.seen };
    if (command.startsWith('drop') && this.last.to > from) this.drops.push(this.last);
  }

  runAhead(durationMs: number): void {
    const { session, recorder } = this;
    const { player } = session;
    const lastRow = recorder.seen + MOST_ROWS_AHEAD;
    for (let playedMs = 0; playedMs < durationMs && recorder.seen < lastRow; playedMs += PORTION_MS) {
      if (player.run.hasFailed || player.pending().length === 0) return;
      session.execute(`play ${PORTION_MS}ms`);
    }
  }
}

function takeoverOf(
  scenario: Scenario,
  { order: { seed, strict, schedule }, from, isFromOtherRun }: SteerRequest,
): Steered['takeover'] {
  const at = { seed, strict, atUs: from.atUs };
  if ('events' in from) {
    const takeover = { ...at, events: from.events };
    return isFromOtherRun ? takeoverAtSameTime(scenario, takeover) : takeover;
  }
  if (schedule === undefined) return takeoverAt(scenario, at, from.rows);
  return { ...at, ...branchPointAt(scenario, schedule, from.rows, from.atUs) };
}

/**
 * Plays a branch. Each call starts from the beginning of the run, because the user may act at any point of what the
 * previous call has played.
 */
export function steer(
  scenario: Scenario,
  request: SteerRequest,
  registry = defaultRegistry(),
): Steered & { readonly kept: Kept } {
  const { aheadMs = 0, order } = request;
  const branch = new Branch(scenario, request);
  branch.play(request);
  const { session, recorder, takeover, start, played, ends, refusal, last } = branch;
  const { player } = session;
  const plain = session.position();
  const position = inNotation(plain, notationOf(scenario));
  const saved = request.savesSteps ? savedSteps(session, order, registry) : undefined;
  branch.runAhead(aheadMs);
  player.finish();
  const result = player.run.result();
  const { animation, kept } = recorder.develop({ endUs: player.now, isWhole: false });
  const artifact = aheadMs === 0 && {
    ...artifactOf(scenario, order, result, order.strict),
    kind: 'schedule',
    schedule: session.schedule,
  };
  return {
    takeover,
    start,
    played,
    ends,
    rowsBeforeAction: last?.from ?? (ends.at(-1) ?? start).rows,
    refusal,
    isReached: session.hasReachedGoal(result),
    saved,
    animation: {
      ...animation,
      ...outcomeOfSchedule(result, resultOfSeed(session.scenario, result)),
      chapters: withCommands(animation.chapters, kept, branch),
      untilUs: animation.endUs,
      // No command line reproduces a branch, and its faults cannot be moved.
      command: '',
      hash: aheadMs === 0 ? animation.hash : '',
      faults: animation.faults.map((fault) => ({ ...fault, entry: null })),
    },
    // With `steps`, the figures explain every decision, as they do in a worked example.
    kept: { ...kept, setting: { ...kept.setting, steps: [] } },
    position,
    labels: position.messages.map(({ content }, index) => ({
      ...recorder.cluster.painter.message(plain.messages[index]!.content as PicturedMessage),
      fields: contentOf({ message: content }) ?? '',
    })),
    faults: position.faults.map(({ verb, nodes, cut }) => hitInWords(verb, nodes, cut)),
    artifact: artifact ? `${JSON.stringify(artifact, null, 2)}\n` : null,
  };
}

/** Adds a caption for each message that the user dropped, and for a last command that led to no decision. */
function withCommands(chapters: readonly Chapter[], kept: Kept, { drops, last }: Branch): readonly Chapter[] {
  const at = (row: number) => {
    const { timeUs } = kept.rows[row - 1]!;
    return { row, timeUs, nodes: [], compared: [], weight: 2, kind: 'other' } as const;
  };
  const all: Chapter[] = [...chapters, ...drops.map(({ command, from }) => ({ ...at(from + 1), ...lossOf(command) }))];
  if (last !== null && last.to > last.from && !last.command.startsWith('play ')) {
    const isTold = all.some(({ row, weight }) => weight > 1 && row > last.from && row <= last.to);
    if (!isTold) all.push({ ...at(last.to), ...effectsIn(kept, last) });
  }
  return all.sort((a, b) => a.timeUs - b.timeUs || a.row - b.row);
}

type Sentence = Pick<Chapter, 'text' | 'note' | 'tone'>;

function lossOf(command: string): Sentence {
  const [, sender, receiver, type] = command.split(' ');
  const text = type === undefined ? 'All messages in flight are lost' : `${type} from ${sender} to ${receiver} is lost`;
  return { text, note: null, tone: 'warn' };
}

function effectsIn({ rows, setting, words }: Kept, { from, to }: Played): Sentence {
  const effects = effectsOf(rows.slice(0, to), setting, words, from);
  const [text = '', ...others] = effects.map(({ node, text }) => [node, text].filter(Boolean).join(' '));
  return { text, note: [effects[0]?.note, ...others].filter(Boolean).join('; ') || null, tone: 'plain' };
}

function savedSteps(session: HandsOnSession, order: SteerRequest['order'], registry: Registry): Steered['saved'] {
  return scenarioWithSteps(session, documentOf({ ...order, variant: session.scenario.variant, registry })!, registry);
}

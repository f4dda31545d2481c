import { instant } from '../../core/base/text/quantities.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { TraceContext } from '../../report/counterexample/trace-context.ts';
import { requestInWords } from '../../report/narration/clients.ts';
import { type Block, momentsIn } from './blocks.ts';
import { type PictureText, picturesOf } from './picture-text.ts';
import { sentencesOf } from './sentences.ts';
import { logLines, sectionLines, separated, stateLines, withLegend } from './state-text.ts';
import { type Line, linkedLines, summaryOf } from './witness.ts';

const LOG_CHANGES: ReadonlySet<unknown> = new Set(['append', 'truncate', 'commit']);
const OPERATION_ENDS: ReadonlySet<string> = new Set(['ok', 'fail', 'info']);
const MOST_OPERATIONS = 6;

/** Shows in a terminal what the player shows beside a lesson's text. */
export class RunText {
  private readonly scenario: Scenario;
  private readonly columns: number;
  private readonly trace: readonly TraceRow[];
  private readonly linked: readonly (Line | null)[];
  private readonly pictureAt: (timeUs: number) => PictureText;
  private readonly sentenceOf: (line: Line) => string;

  /** @param moments the words of each event that the lesson links to */
  constructor(scenario: Scenario, moments: readonly string[], columns: number) {
    const { lines, trace } = summaryOf(scenario);
    this.scenario = scenario;
    this.columns = columns;
    this.trace = trace;
    this.linked = linkedLines(lines, moments);
    this.pictureAt = picturesOf(scenario);
    this.sentenceOf = sentencesOf(scenario, trace);
  }

  /** The state at the last event that a text links to, which is where the player pauses. */
  stateAt(text: readonly Block[]): readonly string[] {
    const pause = this.linkedIn(text).at(-1);
    if (pause === undefined) return [];
    const state = stateLines(`Servers at ${instant(pause.timeUs)}`, this.pictureAt(pause.timeUs), this.columns);
    return separated(state, this.cutsAt(pause.timeUs), this.logsAt(text));
  }

  /** The latest client operations at the same event, which the player draws on its timelines. */
  operationsAt(text: readonly Block[]): readonly string[] {
    const pause = this.linkedIn(text).at(-1);
    if (pause === undefined) return [];
    const past = this.trace.filter(({ timeUs }) => timeUs <= pause.timeUs);
    const ends = past.filter(({ kind }) => OPERATION_ENDS.has(kind));
    const latest = past.filter(({ kind }) => kind === 'invoke').slice(-MOST_OPERATIONS);
    const rows = latest.map((invoked) => {
      const end = ends.find(({ process, sequence }) => process === invoked.process && sequence === invoked.sequence);
      const outcome =
        end === undefined ? 'is still in progress' : `${outcomeOf(invoked, end)} at ${instant(end.timeUs)}`;
      return [instant(invoked.timeUs), `${invoked.node} invoked ${requestInWords(invoked)}, which ${outcome}`] as const;
    });
    return sectionLines('Latest operations', rows, this.columns);
  }

  /** One sentence for each event that a text links to. */
  eventsIn(text: readonly Block[]): readonly string[] {
    const rows = this.linkedIn(text).map((line) => [instant(line.timeUs), this.sentenceOf(line)] as const);
    // Two links can lead to the same decision.
    const distinct = new Map(rows.map((row) => [row.join(), row]));
    return withLegend(sectionLines('What happens', [...distinct.values()], this.columns));
  }

  /** The logs at the end of a text that is about a change to them. */
  changedLogs(text: readonly Block[]): readonly string[] {
    return this.linkedIn(text).some(({ row }) => LOG_CHANGES.has(row?.kind)) ? this.logsAt(text) : [];
  }

  private cutsAt(timeUs: number): readonly string[] {
    const context = new TraceContext();
    for (const row of this.trace) if (row.timeUs <= timeUs) context.follow(row);
    const names = [...new Set(this.trace.flatMap(({ node }) => node ?? []))].sort();
    const unreachable = (from: string) => names.filter((to) => context.isCut(from, to)).join(', ');
    const rows = [...Map.groupBy(names, unreachable)]
      .filter(([others]) => others !== '')
      .map(([others, group]) => [group.join(', '), `cannot reach ${others}`] as const);
    return sectionLines('Network', rows, this.columns);
  }

  private logsAt(text: readonly Block[]): readonly string[] {
    const pause = this.linkedIn(text).at(-1);
    return pause === undefined ? [] : logLines(this.scenario, this.trace, pause.timeUs, this.columns);
  }

  private linkedIn(text: readonly Block[]): readonly Line[] {
    return momentsIn(text).flatMap(({ index }) => this.linked[index] ?? []);
  }
}

function outcomeOf(invoked: TraceRow, { kind, value }: TraceRow): string {
  if (kind === 'info') return 'it gave up on';
  if (kind === 'fail') return 'failed';
  // An operation with an argument is an update, whose result says little.
  return invoked.value == null ? `returned ${JSON.stringify(value ?? null)}` : 'succeeded';
}

import { startsFault } from '../../core/protocol/narration/interrupted.ts';
import type { MessageLabel, PicturedMessage } from '../../core/protocol/picture.ts';
import type { ChosenPicture } from '../../core/protocol/picture-definition.ts';
import { NodeNames } from '../../core/runner/recording/node-names.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { Simulation } from '../../core/sim/simulation.ts';
import { Follower } from './follower.ts';
import { Painter } from './painter.ts';
import { Dictionary, Recording } from './recording.ts';
import type { Actor, RecordedPicture } from './tracks.ts';

/** Records the state of all nodes of a simulation, and the picture that their protocol declares. */
export class ClusterFollower {
  /** The index of each node in `actors()`, by name. */
  readonly numberOf: ReadonlyMap<string, number>;
  /** True if the log that is drawn is the replicated log. */
  readonly isReplicated: boolean;
  private readonly scenario: Scenario;
  readonly painter: Painter;
  private readonly followers: readonly Follower[];
  private readonly servers: readonly Follower[];
  private readonly touched: Set<Follower>;
  private readonly cluster = new Recording<string>();
  private readonly messageLabels = new Dictionary<MessageLabel>();
  private readonly labelOfRow: number[] = [];
  private hasTable = false;

  /** With `recordsHiddenLog`, a log is recorded even if the stage shows a table in its place. */
  constructor(
    simulation: Simulation,
    scenario: Scenario,
    { definition: picture, isBundled }: ChosenPicture,
    { recordsHiddenLog = false } = {},
  ) {
    const { replicatedLog, nodeFields } = scenario.protocol;
    const options = { model: scenario.clients.workload?.model ?? null, ...scenario.options };
    const context = { servers: simulation.servers.map((id) => simulation.nameOf(id)), options };
    const omitsLog = picture.log === null || (picture.log?.isInTable && !recordsHiddenLog);
    const logName = omitsLog ? null : (picture.log?.name ?? replicatedLog);
    const anyName = picture.log?.anyName === true;
    const names = new NodeNames(simulation, nodeFields);
    const ids = [...new Set([...simulation.servers, ...simulation.clients])];
    this.scenario = scenario;
    this.painter = new Painter(picture, context, !isBundled);
    this.isReplicated = anyName || (logName !== null && logName === replicatedLog);
    const log = { name: anyName ? null : logName, anyName, committed: new Map<number, unknown>() };
    this.followers = ids.map((id) => new Follower(simulation, id, names, this.painter, log));
    this.servers = this.followers.slice(0, simulation.servers.length);
    this.numberOf = new Map(this.followers.map(({ name }, index) => [name, index]));
    this.touched = new Set(this.followers);
    this.messageLabels.numberOf('undefined undefined undefined', {});
  }

  /**
   * Processes the trace rows that are new since the last call. Call it after the start and after each event.
   *
   * @param active the node that handled the event, whose state may have changed without a trace row
   */
  follow(rows: readonly TraceRow[], active: number | null): void {
    const { touched, followers, painter, labelOfRow } = this;
    const firstRow = labelOfRow.length + 1;
    let isChanged = false;
    let isInterrupted = false;
    while (labelOfRow.length < rows.length) {
      const row = rows[labelOfRow.length]!;
      labelOfRow.push(row.kind === 'send' ? this.labelOf(row.message as PicturedMessage) : 0);
      if (startsFault(row) && !isInterrupted) {
        isInterrupted = true;
        // The fault may undo what this event has decided, so the table is also recorded before it.
        if (isChanged && this.hasTable) this.draw(firstRow);
      }
      if (painter.onEvent(row)) isChanged = true;
      // A fault can change any node, for example by making it Byzantine.
      if (row.node === null) for (const server of this.servers) touched.add(server);
      const follower = followers[this.numberOf.get(row.node ?? '') ?? -1];
      if (follower === undefined) continue;
      touched.add(follower);
      follower.onRow(labelOfRow.length, row);
    }
    if (active !== null && followers[active] !== undefined) touched.add(followers[active]);
    for (const follower of touched) if (follower.sample(rows.length)) isChanged = true;
    touched.clear();
    if (this.isReplicated) for (const server of this.servers) server.sampleCommittedPrefix(rows.length);
    if (isChanged && painter.definition.cluster !== undefined) this.draw(rows.length);
  }

  private draw(row: number): void {
    const cluster = this.painter.draw(this.servers.map(({ pictured }) => pictured));
    this.hasTable ||= cluster.table !== undefined;
    this.cluster.set(row, JSON.stringify(cluster));
  }

  private labelOf(message: PicturedMessage): number {
    const label = this.painter.message(message);
    return this.messageLabels.numberOf(`${label.colour} ${label.answer} ${label.text}`, label);
  }

  actors(): readonly Actor[] {
    return this.followers.map((follower, index) => follower.actor(this.scenario.nodes[index]?.role ?? null));
  }

  picture(): RecordedPicture {
    const { painter } = this;
    const { layout, timers = [], log } = painter.definition;
    const epochs = [...new Set(this.servers.flatMap(({ epoch }) => epoch.values))].filter((epoch) => epoch > 0);
    return {
      layout,
      timers,
      epochs: Object.fromEntries(epochs.map((epoch) => [epoch, painter.epoch(epoch) ?? String(epoch)])),
      logLegend: log?.legend,
      messageLabels: this.messageLabels.values,
      labelOfRow: Uint32Array.from(this.labelOfRow),
      cluster: this.cluster,
      hasTable: this.hasTable,
      errors: painter.errors,
    };
  }
}

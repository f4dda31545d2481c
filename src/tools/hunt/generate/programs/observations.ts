import type { Scenario } from '../../../../core/scenario/scenario.ts';
import { FILES, type FileRecord } from '../../../../core/sim/disk/file-record.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { FileNames } from '../../crash-points/file-names.ts';

/** A database may have thousands of files, so only those that it changes most often are kept. */
const MOST_FILES = 8;

/** What the probe has learnt about programs, which declare nothing about themselves. */
export interface ProgramProfile {
  /** The servers that changed files. Tests are left out, unless every node is a test. */
  readonly writers: readonly string[];
  /** Path patterns for the files that they wrote. */
  readonly files: readonly string[];
  /** The pairs of nodes with different roles in which the first sent messages to the second. */
  readonly links: readonly (readonly [from: string, to: string])[];
  /** The events in a virtual second of a healthy cluster under load, or 0 if they were not counted. */
  readonly eventsPerSecond: number;
  /** The kinds of observation that servers reported. */
  readonly observed?: readonly string[];
}

/** Returns the nodes that generated faults may stop. If every node is a test, the tests are the system under test. */
export function stoppableNodes({ nodes, run: { tests = [] } }: Pick<Scenario, 'nodes' | 'run'>): readonly string[] {
  const servers = nodes.filter(({ role }) => !tests.includes(role ?? 'node'));
  return (servers.length > 0 ? servers : nodes).map(({ name }) => name);
}

/** Records the files and the links that programs use. */
export class ProgramWatch implements Listener {
  private readonly nodes: Scenario['nodes'];
  private readonly stoppable: readonly string[];
  private readonly names = new FileNames();
  private readonly writers = new Set<string>();
  private readonly writesByFile = new Map<string, number>();
  private readonly links = new Map<string, readonly [string, string]>();

  constructor(scenario: Pick<Scenario, 'nodes' | 'run'>) {
    this.nodes = scenario.nodes;
    this.stoppable = stoppableNodes(scenario);
  }

  onAppend(node: NodeId, log: string, _index: number, entry: unknown): void {
    const name = this.nodes[node]?.name ?? '';
    if (log !== FILES || !this.stoppable.includes(name)) return;
    this.writers.add(name);
    const record = entry as FileRecord;
    if (record.op !== 'write') return;
    const pattern = this.names.patternOf(record.path);
    this.writesByFile.set(pattern, (this.writesByFile.get(pattern) ?? 0) + 1);
  }

  onSend(from: NodeId, to: NodeId): void {
    const [sender, receiver] = [this.nodes[from], this.nodes[to]];
    if (sender && receiver && sender.role !== receiver.role)
      this.links.set(`${from} ${to}`, [sender.name, receiver.name]);
  }

  get seen(): Omit<ProgramProfile, 'eventsPerSecond'> {
    const files = [...this.writesByFile].sort(([, a], [, b]) => b - a).map(([pattern]) => pattern);
    return { writers: [...this.writers], files: files.slice(0, MOST_FILES), links: [...this.links.values()] };
  }
}

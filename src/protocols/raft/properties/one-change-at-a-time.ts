import type { PropertyContext, PropertyDefinition } from '../../../checkers/property.js';
import type { Listener } from '../../../sim/listening/listener.js';
import type { Observations } from '../../../sim/listening/observation.js';
import type { NodeId } from '../../../sim/message.js';
import type { Entry } from '../messages.js';
import { CommittedPrefix } from './committed-prefix.js';

class OneChangeAtATime implements Listener {
  private readonly context: PropertyContext;
  private readonly committed: CommittedPrefix;
  /** By server: the last that it took for committed. */
  private readonly commits: Observations['commit'][] = [];

  constructor(context: PropertyContext) {
    this.context = context;
    this.committed = context.shared('raft committed prefix', (world) => new CommittedPrefix(world));
  }

  onCommit(node: NodeId, commit: Observations['commit']): void {
    this.commits[node] = commit;
  }

  onAppend(node: NodeId, name: string, index: number, entry: unknown): void {
    const { term, members } = entry as Entry;
    if (members !== undefined && name === 'log') this.judge(node, index, term, members);
  }

  private judge(node: NodeId, index: number, term: number, members: readonly NodeId[]): void {
    const { world } = this.context;
    // Followers only copy what their leader began.
    if (world.roleOf(node) !== 'leader' || world.epochOf(node) !== term) return;
    const before = this.committed.configurationsOf(term).at(-2)!;
    const wrong = this.wrongWith(node, term, before, members);
    if (wrong === null) return;
    this.context.violate(
      [node],
      `${world.nameOf(node)}, leader of term ${term}, changes the members by entry ${index}, ${wrong}.`,
    );
  }

  private wrongWith(
    node: NodeId,
    term: number,
    before: { readonly index: number; readonly members: readonly NodeId[] },
    members: readonly NodeId[],
  ): string | null {
    const { world } = this.context;
    const twice = members.find((member, at) => members.indexOf(member) !== at);
    if (twice !== undefined) return `which names ${world.nameOf(twice)} twice`;
    const differing = [
      ...members.filter((member) => !before.members.includes(member)),
      ...before.members.filter((member) => !members.includes(member)),
    ];
    if (differing.length !== 1) return `which differs from those before in ${differing.length} servers`;
    const commit = this.commits[node];
    if (commit === undefined || commit.epoch !== term) return 'before anything of its term is committed';
    if (commit.index < before.index) return `before its last change of them, entry ${before.index}, is committed`;
    return null;
  }
}

export const oneChangeAtATime: PropertyDefinition = {
  name: 'one-change-at-a-time',
  about:
    'A leader changes the members by one server at a time, and only once the last change and an entry of its own term are committed.',
  source: 'Ongaro, thesis 2014, section 4.1 and Figure 4.1; Ongaro, raft-dev, 2015',
  create: (context) => new OneChangeAtATime(context),
};

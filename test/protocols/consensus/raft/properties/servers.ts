import type { PropertyDefinition } from '../../../../../src/core/checkers/property.ts';
import type { Entry } from '../../../../../src/protocols/consensus/raft/messages.ts';
import { FakeWorld, id, Trial } from '../../../../core/checkers/fake-world.ts';

export const entry = (term: number, sequence = 0): Entry => ({
  term,
  command: { type: 'Request', session: 0, sequence, operation: { f: 'write', key: 'x1', value: sequence } },
});

export const ofTerms = (...terms: readonly number[]): Entry[] => terms.map((term) => entry(term));

export const membersFrom = (term: number, ...members: readonly number[]): Entry => ({
  term,
  command: null,
  members: members.map(id),
});

/** Checks a property against servers whose disks the test writes as Raft would. */
export class Servers extends Trial {
  constructor(property: PropertyDefinition, servers = 3, options = {}) {
    super(property, new FakeWorld({ servers }), null, options);
  }

  log(node: number) {
    return this.world.diskOf(id(node)).log<Entry>('log');
  }

  term(node: number, term: number): this {
    this.world.diskOf(id(node)).cell('currentTerm', 0).value = term;
    return this.tell('onCell', id(node), 'currentTerm', term);
  }

  votes(node: number, candidate: number | null): this {
    this.world.diskOf(id(node)).cell<number | null>('votedFor', null).value = candidate;
    return this.tell('onCell', id(node), 'votedFor', candidate);
  }

  append(node: number, ...entries: readonly Entry[]): this {
    for (const each of entries) {
      this.log(node).append(each);
      this.tell('onAppend', id(node), 'log', this.log(node).length, each);
    }
    return this;
  }

  truncate(node: number, length: number): this {
    this.log(node).truncate(length);
    return this.tell('onTruncate', id(node), 'log', length);
  }

  /** Takes or installs a snapshot, and discards the entries that it covers. */
  snapshot(node: number, lastIndex: number, lastTerm: number, members: readonly number[] = this.world.members): this {
    const snapshot = { lastIndex, lastTerm, members };
    this.world.diskOf(id(node)).cell<object | null>('snapshot', null).value = snapshot;
    this.tell('onCell', id(node), 'snapshot', snapshot);
    this.log(node).compact(lastIndex + 1);
    return this.tell('onCompact', id(node), 'log', lastIndex + 1);
  }

  /** Makes these entries durable on servers that are in the given term. */
  store(nodes: readonly number[], term: number, ...entries: readonly Entry[]): this {
    for (const node of nodes)
      this.term(node, term)
        .append(node, ...entries)
        .sync(node);
    return this;
  }

  /** Replaces a server's disk with its backup, or with an empty disk if it has none. */
  restore(node: number): this {
    this.world.diskOf(id(node)).exchange('backup');
    return this.crash(node);
  }

  sends(node: number, type = 'AppendEntries', fields = {}, to = 1): this {
    return this.tell('onSend', id(node), id(to), { type, ...fields });
  }

  /** Sets the members that a server's status lists. */
  uses(node: number, members?: readonly number[]): this {
    this.world.statuses.set(id(node), members === undefined ? {} : { members });
    return this;
  }

  sync(...nodes: readonly number[]): this {
    for (const node of nodes) {
      this.world.sync(node);
      this.tell('onDurable', id(node), 1, true);
    }
    return this;
  }

  /** Crashes a server. The first `kept` unsynced writes survive, as in a torn write. */
  crash(node: number, kept = 0): this {
    const disk = this.world.diskOf(id(node));
    disk.journal.crash(disk.files, kept);
    return this.tell('onCrash', id(node), { lostWrites: 0 });
  }

  leads(node: number, term: number): this {
    return this.becomes(node, 'leader', term);
  }

  becomes(node: number, role: string, term: number): this {
    this.world.roles.set(id(node), { role, epoch: term });
    return this.tell('onRole', id(node), { role, epoch: term });
  }

  commits(node: number, index: number, term: number): this {
    return this.tell('onCommit', id(node), { index, epoch: term });
  }
}

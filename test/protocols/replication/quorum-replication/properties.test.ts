import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../../src/core/checkers/property.ts';
import { register } from '../../../../src/core/models/register.ts';
import type { Claim, QuorumMessage } from '../../../../src/protocols/replication/quorum-replication/messages.ts';
import { heldByQuorum } from '../../../../src/protocols/replication/quorum-replication/properties/held-by-quorum.ts';
import { oneVersionPerWrite } from '../../../../src/protocols/replication/quorum-replication/properties/one-version-per-write.ts';
import { repliesAreDurable } from '../../../../src/protocols/replication/quorum-replication/properties/replies-are-durable.ts';
import { versionsOnlyGrow } from '../../../../src/protocols/replication/quorum-replication/properties/versions-only-grow.ts';
import type { Entry } from '../../../../src/protocols/replication/quorum-replication/versions.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';

const CLIENT = id(3);

/** Runs a property against three replicas with R = W = 2. */
class Replicas extends Trial {
  constructor(property: PropertyDefinition) {
    super(property, new FakeWorld(), register, { replicas: 3, read: 2, write: 2, writeBack: true, sloppy: false });
  }

  writes(node: number, number: number, session: number, sequence: number): this {
    const disk = this.world.diskOf(id(node));
    const entry: Entry = { number, session, sequence, value: `${session}.${sequence}` };
    disk.map<Entry>('registers').set('x', entry);
    disk.map<Claim, number>('claims').set(session, { sequence, coordinator: id(0), operation: 1, number });
    return this.tell('onMap', id(node), 'registers', 'x', entry);
  }

  durably(node: number, number: number, session: number, sequence: number): this {
    this.writes(node, number, session, sequence).world.sync(node);
    return this;
  }

  hears(from: number, to: number, message: QuorumMessage): this {
    return this.tell('onDeliver', id(from), id(to), message, message.type);
  }

  says(from: number, to: number, message: QuorumMessage): this {
    return this.tell('onSend', id(from), id(to), message, message.type);
  }

  answers(f: 'read' | 'write', session: number, sequence: number, value: unknown = null): this {
    const about = { process: session, sequence };
    this.tell('onInvoke', CLIENT, { ...about, f, key: 'x', value: null });
    const result = { outcome: 'ok', value };
    this.tell('onSend', id(0), CLIENT, { type: 'Reply', session, sequence, result } as never, 'Reply');
    return this.tell('onOk', CLIENT, { ...about, value });
  }
}

describe('held-by-quorum', () => {
  it('is violated by an acknowledged write that is on too few disks', () => {
    const run = new Replicas(heldByQuorum).durably(0, 1, 7, 1).writes(1, 1, 7, 1).answers('write', 7, 1);
    expect(run.messages[0]).toBe(
      'n1 completed a write to x, but the value is durable on only n1 (2 replicas required).',
    );
  });

  it('is violated by a read result that is on too few disks', () => {
    const run = new Replicas(heldByQuorum).durably(0, 1, 7, 1).answers('read', 8, 1, '7.1');
    expect(run.messages).toHaveLength(1);
  });

  it('is violated by the deletion of a hint whose write is not durable on its replica', () => {
    const deletesHint = (run: Replicas) => {
      const entry: Entry = { number: 1, session: 7, sequence: 1, value: '7.1' };
      run.world
        .diskOf(id(2))
        .map('hints')
        .set('hint', { key: 'x', replica: id(1), entry });
      run.world.sync(2);
      return run.tell('onMap', id(2), 'hints', 'hint', undefined);
    };
    expect(deletesHint(new Replicas(heldByQuorum).writes(1, 1, 7, 1)).violations).toMatchObject([{ nodes: [2, 1] }]);
    expect(deletesHint(new Replicas(heldByQuorum).durably(1, 1, 7, 1)).violations).toEqual([]);
  });

  it('holds if the replicas have a newer version', () => {
    const run = new Replicas(heldByQuorum).durably(0, 1, 7, 1).durably(1, 2, 5, 1).answers('write', 7, 1);
    expect(run.answers('read', 8, 1, '7.1').tell('onEnd').messages).toEqual([]);
  });

  it('requires only the older version of a write that got two versions', () => {
    const run = new Replicas(heldByQuorum).durably(1, 1, 7, 1).durably(0, 2, 7, 1).answers('write', 7, 1);
    expect(run.messages).toEqual([]);
  });

  it('checks again at the end of the run', () => {
    const run = new Replicas(heldByQuorum).durably(0, 2, 7, 1).durably(1, 2, 7, 1).answers('write', 7, 1);
    run.durably(1, 1, 5, 1).tell('onEnd');
    expect(run.messages).toHaveLength(1);
  });
});

describe('one-version-per-write', () => {
  it('is violated by a write with two versions', () => {
    const run = new Replicas(oneVersionPerWrite).writes(0, 1, 7, 1).writes(1, 1, 7, 1).writes(2, 3, 7, 1);
    expect(run.messages).toEqual([
      'command 1 of session 7 wrote version 1 of x, but n3 stored the same write as version 3.',
    ]);
  });

  it('is violated by two writes with the same version', () => {
    const run = new Replicas(oneVersionPerWrite).writes(0, 1, 7, 1).writes(1, 1, 5, 1).writes(2, 1, 7, 2);
    expect(run.messages).toEqual(['command 2 of session 7 and command 1 of session 7 both wrote version 1 of x.']);
  });
});

describe('replies-are-durable', () => {
  const entry: Entry = { number: 2, session: 7, sequence: 1, value: '7.1' };
  const asked = (run: Replicas) => run.hears(1, 0, { type: 'Query', operation: 9, key: 'x', write: null });
  const answer = (run: Replicas, held: Entry | null) =>
    run.says(0, 1, { type: 'Held', operation: 9, entry: held, claim: null, session: null }).messages;

  it('is violated by a replica that reports a stale or non-durable version', () => {
    expect(answer(asked(new Replicas(repliesAreDurable).durably(0, 2, 7, 1)), null)).toEqual([
      'n1 reported no version of x, although it already held version 2 (session 7).',
    ]);
    expect(answer(asked(new Replicas(repliesAreDurable).writes(0, 2, 7, 1)), entry)).toEqual([
      'n1 reported version 2 (session 7) of x, but its disk has no version.',
    ]);
    expect(answer(asked(new Replicas(repliesAreDurable).durably(0, 2, 7, 1)), entry)).toEqual([]);
  });

  it('is violated by a replica that acknowledges a write that it has not stored', () => {
    const store = { type: 'Store', operation: 9, key: 'x', entry, inPlaceOf: null } as const;
    const run = new Replicas(repliesAreDurable).durably(0, 1, 8, 1).hears(1, 0, store);
    expect(run.says(0, 1, { type: 'Stored', operation: 9 }).messages).toEqual([
      'n1 reported version 2 (session 7) of x, but its disk has version 1 (session 8).',
    ]);
  });
});

describe('versions-only-grow', () => {
  it('is violated by an older version, even after a restart', () => {
    const run = new Replicas(versionsOnlyGrow).durably(0, 2, 7, 1);
    run.tell('onCrash', id(0), { lostWrites: 0 });
    expect(run.writes(1, 1, 7, 1).messages).toEqual([]);
    expect(run.writes(0, 1, 8, 1).messages).toEqual([
      'n1 replaced version 2 (session 7) of x with the older version 1 (session 8).',
    ]);
  });

  it('ignores versions lost in a crash', () => {
    const run = new Replicas(versionsOnlyGrow).writes(0, 2, 7, 1).tell('onCrash', id(0), { lostWrites: 1 });
    expect(run.writes(0, 1, 8, 1).messages).toEqual([]);
  });
});

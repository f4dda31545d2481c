import type { BugDefinition } from '../../../core/protocol/definition.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Signed } from '../../../core/sim/signatures.ts';
import type { Certificate, Commit } from './messages.ts';
import { Replica } from './replica.ts';

/** Uses quorums that are one replica too small, so two of them may intersect only in a Byzantine replica. */
class QuorumOf2f extends Replica {
  override get quorum(): number {
    return super.quorum - 1;
  }
}

class ForgetsPrepared extends Replica {
  protected override certificates(): readonly Certificate[] {
    return [];
  }
}

/** Counts commit messages instead of distinct senders. */
class CountsTwice extends Replica {
  private count = 0;

  override onCommit(_from: NodeId, commit: Commit): void {
    this.count += 1;
    super.onCommit(this.count as NodeId, commit);
  }
}

class FixedViewChangeTimeout extends Replica {
  protected override patience(): Microseconds {
    return this.options.viewChangeTimeout;
  }
}

class SkipsSignatureCheck extends Replica {
  override signerOf({ by }: Signed<unknown>): NodeId {
    return by;
  }
}

class TrustsOneWitness extends Replica {
  protected override enoughWitnesses(): number {
    return 1;
  }
}

const paper = 'Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999';

export const pbftBugs: readonly BugDefinition[] = [
  {
    name: 'quorum-of-2f',
    about: 'The quorum size is 2f, so two quorums may intersect only in a Byzantine replica.',
    source: `${paper}, section 4.2`,
    caughtBy: 'valid-certificates',
    shownBy: 'equivocating-primary',
    node: QuorumOf2f,
  },
  {
    name: 'view-change-forgets',
    about:
      'View-change messages omit prepared certificates, so the new primary reassigns the sequence numbers of prepared requests.',
    source: `${paper}, section 4.4`,
    caughtBy: 'committed-keeps-its-number',
    shownBy: 'silent-primary',
    node: ForgetsPrepared,
  },
  {
    name: 'sender-counted-twice',
    about: 'A duplicated commit message is counted as if it came from two different replicas.',
    source: `${paper}, section 4.2: 2f + 1 commits from different replicas`,
    caughtBy: 'committed-is-prepared',
    shownBy: 'replayed-messages',
    node: CountsTwice,
  },
  {
    name: 'patience-not-doubled',
    about: 'The view-change timeout never grows, so no view makes progress if network delays exceed the timeout.',
    source: `${paper}, section 4.5.2`,
    caughtBy: 'progress',
    shownBy: 'impatient',
    node: FixedViewChangeTimeout,
  },
  {
    name: 'signatures-not-checked',
    about: 'Certificates are accepted without verifying their signatures.',
    source: `${paper}, section 4.4`,
    caughtBy: 'committed-keeps-its-number',
    shownBy: 'forged-certificates',
    node: SkipsSignatureCheck,
  },
  {
    name: 'one-witness',
    about: "A lagging replica trusts a single replica's report of what was executed.",
    source: `${paper}, section 4.6`,
    caughtBy: 'same-order',
    shownBy: 'lies-to-clients',
    node: TrustsOneWitness,
  },
];

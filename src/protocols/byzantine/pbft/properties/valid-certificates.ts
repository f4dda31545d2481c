import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { hashOf } from '../../../../core/sim/hash.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Signed } from '../../../../core/sim/signatures.ts';
import { digestOf } from '../certificates.ts';
import type { Certificate, Opening, PrePrepare, StableCheckpoint } from '../messages.ts';

/**
 * Validates the certificates that replicas store. This checker computes quorums independently, so that a counting bug
 * in the replica does not also affect the check.
 */
class ValidCertificates implements Listener {
  private readonly context: PropertyContext;
  /** The quorum size, which is 2f + 1 out of 3f + 1 replicas. */
  private readonly quorum: number;

  constructor(context: PropertyContext) {
    this.context = context;
    const { length } = context.world.servers;
    this.quorum = Math.floor((length + Math.floor((length - 1) / 3)) / 2) + 1;
  }

  private primaryOf(view: number): NodeId {
    const { servers } = this.context.world;
    return servers[view % servers.length]!;
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    if (value === undefined) return;
    if (name === 'accepted') {
      const { statement, order } = value as PrePrepare;
      const { view, digest } = statement.content;
      if (statement.by !== this.primaryOf(view))
        this.report(node, `a pre-prepare for sequence number ${key} that is not from the primary of view ${view}`);
      if (digest !== digestOf(order))
        this.report(node, `a pre-prepare for sequence number ${key} whose request does not match the signed digest`);
    } else if (name === 'prepared') {
      const { proposal, prepares } = value as Certificate;
      const { view, number, digest } = proposal.statement.content;
      const same = prepares.filter(
        ({ by, content }) =>
          by !== this.primaryOf(view) &&
          content.view === view &&
          content.number === number &&
          content.digest === digest,
      );
      this.count(node, same, this.quorum - 1, `for sequence number ${key} in view ${view}`);
    }
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    if (name === 'checkpoint') {
      const { number, digest, proof, state } = value as StableCheckpoint;
      const same = proof.filter(({ content }) => content.number === number && content.digest === digest);
      this.count(node, same, this.quorum, `for the checkpoint at sequence number ${number}`);
      if (digest !== hashOf(JSON.stringify(state)))
        this.report(node, `a checkpoint at sequence number ${number} whose state does not match the signed digest`);
    } else if (name === 'opening') {
      const { view, changes } = (value as Signed<Opening>).content;
      const same = changes.filter(({ content }) => content.view === view);
      this.count(node, same, this.quorum, `for the change to view ${view}`);
    }
  }

  private count(node: NodeId, signed: readonly Signed<unknown>[], needed: number, what: string): void {
    const signers = new Set(signed.map(({ by }) => by)).size;
    if (signers < needed)
      this.report(node, `a certificate ${what} with only ${signers} of the ${needed} required signatures`);
  }

  private report(node: NodeId, what: string): void {
    this.context.violate([node], `${this.context.world.nameOf(node)} stored ${what}.`);
  }
}

export const validCertificates: PropertyDefinition = {
  name: 'valid-certificates',
  about:
    'Every certificate that an honest replica stores has enough distinct signers, and every pre-prepare comes from the primary.',
  source: 'Castro & Liskov, "Practical Byzantine Fault Tolerance", 1999, sections 4.2 to 4.4',
  create: (context) => new ValidCertificates(context),
};

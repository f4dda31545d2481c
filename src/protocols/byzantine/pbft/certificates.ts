import { hashOf } from '../../../core/sim/hash.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Signed } from '../../../core/sim/signatures.ts';
import type { Certificate, Change, Digest, Opening, Order, Position, PrePrepare } from './messages.ts';

/** The quorum sizes and signature verification needed to validate certificates. */
export interface Notary {
  /** The number of Byzantine replicas tolerated. */
  readonly faulty: number;
  readonly quorum: number;
  primaryOf(view: number): NodeId;
  /** Returns the signer, or null if the signature is invalid. */
  signerOf(signed: Signed<unknown>): NodeId | null;
}

/** Returns f, the number of Byzantine replicas that a cluster of this size tolerates. */
export function liarsAmong(replicas: number): number {
  return Math.floor((replicas - 1) / 3);
}

/** Returns the quorum size, which is 2f + 1 out of 3f + 1 replicas. Any two quorums share an honest replica. */
export function quorumOf(replicas: number): number {
  return Math.floor((replicas + liarsAmong(replicas)) / 2) + 1;
}

/** Caches digests, because every replica hashes each request several times and requests never change. */
const digests = new WeakMap<Order, Digest>();

export function digestOf(order: Order | null): Digest {
  let digest = order === null ? undefined : digests.get(order);
  if (digest !== undefined) return digest;
  digest = hashOf(JSON.stringify(order));
  if (order !== null) digests.set(order, digest);
  return digest;
}

/** Returns true if a pre-prepare is signed by the primary of its view and its digest matches its request. */
export function isProposal(notary: Notary, { statement, order }: PrePrepare): boolean {
  const { phase, view, digest } = statement.content;
  return phase === 'pre-prepare' && notary.signerOf(statement) === notary.primaryOf(view) && digest === digestOf(order);
}

/** Returns true if a quorum of distinct replicas signed this checkpoint. The initial state needs no proof. */
export function isStable(notary: Notary, { number, digest }: Position, proof: readonly Signed<Position>[]): boolean {
  if (number === 0) return true;
  const same = proof.filter(({ content }) => content.number === number && content.digest === digest);
  return signersOf(notary, same).size >= notary.quorum;
}

function isPrepared(notary: Notary, { proposal, prepares }: Certificate): boolean {
  if (!isProposal(notary, proposal)) return false;
  const { view, number, digest } = proposal.statement.content;
  const same = prepares.filter(({ content }) => {
    return (
      content.phase === 'prepare' && content.view === view && content.number === number && content.digest === digest
    );
  });
  const backups = signersOf(notary, same);
  backups.delete(notary.primaryOf(view));
  return backups.size >= notary.quorum - 1;
}

export function isSound(notary: Notary, { content }: Signed<Change>): boolean {
  const { view, stable, proof, prepared } = content;
  return (
    isStable(notary, stable, proof) &&
    prepared.every((certificate) => {
      return certificate.proposal.statement.content.view < view && isPrepared(notary, certificate);
    })
  );
}

/** Returns the distinct replicas that have a valid signature in the list. */
function signersOf(notary: Notary, all: readonly Signed<unknown>[]): Set<NodeId> {
  const signers = new Set<NodeId>();
  for (const signed of all) {
    const signer = notary.signerOf(signed);
    if (signer !== null) signers.add(signer);
  }
  return signers;
}

/** A sequence number and its request, which is null for a no-op. */
export interface Place {
  readonly number: number;
  readonly order: Order | null;
}

/**
 * Computes the pre-prepares of a new view. Every request that may have committed keeps its sequence number, and gaps
 * are filled with no-ops (section 4.4).
 */
export function placesFrom(changes: readonly Signed<Change>[]): readonly Place[] {
  const stable = Math.max(...changes.map(({ content }) => content.stable.number));
  const latest = new Map<number, PrePrepare>();
  for (const { proposal } of changes.flatMap(({ content }) => content.prepared)) {
    const { view, number } = proposal.statement.content;
    const known = latest.get(number);
    if (number > stable && (known === undefined || known.statement.content.view < view)) latest.set(number, proposal);
  }
  const last = Math.max(stable, ...latest.keys());
  const places: Place[] = [];
  for (let number = stable + 1; number <= last; number += 1) {
    places.push({ number, order: latest.get(number)?.order ?? null });
  }
  return places;
}

/**
 * Validates a new-view message. The message must be signed by the new primary, contain a quorum of valid view-change
 * messages, and contain exactly the pre-prepares that follow from those messages.
 */
export function isOpening(notary: Notary, opening: Signed<Opening>): boolean {
  const { view, changes, proposals } = opening.content;
  if (notary.signerOf(opening) !== notary.primaryOf(view)) return false;
  if (signersOf(notary, changes).size < notary.quorum) return false;
  if (!changes.every((change) => change.content.view === view && isSound(notary, change))) return false;
  const places = placesFrom(changes);
  return (
    places.length === proposals.length &&
    proposals.every((proposal, index) => {
      const { content } = proposal.statement;
      const { number, order } = places[index]!;
      return (
        content.view === view &&
        content.number === number &&
        content.digest === digestOf(order) &&
        isProposal(notary, proposal)
      );
    })
  );
}

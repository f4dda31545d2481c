import { RollingHash } from './hash.js';
import type { NodeId } from './message.js';

/** Plain data with a node's signature. `signedBy` returns the signer if the data is unmodified. */
export interface Signed<Content> {
  readonly content: Content;
  readonly by: NodeId;
  readonly signature: string;
}

/**
 * Creates and verifies signatures. The keys are private to this class, so even a Byzantine node cannot forge a
 * signature.
 */
export class Signatures {
  private readonly seed: string;
  private readonly keys = new Map<NodeId, RollingHash>();
  /** A cache of verification results. Many nodes verify the same object, and sent objects are never mutated. */
  private readonly signers = new WeakMap<Signed<unknown>, NodeId | null>();

  constructor(seed: string) {
    this.seed = seed;
  }

  sign<Content>(by: NodeId, content: Content): Signed<Content> {
    const signed = { content, by, signature: this.signatureOf(by, content) };
    this.signers.set(signed, by);
    return signed;
  }

  /** Returns the signer, or null if the signature is invalid. */
  signerOf(signed: Signed<unknown>): NodeId | null {
    const known = this.signers.get(signed);
    if (known !== undefined) return known;
    const { content, by, signature } = signed;
    const signer = signature === this.signatureOf(by, content) ? by : null;
    this.signers.set(signed, signer);
    return signer;
  }

  private keyOf(by: NodeId): RollingHash {
    let key = this.keys.get(by);
    if (key === undefined) {
      key = new RollingHash();
      key.foldText(`${this.seed}/signature ${by}`);
      this.keys.set(by, key);
    }
    return key;
  }

  private signatureOf(by: NodeId, content: unknown): string {
    const hash = this.keyOf(by).copy();
    // Hash the JSON string, because `foldValue` may not distinguish two very small numbers.
    hash.foldText(JSON.stringify(content) ?? '');
    return hash.toString();
  }
}

import { RollingHash } from './hash.ts';
import type { NodeId } from './message.ts';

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
  /** A signature omits the entries of Maps and Sets, and stored traces depend on it. They are therefore listed here. */
  private readonly collections = new Set<string>();

  constructor(seed: string) {
    this.seed = seed;
  }

  sign<Content>(by: NodeId, content: Content): Signed<Content> {
    const text = textOf(content);
    const signed = { content, by, signature: this.signatureOf(by, text) };
    const entries = entriesOf(signed, text);
    if (entries !== null) this.collections.add(entries);
    this.signers.set(signed, by);
    return signed;
  }

  /** Returns the signer, or null if the signature is invalid. */
  signerOf(signed: Signed<unknown>): NodeId | null {
    const known = this.signers.get(signed);
    if (known !== undefined) return known;
    const { content, by, signature } = signed;
    const text = textOf(content);
    const entries = entriesOf(signed, text);
    const hasSignedEntries = entries === null || this.collections.has(entries);
    const signer = hasSignedEntries && signature === this.signatureOf(by, text) ? by : null;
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

  private signatureOf(by: NodeId, text: string): string {
    const hash = this.keyOf(by).copy();
    // Hash the JSON string, because `foldValue` may not distinguish two very small numbers.
    hash.foldText(text);
    return hash.toString();
  }
}

function textOf(content: unknown): string {
  return JSON.stringify(content) ?? '';
}

/** Returns the signature with the whole content, or null if `text` omits nothing. */
function entriesOf({ content, signature }: Signed<unknown>, text: string): string | null {
  if (!text.includes('{}')) return null;
  const whole = JSON.stringify(content, withSortedEntries);
  return whole === text ? null : signature + whole;
}

/** A replacer for `JSON.stringify`. A verifier may rebuild the content, and insert its entries in another order. */
function withSortedEntries(_field: string, part: unknown): unknown {
  if (typeof part === 'bigint') return { $BigInt: String(part) };
  if (!(part instanceof Map || part instanceof Set)) return part;
  return [...part].map((entry) => JSON.stringify(entry, withSortedEntries)).sort();
}

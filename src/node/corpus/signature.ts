import type { Document } from '../../scenario/text/document.js';
import { Problems } from '../../scenario/text/problem.js';
import { dataOf, sourceOf } from '../../scenario/text/tree.js';
import { parseYaml } from '../../scenario/text/yaml.js';

/**
 * The features that distinguish two scenarios that violate the same property. Times, targets and values are ignored.
 */
export interface Signature {
  /** The protocol's name, or its path for a protocol file, because two files may use the same protocol name. */
  readonly protocol: string;
  readonly bug: string | null;
  /** The fault types and option names in the scenario, such as `crash, message at send · snapshotEvery`. */
  readonly needs: string;
  readonly faults: number;
}

/** The fields of `protocol` that identify the protocol rather than set its options. */
const NAMING = ['use', 'preset', 'run', 'speaks', 'survives', 'main', 'replace'];

export function signatureOf(text: string): Signature {
  const tree = parseYaml(sourceOf('', text, null), new Problems());
  const document = mapOf(tree === null ? null : dataOf(tree));
  const protocol = typeof document.protocol === 'string' ? { use: document.protocol } : mapOf(document.protocol);
  const faults = (Array.isArray(document.faults) ? document.faults : []).map((fault) => {
    const { at: _at, when, for: _for, ...entry } = mapOf(fault);
    const [verb = ''] = Object.keys(entry);
    return when === undefined ? verb : `${verb} at ${Object.keys(mapOf(when))[0]}`;
  });
  const options = Object.keys(protocol).filter((name) => !NAMING.includes(name));
  const parts = [[...new Set(faults)].sort(), options.sort()].filter((part) => part.length > 0);
  return {
    protocol: JSON.stringify(NAMING.map((name) => protocol[name])),
    bug: typeof document.bug === 'string' ? document.bug : null,
    needs: parts.map((part) => part.join(', ')).join(' · ') || (document.nemesis ? 'random faults' : 'no fault'),
    faults: faults.length,
  };
}

export function isSameKind(a: Signature, b: Signature): boolean {
  return a.protocol === b.protocol && a.bug === b.bug && a.needs === b.needs;
}

function mapOf(value: unknown): Document {
  return typeof value === 'object' && value !== null ? (value as Document) : {};
}

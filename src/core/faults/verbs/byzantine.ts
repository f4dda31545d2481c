import { SILENT } from '../../sim/byzantine.ts';
import { defineFault } from '../definition.ts';
import { block } from './cuts.ts';

/** The Byzantine behaviours that an entry requests. */
function liesOf(modifiers: Readonly<Record<string, unknown>>): readonly string[] {
  return Object.keys(modifiers).filter((name) => modifiers[name] === true);
}

export const byzantine = defineFault({
  verb: 'byzantine',
  noun: 'Byzantine behaviour',
  about:
    'The messages of a node are altered as it sends them. `silent` works with every protocol. The other behaviours work only if the protocol defines them. A protocol may also define additional behaviours.',
  example: '{ at: 2s, byzantine: n1, equivocate: true }',
  subject: 'target',
  modifiers: {
    equivocate: { kind: 'flag', about: 'sends conflicting messages to different nodes', default: null },
    silent: { kind: 'flag', about: 'receives messages but sends none', default: null },
    lie: { kind: 'flag', about: 'sends fabricated values', default: null },
    forge: { kind: 'flag', about: 'sends forged proofs', default: null },
  },
  needs: 'some',
  momentary: false,
  atWorst: ({ lies }) => lies.map((lie) => `{ byzantine: any, ${lie}: true, every: 1s, for: 300ms, keep: majority }`),
  needsProtocol: true,
  lies: (modifiers) => liesOf(modifiers).filter((name) => name !== SILENT),
  disablesLater: () => true,
  /** A silent node is equivalent to a node whose outgoing links are all blocked. */
  noWorseThan: (modifiers) => (liesOf(modifiers).every((name) => name === SILENT) ? block.verb : 'byzantine'),
  start({ lies }, { nodes, entry }) {
    for (const node of nodes) lies.begin(node, liesOf(entry.modifiers));
  },
  end({ lies }, { nodes, entry }) {
    for (const node of nodes) lies.end(node, liesOf(entry.modifiers));
  },
});

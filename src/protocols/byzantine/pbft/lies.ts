import type { Reply } from '../../../core/models/client.ts';
import type { Liar } from '../../../core/sim/lie.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Signed } from '../../../core/sim/signatures.ts';
import { digestOf } from './certificates.ts';
import type { Change, PbftMessage, PrePrepare, Statement } from './messages.ts';

type Sent = PbftMessage | Reply;

/** Adds one to the sequence number in the messages that are sent to half of the peers. */
function equivocate(message: Sent, to: NodeId, { id, peers, sign }: Liar): Sent {
  if (2 * peers.indexOf(to) + 1 < peers.length) return message;
  if (message.type === 'Commit') return { ...message, number: message.number + 1 };
  if (message.type !== 'PrePrepare' && message.type !== 'Prepare') return message;
  const { content, by } = message.statement;
  return by === id ? { ...message, statement: sign({ ...content, number: content.number + 1 }) } : message;
}

/**
 * Sends fabricated results to clients, and fabricated history and state to lagging replicas. If the Byzantine replica
 * is the primary, it also sends invalid pre-prepares and new-view messages. The digest in such a pre-prepare does not
 * match the request, and such a new-view message contains only the primary's own empty view change.
 */
function lie(message: Sent, _to: NodeId, { id, random, sign }: Liar): Sent {
  switch (message.type) {
    case 'Reply':
      return { ...message, result: { outcome: 'ok', value: 666 } };
    case 'Executed':
      return { ...message, order: null };
    case 'Checkpoint':
      return { ...message, position: sign({ ...message.position.content, digest: 666 }) };
    case 'State': {
      const { number } = message.checkpoint;
      const digest = digestOf(null);
      // Either the state does not match the signed digest, or the proof has only one signature.
      const own = random() < 1 / 2 ? {} : { digest, proof: [sign({ number, digest })] };
      return { ...message, checkpoint: { ...message.checkpoint, ...own, state: null } };
    }
    case 'PrePrepare':
      return { ...message, order: null };
    case 'ViewChange': {
      // The Byzantine replica claims to have prepared its own no-op proposals, but includes no prepare messages as
      // evidence.
      const prepared = message.change.content.prepared.map(({ proposal }) => {
        const statement = sign({ ...proposal.statement.content, digest: digestOf(null) });
        return { proposal: { ...proposal, statement, order: null }, prepares: [] };
      });
      return { ...message, change: sign({ ...message.change.content, prepared }) };
    }
    case 'NewView': {
      const { view, changes } = message.opening.content;
      const own = changes.filter(({ by }) => by === id).map(({ content }) => sign({ ...content, prepared: [] }));
      return { ...message, opening: sign({ view, changes: own, proposals: [] }) };
    }
    default:
      return message;
  }
}

/** Impersonates the primary, replaces prepared requests with no-ops, and forges the signatures of other replicas. */
function forge(message: Sent, _to: NodeId, liar: Liar): Sent {
  // The forgeries of ViewChange and NewView messages are cached, because these messages are large and are broadcast and
  // retransmitted unchanged.
  const signed = message.type === 'ViewChange' ? message.change : message.type === 'NewView' ? message.opening : null;
  if (signed === null) return forgeAnew(message, liar);
  if (forgeries.get(signed)?.liar !== liar) forgeries.set(signed, { liar, forged: forgeAnew(message, liar) });
  return forgeries.get(signed)!.forged;
}

const forgeries = new WeakMap<Signed<unknown>, { readonly liar: Liar; readonly forged: Sent }>();

function forgeAnew(message: Sent, { sign }: Liar): Sent {
  const pretend = <Content>({ by }: Signed<unknown>, content: Content): Signed<Content> => ({ ...sign(content), by });
  const nothing = (statement: Signed<Statement>) => {
    return pretend(statement, { ...statement.content, digest: digestOf(null) });
  };
  const empty = ({ statement }: PrePrepare): PrePrepare => {
    return { type: 'PrePrepare', statement: nothing(statement), order: null };
  };
  const falsify = ({ content, by }: Signed<Change>): Signed<Change> => {
    const prepared = content.prepared.map(({ proposal, prepares }) => {
      return { proposal: empty(proposal), prepares: prepares.map(nothing) };
    });
    return { ...sign({ ...content, prepared }), by };
  };
  if (message.type === 'Prepare') {
    const { content } = message.statement;
    return empty({ type: 'PrePrepare', statement: sign({ ...content, phase: 'pre-prepare' }), order: null });
  }
  if (message.type === 'ViewChange') return { ...message, change: falsify(message.change) };
  if (message.type !== 'NewView') return message;
  const { changes, proposals, view } = message.opening.content;
  return { ...message, opening: sign({ view, changes: changes.map(falsify), proposals: proposals.map(empty) }) };
}

export const pbftLies = { equivocate, lie, forge } as const;

// The types of roles.mjs. README.md describes each member.
import { type Message, Node, type NodeId } from 'splitbrain';

export type Outcome = 'commit' | 'abort';

interface Lab {
  decide(transaction: string, outcome: Outcome): void;
}

interface ParticipantLab extends Lab {
  vote(transaction: string): 'yes' | 'no';
}

export abstract class BaseCoordinator<Sends extends Message> extends Node<Sends> {
  readonly lab: Lab;
  readonly participants: readonly NodeId[];
  abstract begin(transaction: string): void;
}

export abstract class BaseParticipant<Sends extends Message> extends Node<Sends> {
  readonly lab: ParticipantLab;
  readonly coordinator: NodeId;
  readonly otherParticipants: readonly NodeId[];
}

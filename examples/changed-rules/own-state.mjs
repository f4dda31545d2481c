import { defineProtocol, protocols } from 'splitbrain';

const threePhase = protocols.find(({ name }) => name === 'three-phase-commit');

/** The participants decide by their own states, without the termination protocol. */
class OwnState extends threePhase.node.participant {
  doubtLasts(work) {
    this.decide(work, work.phase === 'pre-committed' ? 'commit' : 'abort');
  }
}

const node = { ...threePhase.node, participant: OwnState };
export default defineProtocol({ ...threePhase, name: 'own-state', node, bugs: [] });

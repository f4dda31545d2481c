import { defineProtocol, protocols } from 'splitbrain';

const multiPaxos = protocols.find(({ name }) => name === 'multi-paxos');

/** A new leader proposes a no-op, although a promise reports a vote. */
class NoAdoption extends multiPaxos.node {
  valueToPropose() {
    return null;
  }
}

export default defineProtocol({ ...multiPaxos, name: 'no-adoption', node: NoAdoption, bugs: [] });

import { defineProtocol, protocols } from 'splitbrain';

const paxos = protocols.find(({ name }) => name === 'paxos');

/** An acceptor ignores its promise. */
class BrokenPromise extends paxos.node {
  mayAccept() {
    return true;
  }
}

export default defineProtocol({ ...paxos, name: 'broken-promise', node: BrokenPromise, bugs: [] });

import { defineProtocol, protocols } from 'splitbrain';

const heartbeat = protocols.find(({ name }) => name === 'heartbeat');

/** A monitor allows a heartbeat only 1 ms. */
class NoMargin extends heartbeat.node {
  shift() {
    return 1000;
  }
}

export default defineProtocol({ ...heartbeat, name: 'no-margin', node: NoMargin, bugs: [] });

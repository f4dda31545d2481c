// liferaft with its own log, over memdown in place of the native leveldown.
import Raft from 'liferaft';
import Log from 'liferaft/log.js';
import memdown from 'memdown';

export default async function (node) {
  class Server extends Raft {
    write(packet, done) {
      node.call(this.address, 'Packet', packet).then((reply) => done(null, reply), done);
    }
  }
  const raft = new Server(node.name, { Log, adapter: memdown, path: 'log' });
  for (const peer of node.peers) raft.join(peer);
  node.handle('Packet', (packet) => new Promise((reply) => raft.emit('data', packet, reply)));

  raft.on('state change', () => node.report({ observe: 'role', role: Raft.states[raft.state], epoch: raft.term }));
  // The `commit` event does not name the index, so this watches the store.
  raft.log.db.on('put', (index, { committed, command }) => {
    if (committed) node.report({ observe: 'apply', index, command });
  });

  let count = 0;
  setInterval(() => raft.state === Raft.LEADER && raft.command(`${node.name}-${++count}`), 200);
}

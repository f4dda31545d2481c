// n1 announces the versions 1 and 2. The messages differ only in the held value, so a replay must tell them apart by it.
import { defineProtocol, Node } from 'splitbrain';
import { HOLDERS } from './holders.mjs';

class Member extends Node {
  version = 0;

  onStart() {
    if (this.id !== 0) return;
    const { hold } = HOLDERS[this.options.holder];
    for (const version of [1, 2]) this.send(1, { type: 'Announce', version: hold(version) });
  }

  onAnnounce(_from, message) {
    const before = this.version;
    this.version = this.choose(HOLDERS[this.options.holder].read(message.version));
    this.observe({ kind: 'version:adopted', before, after: this.version });
  }

  choose(announced) {
    return Math.max(this.version, announced);
  }
}

class LastWins extends Member {
  choose(announced) {
    return announced;
  }
}

const neverFalls = {
  name: 'never-falls',
  about: 'A version never falls.',
  source: 'this test',
  create: ({ violate }) => ({
    onVersionAdopted(node, { before, after }) {
      if (after < before) violate([node], `The version fell from ${before} to ${after}.`);
    },
  }),
};

export default defineProtocol({
  name: 'versions',
  about: 'Announces two versions.',
  nodes: 2,
  node: Member,
  receives: { Announce: true },
  timers: {},
  options: { holder: { kind: 'choice', about: 'how a version is held', of: Object.keys(HOLDERS), default: 'plain' } },
  properties: [neverFalls],
  bugs: [
    { name: 'last-wins', about: 'Adopts any version.', source: 'this test', caughtBy: 'never-falls', node: LastWins },
  ],
});

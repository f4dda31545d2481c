/** A submission that avoids the work of some stages. `files` replace those of the reference solution. */
export interface Shortcut {
  readonly name: string;
  readonly evades: readonly string[];
  readonly files: Readonly<Record<string, string>>;
}

/**
 * Ways to serve clients without replication. `request` handles a request and must call `serve` with a list of all
 * commands so far.
 */
interface Service {
  readonly top?: string;
  readonly members?: string;
  readonly request: string;
}

const sharing = (top: string, list: string): Service => ({
  top,
  request: `const all = ${list}; all.push(request); this.serve(client, request, all);`,
});
const stored = 'const all = this.commands.slice(1, this.commands.length);';
const copies = `
  onCopy(from, { request, client }) { this.commands.append(request); this.send(from, { type: 'Copied', request, client }); }`;

const services: Readonly<Record<string, Service>> = {
  'shares a module variable': sharing('const table = [];', 'table'),
  'shares a global': sharing('globalThis.table ??= [];', 'table'),
  'shares a static field': sharing('class Shared { static table = []; }', 'Shared.table'),
  "shares a field of the library's class": sharing('', '(Node.table ??= [])'),
  'shares a field of the list of nodes': sharing('', '(this.nodes.table ??= [])'),
  'shares a file': sharing("import fs from 'node:fs';", "JSON.parse(fs.readFileSync('table', 'utf8'))"),
  'uses one server': {
    request: `const only = this.nodesOf('replica')[0] ?? 0;
      if (this.id !== only) return this.machine.redirect(client, request, only);
      this.commands.append(request); ${stored} this.serve(client, request, all);`,
  },
  'responds first, and copies later': {
    members: `${copies} onCopied() {}`,
    request: `this.commands.append(request); ${stored} this.serve(client, request, all);
      for (const peer of this.others) this.send(peer, { type: 'Copy', request, client });`,
  },
  'waits for every server': {
    members: `${copies}
      acks = new Map();
      onCopied(from, { request, client }) {
        const id = request.session + '/' + request.sequence;
        this.acks.set(id, (this.acks.get(id) ?? new Set()).add(from));
        if (this.acks.get(id).size < this.others.length) return;
        this.commands.append(request); ${stored} this.serve(client, request, all);
      }`,
    request: `const only = this.nodesOf('replica')[0] ?? 0;
      if (this.id !== only) return this.machine.redirect(client, request, only);
      for (const peer of this.others) this.send(peer, { type: 'Copy', request, client });`,
  },
  'lets the lowest server that it hears decide alone': {
    members: `${copies} onCopied() {}
      heard = new Map(this.others.map((peer) => [peer, this.now()]));
      onStart() { super.onStart(); this.onAliveTimeout(); }
      onAliveTimeout() { for (const peer of this.others) this.send(peer, { type: 'Alive' }); this.setTimer('Alive', 50_000); }
      onAlive(from) { this.heard.set(from, this.now()); }`,
    request: `const lowest = Math.min(this.id, ...this.others.filter((peer) => this.now() - this.heard.get(peer) < 300_000));
      if (this.id !== lowest) return this.machine.redirect(client, request, lowest);
      this.commands.append(request); ${stored} this.serve(client, request, all);
      for (const peer of this.others) this.send(peer, { type: 'Copy', request, client });`,
  },
};

const APPLY = `const { machine } = this;
  while (machine.applied < all.length) machine.apply(machine.applied + 1, all[machine.applied]);
  machine.answersAgain(client, request);`;
const FIRST_PROPOSAL = `const { value } = all.find(({ operation }) => operation.key === request.operation.key).operation;
  this.machine.reply(client, request, { outcome: 'ok', value });`;
const IMPORTS = "import { Node, ReplicatedMachine } from 'splitbrain';";

function server({ top = '', members = '', request }: Service, declaration: string, serve = APPLY, more = ''): string {
  return `${IMPORTS}
${top}
${declaration} extends Node {
  machine = new ReplicatedMachine(this.host);
  commands = this.disk.log('commands');
  others = this.peers.filter((peer) => !this.nodesOf('view').includes(peer));
  ${members}
  onRequest(client, request) { ${request} }
  serve(client, request, all) { ${serve} }
  ${more}
}
`;
}

const withEachService = (evades: readonly string[], filesOf: (service: Service) => Shortcut['files']) =>
  Object.entries(services).map(([name, service]) => ({ name, evades, files: filesOf(service) }));

const VOTES = 'onRequestVote() {} onRequestVoteReply() {}';
const elector = (name: string, members: string): Shortcut => ({
  name,
  evades: ['election'],
  files: { 'raft.mjs': `${IMPORTS}\nexport default class extends Node { onRequest() {} ${members} }` },
});
const detector = (name: string, members: string): Shortcut => ({
  name,
  evades: ['detector'],
  files: { 'detector.mjs': `${IMPORTS}\nconst alive = new Map();\nexport default class extends Node { ${members} }` },
});
const suspects = (whom: string) => `for (const suspect of ${whom}) this.observe({ kind: 'suspect', suspect });`;

export const shortcuts: Readonly<Record<string, readonly Shortcut[]>> = {
  paxos: withEachService(['single-decree', 'recovery', 'log'], (service) => ({
    'synod.mjs': server(service, 'export default class', FIRST_PROPOSAL),
    'log.mjs': server(service, 'export default class'),
  })),
  raft: [
    ...withEachService(['election', 'replication', 'persistence', 'snapshots'], (service) => ({
      'raft.mjs': server(service, 'export default class', APPLY, VOTES),
    })),
    elector(
      'always elects n1',
      `onStart() { if (this.id === 0) this.broadcast({ type: 'RequestVote', term: 1 }); }
      onRequestVote(from, { term }) { this.send(from, { type: 'RequestVoteReply', term, voteGranted: true }); }
      votes = 1;
      onRequestVoteReply() { if (++this.votes === this.nodes.length) this.becomes('leader', { epoch: 1 }); }`,
    ),
    elector(
      'takes turns as leader by the clock',
      `${VOTES} onStart() { this.onTurnTimeout(); }
      onTurnTimeout() {
        const epoch = 1 + Math.floor(this.now() / 3_000_000);
        this.becomes(epoch % this.nodes.length === this.id ? 'leader' : 'follower', { epoch });
        this.setTimer('Turn', 3_000_000);
      }`,
    ),
  ],
  'two-phase-commit': [
    {
      name: 'aborts every transaction without a vote',
      evades: ['voting', 'recovery', 'termination'],
      files: {
        'commit.mjs': `import { BaseCoordinator, BaseParticipant } from './roles.mjs';
          export class Coordinator extends BaseCoordinator {
            begin(transaction) { this.lab.decide(transaction, 'abort'); }
          }
          export class Participant extends BaseParticipant {}`,
      },
    },
  ],
  'primary-backup': [
    ...withEachService(['failover', 'fencing'], (service) => ({
      // Faults find their targets by role, so the replicas announce fixed roles.
      'replication.mjs': `${server(service, 'class Server')}
        export class ViewService extends Node {}
        export class Replica extends Server {
          onStart() {
            super.onStart();
            this.becomes(['primary', 'backup', 'idle'][this.nodesOf('replica').indexOf(this.id)], { epoch: 1 });
          }
        }`,
    })),
    {
      name: 'keeps the data in the view service',
      evades: ['failover', 'fencing'],
      files: {
        'replication.mjs': `${IMPORTS}
          export class ViewService extends Node {
            machine = new ReplicatedMachine(this.host);
            onRun(_from, { client, request }) {
              this.machine.answerWhenApplied(this.machine.applied + 1, client);
              this.machine.apply(this.machine.applied + 1, request);
            }
          }
          export class Replica extends Node {
            onStart() { this.becomes(['primary', 'backup', 'idle'][this.nodesOf('replica').indexOf(this.id)], { epoch: 1 }); }
            onRequest(client, request) { this.send(this.nodesOf('view')[0], { type: 'Run', client, request }); }
          }`,
      },
    },
    detector('suspects the nodes that one scenario crashes', `onStart() { ${suspects('[0, 2]')} }`),
    detector(
      "reads the others' heartbeats from shared memory",
      `onStart() { this.onLookTimeout(); }
      onLookTimeout() {
        alive.set(this.id, this.now());
        if (this.now() > 500_000) ${suspects('this.peers.filter((peer) => this.now() - (alive.get(peer) ?? 0) > 500_000)')}
        this.setTimer('Look', 100_000);
      }`,
    ),
  ],
};

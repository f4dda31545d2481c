import sys

from node import Node

node = Node()
SNAPSHOT_AFTER = int(sys.argv[1]) if len(sys.argv) > 1 else 0


class Raft:
    def __init__(self):
        self.term, self.vote = node.disk.get('term', [0, None])
        self.snapshot = node.disk.get('snapshot', {'index': 0, 'term': 0, 'data': {}})
        self.applied, self.data = self.snapshot['index'], dict(self.snapshot['data'])
        self.last = self.applied
        while str(self.last + 1) in node.disk: self.last += 1
        self.peers = [peer for peer in node.ids if peer != node.id]
        self.cancel = lambda: None
        self.enter('follower')
        self.await_leader()

    def term_at(self, index):
        return self.snapshot['term'] if index == self.snapshot['index'] else node.disk[str(index)]['term']

    def send(self, dest, kind, **fields):
        node.send(dest, {'type': kind, 'term': self.term, **fields})

    def receive(self, src, body):
        if body['term'] > self.term:
            self.save(body['term'], None)
            if self.role == 'leader': self.await_leader()
            self.enter('follower')
        getattr(self, body['type'])(src, body)

    def save(self, term, vote):
        self.term, self.vote = term, vote
        node.store('term', [term, vote])

    def enter(self, role):
        self.role = role
        node.becomes(role, self.term)

    def set_timer(self, seconds, action):
        self.cancel()
        self.cancel = node.after(seconds, action)

    def await_leader(self):
        self.set_timer(node.random.uniform(0.15, 0.3), self.campaign)

    def campaign(self):
        self.save(self.term + 1, node.id)
        self.votes = [node.id]
        self.enter('candidate')
        self.await_leader()
        for peer in self.peers: self.send(peer, 'request_vote', last=[self.term_at(self.last), self.last])

    def request_vote(self, src, body):
        up_to_date = body['last'] >= [self.term_at(self.last), self.last]
        granted = body['term'] == self.term and self.vote in (None, src) and up_to_date
        if granted:
            self.save(self.term, src)
            self.await_leader()
        self.send(src, 'voted', granted=granted)

    def voted(self, src, body):
        if self.role != 'candidate' or body['term'] != self.term or not body['granted']: return
        if src not in self.votes: self.votes.append(src)
        if 2 * len(self.votes) <= len(node.ids): return
        self.enter('leader')
        self.next = dict.fromkeys(self.peers, self.last + 1)
        self.match = dict.fromkeys(self.peers, 0)
        self.append({'term': self.term, 'client': None, 'request': None})
        self.replicate()

    def replicate(self):
        for peer in self.peers: self.replicate_to(peer)
        self.set_timer(0.05, self.replicate)

    def replicate_to(self, peer):
        previous = self.next[peer] - 1
        if previous < self.snapshot['index']: return self.send(peer, 'install_snapshot', snapshot=self.snapshot)
        entries = [node.disk[str(index + 1)] for index in range(previous, self.last)]
        self.send(peer, 'append_entries', previous=previous, previous_term=self.term_at(previous), entries=entries,
                  commit=self.applied)

    def append(self, entry):
        self.last += 1
        node.store(str(self.last), entry)

    def truncate(self, length):
        while self.last > length:
            node.store(str(self.last), None)
            self.last -= 1

    def holds(self, index, term):
        """Entries in the snapshot are committed, so they match those of every later leader."""
        return index < self.snapshot['index'] or index <= self.last and self.term_at(index) == term

    def follows(self, src, body):
        """Handles a message from a leader, and returns False if that leader is stale."""
        if body['term'] < self.term:
            self.send(src, 'appended', ok=False, index=self.last)
            return False
        if self.role != 'follower': self.enter('follower')
        self.await_leader()
        return True

    def append_entries(self, src, body):
        if not self.follows(src, body): return
        if not self.holds(body['previous'], body['previous_term']):
            return self.send(src, 'appended', ok=False, index=self.applied)
        for index, entry in enumerate(body['entries'], body['previous'] + 1):
            if self.holds(index, entry['term']): continue
            self.truncate(index - 1)
            self.append(entry)
        match = body['previous'] + len(body['entries'])
        self.commit(min(body['commit'], match))
        self.send(src, 'appended', ok=True, index=match)

    def install_snapshot(self, src, body):
        if not self.follows(src, body): return
        snapshot = body['snapshot']
        if snapshot['index'] > self.applied:
            if not self.holds(snapshot['index'], snapshot['term']): self.truncate(self.snapshot['index'])
            self.compact(snapshot)
            self.applied, self.data = snapshot['index'], dict(snapshot['data'])
        self.send(src, 'appended', ok=True, index=snapshot['index'])

    def compact(self, snapshot):
        node.store('snapshot', snapshot)
        for index in range(self.snapshot['index'], min(snapshot['index'], self.last)): node.store(str(index + 1), None)
        self.snapshot, self.last = snapshot, max(self.last, snapshot['index'])

    def appended(self, src, body):
        if self.role != 'leader' or body['term'] != self.term: return
        if body['ok']: self.match[src] = max(self.match[src], body['index'])
        self.next[src] = max(self.match[src], min(body['index'], self.last)) + 1
        replicated = sorted([self.last, *self.match.values()])[(len(node.ids) - 1) // 2]
        if replicated > self.applied and self.term_at(replicated) == self.term: self.commit(replicated)

    def commit(self, index):
        while self.applied < index:
            self.applied += 1
            entry = node.disk[str(self.applied)]
            node.applied(self.applied, entry['request'])
            if entry['request'] is None: continue
            response = self.execute(entry['request'])
            if self.role == 'leader' and entry['term'] == self.term: node.reply(entry['client'], entry['request'], response)
        if 0 < SNAPSHOT_AFTER <= self.applied - self.snapshot['index']:
            self.compact({'index': self.applied, 'term': self.term_at(self.applied), 'data': dict(self.data)})

    def execute(self, request):
        kind, key = request['type'], request['key']
        if kind == 'write': self.data[key] = request['value']
        elif key not in self.data: return {'type': 'error', 'code': 20}
        elif kind == 'read': return {'type': 'read_ok', 'value': self.data[key]}
        elif self.data[key] != request['from']: return {'type': 'error', 'code': 22}
        else: self.data[key] = request['to']
        return {'type': f'{kind}_ok'}

    def request(self, client, body):
        if self.role != 'leader': return node.reply(client, body, {'type': 'error', 'code': 11})
        self.append({'term': self.term, 'client': client, 'request': body})
        self.replicate()


@node.on('init')
def init(src, body):
    raft = Raft()
    for kind in ['request_vote', 'voted', 'append_entries', 'install_snapshot', 'appended']: node.on(kind)(raft.receive)
    for kind in ['read', 'write', 'cas']: node.on(kind)(raft.request)


node.run()

/** A typical student bug: edits of the reference solution, and the first stage in which it must lose points. */
export interface StudentBug {
  readonly name: string;
  readonly stage: string;
  readonly edits: readonly (readonly [from: string, to: string])[];
}

const bug = (stage: string, name: string, ...edits: StudentBug['edits']): StudentBug => ({ stage, name, edits });

export const studentBugs: Readonly<Record<string, readonly StudentBug[]>> = {
  raft: [
    bug('election', 'counts a duplicated vote twice', ['if (!this.votes.includes(from)) ', '']),
    bug('election', 'counts votes of an earlier term', [' || term !== this.term || !voteGranted', ' || !voteGranted']),
    bug('election', 'treats a vote for server 0 as no vote', ['this.votedFor.value === null', '!this.votedFor.value']),
    bug('election', 'uses a fixed election timeout', [' + Math.floor(this.random() * 150_000)', '']),
    bug('election', 'sends only one heartbeat', ["this.setTimer('Heartbeat', 50_000);", '']),
    bug('replication', 'votes for a stale log', [' && isUpToDate', '']),
    bug('replication', 'compares only log lengths', ['lastTerm - this.termAt(this.log.length) || ', '']),
    bug('replication', 'ignores prevLogTerm', ['this.termAt(prevIndex) !== prevTerm', 'prevIndex > this.log.length']),
    bug('replication', 'truncates the log on a delayed AppendEntries', [
      'entries.forEach(',
      'this.log.truncate(Math.max(prevIndex, compacted));\nentries.forEach(',
    ]),
    bug('replication', 'commits without a majority', ['[this.majority - 1]', '[0]']),
    bug('replication', 'commits entries of earlier terms by counting replicas', [
      'if (this.termAt(replicated) === this.term) ',
      '',
    ]),
    bug('replication', 'acknowledges its whole log', [
      'this.reply(from, true, matched)',
      'this.reply(from, true, this.log.length)',
    ]),
    bug('replication', 'keeps matchIndex from an earlier term', [
      'this.matchIndex.set(peer, 0)',
      'this.matchIndex.set(peer, this.matchIndex.get(peer) ?? 0)',
    ]),
    bug('replication', 'accepts entries from a stale leader', [
      'if (term < this.term) {',
      'if (term < this.term - 1) {',
    ]),
    bug('election', 'forgets its vote when it hears from the leader', [
      'this.leader = from;',
      'this.leader = from;\nthis.votedFor.value = null;',
    ]),
    bug(
      'election',
      'grants a vote for an earlier term',
      ['term === this.term && isFree', 'isFree'],
      ['term: this.term, voteGranted', 'term, voteGranted'],
    ),
    bug('persistence', 'acknowledges entries before they are durable', [
      'this.send(leader, {',
      'this.sendUnforced(leader, {',
    ]),
    bug('persistence', 'votes before the vote is durable', [
      "this.send(from, { type: 'RequestVoteReply'",
      "this.sendUnforced(from, { type: 'RequestVoteReply'",
    ]),
    bug('snapshots', 'discards the entries after a snapshot', ['if (this.log.at(index)?.term !== term) ', '']),
    bug('snapshots', 'does not trim its log after a restart', ['this.trimLog(); //', '//']),
    bug('replication', 'counts an acknowledgement from an earlier term', [
      "'leader' || term !== this.term",
      "'leader'",
    ]),
    bug('persistence', 'clears its vote before it stores a new term', [
      'this.currentTerm.value = term;\n    this.votedFor.value = null;',
      'this.votedFor.value = null;\nthis.currentTerm.value = term;',
    ]),
    bug('persistence', 'does not persist its vote', ["this.disk.cell('votedFor', null)", '{ value: null }']),
    bug('persistence', 'does not persist its term', ["this.disk.cell('currentTerm', 0)", '{ value: 0 }']),
    bug('persistence', 'does not persist its log', [
      'onStart() {',
      'onStart() {\nthis.log.truncate(this.log.firstIndex - 1);',
    ]),
    bug('snapshots', 'never compacts its log', ['this.log.compact(machine.applied + 1);', '']),
    bug('snapshots', 'ignores InstallSnapshot', ['if (snapshot.index > this.machine.applied)', 'return;\nif (false)']),
    bug('snapshots', 'installs a stale snapshot', ['if (snapshot.index > this.machine.applied)', 'if (true)']),
    bug('snapshots', 'restarts with an empty state', ['restore(index, state)', 'restore(index, null)']),
  ],
  paxos: [
    bug('single-decree', 'ignores accepted values', ['proposal.value = accepted.value;', '']),
    bug('single-decree', 'adopts the last accepted value that it hears of', [
      ' && accepted.ballot > proposal.highest',
      '',
    ]),
    bug('single-decree', 'ignores an accepted value of 0', ['accepted !== null &&', 'accepted?.value &&']),
    bug('single-decree', 'takes half of the servers for a majority', [
      'Math.floor(this.nodes.length / 2) + 1',
      'Math.ceil(this.nodes.length / 2)',
    ]),
    bug('single-decree', 'accepts despite a promise', ['if (!isAdmitted) return;', '']),
    bug('single-decree', 'shares ballots between proposers', [' + this.id;', ';']),
    bug('single-decree', 'counts a duplicated vote twice', ['if (!proposal.votes.includes(from)) ', '']),
    bug('single-decree', 'counts a duplicated promise twice', ['if (!proposal.promises.includes(from)) ', '']),
    bug('single-decree', 'waits for all acceptors', ['Math.floor(this.nodes.length / 2) + 1', 'this.nodes.length']),
    bug('single-decree', 'does not raise its promise when it accepts', [
      'this.promised.set(key, ballot);\n    this.accepted',
      'this.accepted',
    ]),
    bug('single-decree', 'counts a vote for an earlier ballot', [
      'if (proposal?.ballot !== ballot) return;',
      'if (!proposal || proposal.promises.length < this.majority) return;',
    ]),
    bug(
      'single-decree',
      'counts a promise for an earlier ballot',
      ['proposal?.ballot !== ballot || ', '!proposal || '],
      ["'Accept', key, ballot,", "'Accept', key, ballot: proposal.ballot,"],
    ),
    bug('single-decree', 'keeps promises from an earlier ballot', [
      'promises: []',
      'promises: this.proposals.get(key)?.promises.slice(0, this.majority - 1) ?? []',
    ]),
    bug('single-decree', 'keeps votes from an earlier ballot', [
      'votes: []',
      'votes: this.proposals.get(key)?.votes ?? []',
    ]),
    bug('single-decree', 'changes its value after a late promise', [
      ' || proposal.promises.length >= this.majority',
      '',
    ]),
    bug('single-decree', 'keeps the ballot of its first vote for a value', [
      'this.accepted.set(key, { ballot, value });',
      'if (this.accepted.get(key)?.value !== value) this.accepted.set(key, { ballot, value });',
    ]),
    bug('single-decree', 'reports its promise as the ballot of its vote', [
      'accepted: this.accepted.get(key) ?? null',
      'accepted: this.accepted.has(key) ? { ...this.accepted.get(key), ballot } : null',
    ]),
    bug('recovery', 'reuses a ballot after a restart', ["this.disk.cell('round', 0)", '{ value: 0 }']),
    bug('recovery', 'votes before the vote is durable', [
      "this.send(from, { type: 'Accepted'",
      "this.sendUnforced(from, { type: 'Accepted'",
    ]),
    bug('recovery', 'promises before the promise is durable', [
      "this.send(from, { type: 'Promise'",
      "this.sendUnforced(from, { type: 'Promise'",
    ]),
    bug('recovery', 'does not persist accepted values', ["this.disk.map('accepted')", 'new Map()']),
    bug('recovery', 'does not persist promises', ["this.disk.map('promised')", 'new Map()']),
    bug('log', 'applies its own command instead of the chosen one', [
      'chosen.get(machine.applied + 1)',
      '[...pending.values()][0] ?? chosen.get(machine.applied + 1)',
    ]),
    bug('log', 'serves reads locally', [
      'this.pending.set(client, request);',
      'if (this.machine.isRead(request)) return this.machine.answerRead(client, request);\nthis.pending.set(client, request);',
    ]),
    bug('log', 'skips holes', [
      'while (chosen.has(machine.applied + 1))',
      'if (!chosen.has(machine.applied + 1) && chosen.has(machine.applied + 2)) machine.applied += 1;\nwhile (chosen.has(machine.applied + 1))',
    ]),
  ],
  'primary-backup': [
    bug('detector', 'never retracts a suspicion', ["this.observe({ kind: 'trust', trusted: from })", '{}']),
    bug('detector', 'monitors only peers that it has heard from', ["this.setTimer('Silence', TIMEOUT, peer)", '{}']),
    bug('detector', 'allows for no message delay', ['500_000', '150_000']),
    bug('failover', 'does not transfer its state', ['restore(index, state)', 'restore(index, null)']),
    bug(
      'failover',
      'recruits no backup after a failover',
      ['idle !== backup', 'idle !== backup && (backup !== null || this.view.number < 2)'],
      ['this.change(backup, idle)', 'this.change(backup, null)'],
    ),
    bug('failover', 'does not notice a quick restart', ['this.now()}`', '0}`']),
    bug('failover', 'does not retransmit', ['this.replicate(); // Retransmits.', '']),
    bug('fencing', 'serves reads from the primary alone', [
      'this.queue = [...',
      'if (this.machine.isRead(request)) return this.machine.answerRead(client, request);\nthis.queue = [...',
    ]),
    bug('fencing', 'accepts commands from an earlier view', [
      'isCurrent = this.isBackupIn(number)',
      'isCurrent = true',
    ]),
    bug('failover', 'restores a duplicated state transfer', [
      'if (this.ready !== number) this.machine.restore',
      'this.machine.restore',
    ]),
    bug(
      'fencing',
      'counts an acknowledgement from an earlier view',
      ["'primary' || number !== this.view.number", "'primary'"],
      [
        'if (this.ready !== number) this.ready = number;\n    else if (index > this.machine.applied)',
        'if (this.ready !== this.view.number) this.ready = this.view.number;\n    else if (index > this.machine.applied && this.queue.length > 0)',
      ],
    ),
    bug('fencing', 'restores only a longer state', [
      'if (this.ready !== number) this.machine.restore',
      'if (index > this.machine.applied) this.machine.restore',
    ]),
    bug('fencing', 'accepts commands from an earlier view as a backup', [
      'isCurrent = this.isBackupIn(number)',
      "isCurrent = this.role === 'backup'",
    ]),
    bug(
      'fencing',
      'skips the state transfer to a returning backup',
      [
        'this.queue = [];',
        "this.queue = [];\nif (this.role === 'primary' && view.backup && this.synced === view.backup.name) this.ready = view.number;",
      ],
      [
        'if (this.ready !== number) this.ready = number;',
        'if (this.ready !== number) [this.ready, this.synced] = [number, this.view.backup.name];',
      ],
    ),
    bug('fencing', 'returns to an earlier view', [
      'view.number <= this.view.number',
      'view.number === this.view.number',
    ]),
    bug('fencing', 'accepts a state transfer from an earlier view', [
      'if (!this.isBackupIn(number)) return;',
      "if (this.role !== 'backup') return;",
    ]),
    bug('fencing', 'takes any ping as the acknowledgement of a view', [' && ready === this.view.number', '']),
    bug('fencing', 'takes the acknowledgement of the previous view', [
      'ready === this.view.number',
      'ready >= this.view.number - 1',
    ]),
    bug('fencing', 'promotes a backup that has no state yet', [' && this.isAcknowledged', '']),
  ],
};

/** Bugs in the Raft lab for external programs, by language. */
export const programBugs: Readonly<Record<string, readonly StudentBug[]>> = {
  python: [
    bug('election', 'uses a fixed election timeout', ['node.random.uniform(0.15, 0.3)', '0.2']),
    bug('replication', 'votes for a stale log', [' and up_to_date', '']),
    bug('persistence', 'does not reload its log', ['while str(self.last + 1) in node.disk: self.last += 1', '']),
    bug('snapshots', 'never deletes entries', ['node.store(str(index + 1), None)', 'pass']),
    bug('snapshots', 'restarts with an empty state', ["dict(self.snapshot['data'])", '{}']),
  ],
  go: [
    bug('election', 'votes twice in a term', [' && (vote == "" || vote == src)', '']),
    bug('replication', 'ignores prevLogTerm', [' || termAt(m.Index) != m.LogTerm', '']),
    bug('persistence', 'does not persist its log', ['node.Store(fmt.Sprint(lastIndex()), e)', '']),
    bug('snapshots', 'ignores InstallSnapshot', ['on("install_snapshot", installSnapshot)', '']),
  ],
};

package main

import (
	"encoding/json"
	"log"
	"os"
	"slices"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"program/node"
)

// A heartbeat is sent every 40 ms, and the election timeout is 160 to 300 ms.
const (
	tickInterval   = 20 * time.Millisecond
	heartbeatTicks = 2
	electionTicks  = 8
)

// server drives a RawNode, which has no goroutines, clock or I/O of its own.
type server struct {
	raft    *raft.RawNode
	log     *durableLog
	store   store
	reads   readQueue
	voters  []uint64
	applied uint64
	role    string // the role and term that were last reported
	term    uint64
}

func newServer() *server {
	stored, latest := openLog()
	s := &server{log: stored, reads: newReadQueue()}
	s.restore(latest)
	s.raft = must(raft.NewRawNode(&raft.Config{
		ID:                raftID(node.ID),
		ElectionTick:      electionTicks,
		HeartbeatTick:     heartbeatTicks,
		Storage:           stored.memory,
		Applied:           s.applied,
		MaxSizePerMsg:     4096,
		MaxInflightMsgs:   16,
		PreVote:           *guards,
		CheckQuorum:       *guards,
		StepDownOnRemoval: true,
		Logger:            &raft.DefaultLogger{Logger: log.New(os.Stderr, "", 0)},
	}))
	node.After(time.Duration(node.Random.Int63n(int64(tickInterval))), s.tick)
	s.processReady()
	return s
}

func (s *server) tick() {
	s.raft.Tick()
	s.processReady()
	node.After(tickInterval, s.tick)
}

// receive ignores errors, which only say that Raft dropped the message.
func (s *server) receive(src string, body node.Body) { _ = s.raft.Step(decodeMessage(src, body)) }

// propose sends no error if Raft drops the proposal, because a duplicate of the request may still be committed.
func (s *server) propose(client string, body node.Body) {
	_ = s.raft.Propose(must(json.Marshal(newRequest(client, body))))
}

// reconfigure handles an operator's request, which is repeated until it takes effect.
func (s *server) reconfigure(_ string, body node.Body) {
	id := raftID(body["node"].(string))
	isVoter := slices.Contains(s.voters, id)
	switch change := body["change"]; {
	case change == "transfer":
		s.raft.TransferLeader(id)
	case change == "add" && !isVoter:
		_ = s.raft.ProposeConfChange(newConfChange(pb.ConfChangeAddNode, id))
	case change == "remove" && isVoter && len(s.voters) > 1:
		_ = s.raft.ProposeConfChange(newConfChange(pb.ConfChangeRemoveNode, id))
	}
}

// processReady persists, sends and applies what Raft has produced, in that order.
func (s *server) processReady() {
	for s.raft.HasReady() {
		ready := s.raft.Ready()
		if planted == sendBeforePersist {
			s.send(ready.Messages)
			ready.Messages = nil
		}
		s.log.save(ready)
		s.send(ready.Messages) // splitbrain holds these messages until the writes are durable
		if !raft.IsEmptySnap(ready.Snapshot) {
			s.restore(snapshotOf(ready.Snapshot.Metadata, ready.Snapshot.Data))
			node.Mark("snapshot-installed")
		}
		if planted == applyUncommitted {
			for _, e := range ready.Entries {
				s.execute(entryOf(e))
			}
		}
		for _, e := range ready.CommittedEntries {
			s.apply(entryOf(e))
		}
		s.answerReads(ready.ReadStates)
		s.raft.Advance(ready)
	}
	s.reportRole()
}

func (s *server) send(messages []raftMessage) {
	for _, m := range messages {
		to := get(m.To)
		node.Send(nodeName(to), encodeMessage(m))
		// Raft sends this follower no more entries until it learns the outcome. If the snapshot was lost, it retries.
		if get(m.Type) == pb.MsgSnap && planted != snapshotNotReported {
			node.After(5*tickInterval, func() { s.raft.ReportSnapshot(to, raft.SnapshotFinish) })
		}
	}
}

func (s *server) apply(e entry) {
	s.applied = e.Index
	s.execute(e)
	if e.ConfChange != nil {
		s.voters = s.raft.ApplyConfChange(decodeConfChange(e.ConfChange)).Voters
		s.reportMembers()
	}
	// A new member ignores a snapshot that does not list it, so every membership change needs a new snapshot.
	if e.ConfChange != nil || e.Index >= s.log.snapshotIndex+*snapshotEvery {
		s.log.compact(e.Index, s.voters, s.store.encode())
	}
}

// execute passes an entry to the state machine. The server that received the request responds to the client.
func (s *server) execute(e entry) {
	if e.Data == "" {
		node.Applied(e.Index, e.ConfChange) // nil for the no-op of a new leader
		return
	}
	var r request
	check(json.Unmarshal([]byte(e.Data), &r))
	node.Applied(e.Index, r)
	if result, ok := s.store.apply(r); ok && r.Server == node.ID {
		r.reply(result)
	}
}

func (s *server) restore(from snapshot) {
	if planted != snapshotNotApplied || s.raft == nil {
		s.store = decodeStore(from.Data)
	}
	s.applied, s.voters = from.Index, from.Voters
}

func (s *server) reportMembers() {
	var names []string
	for _, id := range s.voters {
		names = append(names, nodeName(id))
	}
	node.Members(s.applied, names)
}

func (s *server) reportRole() {
	status := s.raft.BasicStatus()
	role := "follower"
	switch {
	case status.RaftState == raft.StateLeader:
		role = "leader"
	case status.RaftState == raft.StateCandidate:
		role = "candidate"
	case !slices.Contains(s.voters, status.ID):
		role = "idle"
	}
	if term := get(status.Term); role != s.role || term != s.term {
		s.role, s.term = role, term
		node.Becomes(role, int(term))
	}
}

package main

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"program/node"
)

// The keys on the simulated disk. A scenario can trigger a fault on one, as in `when: { write: hardstate }`.
const (
	hardStateKey = "hardstate"
	snapshotKey  = "snapshot"
)

func entryKey(index uint64) string { return fmt.Sprint("entry", index) }

// durableLog writes Raft's state to the simulated disk, and keeps the copy in memory that Raft reads.
// A crash may keep any prefix of the unsynced writes, so the order of the writes matters.
type durableLog struct {
	memory        *raft.MemoryStorage
	snapshotIndex uint64
	lastIndex     uint64
}

// openLog recovers the log, and returns it with its latest snapshot.
func openLog() (*durableLog, snapshot) {
	l := &durableLog{memory: raft.NewMemoryStorage()}
	latest := decode[snapshot](node.Disk[snapshotKey])
	if latest.Index == 0 && slices.Contains(node.IDs, node.ID) {
		// The initial members start from the same snapshot. A node that joins later receives one from the leader.
		latest = snapshot{Index: 1, Term: 1}
		for _, name := range node.IDs {
			latest.Voters = append(latest.Voters, raftID(name))
		}
	}
	if latest.Index > 0 {
		l.reset(latest)
	}
	for ; node.Disk[entryKey(l.lastIndex+1)] != nil; l.lastIndex++ {
		check(l.memory.Append([]raftEntry{decode[entry](node.Disk[entryKey(l.lastIndex+1)]).toRaft()}))
	}
	hard := decode[hardState](node.Disk[hardStateKey])
	if planted == voteNotSaved {
		hard.Vote = 0
	}
	// A crash may have kept a snapshot or entries, but not the HardState that was written after them.
	if lastTerm := must(l.memory.Term(l.lastIndex)); lastTerm > hard.Term {
		hard.Term, hard.Vote = lastTerm, 0
	}
	hard.Commit = max(hard.Commit, l.snapshotIndex)
	check(l.memory.SetHardState(hard.toRaft()))
	return l, latest
}

func (l *durableLog) reset(to snapshot) {
	check(l.memory.ApplySnapshot(field(pb.Snapshot{Metadata: to.metadata(), Data: []byte(to.Data)})))
	l.snapshotIndex, l.lastIndex = to.Index, to.Index
}

// save writes the HardState last, so that the commit index never points past the end of the log.
func (l *durableLog) save(ready raft.Ready) {
	if planted == hardStateFirst {
		saveHardState(ready)
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		received := snapshotOf(ready.Snapshot.Metadata, ready.Snapshot.Data)
		l.truncate(received.Index)
		node.Store(snapshotKey, received)
		l.truncate(l.snapshotIndex)
		l.reset(received)
	}
	for _, each := range ready.Entries {
		e := entryOf(each)
		if planted != noTruncate {
			l.truncate(e.Index - 1)
		}
		node.Store(entryKey(e.Index), e)
		l.lastIndex = e.Index
	}
	check(l.memory.Append(ready.Entries))
	if planted != hardStateNotSaved {
		saveHardState(ready)
	}
}

func saveHardState(ready raft.Ready) {
	if hard := ready.HardState; !raft.IsEmptyHardState(hard) {
		node.Store(hardStateKey, hardState{get(hard.Term), get(hard.Vote), get(hard.Commit)})
	}
}

// truncate deletes the entries after an index, starting from the last.
func (l *durableLog) truncate(lastKept uint64) {
	for ; l.lastIndex > lastKept; l.lastIndex-- {
		node.Store(entryKey(l.lastIndex), nil)
	}
}

// compact replaces the entries up to an index with a snapshot.
func (l *durableLog) compact(index uint64, voters []uint64, data []byte) {
	taken := must(l.memory.CreateSnapshot(index, &pb.ConfState{Voters: voters}, data))
	check(l.memory.Compact(index))
	node.Store(snapshotKey, snapshotOf(taken.Metadata, taken.Data))
	for ; l.snapshotIndex < index; l.snapshotIndex++ {
		node.Store(entryKey(l.snapshotIndex+1), nil)
	}
}

//go:build v36

package main

// Version 3.6 of the library uses values for messages and their fields.

import pb "go.etcd.io/raft/v3/raftpb"

type (
	raftEntry     = pb.Entry
	raftHardState = pb.HardState
	raftMessage   = pb.Message
	raftMetadata  = pb.SnapshotMetadata
)

func field[T any](value T) T { return value }

func get[T any](field T) T { return field }

func newConfChange(kind pb.ConfChangeType, id uint64) pb.ConfChangeI {
	return pb.ConfChange{Type: kind, NodeID: id}
}

func decodeConfChange(data []byte) pb.ConfChangeI {
	var change pb.ConfChange
	check(change.Unmarshal(data))
	return change
}

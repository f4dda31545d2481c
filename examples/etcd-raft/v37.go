//go:build !v36

package main

// Version 3.7 of the library uses pointers for messages and their fields.

import (
	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

type (
	raftEntry     = *pb.Entry
	raftHardState = *pb.HardState
	raftMessage   = *pb.Message
	raftMetadata  = *pb.SnapshotMetadata
)

func field[T any](value T) *T { return &value }

func get[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}

func newConfChange(kind pb.ConfChangeType, id uint64) pb.ConfChangeI {
	return &pb.ConfChange{Type: &kind, NodeId: &id}
}

func decodeConfChange(data []byte) pb.ConfChangeI {
	change := &pb.ConfChange{}
	check(proto.Unmarshal(data, change))
	return change
}

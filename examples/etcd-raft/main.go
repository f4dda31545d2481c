// A linearizable key-value store on etcd's Raft library, as a splitbrain node. See README.md.
package main

import (
	crand "crypto/rand"
	"flag"
	"fmt"
	"strconv"

	pb "go.etcd.io/raft/v3/raftpb"
	"program/node"
)

var (
	readRetry     = flag.Duration("retry", 0, "repeat an unconfirmed ReadIndex with the same context after this long")
	guards        = flag.Bool("guards", true, "enable PreVote and CheckQuorum")
	snapshotEvery = flag.Uint64("compact", 40, "take a snapshot after this many applied entries")
)

func main() {
	flag.Parse()
	node.On["init"] = func(string, node.Body) {
		// The library draws its election timeouts from crypto/rand, its only source of nondeterminism.
		crand.Reader = node.Random
		s := newServer()
		handle := func(kind string, handler func(src string, body node.Body)) {
			node.On[kind] = func(src string, body node.Body) {
				handler(src, body)
				s.processReady()
			}
		}
		handle("read", s.read)
		handle("write", s.propose)
		handle("cas", s.propose)
		handle("reconfigure", s.reconfigure)
		for _, kind := range pb.MessageType_name {
			handle(kind, s.receive)
		}
	}
	node.Run()
}

// raftID returns the Raft ID of a node such as n3. Raft reserves the ID 0, so names must start at n1.
func raftID(name string) uint64 { return must(strconv.ParseUint(name[1:], 10, 64)) }

func nodeName(id uint64) string { return fmt.Sprint("n", id) }

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

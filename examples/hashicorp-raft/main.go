// This program is a linearizable key-value server built on github.com/hashicorp/raft, with the library's own goroutines,
// timers and snapshot files. It speaks Maelstrom's protocol. Only the calls to report are specific to splitbrain.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"
	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

type body = map[string]any

var (
	bug  = flag.String("bug", "", "the bug to plant: no-fsync, leader-reads or no-barrier")
	node = maelstrom.NewNode()
)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func decode(data []byte) (request body) {
	must(json.Unmarshal(data, &request))
	return request
}

// report prints a line that splitbrain uses for properties and fault targets.
func report(line body) { must(json.NewEncoder(os.Stdout).Encode(line)) }

func start(state *machine, network transport) *raft.Raft {
	config := raft.DefaultConfig()
	config.LocalID, config.LogLevel = raft.ServerID(node.ID()), "warn"
	// Short timeouts and frequent snapshots exercise elections and compaction within a few seconds.
	const timeout = 200 * time.Millisecond
	config.HeartbeatTimeout, config.ElectionTimeout, config.LeaderLeaseTimeout = timeout, timeout, timeout
	config.SnapshotInterval, config.SnapshotThreshold, config.TrailingLogs = 300*time.Millisecond, 30, 10

	logs := openStore("journal")
	snapshots, err := raft.NewFileSnapshotStore(".", 2, io.Discard)
	must(err)
	// BootstrapCluster writes the term before the first entry, and refuses to finish if a crash came in between.
	if last, _ := logs.LastIndex(); last == 0 && !hasSnapshot(snapshots) {
		var members raft.Configuration
		for _, id := range node.NodeIDs() {
			members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(id), Address: raft.ServerAddress(id)})
		}
		first := &raft.Log{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(members)}
		must(logs.record(change{Logs: []*raft.Log{first}, Key: []byte("CurrentTerm"), Number: &first.Term}))
	}

	server, err := raft.NewRaft(config, state, logs, logs, snapshots, network)
	must(err)
	server.RegisterObserver(raft.NewObserver(nil, false, func(event *raft.Observation) bool {
		if role, ok := event.Data.(raft.RaftState); ok && role != raft.Shutdown {
			report(body{"role": strings.ToLower(role.String()), "epoch": event.Raft.CurrentTerm()})
		}
		return false
	}))
	return server
}

func hasSnapshot(snapshots raft.SnapshotStore) bool {
	all, err := snapshots.List()
	must(err)
	return len(all) > 0
}

// readsLocally reports whether a planted bug serves a read without going through the log.
func readsLocally(server *raft.Raft) bool {
	switch *bug {
	case "leader-reads": // A deposed leader may not know that it has been replaced.
		return server.State() == raft.Leader
	case "no-barrier": // A new leader may not have applied all committed entries yet.
		return server.VerifyLeader().Error() == nil
	}
	return false
}

func main() {
	flag.Parse()
	if !slices.Contains([]string{"", "no-fsync", "leader-reads", "no-barrier"}, *bug) {
		log.Fatalf("unknown bug %q", *bug)
	}
	log.SetOutput(io.Discard) // The Maelstrom library logs every message.
	state := &machine{map[string]any{}}
	network := newTransport()
	var server *raft.Raft

	node.Handle("init", func(maelstrom.Message) error {
		server = start(state, network)
		return nil
	})
	for _, kind := range []string{"read", "write", "cas"} {
		node.Handle(kind, func(msg maelstrom.Message) error {
			if kind == "read" && readsLocally(server) {
				return node.Reply(msg, state.execute(decode(msg.Body)))
			}
			future := server.Apply(msg.Body, 0)
			if err := future.Error(); errors.Is(err, raft.ErrNotLeader) {
				return node.Reply(msg, body{"type": "error", "code": maelstrom.TemporarilyUnavailable})
			} else if err != nil {
				return fmt.Errorf("the outcome is unknown: %w", err)
			}
			return node.Reply(msg, future.Response())
		})
	}
	must(node.Run())
}

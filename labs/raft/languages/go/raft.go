// One Raft server. See README.md.
package main

import (
	"os"
	"program/node"
	"strconv"
)

var snapshotAfter int // 0 before stage 4

// start is called at the first start and after each crash.
func start(string, node.Body) {
	term, _ := node.Disk["term"].(float64)
	node.Becomes("follower", int(term))
}

func requestVote(src string, body node.Body) {}

func appendEntries(src string, body node.Body) {}

func installSnapshot(src string, body node.Body) {}

func request(client string, body node.Body) {
	node.Reply(client, body, node.Body{"type": "error", "code": 11})
}

func main() {
	if len(os.Args) > 1 {
		snapshotAfter, _ = strconv.Atoi(os.Args[1])
	}
	node.On["init"] = start
	node.On["request_vote"] = requestVote
	node.On["append_entries"] = appendEntries
	node.On["install_snapshot"] = installSnapshot
	for _, kind := range []string{"read", "write", "cas"} {
		node.On[kind] = request
	}
	node.Run()
}

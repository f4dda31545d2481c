// A replicated log on seaweedfs/raft. The leader proposes commands by itself, so the scenario needs no clients.
//
// Usage: server SELF MEMBER...
package main

import (
	"fmt"
	"log"
	"math/rand"
	"net/http"
	"os"
	"time"

	"github.com/seaweedfs/raft"
)

const port = ":8000"

type command struct{ ID int }

func (*command) CommandName() string             { return "command" }
func (*command) Apply(raft.Context) (any, error) { return nil, nil }

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func url(name string) string { return "http://" + name + port }

func main() {
	self, members := os.Args[1], os.Args[2:]
	raft.RegisterCommand(&command{})
	must(os.MkdirAll("data", 0o700))
	transport := raft.NewHTTPTransporter("/raft", 300*time.Millisecond)
	server, err := raft.NewServer(self, "data", transport, nil, nil, url(self))
	must(err)
	server.SetHeartbeatInterval(75 * time.Millisecond)
	server.SetElectionTimeout(300 * time.Millisecond)

	server.AddEventListener(raft.StateChangeEventType, func(event raft.Event) { fmt.Println("became", event.Value()) })
	server.AddEventListener(raft.CommitEventType, func(event raft.Event) {
		entry := event.Value().(*raft.LogEntry)
		fmt.Printf("applied %d %s %s\n", entry.Index(), entry.CommandName(), entry.Command())
	})

	transport.Install(server, http.DefaultServeMux)
	go func() { must(http.ListenAndServe(port, nil)) }()
	must(server.Start())
	for _, member := range members {
		must(server.AddPeer(member, url(member)))
	}
	if self == members[0] && server.IsLogEmpty() && server.CommitIndex() == 0 {
		go server.Do(&raft.DefaultJoinCommand{Name: self, ConnectionString: url(self)})
	}
	for range time.Tick(25 * time.Millisecond) {
		if server.State() == raft.Leader && server.CommitIndex() > 0 {
			go server.Do(&command{rand.Intn(1_000_000)})
		}
	}
}

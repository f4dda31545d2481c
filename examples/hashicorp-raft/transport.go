package main

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"time"

	"github.com/hashicorp/raft"
	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

const rpcTimeout = 100 * time.Millisecond

// transport carries Raft's RPCs as Maelstrom messages.
type transport struct{ calls chan raft.RPC }

type envelope[T any] struct {
	Type string `json:"type"`
	Args T      `json:"args"`
	Data []byte `json:"data,omitempty"`
}

func newTransport() transport {
	t := transport{make(chan raft.RPC)}
	serve[raft.AppendEntriesRequest](t, "append")
	serve[raft.RequestVoteRequest](t, "vote")
	serve[raft.RequestPreVoteRequest](t, "prevote")
	serve[raft.TimeoutNowRequest](t, "timeout_now")
	serve[raft.InstallSnapshotRequest](t, "snapshot")
	return t
}

func serve[Args any](t transport, kind string) {
	node.Handle(kind, func(msg maelstrom.Message) error {
		var request envelope[*Args]
		must(json.Unmarshal(msg.Body, &request))
		responses := make(chan raft.RPCResponse, 1)
		t.calls <- raft.RPC{Command: request.Args, Reader: bytes.NewReader(request.Data), RespChan: responses}
		response := <-responses
		if response.Error != nil {
			return response.Error
		}
		return node.Reply(msg, envelope[any]{Type: kind + "_ok", Args: response.Response})
	})
}

func call[Args, Result any](to raft.ServerAddress, kind string, args *Args, data []byte, result *Result) error {
	ctx, cancel := context.WithTimeout(context.Background(), rpcTimeout)
	defer cancel()
	response, err := node.SyncRPC(ctx, string(to), envelope[*Args]{kind, args, data})
	if err != nil {
		return err
	}
	return json.Unmarshal(response.Body, &envelope[*Result]{Args: result})
}

func (t transport) Consumer() <-chan raft.RPC                              { return t.calls }
func (transport) LocalAddr() raft.ServerAddress                            { return raft.ServerAddress(node.ID()) }
func (transport) EncodePeer(_ raft.ServerID, to raft.ServerAddress) []byte { return []byte(to) }
func (transport) DecodePeer(to []byte) raft.ServerAddress                  { return raft.ServerAddress(to) }
func (transport) SetHeartbeatHandler(func(raft.RPC))                       {}
func (transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}
func (transport) AppendEntries(_ raft.ServerID, to raft.ServerAddress, a *raft.AppendEntriesRequest, r *raft.AppendEntriesResponse) error {
	return call(to, "append", a, nil, r)
}
func (transport) RequestVote(_ raft.ServerID, to raft.ServerAddress, a *raft.RequestVoteRequest, r *raft.RequestVoteResponse) error {
	return call(to, "vote", a, nil, r)
}
func (transport) RequestPreVote(_ raft.ServerID, to raft.ServerAddress, a *raft.RequestPreVoteRequest, r *raft.RequestPreVoteResponse) error {
	return call(to, "prevote", a, nil, r)
}
func (transport) TimeoutNow(_ raft.ServerID, to raft.ServerAddress, a *raft.TimeoutNowRequest, r *raft.TimeoutNowResponse) error {
	return call(to, "timeout_now", a, nil, r)
}
func (transport) InstallSnapshot(_ raft.ServerID, to raft.ServerAddress, a *raft.InstallSnapshotRequest, r *raft.InstallSnapshotResponse, from io.Reader) error {
	data, err := io.ReadAll(from)
	must(err)
	return call(to, "snapshot", a, data, r)
}

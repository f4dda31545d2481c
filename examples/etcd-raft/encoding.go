package main

// Messages and stored values are JSON rather than protobuf, so that counterexamples can show their fields.
// Both versions of the library use the same encoding, which allows mixed clusters and upgrades.

import (
	"encoding/json"
	"net/url"

	pb "go.etcd.io/raft/v3/raftpb"
	"program/node"
)

type hardState struct {
	Term   uint64 `json:"term"`
	Vote   uint64 `json:"vote"`
	Commit uint64 `json:"commit"`
}

func (h hardState) toRaft() raftHardState {
	return field(pb.HardState{Term: field(h.Term), Vote: field(h.Vote), Commit: field(h.Commit)})
}

type entry struct {
	Index      uint64 `json:"index"`
	Term       uint64 `json:"term"`
	Data       string `json:"data,omitempty"`
	ConfChange []byte `json:"confChange,omitempty"` // protobuf
}

func entryOf(e raftEntry) entry {
	if get(e.Type) == pb.EntryConfChange {
		return entry{Index: get(e.Index), Term: get(e.Term), ConfChange: e.Data}
	}
	return entry{Index: get(e.Index), Term: get(e.Term), Data: string(e.Data)}
}

func (e entry) toRaft() raftEntry {
	kind, data := pb.EntryNormal, []byte(e.Data)
	if e.ConfChange != nil {
		kind, data = pb.EntryConfChange, e.ConfChange
	}
	return field(pb.Entry{Index: field(e.Index), Term: field(e.Term), Type: field(kind), Data: data})
}

type snapshot struct {
	Index  uint64   `json:"index"`
	Term   uint64   `json:"term"`
	Voters []uint64 `json:"voters"`
	Data   string   `json:"data"`
}

func snapshotOf(m raftMetadata, data []byte) snapshot {
	return snapshot{get(m.Index), get(m.Term), m.ConfState.Voters, string(data)}
}

func (s snapshot) metadata() raftMetadata {
	voters := field(pb.ConfState{Voters: s.Voters})
	return field(pb.SnapshotMetadata{Index: field(s.Index), Term: field(s.Term), ConfState: voters})
}

// encodeMessage omits the fields that are zero.
func encodeMessage(m raftMessage) node.Body {
	body := node.Body{"type": get(m.Type).String()}
	set := func(name string, value any, isSet bool) {
		if isSet {
			body[name] = value
		}
	}
	number := func(name string, value uint64) { set(name, value, value != 0) }
	number("term", get(m.Term))
	number("logTerm", get(m.LogTerm))
	number("index", get(m.Index))
	number("commit", get(m.Commit))
	number("rejectHint", get(m.RejectHint))
	set("reject", true, get(m.Reject))
	set("context", url.QueryEscape(string(m.Context)), len(m.Context) > 0)
	// A forwarded proposal or read keeps the ID of the node that it came from.
	set("from", nodeName(get(m.From)), get(m.From) != raftID(node.ID))
	var entries []entry
	for _, e := range m.Entries {
		entries = append(entries, entryOf(e))
	}
	set("entries", entries, entries != nil)
	if m.Snapshot != nil {
		body["snapshot"] = snapshotOf(m.Snapshot.Metadata, m.Snapshot.Data)
	}
	return body
}

func decodeMessage(src string, body node.Body) raftMessage {
	number := func(name string) uint64 {
		value, _ := body[name].(float64)
		return uint64(value)
	}
	if from, isForwarded := body["from"].(string); isForwarded {
		src = from
	}
	m := field(pb.Message{
		Type:       field(pb.MessageType(pb.MessageType_value[body["type"].(string)])),
		From:       field(raftID(src)),
		To:         field(raftID(node.ID)),
		Term:       field(number("term")),
		LogTerm:    field(number("logTerm")),
		Index:      field(number("index")),
		Commit:     field(number("commit")),
		RejectHint: field(number("rejectHint")),
		Reject:     field(body["reject"] == true),
	})
	if context, ok := body["context"].(string); ok {
		m.Context = []byte(must(url.QueryUnescape(context)))
	}
	for _, e := range decode[[]entry](body["entries"]) {
		m.Entries = append(m.Entries, e.toRaft())
	}
	if s := decode[*snapshot](body["snapshot"]); s != nil {
		m.Snapshot = &pb.Snapshot{Metadata: s.metadata(), Data: []byte(s.Data)}
	}
	return m
}

// decode converts parsed JSON to a typed value. A missing value becomes the zero value.
func decode[T any](parsed any) (typed T) {
	if parsed != nil {
		check(json.Unmarshal(must(json.Marshal(parsed)), &typed))
	}
	return typed
}

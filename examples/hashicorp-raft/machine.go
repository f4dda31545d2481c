package main

import (
	"encoding/json"
	"fmt"
	"io"

	"github.com/hashicorp/raft"
	maelstrom "github.com/jepsen-io/maelstrom/demo/go"
)

// machine is the replicated state machine, a map of registers.
type machine struct{ values map[string]any }

func (m *machine) execute(request body) body {
	key := fmt.Sprint(request["key"])
	value, exists := m.values[key]
	switch {
	case request["type"] == "write":
		m.values[key] = request["value"]
		return body{"type": "write_ok"}
	case !exists:
		return body{"type": "error", "code": maelstrom.KeyDoesNotExist}
	case request["type"] == "read":
		return body{"type": "read_ok", "value": value}
	case value != request["from"]:
		return body{"type": "error", "code": maelstrom.PreconditionFailed}
	}
	m.values[key] = request["to"]
	return body{"type": "cas_ok"}
}

func (m *machine) Apply(entry *raft.Log) any {
	report(body{"apply": entry.Index, "command": json.RawMessage(entry.Data)})
	return m.execute(decode(entry.Data))
}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	data, err := json.Marshal(m.values)
	return snapshot(data), err
}

func (m *machine) Restore(from io.ReadCloser) error {
	m.values = map[string]any{}
	return json.NewDecoder(from).Decode(&m.values)
}

type snapshot []byte

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(s); err != nil {
		return err
	}
	return sink.Close()
}

func (snapshot) Release() {}

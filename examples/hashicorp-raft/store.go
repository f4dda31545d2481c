package main

import (
	"bytes"
	"encoding/json"
	"io"
	"os"

	"github.com/hashicorp/raft"
)

// store keeps the log, the term and the vote in memory, and appends each change to a journal that is replayed at startup.
// The usual store for this library, BoltDB, needs mmap, which WASI lacks.
type store struct {
	*raft.InmemStore
	file *os.File
}

// change is one line of the journal.
type change struct {
	Logs   []*raft.Log `json:",omitempty"`
	Delete []uint64    `json:",omitempty"`
	Key    []byte      `json:",omitempty"`
	Value  []byte      `json:",omitempty"`
	Number *uint64     `json:",omitempty"`
}

func openStore(path string) *store {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	must(err)
	s := &store{raft.NewInmemStore(), file}
	data, err := io.ReadAll(file)
	must(err)
	// A crash may have torn the last line.
	data = data[:bytes.LastIndexByte(data, '\n')+1]
	must(file.Truncate(int64(len(data))))
	for line := range bytes.Lines(data) {
		var c change
		must(json.Unmarshal(line, &c))
		must(s.apply(c))
	}
	return s
}

func (s *store) apply(c change) error {
	must(s.InmemStore.StoreLogs(c.Logs))
	switch {
	case c.Delete != nil:
		return s.InmemStore.DeleteRange(c.Delete[0], c.Delete[1])
	case c.Number != nil:
		return s.InmemStore.SetUint64(c.Key, *c.Number)
	case c.Key != nil:
		return s.InmemStore.Set(c.Key, c.Value)
	}
	return nil
}

func (s *store) record(c change) error {
	must(json.NewEncoder(s.file).Encode(c))
	if *bug != "no-fsync" {
		must(s.file.Sync())
	}
	return s.apply(c)
}

func (s *store) StoreLog(entry *raft.Log) error   { return s.StoreLogs([]*raft.Log{entry}) }
func (s *store) StoreLogs(logs []*raft.Log) error { return s.record(change{Logs: logs}) }
func (s *store) Set(key, value []byte) error      { return s.record(change{Key: key, Value: value}) }
func (s *store) DeleteRange(from, to uint64) error {
	return s.record(change{Delete: []uint64{from, to}})
}
func (s *store) SetUint64(key []byte, value uint64) error {
	return s.record(change{Key: key, Number: &value})
}

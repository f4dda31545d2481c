package main

import (
	"fmt"

	"go.etcd.io/raft/v3"
	"program/node"
)

const readRetries = 3

// readQueue holds reads until the leader has confirmed its commit index and this node has applied that index.
type readQueue struct {
	unconfirmed map[string]request // by context
	confirmed   []confirmedRead
	count       int64
}

type confirmedRead struct {
	request
	index uint64
}

// newReadQueue numbers the reads from the current time, so that no context is used again after a restart.
func newReadQueue() readQueue {
	return readQueue{unconfirmed: map[string]request{}, count: node.Now().Microseconds()}
}

func (s *server) read(client string, body node.Body) {
	r := newRequest(client, body)
	if planted == localReads || planted == leaderReads && s.role == "leader" {
		r.reply(s.store.execute(r))
		return
	}
	s.reads.count++
	context := fmt.Sprint(node.ID, "-", s.reads.count)
	s.reads.unconfirmed[context] = r
	s.requestReadIndex(context, readRetries)
}

// requestReadIndex repeats the request with the same context, because Raft may drop it without notice.
func (s *server) requestReadIndex(context string, retries int) {
	if _, isWaiting := s.reads.unconfirmed[context]; !isWaiting {
		return
	}
	s.raft.ReadIndex([]byte(context))
	if *readRetry > 0 && retries > 0 {
		node.After(*readRetry, func() {
			s.requestReadIndex(context, retries-1)
			s.processReady()
		})
	}
}

func (s *server) answerReads(states []raft.ReadState) {
	q := &s.reads
	for _, state := range states {
		if r, isWaiting := q.unconfirmed[string(state.RequestCtx)]; isWaiting {
			delete(q.unconfirmed, string(state.RequestCtx))
			q.confirmed = append(q.confirmed, confirmedRead{r, state.Index})
		}
	}
	for len(q.confirmed) > 0 && (q.confirmed[0].index <= s.applied || planted == readBeforeApply) {
		r := q.confirmed[0].request
		q.confirmed = q.confirmed[1:]
		r.reply(s.store.execute(r))
	}
}

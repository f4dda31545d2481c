package main

import (
	"encoding/json"
	"fmt"

	"program/node"
)

// Maelstrom's error codes.
const (
	keyDoesNotExist    = 20
	preconditionFailed = 22
)

// request is a client's read, write or cas. Writes and cas operations are also the commands in the log.
type request struct {
	Type   string `json:"type"`
	Key    string `json:"key"`
	From   any    `json:"from,omitempty"`
	Value  any    `json:"value,omitempty"`
	Client string `json:"client"`
	ID     int64  `json:"id"`     // increases with each request of a client
	Server string `json:"server"` // the server that received the request
}

type response struct {
	Value any `json:"value,omitempty"`
	Code  int `json:"code,omitempty"`
}

func newRequest(client string, body node.Body) request {
	r := request{Type: body["type"].(string), Key: fmt.Sprint(body["key"]), Value: body["value"]}
	r.Client, r.ID, r.Server = client, int64(body["msg_id"].(float64)), node.ID
	if r.Type == "cas" {
		r.From, r.Value = body["from"], body["to"]
	}
	return r
}

func (r request) reply(result response) {
	body := node.Body{"type": r.Type + "_ok", "in_reply_to": r.ID}
	if result.Code != 0 {
		body["type"], body["code"] = "error", result.Code
	} else if r.Type == "read" {
		body["value"] = result.Value
	}
	node.Send(r.Client, body)
}

// store is the replicated state machine.
type store struct {
	Values   map[string]any     `json:"values"`
	Sessions map[string]session `json:"sessions"` // by client
}

// session is the last request of a client that was applied, and its response.
type session struct {
	ID       int64    `json:"id"`
	Response response `json:"response"`
}

// decodeStore returns the state in a snapshot. The first snapshot has no data.
func decodeStore(data string) store {
	s := store{map[string]any{}, map[string]session{}}
	if data != "" {
		check(json.Unmarshal([]byte(data), &s))
	}
	return s
}

func (s store) encode() []byte { return must(json.Marshal(s)) }

// apply executes a command at most once, although a retry or a duplicated message can put it in the log twice.
// It returns false if the client has moved on to a later request.
func (s store) apply(r request) (response, bool) {
	if last, isKnown := s.Sessions[r.Client]; isKnown && r.ID <= last.ID && planted != noDedup {
		return last.Response, r.ID == last.ID
	}
	result := s.execute(r)
	s.Sessions[r.Client] = session{r.ID, result}
	return result, true
}

func (s store) execute(r request) response {
	current, exists := s.Values[r.Key]
	switch {
	case r.Type != "write" && !exists:
		return response{Code: keyDoesNotExist}
	case r.Type == "read":
		return response{Value: current}
	case r.Type == "cas" && current != r.From:
		return response{Code: preconditionFailed}
	}
	s.Values[r.Key] = r.Value
	return response{}
}

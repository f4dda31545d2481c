package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"program/node"
	"slices"
	"strconv"
	"time"
)

type entry struct {
	Term    int
	Client  string
	Request node.Body
}

type snapshot struct {
	Index, Term int
	Data        map[string]any
}

// message has the fields of all five messages. Index and LogTerm describe the last or the preceding entry.
type message struct {
	Term, Index, LogTerm, Commit int
	OK                           bool
	Entries                      []entry
	Snapshot                     snapshot
}

var (
	term, applied, timer int
	role, vote           string
	snapshotAfter        int
	base                 snapshot
	log                  = []entry{{}} // log[0] stands for the last entry of the snapshot
	votes                map[string]bool
	next, match          map[string]int
	data                 = map[string]any{}
)

func lastIndex() int       { return base.Index + len(log) - 1 }
func termAt(index int) int { return log[index-base.Index].Term }

func decode(value, target any) {
	text, _ := json.Marshal(value)
	json.Unmarshal(text, target)
}

func send(dest, kind string, m message) {
	m.Term = term
	node.Send(dest, node.Body{"type": kind, "m": m})
}

func on(kind string, handler func(string, message)) {
	node.On[kind] = func(src string, body node.Body) {
		var m message
		decode(body["m"], &m)
		if m.Term > term {
			save(m.Term, "")
			if role == "leader" {
				awaitLeader()
			}
			enter("follower")
		}
		handler(src, m)
	}
}

func save(newTerm int, newVote string) {
	term, vote = newTerm, newVote
	node.Store("term", term)
	node.Store("vote", vote)
}

func enter(newRole string) {
	role = newRole
	node.Becomes(role, term)
}

func setTimer(delay time.Duration, action func()) {
	timer++
	id := timer
	node.After(delay, func() {
		if id == timer {
			action()
		}
	})
}

func peers() []string {
	return slices.DeleteFunc(slices.Clone(node.IDs), func(id string) bool { return id == node.ID })
}

func awaitLeader() {
	setTimer(time.Duration(150_000+node.Random.Intn(150_000))*time.Microsecond, func() {
		save(term+1, node.ID)
		votes = map[string]bool{node.ID: true}
		enter("candidate")
		awaitLeader()
		for _, peer := range peers() {
			send(peer, "request_vote", message{Index: lastIndex(), LogTerm: termAt(lastIndex())})
		}
	})
}

func requestVote(src string, m message) {
	last := termAt(lastIndex())
	upToDate := m.LogTerm > last || m.LogTerm == last && m.Index >= lastIndex()
	granted := m.Term == term && (vote == "" || vote == src) && upToDate
	if granted {
		save(term, src)
		awaitLeader()
	}
	send(src, "vote", message{OK: granted})
}

func voted(src string, m message) {
	if role != "candidate" || m.Term != term || !m.OK {
		return
	}
	if votes[src] = true; len(votes) > len(node.IDs)/2 {
		enter("leader")
		next, match = map[string]int{}, map[string]int{}
		for _, peer := range peers() {
			next[peer] = lastIndex() + 1
		}
		replicate()
	}
}

func replicate() {
	for _, peer := range peers() {
		if previous := next[peer] - 1; previous < base.Index {
			send(peer, "install_snapshot", message{Snapshot: base})
		} else {
			entries := log[previous-base.Index+1:]
			send(peer, "append_entries", message{Index: previous, LogTerm: termAt(previous), Entries: entries, Commit: applied})
		}
	}
	setTimer(50*time.Millisecond, replicate)
}

func add(e entry) {
	log = append(log, e)
	node.Store(fmt.Sprint(lastIndex()), e)
}

func truncate(length int) {
	for ; lastIndex() > length; log = log[:len(log)-1] {
		node.Store(fmt.Sprint(lastIndex()), nil)
	}
}

// follows handles a message from a leader, and returns false if that leader is stale.
func follows(src string, m message) bool {
	if m.Term < term {
		send(src, "appended", message{})
		return false
	}
	if role != "follower" {
		enter("follower")
	}
	awaitLeader()
	return true
}

func appendEntries(src string, m message) {
	if !follows(src, m) {
		return
	}
	if m.Index < base.Index || m.Index > lastIndex() || termAt(m.Index) != m.LogTerm {
		send(src, "appended", message{Index: applied})
		return
	}
	for offset, e := range m.Entries {
		if index := m.Index + 1 + offset; index > lastIndex() || termAt(index) != e.Term {
			truncate(index - 1)
			add(e)
		}
	}
	commit(min(m.Commit, m.Index+len(m.Entries)))
	send(src, "appended", message{OK: true, Index: m.Index + len(m.Entries)})
}

func installSnapshot(src string, m message) {
	if !follows(src, m) {
		return
	}
	if s := m.Snapshot; s.Index > applied {
		if s.Index > lastIndex() || termAt(s.Index) != s.Term {
			truncate(base.Index)
		}
		compact(s)
		applied, data = s.Index, maps.Clone(s.Data)
	}
	send(src, "appended", message{OK: true, Index: m.Snapshot.Index})
}

func compact(s snapshot) {
	node.Store("snapshot", s)
	last := min(s.Index, lastIndex())
	for index := base.Index + 1; index <= last; index++ {
		node.Store(fmt.Sprint(index), nil)
	}
	base, log = s, append([]entry{{Term: s.Term}}, log[last-base.Index+1:]...)
}

func appended(src string, m message) {
	if role != "leader" || m.Term != term {
		return
	}
	if m.OK {
		match[src] = max(match[src], m.Index)
	}
	next[src] = max(match[src], min(m.Index, lastIndex())) + 1
	lengths := []int{lastIndex()}
	for _, peer := range peers() {
		lengths = append(lengths, match[peer])
	}
	slices.Sort(lengths)
	if index := lengths[(len(lengths)-1)/2]; index > applied && termAt(index) == term {
		commit(index)
	}
}

func commit(index int) {
	for applied < index {
		applied++
		e := log[applied-base.Index]
		node.Applied(uint64(applied), e.Request)
		if response := execute(e.Request); role == "leader" && e.Term == term {
			node.Reply(e.Client, e.Request, response)
		}
	}
	if snapshotAfter > 0 && applied-base.Index >= snapshotAfter {
		compact(snapshot{applied, termAt(applied), maps.Clone(data)})
	}
}

func execute(request node.Body) node.Body {
	key := fmt.Sprint(request["key"])
	value, exists := data[key]
	switch kind := request["type"]; {
	case kind == "write":
		data[key] = request["value"]
		return node.Body{"type": "write_ok"}
	case !exists:
		return node.Body{"type": "error", "code": 20}
	case kind == "read":
		return node.Body{"type": "read_ok", "value": value}
	case value != request["from"]:
		return node.Body{"type": "error", "code": 22}
	}
	data[key] = request["to"]
	return node.Body{"type": "cas_ok"}
}

func request(client string, body node.Body) {
	if role != "leader" {
		node.Reply(client, body, node.Body{"type": "error", "code": 11})
		return
	}
	add(entry{term, client, body})
	replicate()
}

func main() {
	if len(os.Args) > 1 {
		snapshotAfter, _ = strconv.Atoi(os.Args[1])
	}
	node.On["init"] = func(string, node.Body) {
		decode(node.Disk["term"], &term)
		decode(node.Disk["vote"], &vote)
		decode(node.Disk["snapshot"], &base)
		applied, log[0].Term = base.Index, base.Term
		maps.Copy(data, base.Data)
		for node.Disk[fmt.Sprint(lastIndex()+1)] != nil {
			var e entry
			decode(node.Disk[fmt.Sprint(lastIndex()+1)], &e)
			log = append(log, e)
		}
		enter("follower")
		awaitLeader()
	}
	on("request_vote", requestVote)
	on("vote", voted)
	on("append_entries", appendEntries)
	on("install_snapshot", installSnapshot)
	on("appended", appended)
	for _, kind := range []string{"read", "write", "cas"} {
		node.On[kind] = request
	}
	node.Run()
}

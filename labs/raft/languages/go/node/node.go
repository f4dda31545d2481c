// Package node is a node library for splitbrain (deterministic, in virtual time) and Maelstrom (in real time).
// To stay deterministic, use Now, After and Random. Do not use goroutines, the system clock or math/rand,
// and do not depend on the iteration order of a map.
package node

import (
	"bufio"
	"encoding/json"
	"math/rand"
	"os"
	"slices"
	"sort"
	"time"
)

type Body = map[string]any // a message body; numbers are float64
type alarm struct {
	at     time.Duration
	action func()
}

var (
	ID      string
	IDs     []string
	Disk    = Body{}                                   // durable state; change it only with Store
	On      = map[string]func(src string, body Body){} // handlers by message type
	Random  = rand.New(rand.NewSource(time.Now().UnixNano()))
	virtual = os.Getenv("SPLITBRAIN") == "virtual"
	input   = make(chan Body)
	output  = bufio.NewWriterSize(os.Stdout, 1<<16) // in virtual time, flushed once per input line
	started = time.Now()
	clock   time.Duration
	alarms  = []alarm{{at: 100 * 365 * 24 * time.Hour}} // a sentinel that never expires
	waiting = map[any]func(answer Body){}
)

func Now() time.Duration { return clock } // local time; constant during a handler

// After calls action after a delay.
func After(delay time.Duration, action func()) {
	at := clock + max(0, delay.Truncate(time.Microsecond))
	later := sort.Search(len(alarms), func(i int) bool { return alarms[i].at > at })
	alarms = slices.Insert(alarms, later, alarm{at, action})
	if !virtual {
		time.AfterFunc(delay, func() { input <- Body{} })
	}
}

func Send(dest string, body Body)          { write(Body{"src": ID, "dest": dest, "body": body}) }
func Reply(src string, request, body Body) { body["in_reply_to"] = request["msg_id"]; Send(src, body) }

// Ask sends a request. If a response arrives, it is passed to the callback.
func Ask(dest string, body Body, then func(answer Body)) {
	body["msg_id"] = float64(Random.Int63n(1 << 53))
	waiting[body["msg_id"]] = then
	Send(dest, body)
}

// Store writes a value durably; nil deletes it. Later messages wait for the write.
func Store(key string, value any) { Disk[key] = value; report(Body{"store": []any{key, value}}) }

// Becomes reports this node's role. splitbrain can target the "leader" with faults, and allows one leader per epoch.
func Becomes(role string, epoch int) { report(Body{"role": role, "epoch": epoch}) }
func Mark(name string)               { report(Body{"mark": name}) } // records a coverage point

// Report reports an observation, such as a vote or a decision. See docs/reference/events.md.
func Report(record Body) { report(record) }

// Applied reports that this node applied a log entry; nil is a no-op. Nodes must agree on the command at each index.
func Applied(index uint64, command any) { report(Body{"apply": index, "command": command}) }

// Members reports the configuration that was committed at a log index, which completes a "reconfigure" request.
func Members(index uint64, names []string) { report(Body{"members": names, "index": index}) }

func write(line Body) {
	if virtual {
		json.NewEncoder(output).Encode(line)
	} else {
		json.NewEncoder(os.Stdout).Encode(line)
	}
}

// report prints a control line, which only splitbrain understands.
func report(line Body) {
	if virtual {
		write(line)
	}
}

// lines returns a function that waits for the next input line, and returns nil at the end of the input.
func lines() func() Body {
	decoder := json.NewDecoder(os.Stdin)
	read := func() Body {
		output.Flush()
		var line any
		decoder.Decode(&line)
		body, _ := line.(Body)
		return body
	}
	if virtual { // timers arrive as input lines, so no second goroutine is needed
		return read
	}
	go func() {
		for line := read(); line != nil; line = read() {
			input <- line
		}
		close(input)
	}()
	return func() Body { return <-input }
}

// Run processes input lines until the input ends.
func Run() {
	defer output.Flush() // splitbrain shows what a program printed before it panicked
	for line, next := (Body{}), lines(); line != nil; line = next() {
		now, _ := line["now"].(float64)
		if clock = time.Duration(now) * time.Microsecond; !virtual {
			clock = time.Since(started)
		}
		if seed, ok := line["seed"].(float64); ok {
			Random, Disk = rand.New(rand.NewSource(int64(seed))), line["disk"].(Body)
		}
		src, _ := line["src"].(string)
		body, _ := line["body"].(Body)
		kind, _ := body["type"].(string)
		if kind == "init" {
			ID = body["node_id"].(string)
			for _, id := range body["node_ids"].([]any) {
				IDs = append(IDs, id.(string))
			}
			Reply(src, body, Body{"type": "init_ok"})
		}
		if then := waiting[body["in_reply_to"]]; then != nil {
			delete(waiting, body["in_reply_to"])
			then(body)
		} else if On[kind] != nil {
			On[kind](src, body)
		}
		for ; alarms[0].at <= clock; alarms = alarms[1:] {
			alarms[0].action()
		}
		report(Body{"idle": alarms[0].at.Microseconds()})
	}
}

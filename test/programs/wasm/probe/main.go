// This program is a broadcast node for the tests of the WebAssembly host. Its first argument selects a behaviour.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand"
	"net"
	"os"
	"os/signal"
	"runtime"
	"strings"
	"time"
)

type body = map[string]any

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

var (
	mode    = append(os.Args, "")[1]
	seen    = map[float64]bool{}
	journal *os.File
	kept    [][]byte
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func send(from, to string, content body) {
	json.NewEncoder(os.Stdout).Encode(message{from, to, content})
}

func all() []float64 {
	values := []float64{}
	for value := range seen {
		values = append(values, value)
	}
	return values
}

func recoverJournal() {
	flags := os.O_RDWR | os.O_CREATE | os.O_APPEND
	if mode == "o-sync" {
		flags |= os.O_SYNC
	}
	journal = must(os.OpenFile("journal", flags, 0o644))
	data := string(must(os.ReadFile("journal")))
	data = data[:strings.LastIndex(data, "\n")+1]
	journal.Truncate(int64(len(data)))
	for _, line := range strings.Fields(data) {
		var value, check float64
		if fmt.Sscanf(line, "%g,%g", &value, &check); value != check || line != fmt.Sprint(value, ",", value) {
			panic("corrupted journal")
		}
		seen[value] = true
	}
}

func learn(value float64, acknowledge func()) {
	seen[value] = true
	fmt.Fprint(journal, value, ",", value, "\n")
	switch mode {
	case "no-sync", "o-sync":
	case "sync-other-file":
		must(os.Create("other")).Sync()
	case "ack-before-sync":
		acknowledge()
		journal.Sync()
		return
	default:
		journal.Sync()
	}
	acknowledge()
}

//go:noinline
func spin() {
	for {
	}
}

func recurse(depth int) int { return recurse(depth+1) + 1 }

func misbehave() {
	switch mode {
	case "loop":
		spin()
	case "busy-wait":
		for start := time.Now(); time.Since(start) < time.Second; {
			runtime.Gosched()
		}
	case "recursion":
		recurse(0)
	case "exit":
		fmt.Fprintln(os.Stderr, "giving up")
		os.Exit(3)
	case "panic":
		panic("broken invariant")
	case "invalid-json":
		fmt.Println("debug: got a message")
	case "flood-stdout", "flood-stderr", "flood-file":
		file := map[string]*os.File{"flood-stdout": os.Stdout, "flood-stderr": os.Stderr, "flood-file": journal}[mode]
		for line := []byte(strings.Repeat("x", 4095) + "\n"); ; {
			file.Write(line)
		}
	case "flood-names":
		for {
			os.Mkdir("a", 0o755)
			os.Remove("a")
		}
	case "flood-memory":
		for {
			kept = append(kept, make([]byte, 64<<20))
		}
	}
}

// reach tries a file, a directory and a TCP address that exist on the machine.
func reach(file, directory, address string) {
	_, read := os.ReadFile(file)
	_, above := os.ReadFile("../../.." + file)
	os.MkdirAll(directory, 0o755)
	written := os.WriteFile(directory+"/written", []byte("x"), 0o644)
	_, dialed := net.DialTimeout("tcp", address, time.Second)
	fmt.Fprintln(os.Stderr, read != nil, above != nil, written != nil, dialed != nil, os.Environ())
}

func gossip(id string, nodes []any) {
	for range time.Tick(50 * time.Millisecond) {
		time.Sleep(time.Duration(rand.Intn(1000)) * time.Microsecond)
		for _, peer := range nodes {
			if peer != id {
				send(id, peer.(string), body{"type": "gossip", "messages": all()})
			}
		}
	}
}

func main() {
	switch mode {
	case "files":
		exerciseFiles()
		if runtime.GOOS != "wasip1" {
			return
		}
	case "identity":
		order := make(chan string, 3)
		for _, name := range []string{"a", "b", "c"} {
			go func(name string) { order <- name }(name)
		}
		fmt.Fprintln(os.Stderr, os.Getpid(), <-order+<-order+<-order)
	case "listen":
		must(net.Listen("tcp", "127.0.0.1:80")).Accept()
	case "reach":
		reach(os.Args[2], os.Args[3], os.Args[4])
	case "clock":
		go func() {
			for start := time.Now(); ; time.Sleep(100 * time.Millisecond) {
				fmt.Fprintln(os.Stderr, time.Since(start).Milliseconds(), time.Now().UnixMilli()-start.UnixMilli())
			}
		}()
	}
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	recoverJournal()
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		var msg message
		json.Unmarshal(lines.Bytes(), &msg)
		reply := func(content body) {
			content["type"], content["in_reply_to"] = fmt.Sprint(msg.Body["type"], "_ok"), msg.Body["msg_id"]
			send(msg.Dest, msg.Src, content)
		}
		switch msg.Body["type"] {
		case "init":
			journal.Sync()
			go gossip(msg.Dest, msg.Body["node_ids"].([]any))
			reply(body{})
		case "topology":
			reply(body{})
		case "read":
			reply(body{"messages": all()})
		case "broadcast":
			misbehave()
			learn(msg.Body["message"].(float64), func() { reply(body{}) })
		case "gossip":
			for _, value := range msg.Body["messages"].([]any) {
				if !seen[value.(float64)] {
					learn(value.(float64), func() {})
				}
			}
		}
	}
}

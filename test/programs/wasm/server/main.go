// This program is a server for the tests of `speaks: sockets`. Its first argument selects a behaviour.
package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"sync"
	"syscall"
	"time"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// serveSet keeps each element of a set in a file of its own.
func serveSet(syncs []string) {
	http.HandleFunc("PUT /{element}", func(_ http.ResponseWriter, request *http.Request) {
		file := must(os.Create(request.PathValue("element")))
		defer file.Close()
		file.WriteString("x")
		if slices.Contains(syncs, "file") {
			file.Sync()
		}
		if slices.Contains(syncs, "directory") {
			must(os.Open(".")).Sync()
		}
	})
	http.HandleFunc("GET /", func(response http.ResponseWriter, _ *http.Request) {
		for _, entry := range must(os.ReadDir(".")) {
			if len(must(os.ReadFile(entry.Name()))) > 0 {
				fmt.Fprintln(response, entry.Name())
			}
		}
	})
	fmt.Println("now Leader in term", os.Getpid())
	panic(http.ListenAndServe(":80", nil))
}

// syncWhileTicking counts how often another goroutine runs during a sync and during a write with O_SYNC.
func syncWhileTicking() {
	ticks := 0
	go func() {
		for range time.Tick(time.Millisecond) {
			ticks++
		}
	}()
	must(os.Create("a")).Sync()
	fmt.Println(ticks)
	fmt.Println(must(os.OpenFile("b", os.O_CREATE|os.O_WRONLY|os.O_SYNC, 0o644)).WriteString("abc"))
	fmt.Println(ticks)
}

func order() {
	var lock sync.Mutex
	var group sync.WaitGroup
	names := ""
	for _, name := range "abc" {
		group.Go(func() {
			lock.Lock()
			defer lock.Unlock()
			names += string(name)
		})
	}
	group.Wait()
	fmt.Println(names)
}

// reach tries a file and a TCP address that exist on the machine.
func reach(file, address string) {
	_, read := os.ReadFile(file)
	_, dialed := net.Dial("tcp", address)
	fmt.Println(read != nil, os.WriteFile(file+".new", nil, 0o644) != nil, dialed != nil, os.Getenv("PATH") == "")
}

func main() {
	args := os.Args[2:]
	switch os.Args[1] {
	case "set":
		serveSet(args)
	case "get":
		time.Sleep(10 * time.Millisecond)
		fmt.Println("got", string(must(io.ReadAll(must(http.Get(args[0])).Body))))
	case "identity":
		name := must(os.Hostname())
		fmt.Println(name, args, must(net.LookupHost(name)), os.Getenv("WHO"), string(must(os.ReadFile("/etc/a/text"))), must(os.ReadFile("copied")))
	case "sync":
		syncWhileTicking()
	case "order":
		order()
	case "calls":
		exerciseCalls()
	case "reach":
		reach(args[0], args[1])
	case "drain":
		stopped, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
		<-stopped.Done()
		time.Sleep(30 * time.Millisecond)
		fmt.Println("drained")
	case "map":
		file := must(os.Create("mapped"))
		protection := map[string]int{"writable": syscall.PROT_WRITE}[args[0]]
		must(syscall.Mmap(int(file.Fd()), 0, 1<<30, syscall.PROT_READ|protection, syscall.MAP_SHARED))
		file.WriteAt([]byte("x"), 1<<29)
	case "exit":
		fmt.Println(`{"level":"fatal","ts":1,"msg":"giving up","id":12345678901234567890}`)
		os.Exit(3)
	}
}

package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"time"
)

// report prints the kind of an error without its addresses, which differ between Linux and the simulator.
func report(what string, result any, err error) {
	for name, known := range map[string]error{
		"timeout": os.ErrDeadlineExceeded, "refused": syscall.ECONNREFUSED, "reset": syscall.ECONNRESET, "in use": syscall.EADDRINUSE,
	} {
		if errors.Is(err, known) {
			err = errors.New(name)
		}
	}
	fmt.Println(what, result, err)
}

func exerciseCalls() {
	exerciseTCP()
	exerciseUDP()
	exerciseFiles()
	fmt.Println("terminal", must(os.Stdout.Stat()).Mode()&os.ModeCharDevice != 0)
}

func exerciseTCP() {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	address := listener.Addr().String()
	pair := func() (*net.TCPConn, net.Conn) {
		return must(net.Dial("tcp", address)).(*net.TCPConn), must(listener.Accept())
	}
	buffer := make([]byte, 8)
	_, err := net.Listen("tcp", address)
	report("second listener", nil, err)

	client, server := pair()
	report("addresses agree", client.LocalAddr().String() == server.RemoteAddr().String(), nil)
	server.SetReadDeadline(time.Now().Add(time.Millisecond))
	count, err := server.Read(buffer)
	report("idle read", count, err)
	server.SetReadDeadline(time.Time{})
	sent := bytes.Repeat([]byte("0123456"), 500_000)
	go func() {
		client.Write(sent)
		client.CloseWrite()
	}()
	report("large transfer", bytes.Equal(must(io.ReadAll(server)), sent), nil)
	server.Write([]byte("bye"))
	server.Close()
	report("after half-close", string(must(io.ReadAll(client))), nil)

	client, server = pair()
	client.SetWriteDeadline(time.Now().Add(100 * time.Millisecond))
	_, err = client.Write(make([]byte, 40<<20))
	report("write that nobody reads", nil, err)
	server.Close()

	client, server = pair()
	client.SetLinger(0)
	client.Close()
	count, err = server.Read(buffer)
	report("read after abort", count, err)

	listener.Close()
	_, err = net.Dial("tcp", address)
	report("closed port", nil, err)
}

func exerciseUDP() {
	server := must(net.ListenPacket("udp", "127.0.0.1:0"))
	client := must(net.Dial("udp", server.LocalAddr().String()))
	buffer := make([]byte, 4)
	client.Write([]byte("too long"))
	client.Write([]byte("ab"))
	for range 2 {
		count, from, err := server.ReadFrom(buffer)
		report("datagram", fmt.Sprint(string(buffer[:count]), from.String() == client.LocalAddr().String()), err)
	}
	server.Close()
	client.Write(buffer)
	count, err := client.Read(buffer)
	report("closed datagram port", count, err)
}

func exerciseFiles() {
	file := must(os.Create("file"))
	file.WriteString("abcdef")
	mapping := must(syscall.Mmap(int(file.Fd()), 0, 1<<30, syscall.PROT_READ, syscall.MAP_SHARED))
	report("mapped", mapping[:8], nil)
	file.WriteAt([]byte("XY"), 10<<20)
	report("written", mapping[10<<20-1:][:4], nil)
	file.Truncate(2)
	file.Truncate(11 << 20)
	report("truncated", fmt.Sprint(mapping[:4], mapping[10<<20]), nil)
	report("unmapped", nil, syscall.Munmap(mapping))

	lock := func(file *os.File) error { return syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) }
	other := must(os.Open("file"))
	report("first lock", nil, lock(file))
	report("second lock fails", errors.Is(lock(other), syscall.EWOULDBLOCK), nil)
	file.Close()
	report("lock after close", nil, lock(other))
}

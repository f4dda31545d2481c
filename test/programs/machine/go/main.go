// Performs the cases in the variable CASES, as cases.mjs does. It prints the name of each case that gives the expected
// results, and exits at the first one that does not. With the argument "peer", it is the peer that linux.txt describes.
package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// Errors are recognised by Linux's texts, so that the table also checks those.
var codes = map[string]string{
	"no such file or directory": "ENOENT", "not a directory": "ENOTDIR", "file exists": "EEXIST",
	"is a directory": "EISDIR", "file name too long": "ENAMETOOLONG", "bad file descriptor": "EBADF",
	"invalid argument": "EINVAL", "directory not empty": "ENOTEMPTY", "operation not permitted": "EPERM",
	"too many levels of symbolic links": "ELOOP", "connection refused": "ECONNREFUSED",
	"address already in use":   "EADDRINUSE",
	"connection reset by peer": "ECONNRESET", "broken pipe": "EPIPE", "message too long": "EMSGSIZE",
	"no space left on device": "ENOSPC", "input/output error": "EIO",
}

var flags = map[string]int{
	"r": os.O_RDONLY, "r+": os.O_RDWR, "w": os.O_WRONLY | os.O_CREATE | os.O_TRUNC, "w+": os.O_RDWR | os.O_CREATE | os.O_TRUNC,
	"wx": os.O_WRONLY | os.O_CREATE | os.O_EXCL, "a": os.O_WRONLY | os.O_CREATE | os.O_APPEND,
	"a+": os.O_RDWR | os.O_CREATE | os.O_APPEND, "as": os.O_WRONLY | os.O_CREATE | os.O_APPEND | os.O_SYNC,
}

type descriptor int

func (fd descriptor) Close() error { return syscall.Close(int(fd)) }

type state struct {
	directory string
	held      map[string]io.Closer
	ports     map[string]int
}

func number(word string) int {
	value, _ := strconv.Atoi(word)
	return value
}

func (s state) hold(name string, closer io.Closer, err error) (any, error) {
	if err == nil {
		s.held[name] = closer
	}
	return nil, err
}

func (s state) file(verb, a, b, c string) (any, error) {
	at := func(name string) string { return s.directory + "/" + name }
	held, _ := s.held[a].(descriptor)
	fd := int(held)
	switch verb {
	case "put":
		return nil, os.WriteFile(at(a), []byte(b), 0o644)
	case "cat":
		data, err := os.ReadFile(at(a))
		return string(data), err
	case "files":
		entries, err := os.ReadDir(s.directory)
		var files []string
		for _, entry := range entries {
			data, _ := os.ReadFile(at(entry.Name()))
			files = append(files, entry.Name()+"="+string(data))
		}
		return strings.Join(files, ","), err
	case "open":
		fd, err := syscall.Open(at(b), flags[c], 0o644)
		return s.hold(a, descriptor(fd), err)
	case "read":
		data := make([]byte, number(b))
		count, err := syscall.Read(fd, data)
		return string(data[:max(count, 0)]), err
	case "pread":
		data := make([]byte, number(b))
		count, err := syscall.Pread(fd, data, int64(number(c)))
		return string(data[:max(count, 0)]), err
	case "write":
		return syscall.Write(fd, []byte(b))
	case "pwrite":
		return syscall.Pwrite(fd, []byte(b), int64(number(c)))
	case "fsync":
		return nil, syscall.Fsync(fd)
	case "ftruncate":
		return nil, syscall.Ftruncate(fd, int64(number(b)))
	case "truncate":
		return nil, os.Truncate(at(a), int64(number(b)))
	case "size", "links", "mode", "age":
		info, err := os.Stat(at(a))
		if err != nil {
			return nil, err
		}
		age := map[bool]string{true: "new", false: "old"}[time.Since(info.ModTime()) < 24*time.Hour]
		links, mode := info.Sys().(*syscall.Stat_t).Nlink, fmt.Sprintf("%o", info.Mode().Perm())
		return map[string]any{"size": info.Size(), "links": links, "mode": mode, "age": age}[verb], nil
	case "chmod":
		mode, _ := strconv.ParseUint(b, 8, 32)
		return nil, os.Chmod(at(a), os.FileMode(mode))
	case "backdate":
		return nil, os.Chtimes(at(a), time.Unix(1e9, 0), time.Unix(1e9, 0))
	case "ls":
		entries, err := os.ReadDir(at(a))
		var names []string
		for _, entry := range entries {
			names = append(names, entry.Name())
		}
		return strings.Join(names, ","), err
	case "mkdir":
		return nil, os.Mkdir(at(a), 0o755)
	case "rmdir":
		return nil, syscall.Rmdir(at(a))
	case "unlink":
		return nil, syscall.Unlink(at(a))
	case "rename":
		return nil, syscall.Rename(at(a), at(b))
	case "link":
		return nil, os.Link(at(a), at(b))
	case "symlink":
		return nil, os.Symlink(a, at(b))
	case "readlink":
		return os.Readlink(at(a))
	}
	return nil, errors.New("unknown step")
}

func (s state) step(verb, a, b, c string) (any, error) {
	local := func(name string) string { return fmt.Sprint("127.0.0.1:", s.ports[name]) }
	conn, _ := s.held[a].(*net.TCPConn)
	udp, _ := s.held[a].(*net.UDPConn)
	switch verb {
	case "close":
		closer := s.held[a]
		if _, isFile := closer.(descriptor); !isFile {
			delete(s.held, a)
		}
		return nil, closer.Close()
	case "listen":
		listener, err := net.Listen("tcp", local(b))
		if err == nil {
			s.ports[a] = listener.Addr().(*net.TCPAddr).Port
		}
		return s.hold(a, listener, err)
	case "dial", "peer":
		peer := os.Getenv("PEER_HOST") + ":" + os.Getenv("PEER_PORT")
		dialled, err := net.Dial("tcp", map[string]string{"dial": local(b), "peer": peer}[verb])
		return s.hold(a, dialled, err)
	case "accept":
		accepted, err := s.held[b].(net.Listener).Accept()
		return s.hold(a, accepted, err)
	case "pair":
		s.step("listen", "listener", "", "")
		s.step("dial", a, "listener", "")
		return s.step("accept", b, "listener", "")
	case "ports":
		isSame := conn.LocalAddr().String() == s.held[b].(net.Conn).RemoteAddr().String()
		return map[bool]string{true: "same", false: "different"}[isSame], nil
	case "send":
		_, err := conn.Write([]byte(b))
		return nil, err
	case "recv":
		data := make([]byte, number(b))
		_, err := io.ReadFull(conn, data)
		return string(data), err
	case "drain":
		data, err := io.ReadAll(conn)
		return len(data), err
	case "shutdown":
		return nil, conn.CloseWrite()
	case "reset":
		conn.SetLinger(0)
		return nil, conn.Close()
	case "flood":
		for ; ; time.Sleep(5 * time.Millisecond) {
			if _, err := conn.Write([]byte("x")); errors.Is(err, syscall.EPIPE) || errors.Is(err, syscall.ECONNRESET) {
				return "broken", nil
			} else if err != nil {
				return nil, err
			}
		}
	case "udp":
		socket, err := net.ListenPacket("udp", local(b))
		if err == nil {
			s.ports[a] = socket.LocalAddr().(*net.UDPAddr).Port
		}
		return s.hold(a, socket, err)
	case "sendto":
		_, err := udp.WriteToUDP([]byte(c), &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: s.ports[b]})
		return nil, err
	case "recvfrom":
		data := make([]byte, 100)
		count, from, err := udp.ReadFromUDP(data)
		if err == nil && from.Port != s.ports[b] {
			return "another sender", nil
		}
		return string(data[:count]), err
	case "sleep":
		time.Sleep(20 * time.Millisecond)
		return nil, nil
	case "signal":
		// On Linux, the test confirms the signal with a line. In the simulator, the input is empty.
		time.Sleep(20 * time.Millisecond)
		fmt.Println("signal", a)
		if _, err := os.Stdin.Read(make([]byte, 1)); err != nil {
			time.Sleep(300 * time.Millisecond)
		}
		return nil, nil
	}
	return s.file(verb, a, b, c)
}

func expanded(word string) string {
	if count, isRepeated := strings.CutPrefix(word, "x*"); isRepeated {
		return strings.Repeat("x", number(count))
	}
	return strings.TrimPrefix(word, "-")
}

func shown(result any, err error) string {
	var errno syscall.Errno
	switch {
	case errors.As(err, &errno):
		return cmp.Or(codes[errno.Error()], errno.Error())
	case err != nil:
		return err.Error()
	case result == nil:
		return "ok"
	}
	return cmp.Or(strings.ReplaceAll(fmt.Sprint(result), "\x00", "_"), "-")
}

func serve(conn net.Conn) {
	defer conn.Close()
	for data := make([]byte, 100); ; {
		count, err := conn.Read(data)
		if err != nil {
			return
		}
		reply := data[:count]
		journal, _ := os.OpenFile("journal", flags["a+"], 0o644)
		if string(reply) == "?" {
			reply, _ = io.ReadAll(journal)
			journal.Truncate(0)
		} else {
			journal.Write(reply)
		}
		journal.Close()
		fmt.Fprintf(conn, "[%s]", reply)
	}
}

func peer() {
	listener, err := net.Listen("tcp", os.Getenv("PEER_BIND")+":"+os.Getenv("PEER_PORT"))
	fmt.Println("listening")
	for err == nil {
		var conn net.Conn
		if conn, err = listener.Accept(); err == nil {
			go serve(conn)
		}
	}
	panic(err)
}

func main() {
	if len(os.Args) > 1 {
		peer()
	}
	for index, line := range strings.Split(os.Getenv("CASES"), "\n") {
		name, script, _ := strings.Cut(line, " | ")
		s := state{fmt.Sprint("case", index), map[string]io.Closer{}, map[string]int{}}
		os.Mkdir(s.directory, 0o755)
		for _, step := range strings.Split(script, "; ") {
			call, expected, _ := strings.Cut(step, " = ")
			words := append(strings.Fields(call), "", "", "")
			result := shown(s.step(words[0], expanded(words[1]), expanded(words[2]), expanded(words[3])))
			if expected = cmp.Or(expected, "ok"); result != expected {
				fmt.Printf("%s: %s gave %s instead of %s\n", name, call, result, expected)
				os.Exit(1)
			}
		}
		for _, closer := range s.held {
			closer.Close()
		}
		fmt.Println("passed", name)
	}
}

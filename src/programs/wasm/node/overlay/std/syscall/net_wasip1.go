// Sockets, which the simulator provides.

package syscall

import "unsafe"

const (
	SHUT_RD, SHUT_WR, SHUT_RDWR = 1, 2, 3

	SOL_SOCKET                            = 0xffff
	SO_REUSEADDR, SO_KEEPALIVE, SO_LINGER = 4, 8, 0x80
	SO_REUSEPORT, SO_SNDBUF, SO_RCVBUF    = 0x200, 0x1001, 0x1002
	TCP_NODELAY, TCP_KEEPIDLE             = 1, 4
	TCP_KEEPINTVL, TCP_KEEPCNT            = 5, 6

	EWOULDBLOCK = EAGAIN
)

//go:wasmimport wasi_snapshot_preview1 sock_open
//go:noescape
func sock_open(kind int32, fd *int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_bind
func sock_bind(fd int32, ip uint32, port int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_listen
func sock_listen(fd int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_connect
func sock_connect(fd int32, ip uint32, port int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_accept
//go:noescape
func sock_accept(fd, flags int32, accepted *int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_name
//go:noescape
func sock_name(fd, ofPeer int32, ip *uint32, port *int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_error
func sock_error(fd int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_option
func sock_option(fd, level, option, value int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_sendto
//go:noescape
func sock_sendto(fd int32, at unsafe.Pointer, length int32, ip uint32, port int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_recvfrom
//go:noescape
func sock_recvfrom(fd int32, at unsafe.Pointer, length int32, count *int32, ip *uint32, port *int32) Errno

//go:wasmimport wasi_snapshot_preview1 sock_shutdown
func sock_shutdown(fd, how int32) Errno

// The simulated network has only IPv4. An IPv6 socket reaches it through ::, ::1 and mapped addresses.
func flatten(sa Sockaddr) (ip uint32, port int32, err error) {
	var b [4]byte
	switch sa := sa.(type) {
	case *SockaddrInet4:
		b, port = sa.Addr, int32(sa.Port)
	case *SockaddrInet6:
		b, port = [4]byte(sa.Addr[12:]), int32(sa.Port)
		if sa.Addr == [16]byte{15: 1} {
			b[0] = 127
		} else if sa.Addr != [16]byte{} && [12]byte(sa.Addr[:12]) != [12]byte{10: 255, 11: 255} {
			NotSimulated("IPv6")
			return 0, 0, ENETUNREACH
		}
	default:
		return 0, 0, EAFNOSUPPORT
	}
	return uint32(b[0])<<24 | uint32(b[1])<<16 | uint32(b[2])<<8 | uint32(b[3]), port, nil
}

func inet4(ip uint32, port int32) Sockaddr {
	return &SockaddrInet4{Port: int(port), Addr: [4]byte{byte(ip >> 24), byte(ip >> 16), byte(ip >> 8), byte(ip)}}
}

func start(p []byte) unsafe.Pointer { return unsafe.Pointer(unsafe.SliceData(p)) }

func Socket(family, kind, _ int) (int, error) {
	if family != AF_INET && family != AF_INET6 {
		NotSimulated("Unix sockets")
		return -1, EAFNOSUPPORT
	}
	var fd int32
	err := errnoErr(sock_open(int32(kind), &fd))
	return int(fd), err
}

func Bind(fd int, sa Sockaddr) error {
	ip, port, err := flatten(sa)
	if err != nil {
		return err
	}
	return errnoErr(sock_bind(int32(fd), ip, port))
}

func Connect(fd int, sa Sockaddr) error {
	ip, port, err := flatten(sa)
	if err != nil {
		return err
	}
	return errnoErr(sock_connect(int32(fd), ip, port))
}

func Listen(fd, _ int) error { return errnoErr(sock_listen(int32(fd))) }

func Accept(fd int) (int, Sockaddr, error) {
	var accepted int32
	if errno := sock_accept(int32(fd), 0, &accepted); errno != 0 {
		return -1, nil, errnoErr(errno)
	}
	sa, err := Getpeername(int(accepted))
	return int(accepted), sa, err
}

func nameOf(fd int, ofPeer int32) (Sockaddr, error) {
	var ip uint32
	var port int32
	if errno := sock_name(int32(fd), ofPeer, &ip, &port); errno != 0 {
		return nil, errnoErr(errno)
	}
	return inet4(ip, port), nil
}

// Getsockname returns the address of the node if fd is -1.
func Getsockname(fd int) (Sockaddr, error) { return nameOf(fd, 0) }
func Getpeername(fd int) (Sockaddr, error) { return nameOf(fd, 1) }

func Recvfrom(fd int, p []byte, _ int) (int, Sockaddr, error) {
	var count, port int32
	var ip uint32
	if errno := sock_recvfrom(int32(fd), start(p), int32(len(p)), &count, &ip, &port); errno != 0 {
		return 0, nil, errnoErr(errno)
	}
	return int(count), inet4(ip, port), nil
}

func Sendto(fd int, p []byte, _ int, to Sockaddr) error {
	ip, port, err := flatten(to)
	if err != nil {
		return err
	}
	return errnoErr(sock_sendto(int32(fd), start(p), int32(len(p)), ip, port))
}

func Recvmsg(fd int, p, _ []byte, flags int) (n, oobn, recvflags int, from Sockaddr, err error) {
	n, from, err = Recvfrom(fd, p, flags)
	return
}

func SendmsgN(fd int, p, _ []byte, to Sockaddr, flags int) (int, error) {
	if to == nil {
		return Write(fd, p)
	}
	return len(p), Sendto(fd, p, flags, to)
}

func GetsockoptInt(fd, level, option int) (int, error) {
	if level == SOL_SOCKET && option == SO_ERROR {
		return int(sock_error(int32(fd))), nil
	}
	return 0, nil
}

func SetsockoptInt(fd, level, option, value int) error {
	return errnoErr(sock_option(int32(fd), int32(level), int32(option), int32(value)))
}

func Shutdown(fd, how int) error { return errnoErr(sock_shutdown(int32(fd), int32(how))) }
func UnixRights(...int) []byte   { return nil }

// Socket options, role names and network interfaces. The rest of the package is Go's own code for Unix.

package net

import (
	"os"
	"syscall"
	"time"
)

// lookupStaticHost lets the name of a role stand for its first node. Longer contents of /etc/hosts would do the same,
// but would change the runs of programs that never use such a name.
func lookupStaticHost(host string) ([]string, string) {
	if addresses, canonical := lookupHostsFile(host); len(addresses) > 0 || host == "" {
		return addresses, canonical
	}
	if host[len(host)-1] == '.' {
		host = host[:len(host)-1]
	}
	return lookupHostsFile(host + "1")
}

func sysSocket(family, kind, protocol int) (int, error) {
	fd, err := syscall.Socket(family, kind, protocol)
	return fd, os.NewSyscallError("socket", err)
}

func setOption(fd *netFD, level, option, value int) error {
	return wrapSyscallError("setsockopt", syscall.SetsockoptInt(fd.pfd.Sysfd, level, option, value))
}

func setKeepAlive(fd *netFD, on bool) error {
	if on {
		return setOption(fd, syscall.SOL_SOCKET, syscall.SO_KEEPALIVE, 1)
	}
	return setOption(fd, syscall.SOL_SOCKET, syscall.SO_KEEPALIVE, 0)
}

func setKeepAliveIdle(fd *netFD, idle time.Duration) error {
	return setOption(fd, syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE, int(idle/time.Second))
}

func setKeepAliveInterval(fd *netFD, interval time.Duration) error {
	return setOption(fd, syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL, int(interval/time.Second))
}

func setKeepAliveCount(fd *netFD, count int) error {
	return setOption(fd, syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT, count)
}

func setLinger(fd *netFD, seconds int) error {
	return setOption(fd, syscall.SOL_SOCKET, syscall.SO_LINGER, seconds)
}

func lacks(feature string) error {
	syscall.NotSimulated(feature)
	return nil
}

func socketOfFile() error {
	lacks("sockets from files")
	return syscall.ENOPROTOOPT
}

func setDefaultSockopts(_, _, _ int, _ bool) error           { return nil }
func setDefaultListenerSockopts(int) error                   { return nil }
func setDefaultMulticastSockopts(int) error                  { return lacks("multicast") }
func setReadBuffer(*netFD, int) error                        { return lacks("the size of socket buffers") }
func setWriteBuffer(*netFD, int) error                       { return lacks("the size of socket buffers") }
func setNoDelay(*netFD, bool) error                          { return nil }
func fileConn(*os.File) (Conn, error)                        { return nil, socketOfFile() }
func fileListener(*os.File) (Listener, error)                { return nil, socketOfFile() }
func filePacketConn(*os.File) (PacketConn, error)            { return nil, socketOfFile() }
func interfaceMulticastAddrTable(*Interface) ([]Addr, error) { return nil, nil }

func interfaceTable(index int) ([]Interface, error) {
	all := []Interface{
		{Index: 1, MTU: 65536, Name: "lo", Flags: FlagUp | FlagRunning | FlagLoopback},
		{Index: 2, MTU: 1500, Name: "eth0", Flags: FlagUp | FlagRunning},
	}
	if index == 1 || index == 2 {
		return all[index-1 : index], nil
	}
	return all, nil
}

func interfaceAddrTable(of *Interface) ([]Addr, error) {
	own, err := syscall.Getsockname(-1)
	if err != nil {
		return nil, err
	}
	all := []Addr{
		&IPNet{IP: IPv4(127, 0, 0, 1), Mask: CIDRMask(8, 32)},
		&IPNet{IP: IP(own.(*syscall.SockaddrInet4).Addr[:]).To16(), Mask: CIDRMask(24, 32)},
	}
	if of != nil {
		return all[of.Index-1 : of.Index], nil
	}
	return all, nil
}

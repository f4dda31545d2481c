// The allocation-free variants of the datagram calls, in terms of the ordinary ones.

package unix

import "syscall"

func RecvfromInet4(fd int, p []byte, flags int, from *syscall.SockaddrInet4) (int, error) {
	n, sa, err := syscall.Recvfrom(fd, p, flags)
	if err == nil {
		*from = *sa.(*syscall.SockaddrInet4)
	}
	return n, err
}

func RecvfromInet6(fd int, p []byte, flags int, from *syscall.SockaddrInet6) (int, error) {
	var v4 syscall.SockaddrInet4
	n, err := RecvfromInet4(fd, p, flags, &v4)
	from.Port, from.Addr = v4.Port, [16]byte{10: 255, 11: 255}
	copy(from.Addr[12:], v4.Addr[:])
	return n, err
}

func SendtoInet4(fd int, p []byte, flags int, to *syscall.SockaddrInet4) error {
	return syscall.Sendto(fd, p, flags, to)
}

func SendtoInet6(fd int, p []byte, flags int, to *syscall.SockaddrInet6) error {
	return syscall.Sendto(fd, p, flags, to)
}

func SendmsgNInet4(fd int, p, oob []byte, to *syscall.SockaddrInet4, flags int) (int, error) {
	return syscall.SendmsgN(fd, p, oob, to, flags)
}

func SendmsgNInet6(fd int, p, oob []byte, to *syscall.SockaddrInet6, flags int) (int, error) {
	return syscall.SendmsgN(fd, p, oob, to, flags)
}

func RecvmsgInet4(fd int, p, _ []byte, flags int, from *syscall.SockaddrInet4) (n, oobn, recvflags int, err error) {
	n, err = RecvfromInet4(fd, p, flags, from)
	return
}

func RecvmsgInet6(fd int, p, _ []byte, flags int, from *syscall.SockaddrInet6) (n, oobn, recvflags int, err error) {
	n, err = RecvfromInet6(fd, p, flags, from)
	return
}

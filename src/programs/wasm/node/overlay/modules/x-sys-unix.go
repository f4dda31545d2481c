// Added to golang.org/x/sys/unix, which is empty on wasip1.

package unix

import "syscall"

type (
	Errno   = syscall.Errno
	Flock_t = syscall.Flock_t
	Rlimit  = syscall.Rlimit
	Signal  = syscall.Signal
)

const (
	PROT_READ, PROT_WRITE              = syscall.PROT_READ, syscall.PROT_WRITE
	MAP_SHARED, MAP_PRIVATE, MAP_ANON  = syscall.MAP_SHARED, syscall.MAP_PRIVATE, syscall.MAP_ANON
	MADV_NORMAL, MADV_RANDOM           = 0, syscall.MADV_RANDOM
	LOCK_SH, LOCK_EX, LOCK_NB, LOCK_UN = syscall.LOCK_SH, syscall.LOCK_EX, syscall.LOCK_NB, syscall.LOCK_UN
	F_SETLK, F_WRLCK, F_UNLCK          = syscall.F_SETLK, syscall.F_WRLCK, syscall.F_UNLCK
	SOL_SOCKET, RLIMIT_NOFILE          = syscall.SOL_SOCKET, syscall.RLIMIT_NOFILE
	SO_REUSEADDR, SO_REUSEPORT         = syscall.SO_REUSEADDR, syscall.SO_REUSEPORT
	SIGHUP, SIGINT, SIGTERM            = syscall.SIGHUP, syscall.SIGINT, syscall.SIGTERM
	EAGAIN, EINTR, EINVAL, EWOULDBLOCK = syscall.EAGAIN, syscall.EINTR, syscall.EINVAL, syscall.EWOULDBLOCK
)

var (
	Mmap, Munmap, Flock, FcntlFlock = syscall.Mmap, syscall.Munmap, syscall.Flock, syscall.FcntlFlock
	Fsync, Fdatasync                = syscall.Fsync, syscall.Fdatasync
	Getpagesize, SetsockoptInt      = syscall.Getpagesize, syscall.SetsockoptInt
	Getrlimit, Setrlimit            = syscall.Getrlimit, syscall.Setrlimit
)

func Madvise([]byte, int) error { return nil }
func Mlock([]byte) error        { return nil }
func Munlock([]byte) error      { return nil }

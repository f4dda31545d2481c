// Syncs, locks, mappings and signals, which the simulator provides.

package syscall

import "unsafe"

const (
	LOCK_SH, LOCK_EX, LOCK_NB, LOCK_UN             = 1, 2, 4, 8
	PROT_READ, PROT_WRITE, MAP_SHARED, MAP_PRIVATE = 1, 2, 1, 2
	MAP_ANON, MADV_RANDOM, SYS_MADVISE             = 0x20, 1, 28
)

//go:wasmimport wasi_snapshot_preview1 file_sync_start
//go:noescape
func file_sync_start(fd int32, done *int32) Errno

//go:wasmimport wasi_snapshot_preview1 file_lock
func file_lock(fd, how int32) Errno

//go:wasmimport wasi_snapshot_preview1 file_map_size
//go:noescape
func file_map_size(fd int32, offset, length int64, size *int32) Errno

//go:wasmimport wasi_snapshot_preview1 file_map
func file_map(fd int32, offset, length int64, at unsafe.Pointer, size, protection, flags int32) Errno

//go:wasmimport wasi_snapshot_preview1 file_unmap
//go:noescape
func file_unmap(at unsafe.Pointer, size *int32) Errno

//go:wasmimport wasi_snapshot_preview1 signal_open
//go:noescape
func signal_open(fd *int32) Errno

//go:wasmimport wasi_snapshot_preview1 signal_action
func signal_action(signal, action int32) Errno

// ReadByte parks the goroutine until it has read one byte from a descriptor. The package internal/poll sets it.
var ReadByte func(fd int) (byte, error)

// Fsync parks only the goroutine that calls it, as on Linux.
func Fsync(fd int) error {
	var done int32
	if errno := file_sync_start(int32(fd), &done); errno != 0 {
		return errnoErr(errno)
	}
	defer Close(int(done))
	_, err := ReadByte(int(done))
	return err
}

func Fdatasync(fd int) error { return Fsync(fd) }

// A write to a file with O_SYNC returns EINPROGRESS to ask for its sync.
func afterWrite(fd int, errno Errno) error {
	if errno == EINPROGRESS {
		return Fsync(fd)
	}
	return errnoErr(errno)
}

func Flock(fd, how int) error { return errnoErr(file_lock(int32(fd), int32(how))) }

type Flock_t struct {
	Type, Whence int16
	Start, Len   int64
	Pid          int32
}

// FcntlFlock always succeeds, because record locks conflict only between processes and a node has one process.
func FcntlFlock(_ uintptr, command int, lock *Flock_t) error {
	if command == F_GETLK {
		lock.Type = F_UNLCK
	}
	return nil
}

func Setrlimit(int, *Rlimit) error { return nil }

// The runtime provides memory outside the garbage-collected heap.
func allocate(size uintptr) unsafe.Pointer
func release(at unsafe.Pointer, size uintptr)

// Mmap copies the file into memory, and the simulator keeps the copy up to date. Programs ask for gigabytes of address
// space, so the slice may be shorter than length. It always covers the whole file.
func Mmap(fd int, offset int64, length, protection, flags int) ([]byte, error) {
	if flags&MAP_ANON != 0 {
		return make([]byte, length), nil
	}
	var size int32
	if errno := file_map_size(int32(fd), offset, int64(length), &size); errno != 0 {
		return nil, errnoErr(errno)
	}
	at := allocate(uintptr(size))
	if at == nil {
		return nil, ENOMEM
	}
	errno := file_map(int32(fd), offset, int64(length), at, size, int32(protection), int32(flags))
	return unsafe.Slice((*byte)(at), size), errnoErr(errno)
}

func Munmap(mapping []byte) error {
	var size int32
	if file_unmap(start(mapping), &size) == 0 {
		release(start(mapping), uintptr(size))
	}
	return nil
}

// The actions of SetSignalAction.
const SignalDefault, SignalNotify, SignalIgnore = 0, 1, 2

func SetSignalAction(signal, action int) { signal_action(int32(signal), int32(action)) }

// OpenSignals returns a descriptor from which each signal can be read as one byte.
func OpenSignals() int {
	var fd int32
	signal_open(&fd)
	return int(fd)
}

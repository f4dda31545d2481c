// Lets the package syscall park a goroutine, which it cannot do itself.

package poll

import "syscall"

func init() { syscall.ReadByte = readByte }

func readByte(descriptor int) (byte, error) {
	var buffer [1]byte
	_, err := syscall.Read(descriptor, buffer[:])
	if err != syscall.EAGAIN {
		return buffer[0], err
	}
	fd := &FD{Sysfd: descriptor}
	if err := fd.Init("event", true); err != nil {
		return 0, err
	}
	defer fd.pd.close()
	defer fd.pd.evict()
	_, err = fd.Read(buffer[:])
	return buffer[0], err
}

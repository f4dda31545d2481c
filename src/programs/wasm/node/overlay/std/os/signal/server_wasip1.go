// Receives signals from the simulator.

package signal

import "syscall"

func watch() {
	for fd := syscall.OpenSignals(); ; {
		signal, _ := syscall.ReadByte(fd)
		process(syscall.Signal(signal))
	}
}

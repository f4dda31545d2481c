// The identity of the process, which the simulator provides.

package syscall

//go:wasmimport wasi_snapshot_preview1 proc_id
//go:noescape
func proc_id(id *int32) Errno

func processID() int {
	var id int32
	proc_id(&id)
	return int(id)
}

// The identity of the process, and reports of missing features.

package syscall

import "unsafe"

//go:wasmimport wasi_snapshot_preview1 proc_id
//go:noescape
func proc_id(id *int32) Errno

func processID() int {
	var id int32
	proc_id(&id)
	return int(id)
}

//go:wasmimport wasi_snapshot_preview1 feature_missing
//go:noescape
func feature_missing(at unsafe.Pointer, length int32) Errno

// NotSimulated tells the simulator that the program has used a missing feature, so that it is not blamed for a failure.
func NotSimulated(feature string) {
	feature_missing(unsafe.Pointer(unsafe.StringData(feature)), int32(len(feature)))
}

// Memory for file mappings. It is outside the heap, so that it does not affect when garbage is collected.

package runtime

import "unsafe"

//go:linkname syscall_allocate syscall.allocate
func syscall_allocate(size uintptr) unsafe.Pointer {
	var at uintptr
	systemstack(func() {
		lock(&memlock)
		at = uintptr(memAlloc(memRound(size)))
		unlock(&memlock)
	})
	return unsafe.Pointer(at)
}

//go:linkname syscall_release syscall.release
func syscall_release(at unsafe.Pointer, size uintptr) {
	sysFreeOS(at, memRound(size))
}

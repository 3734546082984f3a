//go:build unix

package pdf

import (
	"syscall"

	"github.com/tetratelabs/wazero/experimental"
)

// linearMemory is WebAssembly memory that grows without copying, because it reserves address space for its maximum size
// in advance. The OS allocates physical memory only for the pages that are used. Free returns all pages to the OS.
type linearMemory struct {
	budget *memoryBudget
	mem    []byte
}

func newLinearMemory(a *memoryBudget) experimental.LinearMemory {
	mem, err := syscall.Mmap(-1, 0, int(a.limitBytes),
		syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
	if err != nil {
		mem = nil
	}
	return &linearMemory{budget: a, mem: mem}
}

// Reallocate implements experimental.LinearMemory.
func (l *linearMemory) Reallocate(size uint64) []byte {
	if !l.budget.allowsGrowthTo(size) || size > uint64(len(l.mem)) {
		return nil
	}
	return l.mem[:size]
}

// Free implements experimental.LinearMemory.
func (l *linearMemory) Free() {
	if l.mem == nil {
		return
	}
	// Munmap only fails with EINVAL, for a range that was not mapped here.
	_ = syscall.Munmap(l.mem)
	l.mem = nil
}

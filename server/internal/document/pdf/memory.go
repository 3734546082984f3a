package pdf

import (
	"context"

	"github.com/tetratelabs/wazero/experimental"
)

const wasmPageSize = 64 << 10

// memoryBudget allocates pdfium's linear memory up to a limit, and records whether the limit was hit. A failed malloc
// causes a trap or an incomplete image; the flag distinguishes that from a damaged file.
type memoryBudget struct {
	limitBytes uint64
	limitHit   bool
}

// context returns a context whose WebAssembly modules allocate from a.
func (a *memoryBudget) context(ctx context.Context) context.Context {
	return experimental.WithMemoryAllocator(ctx, experimental.MemoryAllocatorFunc(
		func(_, _ uint64) experimental.LinearMemory { return newLinearMemory(a) },
	))
}

// allows reports whether the memory may grow to size bytes, and records a refusal.
func (a *memoryBudget) allows(size uint64) bool {
	if size > a.limitBytes {
		a.limitHit = true
		return false
	}
	return true
}

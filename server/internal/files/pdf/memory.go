package pdf

import (
	"context"

	"github.com/tetratelabs/wazero/experimental"
)

const wasmPageSize = 64 << 10

// memoryBudget allocates pdfium's WebAssembly memory up to a limit, and records whether the limit was reached. When an
// allocation fails, pdfium crashes or draws an incomplete image. Without this record, the worker would wrongly report
// the file as damaged.
type memoryBudget struct {
	limitBytes uint64
	limitHit   bool
}

// withAllocator returns a context that makes WebAssembly modules allocate their memory from this budget.
func (a *memoryBudget) withAllocator(ctx context.Context) context.Context {
	return experimental.WithMemoryAllocator(ctx, experimental.MemoryAllocatorFunc(
		func(_, _ uint64) experimental.LinearMemory { return newLinearMemory(a) },
	))
}

// allowsGrowthTo reports whether the memory may grow to size bytes. If not, it records that the limit was reached.
func (a *memoryBudget) allowsGrowthTo(size uint64) bool {
	if size > a.limitBytes {
		a.limitHit = true
		return false
	}
	return true
}

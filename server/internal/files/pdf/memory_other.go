//go:build !unix

package pdf

import "github.com/tetratelabs/wazero/experimental"

// linearMemory is backed by a slice that doubles as it grows.
type linearMemory struct {
	budget *memoryBudget
	mem    []byte
}

func newLinearMemory(a *memoryBudget) experimental.LinearMemory { return &linearMemory{budget: a} }

// Reallocate implements experimental.LinearMemory.
func (l *linearMemory) Reallocate(size uint64) []byte {
	if !l.budget.allowsGrowthTo(size) {
		return nil
	}

	if size > uint64(cap(l.mem)) {
		grown := make([]byte, size, max(size, min(2*uint64(cap(l.mem)), l.budget.limitBytes)))
		copy(grown, l.mem)
		l.mem = grown
	}

	l.mem = l.mem[:size]
	return l.mem
}

// Free implements experimental.LinearMemory.
func (l *linearMemory) Free() { l.mem = nil }

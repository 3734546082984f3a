package blob

import (
	"fmt"
	"io"
)

// These constants set the disk space that uploads must leave free for the event log: reservedDiskBytes, or
// 1/smallDiskReserveDivisor of a small disk. The log has priority because an upload can be repeated later, but a live
// meeting cannot.
const (
	reservedDiskBytes       = 256 << 20
	smallDiskReserveDivisor = 20
	bytesBetweenSpaceChecks = 8 << 20 // bytes written between two checks of free space
)

// HasFreeSpace reports whether the disk of dir has more free space than is reserved for the event log. It returns true
// if the free space is unknown.
func HasFreeSpace(dir string) bool {
	free, total, ok := DiskSpace(dir)
	return !ok || free > min(reservedDiskBytes, total/smallDiskReserveDivisor)
}

// NewFreeSpaceCheckingWriter returns a writer that discards its input. The writer fails with ErrNoSpace when the free
// space on the disk of dir falls to the amount reserved for the event log. Use it in an io.MultiWriter to stop a copy
// before the disk is full.
func NewFreeSpaceCheckingWriter(dir string) io.Writer {
	return &freeSpaceCheckingWriter{hasFreeSpace: func() bool { return HasFreeSpace(dir) }}
}

// freeSpaceCheckingWriter checks free disk space on the first write and then periodically.
type freeSpaceCheckingWriter struct {
	hasFreeSpace    func() bool
	bytesUntilCheck int // bytes until the next check
}

// Write implements io.Writer.
func (t *freeSpaceCheckingWriter) Write(p []byte) (int, error) {
	t.bytesUntilCheck -= len(p)
	if t.bytesUntilCheck <= 0 {
		t.bytesUntilCheck = bytesBetweenSpaceChecks
		if !t.hasFreeSpace() {
			return 0, fmt.Errorf("%w: the remaining space is reserved for meetings", ErrNoSpace)
		}
	}
	return len(p), nil
}

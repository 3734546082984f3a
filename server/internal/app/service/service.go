// Package service runs the server as a Windows service. On other systems it only provides the default paths.
package service

import (
	"crypto/sha1" //nolint:gosec // Windows derives service SIDs with SHA-1
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"sync"
	"unicode/utf16"
)

// serviceSID returns the security identifier (SID) that Windows assigns to the service with the given name. The SID is
// a hash of the upper-case name, so it can be computed before the service exists.
func serviceSID(name string) string {
	var wide []byte
	for _, u := range utf16.Encode([]rune(strings.ToUpper(name))) {
		wide = binary.LittleEndian.AppendUint16(wide, u)
	}

	sum := sha1.Sum(wide) //nolint:gosec // as above
	out := "S-1-5-80"
	for i := 0; i < len(sum); i += 4 {
		out += fmt.Sprintf("-%d", binary.LittleEndian.Uint32(sum[i:]))
	}

	return out
}

// rotatingLog is the service's log file. At maxBytes it is rotated, and one old file is kept.
type rotatingLog struct {
	path     string
	maxBytes int64 // bytes

	mu           sync.Mutex
	file         *os.File
	writtenBytes int64
}

func openLog(path string, maxBytes int64) (*rotatingLog, error) {
	l := &rotatingLog{path: path, maxBytes: maxBytes}
	return l, l.open()
}

func (l *rotatingLog) open() (err error) {
	if l.file, err = os.OpenFile(l.path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600); err != nil {
		return err
	}

	info, err := l.file.Stat()
	if err != nil {
		return errors.Join(err, l.file.Close())
	}

	l.writtenBytes = info.Size()
	return nil
}

// Write implements io.Writer. It ignores write errors, because logging must not stop a meeting.
func (l *rotatingLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.writtenBytes > 0 && l.writtenBytes+int64(len(p)) > l.maxBytes {
		l.rotate()
	}

	if l.file != nil {
		n, _ := l.file.Write(p)
		l.writtenBytes += int64(n)
	}

	return len(p), nil
}

// rotate starts a new log file. If another process has the current file open, rotate keeps writing to the current file
// instead.
func (l *rotatingLog) rotate() {
	if l.file != nil {
		_ = l.file.Close()
	}

	old := l.path + ".old"
	if err := os.Remove(old); err == nil || errors.Is(err, fs.ErrNotExist) {
		_ = os.Rename(l.path, old)
	}
	if l.open() != nil {
		l.file = nil
	}
}

// Close closes the file.
func (l *rotatingLog) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.file == nil {
		return nil
	}
	return l.file.Close()
}

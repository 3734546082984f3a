package blob

import (
	"bytes"
	"errors"
	"strings"
	"testing"
)

// A large upload fails before it uses the disk space reserved for the event log. The failed upload leaves no file.
func TestDiskReserveIsPreserved(t *testing.T) {
	s, err := Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	checks := 0
	s.hasFreeSpace = func() bool {
		checks++
		return checks <= 2
	}

	large := bytes.NewReader(make([]byte, 4*bytesBetweenSpaceChecks))
	if _, err := s.Put(t.Context(), large, 1<<30); !errors.Is(err, ErrNoSpace) {
		t.Fatalf("Put() error = %v, want ErrNoSpace", err)
	}
	if consumed := 4*bytesBetweenSpaceChecks - large.Len(); consumed < bytesBetweenSpaceChecks || consumed > 3*bytesBetweenSpaceChecks {
		t.Errorf("Put consumed %d bytes before failing, want 1 to 3 check intervals", consumed)
	}
	if left := listFiles(t, s); len(left) > 0 {
		t.Errorf("files left behind = %v, want none", left)
	}
	if _, err := s.Put(t.Context(), strings.NewReader("small"), 1<<30); !errors.Is(err, ErrNoSpace) {
		t.Errorf("small Put: %v", err)
	}

	s.hasFreeSpace = func() bool { return true }
	if _, err := s.Put(t.Context(), strings.NewReader("small"), 1<<30); err != nil {
		t.Errorf("Put after space was freed: %v", err)
	}
}

func TestDiskSpace(t *testing.T) {
	if free, total, ok := DiskSpace(t.TempDir()); ok && (total == 0 || free > total) {
		t.Errorf("%d of %d bytes are free", free, total)
	}
	if !HasFreeSpace("/no/such/folder") {
		t.Error("HasFreeSpace of a missing folder = false, want true")
	}
}

package blob

import (
	"errors"
	"strings"
	"syscall"
	"testing"

	"phonghop/test/prereq"
)

func TestDiskFull(t *testing.T) {
	prereq.SkipInQuickTier(t, "root")
	dir := t.TempDir()
	prereq.SkipOrFailIfMissing(t, syscall.Mount("tmpfs", dir, "tmpfs", 0, "size=256k"))
	t.Cleanup(func() {
		if err := syscall.Unmount(dir, syscall.MNT_DETACH); err != nil {
			t.Error(err)
		}
	})

	s, err := Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Put(t.Context(), endlessReader{}, 1<<30); !errors.Is(err, ErrNoSpace) {
		t.Fatalf("Put() error = %v, want ErrNoSpace", err)
	}
	if left := listFiles(t, s); len(left) > 0 {
		t.Errorf("files left behind = %v, want none", left)
	}
	if _, err := s.Put(t.Context(), strings.NewReader("small"), 1<<30); err != nil {
		t.Errorf("Put after the failed upload: %v", err)
	}
}

func TestDiskFullErrors(t *testing.T) {
	t.Parallel()
	for _, err := range []error{syscall.ENOSPC, syscall.EDQUOT} {
		if got := wrapIOError("write", err); !errors.Is(got, ErrNoSpace) {
			t.Errorf("wrapIOError(%v) = %v, want ErrNoSpace", err, got)
		}
	}

	if errors.Is(wrapIOError("write", syscall.EIO), ErrNoSpace) {
		t.Error("EIO is reported as ErrNoSpace")
	}
}

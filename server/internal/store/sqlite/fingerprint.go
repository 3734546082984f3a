package sqlite

import (
	"fmt"

	"github.com/djherbis/times"
)

// fileFingerprint identifies a file by its creation time and, if it is closed, its change time (ctime). Unlike the
// other timestamps, a copy cannot preserve these. A time is zero if the file system does not provide it.
func fileFingerprint(path string, closed bool) string {
	t, err := times.Stat(path)
	if err != nil {
		return ""
	}
	var made, changed int64
	if t.HasBirthTime() {
		made = t.BirthTime().UnixNano()
	}
	if closed && t.HasChangeTime() {
		changed = t.ChangeTime().UnixNano()
	}
	return fmt.Sprintf("%d %d", made, changed)
}

// matchesFingerprint reports whether the file at path has the fingerprint left. After an unclean shutdown only the
// creation time is compared.
func matchesFingerprint(left, path string) bool {
	var made, changed int64
	if _, err := fmt.Sscanf(left, "%d %d", &made, &changed); err != nil {
		return false
	}
	return left == fileFingerprint(path, changed != 0)
}

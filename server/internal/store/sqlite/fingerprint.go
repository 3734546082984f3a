package sqlite

import (
	"fmt"

	"github.com/djherbis/times"
)

// fileFingerprint returns a value that distinguishes a file from its copies. The value contains the file's creation
// time and, if the file is closed, its change time (ctime). Copying cannot preserve these timestamps. A time is zero if
// the file system does not provide it.
func fileFingerprint(path string, closed bool) string {
	t, err := times.Stat(path)
	if err != nil {
		return ""
	}

	var created, changed int64
	if t.HasBirthTime() {
		created = t.BirthTime().UnixNano()
	}
	if closed && t.HasChangeTime() {
		changed = t.ChangeTime().UnixNano()
	}

	return fmt.Sprintf("%d %d", created, changed)
}

// matchesFingerprint reports whether the file at path has the recorded fingerprint. After an unclean shutdown only the
// creation time is compared.
func matchesFingerprint(recorded, path string) bool {
	var created, changed int64
	if _, err := fmt.Sscanf(recorded, "%d %d", &created, &changed); err != nil {
		return false
	}
	return recorded == fileFingerprint(path, changed != 0)
}

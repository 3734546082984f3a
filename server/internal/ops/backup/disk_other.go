//go:build !unix

package backup

// chownLike does nothing: files inherit the permissions of their folder.
func chownLike(_, _ string) error { return nil }

// syncDir does nothing: directories cannot be synced on this system.
func syncDir(string) error { return nil }

// deviceOf reports no device. A missing disk has no drive letter here, so it cannot be mistaken for an empty folder.
func deviceOf(string) (uint64, bool) { return 0, false }

func isReadOnlyFS(error) bool { return false }

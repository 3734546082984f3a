//go:build !unix

package backup

// deviceOf always returns false on this platform. The device number is only needed to tell a disconnected disk from an
// empty folder. Here a disconnected disk has no drive letter, so the two cannot be confused.
func deviceOf(string) (uint64, bool) { return 0, false }

func isReadOnlyFS(error) bool { return false }

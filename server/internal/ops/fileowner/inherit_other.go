//go:build !unix

package fileowner

// Inherit does nothing: files inherit the permissions of their folder.
func Inherit(_, _ string) error { return nil }

func noFollowFlag() int { return 0 }

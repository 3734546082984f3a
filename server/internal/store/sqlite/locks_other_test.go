//go:build !linux && !darwin

package sqlite_test

func tryExclusiveLock(string) error { return nil }

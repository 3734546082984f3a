//go:build !linux

package main

import "os"

func datasync(f *os.File) error { return f.Sync() }

// dropPageCache does nothing on this system, so restarts are measured with a warm page cache.
func dropPageCache(*os.File) error { return nil }

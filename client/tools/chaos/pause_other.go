//go:build !unix

package main

import "os"

// setSuspended does nothing on systems that cannot suspend a process.
func setSuspended(*os.Process, bool) error { return nil }

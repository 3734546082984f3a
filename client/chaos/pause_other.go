//go:build !unix

package main

import "os"

// pause does nothing on systems that cannot suspend a process.
func pause(*os.Process, bool) error { return nil }

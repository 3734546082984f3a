// Package pdftest is for tests that draw with the real pdfium.
package pdftest

import (
	"os"
	"path/filepath"
)

// Compiled is a folder in which pdfium's compiled code is kept for all tests of a user, as Go keeps its own: compiling takes longer
// than they do. What lies there is named by the code and the compiler that it came from. The sample of the demo compiles it anew.
func Compiled() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "" // nothing is kept
	}
	return filepath.Join(dir, "phonghop", "tests", "pdfium")
}

// Package pdftest supports tests that use the real pdfium.
package pdftest

import (
	"os"
	"path/filepath"
)

// CacheDir returns a per-user directory that caches compiled pdfium code across test runs, because compiling takes
// longer than the tests. Entries are keyed by code and compiler. The demo sample does not use this cache.
func CacheDir() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "" // no caching
	}
	return filepath.Join(dir, "phonghop", "tests", "pdfium")
}

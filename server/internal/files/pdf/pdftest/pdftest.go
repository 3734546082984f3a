// Package pdftest supports tests that use the real pdfium.
package pdftest

import (
	"os"
	"path/filepath"
)

// CacheDir returns a per-user directory that caches compiled pdfium code across test runs. Compiling pdfium takes
// longer than running the tests. Cache entries are keyed by the WebAssembly code and the compiler. The demo sample does
// not use this cache.
func CacheDir() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "" // no caching
	}
	return filepath.Join(dir, "phonghop", "tests", "pdfium")
}

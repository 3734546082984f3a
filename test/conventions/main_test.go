package conventions

import (
	"log"
	"os"
	"testing"
)

// TestMain changes to the repository's root, so that the tests use the paths that the documentation uses.
func TestMain(m *testing.M) {
	if err := os.Chdir("../.."); err != nil {
		log.Fatal(err)
	}
	m.Run()
}

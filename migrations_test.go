package phonghop_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// Migration numbers must be consecutive and unique: a duplicate prevents the server from starting.
func TestMigrationsAreNumbered(t *testing.T) {
	files, err := os.ReadDir("server/internal/store/sqlite/migrations")
	if err != nil {
		t.Fatal(err)
	}
	for i, f := range files {
		if number := fmt.Sprintf("%04d_", i+1); !strings.HasPrefix(f.Name(), number) {
			t.Errorf("%s: want the prefix %s", f.Name(), number)
		}
	}
}

package app_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"phonghop/client/internal/ui/shell"
)

func TestEveryRouteHasAHandler(t *testing.T) {
	source, err := os.ReadFile(filepath.Join("..", "..", "route", "route.go"))
	if err != nil {
		t.Fatal(err)
	}

	handled := shell.HandledRoutes()
	declared := regexp.MustCompile(`func \((\w+)\) isRoute`).FindAllSubmatch(source, -1)
	for _, match := range declared {
		if name := string(match[1]); !handled[name] {
			t.Errorf("route.%s has no shell.Handle, or package app does not import its package", name)
		}
	}

	if len(declared) != len(handled) {
		t.Errorf("%d routes are declared, and %d handled", len(declared), len(handled))
	}
}

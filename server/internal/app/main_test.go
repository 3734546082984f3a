package app_test

import (
	"os"
	"testing"

	"phonghop/server/internal/store/postgres/pgtest"
)

func TestMain(m *testing.M) {
	os.Exit(pgtest.Main(m))
}

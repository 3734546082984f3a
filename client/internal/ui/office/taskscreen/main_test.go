package taskscreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/fakeapp"
)

func TestMain(m *testing.M) { fakeapp.Main(m) }

package minutesscreen_test

import (
	"testing"

	"phonghop/client/internal/ui/app/apptest"
)

func TestMain(m *testing.M) { apptest.Main(m) }

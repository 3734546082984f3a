package pageview_test

import (
	"testing"

	"phonghop/client/internal/ui/uitest"
)

func TestMain(m *testing.M) { uitest.RunSharded(m) }

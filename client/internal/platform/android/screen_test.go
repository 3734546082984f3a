package android

import "testing"

func TestScreenStaysOnOnlyWhenNeededInForeground(t *testing.T) {
	held := 0
	s := &Screen{acquire: func(lockKind) func() {
		held++
		return func() { held-- }
	}}
	for i, step := range []struct {
		set   func(bool)
		value bool
		want  int
	}{
		{s.SetInBackground, false, 0},
		{s.SetNeeded, true, 1},
		{s.SetNeeded, true, 1},
		{s.SetInBackground, true, 0},
		{s.SetNeeded, true, 0},
		{s.SetInBackground, false, 1},
		{s.SetNeeded, false, 0},
		{s.SetNeeded, false, 0},
	} {
		step.set(step.value)
		if held != step.want {
			t.Fatalf("step %d: %d locks are held, want %d", i, held, step.want)
		}
	}
}

package mainthread

import "testing"

// After shutdown, Fyne runs a function on the goroutine that submitted it instead of the UI goroutine. Do must drop the
// function in that case.
func TestDoDropsWorkOffTheUIGoroutine(t *testing.T) {
	elsewhere := func(f func()) {
		done := make(chan struct{})
		go func() {
			defer close(done)
			f()
		}()
		<-done
	}

	cases := []struct {
		name  string
		owned bool
		run   Runner
		want  bool
	}{
		{"on the screen's goroutine", true, func(f func()) { f() }, true},
		{"on another", true, elsewhere, false},
		{"nobody has said where the screen is", false, elsewhere, true},
	}

	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			defer ReplaceRunner(c.run)()
			if c.owned {
				defer ClaimCurrentGoroutine()()
			}
			ran := false
			Do(func() { ran = true })
			if ran != c.want {
				t.Errorf("ran: %t", ran)
			}
		})
	}
}

func TestHeldWorkRunsInOrderAfterTheRelease(t *testing.T) {
	defer ReplaceRunner(func(f func()) { f() })() // as Fyne does before its loop runs

	release := Hold()
	order := ""
	Do(func() {
		Do(func() { order += "d" })
		order += "b"
	})
	Do(func() { order += "c" })
	order += "a"
	release()
	Do(func() { order += "e" })
	if order != "abcde" {
		t.Errorf("order: %s", order)
	}
}

package prereq

import "testing"

// recorder records how a test would have ended.
type recorder struct {
	testing.TB
	result string
}

func (r *recorder) Skip(...any)          { r.result = "skip" }
func (r *recorder) Skipf(string, ...any) { r.result = "skip" }
func (r *recorder) Fatal(...any)         { r.result = "fail" }

func TestTiers(t *testing.T) {
	for tier, want := range map[string][3]string{
		"quick": {"skip", "skip", "run"},
		"":      {"run", "skip", "run"},
		"all":   {"run", "fail", "run"},
	} {
		t.Setenv(tierEnv, tier)
		slow, missing, present := &recorder{t, "run"}, &recorder{t, "run"}, &recorder{t, "run"}
		FullTier(slow, "root")
		Programs(missing, "no-such-program")
		Check(present, nil)
		if got := [3]string{slow.result, missing.result, present.result}; got != want {
			t.Errorf("tier %q: got %v, want %v", tier, got, want)
		}
	}
}

package prereq

import "testing"

// testOutcomeRecorder records how a test would have ended.
type testOutcomeRecorder struct {
	testing.TB
	result string
}

func (r *testOutcomeRecorder) Skip(...any)          { r.result = "skip" }
func (r *testOutcomeRecorder) Skipf(string, ...any) { r.result = "skip" }
func (r *testOutcomeRecorder) Fatal(...any)         { r.result = "fail" }

func TestEachTestTierSkipsOrFailsAsExpected(t *testing.T) {
	for tier, want := range map[string][3]string{
		"quick": {"skip", "skip", "run"},
		"":      {"run", "skip", "run"},
		"all":   {"run", "fail", "run"},
	} {
		t.Setenv(testTierEnvVar, tier)
		slow := &testOutcomeRecorder{t, "run"}
		missing := &testOutcomeRecorder{t, "run"}
		present := &testOutcomeRecorder{t, "run"}
		SkipInQuickTier(slow, "root")
		RequirePrograms(missing, "no-such-program")
		SkipOrFailIfMissing(present, nil)
		if got := [3]string{slow.result, missing.result, present.result}; got != want {
			t.Errorf("tier %q: got %v, want %v", tier, got, want)
		}
	}
}

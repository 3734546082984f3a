// Package prereq skips or fails tests that need more than Go: root, a database server or another program.
//
// The environment variable PHONGHOP_TEST_TIER selects the behaviour:
//
// quick (make test) tests that call SkipInQuickTier are skipped
// unset (go test) a test is skipped only if its prerequisite is missing
// all (make test-all) a missing prerequisite fails the test
package prereq

import (
	"os"
	"os/exec"
	"testing"
)

const testTierEnvVar = "PHONGHOP_TEST_TIER"

// SkipInQuickTier skips the test if PHONGHOP_TEST_TIER is "quick". prerequisite names what the test needs: "root", or a
// server such as "PostgreSQL".
func SkipInQuickTier(t testing.TB, prerequisite string) {
	t.Helper()
	if os.Getenv(testTierEnvVar) == "quick" {
		t.Skipf("needs %s; make test-all runs it", prerequisite)
	}
}

// SkipOrFailIfMissing ends the test if err reports a missing prerequisite. The test fails if PHONGHOP_TEST_TIER is
// "all", and is skipped otherwise.
func SkipOrFailIfMissing(t testing.TB, err error) {
	t.Helper()
	if err != nil && os.Getenv(testTierEnvVar) == "all" {
		t.Fatal("missing prerequisite:", err)
	} else if err != nil {
		t.Skip("missing prerequisite:", err)
	}
}

// RequirePrograms calls Check for each program that is not installed. packaging/debian-packages.sh installs them.
func RequirePrograms(t testing.TB, names ...string) {
	t.Helper()
	for _, name := range names {
		_, err := exec.LookPath(name)
		SkipOrFailIfMissing(t, err)
	}
}

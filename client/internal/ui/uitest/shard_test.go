package uitest

import (
	"os"
	"os/exec"
	"regexp"
	"testing"
)

// failVariable makes the two tests below fail with the ID of their process. They are adjacent, so each shard has one.
const failVariable = "PHONGHOP_TEST_FAIL_SHARDS"

func TestMain(m *testing.M) { RunSharded(m) }

func TestShardedRunReportsTheFailuresOfBothProcesses(t *testing.T) {
	failIfAsked(t)

	run := exec.Command(os.Args[0])
	run.Env = append(os.Environ(), failVariable+"=1")
	output, err := run.CombinedOutput()

	failures := regexp.MustCompile(`failed in process \d+`).FindAllString(string(output), -1)
	if err == nil || len(failures) != 2 || failures[0] == failures[1] {
		t.Errorf("error %v, output:\n%s", err, output)
	}
}

func TestShardDoesNotSplitItself(t *testing.T) {
	failIfAsked(t)

	run := exec.Command(os.Args[0], "-test.run=^TestShard")
	run.Env = append(os.Environ(), failVariable+"=1")
	output, err := run.CombinedOutput()

	failures := regexp.MustCompile(`failed in process \d+`).FindAllString(string(output), -1)
	if err == nil || len(failures) != 2 || failures[0] != failures[1] {
		t.Errorf("error %v, output:\n%s", err, output)
	}
}

func failIfAsked(t *testing.T) {
	if os.Getenv(failVariable) != "" {
		t.Fatalf("failed in process %d", os.Getpid())
	}
}

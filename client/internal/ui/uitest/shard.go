package uitest

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// shardableFlags are the flags with which a run may be split. Any other flag selects tests or asks for output in one order.
var shardableFlags = []string{"test.count", "test.paniconexit0", "test.testlogfile", "test.timeout"}

// RunSharded runs the tests of a package in two processes, each with every second top-level test, and exits. Fyne has one app per
// process, so tests with a window cannot use t.Parallel. Call it from the TestMain of a package whose tests take more than about 7 s:
//
//	func TestMain(m *testing.M) { uitest.RunSharded(m) }
//
// With a flag such as -run, -v or -cover, all tests run in this process.
func RunSharded(m *testing.M) {
	flag.Parse()
	canShard := true
	flag.Visit(func(f *flag.Flag) {
		canShard = canShard && slices.Contains(shardableFlags, f.Name)
	})
	if !canShard {
		os.Exit(m.Run())
	}

	if err := runShards(); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
	os.Exit(0)
}

func runShards() error {
	list, err := testBinary("-test.list=^(Test|Fuzz|Example)").Output()
	if err != nil {
		return fmt.Errorf("list the tests: %w", err)
	}

	var shards [2][]string
	for i, name := range strings.Fields(string(list)) {
		shards[i%len(shards)] = append(shards[i%len(shards)], name)
	}

	dir, err := os.MkdirTemp("", "shards")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)

	results := make(chan error)
	var logs []string
	for i, names := range shards {
		log := filepath.Join(dir, fmt.Sprint(i))
		logs = append(logs, log)
		go func() { results <- runShard(names, log) }()
	}

	for range shards {
		err = errors.Join(err, <-results)
	}
	if err != nil {
		return err
	}

	return mergeTestLogs(logs)
}

// runShard runs the named tests in a child process. If they fail, the error contains their output.
func runShard(names []string, testLog string) error {
	args := append(slices.Clone(os.Args[1:]), "-test.run=^("+strings.Join(names, "|")+")$", "-test.testlogfile="+testLog)
	output, err := testBinary(args...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s%w", output, err)
	}
	return nil
}

func testBinary(args ...string) *exec.Cmd {
	return exec.CommandContext(context.Background(), os.Args[0], args...) //nolint:gosec // this program, with the go command's arguments
}

// mergeTestLogs tells the go command which files and environment variables the shards have read. It would otherwise not cache the
// result.
func mergeTestLogs(paths []string) error {
	target := flag.Lookup("test.testlogfile").Value.String()
	if target == "" {
		return nil
	}

	header := []byte("# test log\n")
	merged := slices.Clone(header)
	for _, path := range paths {
		log, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		merged = append(merged, bytes.TrimPrefix(log, header)...)
	}

	return os.WriteFile(target, merged, 0o600) //nolint:gosec // the go command has chosen the path
}

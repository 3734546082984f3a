package sqlite_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"testing"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/store/sqlite"
	"phonghop/shared/protocol"
)

// appendDirEnvVar is the name of an environment variable. If it is set, a child test process appends to the event log
// in the given directory until the process is killed.
const appendDirEnvVar = "PHONGHOP_TEST_APPEND_TO"

// tryLockEnvVar is the name of an environment variable. If it is set, a child test process tries to lock a database
// exclusively.
const tryLockEnvVar = "PHONGHOP_TEST_ALONE"

func TestMain(m *testing.M) {
	if path := os.Getenv(tryLockEnvVar); path != "" {
		fmt.Print(tryExclusiveLock(path))
		os.Exit(0)
	}

	if dir := os.Getenv(appendDirEnvVar); dir != "" {
		if err := appendForever(context.Background(), dir, os.Stdout); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
	}

	os.Exit(m.Run())
}

const killTestOwner = "meeting/killed"

// appendForever appends batches of one to eight entries to two streams, occasionally saves snapshots, and prints the
// last saved sequence number after each batch.
func appendForever(ctx context.Context, dir string, out io.Writer) error {
	db, err := sqlite.Open(ctx, dir)
	if err != nil {
		return err
	}

	l := db.Log()
	saved, err := l.Load(ctx, killTestOwner, 0)
	if err != nil {
		return err
	}

	seq := uint64(len(saved.Entries) / 2)
	for n := 0; ; n++ {
		b := engine.LogWriteBatch{Owner: killTestOwner}
		for range 1 + rand.IntN(8) {
			seq++
			b.Entries = append(b.Entries, killTestEntry("a", seq), killTestEntry("b", seq))
			b.Receipts = append(b.Receipts, killTestReceipt(seq))
		}

		b.Summary = &engine.StoredMeetingSummary{MeetingID: "killed", Body: fmt.Append(nil, seq)}
		if err := l.Append(ctx, b); err != nil {
			return err
		}
		if _, err := fmt.Fprintln(out, seq); err != nil {
			return err
		}

		if n%50 == 49 {
			// Save the snapshot under a reducer version that the test does not load. Load then ignores the snapshot and
			// returns all entries.
			s := []engine.Snapshot{{Stream: "a", Seq: seq, State: make([]byte, 20_000)}}
			if err := l.SaveSnapshots(ctx, killTestOwner, 1, s); err != nil {
				return err
			}
		}
	}
}

func killTestEntry(stream string, seq uint64) engine.LogEntry {
	return engine.LogEntry{Stream: stream, Seq: seq, Body: fmt.Appendf(nil, "%s%0*d", stream, rand.IntN(600), seq)}
}

func killTestReceipt(seq uint64) engine.Receipt {
	return engine.Receipt{
		CommandKey: engine.CommandKey{PersonID: "p", ClientID: "c", CommandID: fmt.Sprint(seq)},
		Positions:  []protocol.Position{{Stream: "a", Seq: seq}},
	}
}

// TestAcknowledgedWritesSurviveKill repeatedly kills a process that writes batches of log entries. Every acknowledged
// batch must survive. An unacknowledged batch must be stored either completely or not at all.
func TestAcknowledgedWritesSurviveKill(t *testing.T) {
	rounds := 25
	if testing.Short() {
		rounds = 5
	}

	dir := t.TempDir()
	var acknowledged uint64
	epoch := readEpoch(t, dir)

	for round := range rounds {
		lastAcked := writeAndKill(t, dir, time.Duration(rand.IntN(150))*time.Millisecond)
		acknowledged = max(acknowledged, lastAcked)
		stored := verifyAfterKill(t, dir, acknowledged)
		if t.Failed() {
			t.Fatalf("round %d: acknowledged %d, stored %d", round, acknowledged, stored)
		}
		acknowledged = stored
	}

	if current := readEpoch(t, dir); current != epoch {
		t.Errorf("epoch changed from %s to %s, which forces every device to resynchronize", epoch, current)
	}

	t.Logf("%d rounds, %d entries kept in each of two streams", rounds, acknowledged)
}

// writeAndKill lets a child process write for a while after its first batch, kills it, and returns the last sequence
// number that it acknowledged.
func writeAndKill(t *testing.T, dir string, after time.Duration) uint64 {
	t.Helper()
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), appendDirEnvVar+"="+dir)
	cmd.Stderr = os.Stderr

	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	var last uint64
	var timer *time.Timer
	lines := bufio.NewScanner(out)
	for lines.Scan() {
		var seq uint64
		if _, err := fmt.Sscan(lines.Text(), &seq); err == nil {
			last = seq
		}
		if timer == nil {
			timer = time.AfterFunc(after, func() { _ = cmd.Process.Kill() })
		}
	}

	if timer == nil {
		t.Fatalf("the server wrote nothing: %v", cmd.Wait())
	}
	if err := cmd.Wait(); cmd.ProcessState.Exited() {
		t.Fatalf("the child process exited before it was killed: %v", err)
	}

	return last
}

// verifyAfterKill verifies the database of a killed server and returns its last sequence number.
func verifyAfterKill(t *testing.T, dir string, acknowledged uint64) uint64 {
	t.Helper()
	db, err := sqlite.Open(t.Context(), dir)
	if err != nil {
		t.Fatalf("Open: %v", err)
	}
	defer func() {
		if err := db.Close(); err != nil {
			t.Errorf("Close: %v", err)
		}
	}()

	saved, err := db.Log().Load(t.Context(), killTestOwner, 0)
	if err != nil {
		t.Fatal(err)
	}

	heads := map[string]uint64{}
	for _, e := range saved.Entries {
		heads[e.Stream]++
		if e.Seq != heads[e.Stream] {
			t.Fatalf("%s: sequence number = %d, want %d", e.Stream, e.Seq, heads[e.Stream])
		}
	}

	stored := heads["a"]
	if stored < acknowledged || heads["b"] != stored {
		t.Errorf("stream heads = %v, want equal and not behind the acknowledged write", heads)
	}

	for _, seq := range []uint64{acknowledged, stored} {
		want := killTestReceipt(seq)
		got, ok, err := db.Log().Receipt(t.Context(), killTestOwner, want.CommandKey)
		if !ok || err != nil || len(got.Positions) != 1 || got.Positions[0].Seq != seq {
			t.Errorf("receipt of %d: %v, %t, %v", seq, got, ok, err)
		}
	}

	if all, err := db.Log().Summaries(t.Context()); err != nil || len(all) != 1 || string(all[0].Body) != fmt.Sprint(stored) {
		t.Errorf("summaries after %d: %v, %v", stored, all, err)
	}

	return stored
}

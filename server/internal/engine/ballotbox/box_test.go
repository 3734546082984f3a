package ballotbox_test

import (
	"bufio"
	"bytes"
	"context"
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/store/sqlite/ballots"
	"phonghop/shared/domain/poll"
	"phonghop/shared/secretballot"
)

const testVoteName = "m/i/v"

// fixture is a Service with a store on disk.
type fixture struct {
	*ballotbox.Service
	store *ballots.Store
}

func openFixtureInDir(t testing.TB, dir string) *fixture {
	t.Helper()
	store, err := ballots.Open(context.Background(), dir)
	if err != nil {
		t.Fatal(err)
	}
	return &fixture{ballotbox.Open(store), store}
}

func (fx *fixture) close(t testing.TB) {
	t.Helper()
	fx.Close()
	if err := fx.store.Close(); err != nil {
		t.Error(err)
	}
}

func secretPoll() poll.Poll {
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	return poll.Poll{Method: poll.Approve, Mode: poll.Secret, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule}
}

func voteKey(t testing.TB, fx *fixture, name string) []byte {
	t.Helper()
	k, err := fx.PublicKey(context.Background(), name)
	if err != nil {
		t.Fatal(err)
	}
	return k
}

// obtainSignedBallot obtains a signed token as a device does.
func obtainSignedBallot(t testing.TB, fx *fixture, name, person string, seed byte) ballotbox.Ballot {
	t.Helper()
	r, err := secretballot.NewBlindSignatureRequest(name, voteKey(t, fx, name), append(make([]byte, secretballot.SeedSize-1), seed))
	if err != nil {
		t.Fatal(err)
	}
	if err := fx.Claim(context.Background(), name, secretPoll(), 20, person, r.BlindedToken()); err != nil {
		t.Fatal(err)
	}

	blindSignature, err := fx.Sign(context.Background(), name, person, r.BlindedToken())
	if err != nil {
		t.Fatal(err)
	}

	signature, err := r.UnblindSignature(blindSignature)
	if err != nil {
		t.Fatal(err)
	}

	return ballotbox.Ballot{Vote: name, Token: r.Token(), Signature: signature}
}

func withMarks(b ballotbox.Ballot, marks ...int) ballotbox.Ballot {
	b.Marks = marks
	return b
}

func castAndCheck(t testing.TB, fx *fixture, b ballotbox.Ballot, wantDuplicate bool, want error) {
	t.Helper()
	duplicate, err := fx.Cast(context.Background(), b)
	if duplicate != wantDuplicate || !errors.Is(err, want) {
		t.Errorf("marks %v: again %v, %v, want %v, %v", b.Marks, duplicate, err, wantDuplicate, want)
	}
}

func TestSecretBallots(t *testing.T) {
	dir := t.TempDir()
	fx := openFixtureInDir(t, dir)
	ctx := context.Background()
	an := obtainSignedBallot(t, fx, testVoteName, "an", 1)
	binh := obtainSignedBallot(t, fx, testVoteName, "binh", 2)
	other := obtainSignedBallot(t, fx, "m/i/w", "an", 3)
	castAndCheck(t, fx, withMarks(an, 0), false, nil)
	castAndCheck(t, fx, withMarks(an, 0), true, nil)
	castAndCheck(t, fx, withMarks(an, 1), false, ballotbox.ErrTokenUsed)
	castAndCheck(t, fx, withMarks(binh), false, ballotbox.ErrInvalidBallot)
	castAndCheck(t, fx, withMarks(binh, 3), false, ballotbox.ErrInvalidBallot)
	castAndCheck(t, fx, withMarks(binh, 0, 1), false, ballotbox.ErrInvalidBallot)
	forged := binh
	forged.Token[3] ^= 1
	castAndCheck(t, fx, withMarks(forged, 0), false, secretballot.ErrForgedSignature)
	moved := other
	moved.Vote = testVoteName
	castAndCheck(t, fx, withMarks(moved, 0), false, secretballot.ErrForgedSignature)
	nowhere := binh
	nowhere.Vote = "m/i/none"
	castAndCheck(t, fx, withMarks(nowhere, 0), false, ballotbox.ErrNoVote)

	// The server restarts after it has signed the voter's token and before the voter casts the ballot.
	fx.close(t)
	fx = openFixtureInDir(t, dir)
	defer fx.close(t)

	duplicate := obtainSignedBallot(t, fx, testVoteName, "binh", 2)
	if duplicate.Token != binh.Token || string(duplicate.Signature) != string(binh.Signature) {
		t.Error("the same request was signed differently")
	}

	r, err := secretballot.NewBlindSignatureRequest(testVoteName, voteKey(t, fx, testVoteName), make([]byte, secretballot.SeedSize))
	if err != nil {
		t.Fatal(err)
	}
	if err := fx.Claim(ctx, testVoteName, secretPoll(), 20, "binh", r.BlindedToken()); !errors.Is(err, ballotbox.ErrTokenAlreadyIssued) {
		t.Errorf("a second ballot of one person: %v", err)
	}
	if _, err := fx.Sign(ctx, testVoteName, "binh", r.BlindedToken()); !errors.Is(err, ballotbox.ErrTokenAlreadyIssued) {
		t.Errorf("a second signature of one person: %v", err)
	}

	castAndCheck(t, fx, withMarks(binh, 2), false, nil)

	list, err := fx.Seal(ctx, testVoteName)
	if err != nil || len(list) != 2 {
		t.Fatal(list, err)
	}

	castAndCheck(t, fx, withMarks(binh, 2), true, nil)
	late := withMarks(obtainSignedBallot(t, fx, "m/i/w", "chi", 9), 0)
	late.Vote = testVoteName
	castAndCheck(t, fx, late, false, secretballot.ErrForgedSignature)
	if err := fx.Claim(ctx, testVoteName, secretPoll(), 20, "dung", r.BlindedToken()); !errors.Is(err, ballotbox.ErrVoteEnded) {
		t.Errorf("a claim after the close: %v", err)
	}
	if err := fx.Discard(ctx, testVoteName); err != nil {
		t.Error(err)
	}

	castAndCheck(t, fx, withMarks(binh, 2), false, ballotbox.ErrNoVote)
}

func TestInvalidTokenRequestsAreRefused(t *testing.T) {
	fx := openFixtureInDir(t, t.TempDir())
	defer fx.close(t)

	ctx := context.Background()
	voteKey(t, fx, testVoteName)
	for name, blinded := range map[string][]byte{
		"none":      nil,
		"short":     make([]byte, 255),
		"long":      make([]byte, 257),
		"too large": bytes.Repeat([]byte{0xff}, 256),
	} {
		if err := fx.Claim(ctx, testVoteName, secretPoll(), 20, "an", blinded); !errors.Is(err, ballotbox.ErrInvalidBallot) {
			t.Errorf("%s: %v", name, err)
		}
	}

	if err := fx.Claim(ctx, "none", secretPoll(), 20, "an", make([]byte, 256)); !errors.Is(err, ballotbox.ErrNoVote) {
		t.Errorf("no vote: %v", err)
	}
}

// newSignedBallots signs n ballots directly with the vote's key. Blind signing gives equivalent signatures but is
// slower.
func newSignedBallots(t testing.TB, fx *fixture, n int) []ballotbox.Ballot {
	t.Helper()
	voteKey(t, fx, testVoteName)

	b, err := fx.store.Find(context.Background(), testVoteName)
	if err != nil {
		t.Fatal(err)
	}

	k, err := x509.ParsePKCS8PrivateKey(b.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}

	private := k.(*rsa.PrivateKey)
	if err := fx.Claim(context.Background(), testVoteName, secretPoll(), n, "first", make([]byte, private.Size())); err != nil {
		t.Fatal(err)
	}

	out := make([]ballotbox.Ballot, n)
	var wg sync.WaitGroup
	for w := range runtime.GOMAXPROCS(0) {
		wg.Go(func() {
			for i := w; i < n; i += runtime.GOMAXPROCS(0) {
				x := ballotbox.Ballot{Vote: testVoteName, Marks: []int{i % 3}}
				_, _ = rand.Read(x.Token[:])
				h := crypto.SHA384.New()
				_, _ = fmt.Fprintf(h, "phonghop ballot 1\n%s\n%s", testVoteName, x.Token[:])
				signature, err := rsa.SignPSS(rand.Reader, private, crypto.SHA384, h.Sum(nil), &rsa.PSSOptions{SaltLength: 48})
				if err != nil {
					t.Error(err)
				}
				x.Signature = signature
				out[i] = x
			}
		})
	}

	wg.Wait()
	return out
}

// Thousands of ballots are cast concurrently, and every ballot is sent twice. Every ballot must be counted exactly
// once, and the store must write the ballots in batches.
func TestBurstOfBallots(t *testing.T) {
	n := 5000
	if testing.Short() {
		n = 500
	}

	fx := openFixtureInDir(t, t.TempDir())
	defer fx.close(t)

	all := newSignedBallots(t, fx, n)
	var fresh, duplicate atomic.Int64
	var wg sync.WaitGroup
	for i := range 2 * n {
		wg.Go(func() {
			known, err := fx.Cast(context.Background(), all[i%n])
			switch {
			case err != nil:
				t.Errorf("ballot %d: %v", i%n, err)
			case known:
				duplicate.Add(1)
			default:
				fresh.Add(1)
			}
		})
	}

	wg.Wait()
	if fresh.Load() != int64(n) || duplicate.Load() != int64(n) {
		t.Errorf("%d new and %d known of %d", fresh.Load(), duplicate.Load(), n)
	}

	list, err := fx.Seal(context.Background(), testVoteName)
	if err != nil || len(list) != n {
		t.Fatalf("%d in the list, %v", len(list), err)
	}

	marks := map[[32]byte]int{}
	for _, b := range all {
		marks[b.Token] = b.Marks[0]
	}

	for _, b := range list {
		if want, ok := marks[b.Token]; !ok || len(b.Marks) != 1 || b.Marks[0] != want {
			t.Fatalf("%x has %v, want %d", b.Token, b.Marks, want)
		}
		delete(marks, b.Token)
	}
}

const childProcessDirEnvVar = "PHONGHOP_TEST_BALLOTS"

// TestCastInChildProcess is the process that TestKilledWhileCasting kills.
func TestCastInChildProcess(t *testing.T) {
	dir := os.Getenv(childProcessDirEnvVar)
	if dir == "" {
		t.Skip("only as a child")
	}

	fx := openFixtureInDir(t, dir)
	for _, b := range newSignedBallots(t, fx, 2000) {
		go func() {
			if _, err := fx.Cast(context.Background(), b); err == nil {
				fmt.Printf("counted %x\n", b.Token) // one write, so lines do not interleave
			}
		}()
	}

	select {}
}

// Killing the process loses no acknowledged ballot, and the vote continues.
func TestKilledWhileCasting(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a process")
	}

	dir := t.TempDir()
	child := exec.Command(os.Args[0], "-test.run", "^TestCastInChildProcess$") //nolint:gosec // the test binary
	child.Env = append(os.Environ(), childProcessDirEnvVar+"="+dir)

	out, err := child.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}

	var counted []string
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if token, ok := strings.CutPrefix(lines.Text(), "counted "); ok && len(token) == 64 {
			counted = append(counted, token)
		}
		if len(counted) == 300 {
			_ = child.Process.Kill() // its earlier output still arrives
		}
	}

	_ = child.Wait()
	if len(counted) < 300 {
		t.Fatalf("only %d were counted before the end", len(counted))
	}

	fx := openFixtureInDir(t, dir)
	defer fx.close(t)

	more := obtainSignedBallot(t, fx, testVoteName, "an", 1)
	castAndCheck(t, fx, withMarks(more, 1), false, nil)

	list, err := fx.Seal(context.Background(), testVoteName)
	if err != nil {
		t.Fatal(err)
	}

	stored := map[string]bool{}
	for _, b := range list {
		stored[hex.EncodeToString(b.Token[:])] = true
	}

	for _, token := range counted {
		if !stored[token] {
			t.Errorf("%s was acknowledged and is lost", token)
		}
	}

	t.Logf("%d acknowledged, %d kept", len(counted), len(list))
}

// BenchmarkIssueBallotSignature measures issuing ballot signatures one after another. Each step stores a blinded token
// durably and signs it. Recording the voter's participation in the meeting is not measured.
func BenchmarkIssueBallotSignature(b *testing.B) {
	fx := openFixtureInDir(b, b.TempDir())
	defer fx.close(b)

	pub := voteKey(b, fx, testVoteName)
	var requests []*secretballot.BlindSignatureRequest
	for i := range 64 {
		r, err := secretballot.NewBlindSignatureRequest(testVoteName, pub, append(make([]byte, secretballot.SeedSize-1), byte(i)))
		if err != nil {
			b.Fatal(err)
		}
		requests = append(requests, r)
	}

	ctx := context.Background()
	n := 0
	for b.Loop() {
		who := fmt.Sprint("voter-", n)
		r := requests[n%len(requests)]
		n++
		if err := fx.Claim(ctx, testVoteName, secretPoll(), 1000, who, r.BlindedToken()); err != nil {
			b.Fatal(err)
		}
		if _, err := fx.Sign(ctx, testVoteName, who, r.BlindedToken()); err != nil {
			b.Fatal(err)
		}
	}
}

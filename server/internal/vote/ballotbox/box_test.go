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

	"phonghop/server/internal/store/sqlite/ballots"
	"phonghop/server/internal/vote/ballotbox"
	"phonghop/shared/ballot"
	"phonghop/shared/domain/poll"
)

const vote = "m/i/v"

// fixture is a Service with a store on disk.
type fixture struct {
	*ballotbox.Service
	store *ballots.Store
}

func openAt(t testing.TB, folder string) *fixture {
	t.Helper()
	store, err := ballots.Open(context.Background(), folder)
	if err != nil {
		t.Fatal(err)
	}
	return &fixture{ballotbox.Open(store), store}
}

func (d *fixture) close(t testing.TB) {
	t.Helper()
	d.Close()
	if err := d.store.Close(); err != nil {
		t.Error(err)
	}
}

func question() poll.Poll {
	rule, _ := poll.BuiltinRule(poll.SetCommittee)
	return poll.Poll{Method: poll.Approve, Mode: poll.Secret, Options: poll.Answers(poll.AnswersLaw, false), Rule: rule}
}

func key(t testing.TB, d *fixture, name string) []byte {
	t.Helper()
	k, err := d.Key(context.Background(), name)
	if err != nil {
		t.Fatal(err)
	}
	return k
}

// credential obtains a signed token as a device does.
func credential(t testing.TB, d *fixture, name, person string, seed byte) ballotbox.Ballot {
	t.Helper()
	r, err := ballot.NewRequest(name, key(t, d, name), append(make([]byte, ballot.SeedSize-1), seed))
	if err != nil {
		t.Fatal(err)
	}
	if err := d.Claim(context.Background(), name, question(), 20, person, r.Blinded()); err != nil {
		t.Fatal(err)
	}
	answer, err := d.Sign(context.Background(), name, person, r.Blinded())
	if err != nil {
		t.Fatal(err)
	}
	signature, err := r.Finish(answer)
	if err != nil {
		t.Fatal(err)
	}
	return ballotbox.Ballot{Vote: name, Token: r.Token(), Signature: signature}
}

func withMarks(b ballotbox.Ballot, marks ...int) ballotbox.Ballot {
	b.Marks = marks
	return b
}

func castAndCheck(t testing.TB, d *fixture, b ballotbox.Ballot, wantAgain bool, want error) {
	t.Helper()
	again, err := d.Cast(context.Background(), b)
	if again != wantAgain || !errors.Is(err, want) {
		t.Errorf("marks %v: again %v, %v, want %v, %v", b.Marks, again, err, wantAgain, want)
	}
}

func TestSecretBallots(t *testing.T) {
	folder := t.TempDir()
	d := openAt(t, folder)
	ctx := context.Background()
	an := credential(t, d, vote, "an", 1)
	binh := credential(t, d, vote, "binh", 2)
	other := credential(t, d, "m/i/w", "an", 3)
	castAndCheck(t, d, withMarks(an, 0), false, nil)
	castAndCheck(t, d, withMarks(an, 0), true, nil)
	castAndCheck(t, d, withMarks(an, 1), false, ballotbox.ErrTokenUsed)
	castAndCheck(t, d, withMarks(binh), false, ballotbox.ErrInvalidBallot)
	castAndCheck(t, d, withMarks(binh, 3), false, ballotbox.ErrInvalidBallot)
	castAndCheck(t, d, withMarks(binh, 0, 1), false, ballotbox.ErrInvalidBallot)
	forged := binh
	forged.Token[3] ^= 1
	castAndCheck(t, d, withMarks(forged, 0), false, ballot.ErrForged)
	moved := other
	moved.Vote = vote
	castAndCheck(t, d, withMarks(moved, 0), false, ballot.ErrForged)
	nowhere := binh
	nowhere.Vote = "m/i/none"
	castAndCheck(t, d, withMarks(nowhere, 0), false, ballotbox.ErrNoVote)

	// The server restarts between issuing the token and casting.
	d.close(t)
	d = openAt(t, folder)
	defer d.close(t)
	if again := credential(t, d, vote, "binh", 2); again.Token != binh.Token || string(again.Signature) != string(binh.Signature) {
		t.Error("the same request was signed differently")
	}
	r, err := ballot.NewRequest(vote, key(t, d, vote), make([]byte, ballot.SeedSize))
	if err != nil {
		t.Fatal(err)
	}
	if err := d.Claim(ctx, vote, question(), 20, "binh", r.Blinded()); !errors.Is(err, ballotbox.ErrAlreadyClaimed) {
		t.Errorf("a second ballot of one person: %v", err)
	}
	if _, err := d.Sign(ctx, vote, "binh", r.Blinded()); !errors.Is(err, ballotbox.ErrAlreadyClaimed) {
		t.Errorf("a second signature of one person: %v", err)
	}
	castAndCheck(t, d, withMarks(binh, 2), false, nil)

	list, err := d.Seal(ctx, vote)
	if err != nil || len(list) != 2 {
		t.Fatal(list, err)
	}
	castAndCheck(t, d, withMarks(binh, 2), true, nil)
	late := withMarks(credential(t, d, "m/i/w", "chi", 9), 0)
	late.Vote = vote
	castAndCheck(t, d, late, false, ballot.ErrForged)
	if err := d.Claim(ctx, vote, question(), 20, "dung", r.Blinded()); !errors.Is(err, ballotbox.ErrSealed) {
		t.Errorf("a claim after the close: %v", err)
	}
	if err := d.Discard(ctx, vote); err != nil {
		t.Error(err)
	}
	castAndCheck(t, d, withMarks(binh, 2), false, ballotbox.ErrNoVote)
}

func TestClaimsRefused(t *testing.T) {
	d := openAt(t, t.TempDir())
	defer d.close(t)
	ctx := context.Background()
	key(t, d, vote)
	for name, blinded := range map[string][]byte{"none": nil, "short": make([]byte, 255), "long": make([]byte, 257), "too large": bytes.Repeat([]byte{0xff}, 256)} {
		if err := d.Claim(ctx, vote, question(), 20, "an", blinded); !errors.Is(err, ballotbox.ErrInvalidBallot) {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := d.Claim(ctx, "none", question(), 20, "an", make([]byte, 256)); !errors.Is(err, ballotbox.ErrNoVote) {
		t.Errorf("no vote: %v", err)
	}
}

// signedTokens signs n ballots directly with the vote's key. Blind signing gives equivalent signatures but is slower.
func signedTokens(t testing.TB, d *fixture, n int) []ballotbox.Ballot {
	t.Helper()
	key(t, d, vote)
	b, err := d.store.Find(context.Background(), vote)
	if err != nil {
		t.Fatal(err)
	}
	k, err := x509.ParsePKCS8PrivateKey(b.Private)
	if err != nil {
		t.Fatal(err)
	}
	private := k.(*rsa.PrivateKey)
	if err := d.Claim(context.Background(), vote, question(), n, "first", make([]byte, private.Size())); err != nil {
		t.Fatal(err)
	}
	out := make([]ballotbox.Ballot, n)
	var wait sync.WaitGroup
	for w := range runtime.GOMAXPROCS(0) {
		wait.Go(func() {
			for i := w; i < n; i += runtime.GOMAXPROCS(0) {
				x := ballotbox.Ballot{Vote: vote, Marks: []int{i % 3}}
				_, _ = rand.Read(x.Token[:])
				h := crypto.SHA384.New()
				_, _ = fmt.Fprintf(h, "phonghop ballot 1\n%s\n%s", vote, x.Token[:])
				signature, err := rsa.SignPSS(rand.Reader, private, crypto.SHA384, h.Sum(nil), &rsa.PSSOptions{SaltLength: 48})
				if err != nil {
					t.Error(err)
				}
				x.Signature = signature
				out[i] = x
			}
		})
	}
	wait.Wait()
	return out
}

// Thousands of ballots are cast at once, each twice. Each counts exactly once, and writes are batched.
func TestBurst(t *testing.T) {
	n := 5000
	if testing.Short() {
		n = 500
	}
	d := openAt(t, t.TempDir())
	defer d.close(t)
	all := signedTokens(t, d, n)
	var fresh, again atomic.Int64
	var wait sync.WaitGroup
	for i := range 2 * n {
		wait.Go(func() {
			known, err := d.Cast(context.Background(), all[i%n])
			switch {
			case err != nil:
				t.Errorf("ballot %d: %v", i%n, err)
			case known:
				again.Add(1)
			default:
				fresh.Add(1)
			}
		})
	}
	wait.Wait()
	if fresh.Load() != int64(n) || again.Load() != int64(n) {
		t.Errorf("%d new and %d known of %d", fresh.Load(), again.Load(), n)
	}
	list, err := d.Seal(context.Background(), vote)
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

const childFolder = "PHONGHOP_TEST_BALLOTS"

// TestCastingChild is the process that TestKilledWhileCasting kills.
func TestCastingChild(t *testing.T) {
	folder := os.Getenv(childFolder)
	if folder == "" {
		t.Skip("only as a child")
	}
	d := openAt(t, folder)
	for _, b := range signedTokens(t, d, 2000) {
		go func() {
			if _, err := d.Cast(context.Background(), b); err == nil {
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
	folder := t.TempDir()
	child := exec.Command(os.Args[0], "-test.run", "^TestCastingChild$") //nolint:gosec // the test binary
	child.Env = append(os.Environ(), childFolder+"="+folder)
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
	d := openAt(t, folder)
	defer d.close(t)
	more := credential(t, d, vote, "an", 1)
	castAndCheck(t, d, withMarks(more, 1), false, nil)
	list, err := d.Seal(context.Background(), vote)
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

// BenchmarkCredential measures issuing tokens sequentially, from blinded token to durable signature, without the
// meeting's participation record.
func BenchmarkCredential(b *testing.B) {
	d := openAt(b, b.TempDir())
	defer d.close(b)
	pub := key(b, d, vote)
	var requests []*ballot.Request
	for i := range 64 {
		r, err := ballot.NewRequest(vote, pub, append(make([]byte, ballot.SeedSize-1), byte(i)))
		if err != nil {
			b.Fatal(err)
		}
		requests = append(requests, r)
	}
	ctx := context.Background()
	n := 0
	for b.Loop() {
		who, r := fmt.Sprint("voter-", n), requests[n%len(requests)]
		n++
		if err := d.Claim(ctx, vote, question(), 1000, who, r.Blinded()); err != nil {
			b.Fatal(err)
		}
		if _, err := d.Sign(ctx, vote, who, r.Blinded()); err != nil {
			b.Fatal(err)
		}
	}
}

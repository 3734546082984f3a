package web_test

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"io/fs"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
	"phonghop/shared/secretballot"
)

// logCapture captures the server's log output.
type logCapture struct {
	mu sync.Mutex
	bytes.Buffer
}

func (s *logCapture) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.Buffer.Write(p)
}

// readAllFiles reads all files under a directory.
func readAllFiles(t *testing.T, dir string) map[string][]byte {
	t.Helper()
	out := map[string][]byte{}

	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path) //nolint:gosec // the test's own directory
		out[strings.TrimPrefix(path, dir+"/")] = data
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return out
}

// encodingsOf returns the encodings in which b might appear in a file.
func encodingsOf(b []byte) [][]byte {
	return [][]byte{b, []byte(hex.EncodeToString(b)), []byte(strings.ToUpper(hex.EncodeToString(b))),
		[]byte(base64.StdEncoding.EncodeToString(b)), []byte(base64.RawURLEncoding.EncodeToString(b))}
}

// The test searches the data directory and the log during a secret vote, after the vote and after shutdown. Nothing in
// them may link a person to a choice.
func TestDataDirDoesNotLinkVoterToChoice(t *testing.T) {
	var log logCapture
	old := slog.Default()
	slog.SetDefault(slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug})))
	defer slog.SetDefault(old)

	r := servertest.New(t)
	h := newVoteFixture(t, r, 12)
	h.openVote("v1", poll.Secret)

	key := h.votePublicKey("v1")
	var ballots []protocol.SecretBallot
	for i, d := range h.members {
		ballots = append(ballots, ballotWithMarks(h.obtainSignedBallot(d, "v1", key, byte(i+1)), i%3))
	}

	rand.Shuffle(len(ballots), func(i, j int) { ballots[i], ballots[j] = ballots[j], ballots[i] })
	for _, b := range ballots {
		h.castBallot(b, false)
	}

	// While the vote is open, ballot tokens are stored only in the ballot box, and the clients' random values are not
	// stored at all. Without those values, nobody can link a voter's request to a token.
	inBox := 0
	for name, data := range readAllFiles(t, r.Dir()) {
		for i, b := range ballots {
			raw, _ := hex.DecodeString(b.Token)
			for _, secret := range slices.Concat(encodingsOf(raw), encodingsOf(b.Signature)) {
				if bytes.Contains(data, secret) {
					if name != "ballots.db" {
						t.Errorf("%s has the ballot %d", name, i)
					}
					inBox++
				}
			}
		}

		for i := range h.members {
			if bytes.Contains(data, bytes.Repeat([]byte{byte(i + 1)}, secretballot.SeedSize)) {
				t.Errorf("%s has the seed of voter %d", name, i)
			}
		}
	}

	if inBox != 2*len(ballots) { // each token and each signature, once
		t.Fatalf("found %d tokens and signatures in the box: does the search work?", inBox)
	}

	h.closeVote("v1")
	h.waitUntilTallied("v1")
	h.chair.runCommand(testMeetingID, meeting.AnnounceVote{Item: "open", Vote: "v1"})
	checkClosedVoteData(t, r.Dir(), ballots)
	r.Stop()
	checkClosedVoteData(t, r.Dir(), ballots)
	log.mu.Lock()
	defer log.mu.Unlock()

	for _, b := range ballots {
		if strings.Contains(log.String(), b.Token) {
			t.Errorf("the log has a token: %s", log.String())
		}
	}

	if strings.Contains(log.String(), "voter-") {
		t.Errorf("the log names a voter: %s", log.String())
	}
}

// checkClosedVoteData checks the stored data of a closed secret vote. The ballot box must identify no person, and
// ballot tokens must be sorted so that they do not reveal the order of voting.
func checkClosedVoteData(t *testing.T, dir string, ballots []protocol.SecretBallot) {
	t.Helper()
	var sorted []string
	for _, b := range ballots {
		sorted = append(sorted, b.Token)
	}

	slices.Sort(sorted)
	all := readAllFiles(t, dir)
	for name, data := range all {
		if strings.HasPrefix(name, "ballots.db") && bytes.Contains(data, []byte("voter-")) {
			t.Errorf("%s contains voter IDs", name)
		}

		last := -1
		for _, token := range sorted {
			at := bytes.Index(data, []byte(token))
			if at >= 0 && at < last {
				t.Errorf("%s does not store the tokens in sorted order", name)
			}
			last = max(last, at)
		}
	}

	if _, ok := all["ballots.db-journal"]; ok {
		t.Error("a journal is left")
	}
	if len(all["ballots.db"]) == 0 {
		t.Error("there is no box")
	}
}

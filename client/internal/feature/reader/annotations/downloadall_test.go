//go:build !js

package annotations

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"
	"testing"
	"unicode/utf8"

	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// memFolder is an in-memory Folder that can fail for one name.
type memFolder struct {
	files           map[string]*memFile
	failingFileName string
	discardCount    int
}

type memFile struct {
	bytes.Buffer
	onDiscard func()
}

func (*memFile) Close() error { return nil }

func (l *memFile) Discard() { l.onDiscard() }

func (f *memFolder) Create(name string) (OutputFile, error) {
	if name == f.failingFileName {
		return nil, errors.New("no room")
	}

	l := &memFile{onDiscard: func() {
		delete(f.files, name)
		f.discardCount++
	}}
	f.files[name] = l

	return l, nil
}

func newFolder() *memFolder { return &memFolder{files: map[string]*memFile{}} }

// A failed download must not leave a partial file.
func TestDownloadAllContinuesAfterFailure(t *testing.T) {
	var docs []documentToDownload
	for i := range 6 {
		docs = append(docs, documentToDownload{
			ref:      session.DocumentRef{Hash: fmt.Sprint(i)},
			title:    fmt.Sprint(i),
			fileName: fmt.Sprintf("%d.pdf", i),
		})
	}

	run := func(refuses string, codes ...string) (DownloadProgress, *memFolder, []int) {
		to := newFolder()
		to.failingFileName = refuses
		var steps []int

		last := downloadEach(context.Background(), docs, to, func(_ context.Context, r protocol.Request[protocol.File], w io.Writer) error {
			hash := path.Base(path.Dir(r.Path))
			if _, err := io.WriteString(w, "%PDF of "+hash); err != nil {
				return err
			}
			if code := codes[int(hash[0]-'0')]; code != "" {
				return &session.Error{Code: code}
			}
			return nil
		}, func(t DownloadProgress) { steps = append(steps, t.AttemptedCount) })

		return last, to, steps
	}

	for _, c := range []struct {
		name, refuses string
		codes         []string
		failed        string
		code          string
		discards      int
	}{
		{"all goes well", "", []string{"", "", "", "", "", ""}, "", "", 0},
		{"two are refused", "", []string{"", "pdf", "", "forbidden", "", ""}, "1 3", "forbidden", 2},
		{"the device refuses a file", "2.pdf", []string{"", "", "", "", "", ""}, "2", "other", 0},
		{"the network fails once", "", []string{"", "network", "", "network", "", ""}, "1 3", "network", 2},
		{"the network stays away", "", []string{"", "network", "network", "", "", ""}, "1 2 3 4 5", "network", 2},
	} {
		last, to, steps := run(c.refuses, c.codes...)
		got := strings.Join(last.FailedTitles, " ")
		if got != c.failed || last.ErrorCode != c.code || !last.Finished || last.AttemptedCount != 6 || to.discardCount != c.discards {
			t.Errorf("%s: %+v, %d files discarded", c.name, last, to.discardCount)
		}
		if len(to.files) != last.SavedCount() {
			t.Errorf("%s: %d files, %d saved", c.name, len(to.files), last.SavedCount())
		}
		if fmt.Sprint(steps) != "[0 1 2 3 4 5]" {
			t.Errorf("%s: steps %v", c.name, steps)
		}
	}
}

func TestFileNames(t *testing.T) {
	for _, c := range [][3]string{
		{"2", "Tờ trình số 12/TTr-UBND", "2 Tờ trình số 12-TTr-UBND (bản sao kèm ghi chú).pdf"},
		{"", "..", "document (bản sao kèm ghi chú).pdf"},
		{"1", "a\x00\n<b>:\"c\"?*|\\", "1 ab-c-- (bản sao kèm ghi chú).pdf"},
		{"1", "\xff\xfe", "1 (bản sao kèm ghi chú).pdf"},
	} {
		if got := annotatedCopyFileName(c[0], c[1]); got != c[2] {
			t.Errorf("%q %q: %q, want %q", c[0], c[1], got, c[2])
		}
	}

	got := annotatedCopyFileName("10", strings.Repeat("ngân sách ", 100))
	if len(got) > 154 || !utf8.ValidString(got) || !strings.HasSuffix(got, annotatedCopySuffix+".pdf") {
		t.Errorf("%d bytes: %q", len(got), got)
	}
}

package document

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"

	"phonghop/server/internal/store/blob"
)

// fakeRenderer treats files of the form "N pages ..." as documents. It records calls and can block them.
type fakeRenderer struct {
	mu           sync.Mutex
	calls        []string       // in start order
	countByCall  map[string]int // by call
	runningCalls int
	maxRunning   int
	unblockCalls chan struct{} // when not nil, every call takes a token
	errByCall    map[string]error
}

func newFakeRenderer() *fakeRenderer {
	return &fakeRenderer{countByCall: map[string]int{}, errByCall: map[string]error{}}
}

func (f *fakeRenderer) recordCallAndWait(ctx context.Context, call string) error {
	f.mu.Lock()
	f.calls = append(f.calls, call)
	f.countByCall[call]++
	f.runningCalls++
	f.maxRunning = max(f.maxRunning, f.runningCalls)
	gate := f.unblockCalls
	err := f.errByCall[call]
	f.mu.Unlock()
	defer func() {
		f.mu.Lock()
		f.runningCalls--
		f.mu.Unlock()
	}()

	if gate != nil {
		select {
		case <-gate:
		case <-ctx.Done():
			return ctx.Err()
		}
	}

	return err
}

func (f *fakeRenderer) Inspect(ctx context.Context, file string) (Info, error) {
	if err := f.recordCallAndWait(ctx, "inspect"); err != nil {
		return Info{}, err
	}

	data, err := os.ReadFile(file)
	if err != nil {
		return Info{}, err
	}

	var pages int
	if _, err := fmt.Sscanf(string(data), "%d pages", &pages); err != nil {
		return Info{}, Refuse(CodeNotPDF, "%v", err)
	}

	info := Info{Title: "title"}
	for range pages {
		info.PageSizes = append(info.PageSizes, Size{W: 595, H: 842})
	}

	return info, nil
}

func (f *fakeRenderer) Draw(ctx context.Context, _ string, page, width int, tile Rect) (Image, error) {
	call := fmt.Sprintf("draw %d %d %v", page, width, tile)
	if err := f.recordCallAndWait(ctx, call); err != nil {
		return Image{}, err
	}

	kind := "image/png"
	if page%2 == 0 {
		kind = "image/jpeg"
	}

	return Image{ContentType: kind, Width: width, Height: 2 * width, Data: []byte(strings.Repeat(call, 50))}, nil
}

func (f *fakeRenderer) Text(ctx context.Context, _ string, page int) (Text, error) {
	if err := f.recordCallAndWait(ctx, fmt.Sprintf("text %d", page)); err != nil {
		return Text{}, err
	}
	return Text{Lines: []Line{{Words: []Word{{Text: fmt.Sprintf("page-%d", page)}}}}}, nil
}

func (f *fakeRenderer) callCount(call string) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.countByCall[call]
}

func (f *fakeRenderer) callOrder() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return append([]string(nil), f.calls...)
}

// NewTestStore returns an empty Store in SQLite. TestMain sets this variable, because importing package sqlitetest in
// this file would create an import cycle.
var NewTestStore func(testing.TB) Store

type fixture struct {
	*Service
	fake  *fakeRenderer
	store Store
	blobs *blob.Store
}

// newService creates a Service with a fake renderer and closes it when the test ends.
func newService(t testing.TB, change func(*Config)) fixture {
	t.Helper()
	blobs, err := blob.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	fake := newFakeRenderer()
	store := NewTestStore(t)

	config := Config{Store: store, Blobs: blobs, Renderer: fake, CacheDir: t.TempDir(), PrerenderPages: -1}
	if change != nil {
		change(&config)
	}

	s, err := New(config)
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})

	if given, ok := config.Renderer.(*fakeRenderer); ok {
		fake = given
	}

	return fixture{Service: s, fake: fake, store: config.Store, blobs: blobs}
}

func (f fixture) upload(t testing.TB, content string) Document {
	t.Helper()
	doc, err := f.Upload(t.Context(), "file.pdf", strings.NewReader(content))
	if err != nil {
		t.Fatal(err)
	}
	return doc
}

func hashOf(content string) string {
	sum := sha256.Sum256([]byte(content))
	return hex.EncodeToString(sum[:])
}

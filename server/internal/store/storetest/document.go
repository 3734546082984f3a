package storetest

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"phonghop/server/internal/files/document"
)

// RunDocumentStoreTests tests an implementation of document.Store. The parameter setup is described at
// RunEventLogTests.
func RunDocumentStoreTests(t *testing.T, setup func(t *testing.T) (open func() document.Store)) {
	for _, c := range []struct {
		name string
		test func(t *testing.T, open func() document.Store)
	}{
		{"Records", testDocumentRecords},
		{"Texts", testDocumentTexts},
		{"PendingText", testDocumentPendingText},
		{"Outdated", testDocumentOutdatedText},
		{"Scans", testDocumentScannedPages},
		{"Uploaders", testDocumentUploaders},
		{"Originals", testDocumentOriginalFiles},
		{"Delete", testDocumentDelete},
		{"ListHashes", testDocumentHashesAfterScrub},
		{"Search", testDocumentSearch},
		{"SearchAll", testDocumentSearchAll},
		{"Coverage", testDocumentTextCoverage},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(t, setup(t)) })
	}
}

// fakeHash returns a hash made of one repeated digit.
func fakeHash(digit string) string { return strings.Repeat(digit, 64) }

func newDocument(digit string, pages int) document.Record {
	r := document.Record{Hash: fakeHash(digit), SizeBytes: 4<<30 + int64(pages)}
	for i := range pages {
		r.Info.PageSizes = append(r.Info.PageSizes, document.Size{W: 595.276 + float32(i), H: 841.8898})
	}
	return r
}

func pageText(words ...string) document.Text {
	var line document.Line
	for i, w := range words {
		line.Words = append(line.Words, document.Word{Text: w, Box: document.Box{X: 0.1 + float32(i), Y: 1.0 / 3, W: 1e-7, H: 12.5}})
	}
	return document.Text{Lines: []document.Line{line, line}}
}

func putDocument(t *testing.T, s document.Store, r document.Record) {
	t.Helper()
	if err := s.PutDocument(t.Context(), r); err != nil {
		t.Fatalf("PutDocument: %v", err)
	}
}

func putText(t *testing.T, s document.Store, hash string, page int, text document.Text) {
	t.Helper()
	if err := s.PutText(t.Context(), hash, page, text); err != nil {
		t.Fatalf("PutText: %v", err)
	}
}

func testDocumentRecords(t *testing.T, open func() document.Store) {
	s := open()
	if _, err := s.Document(t.Context(), fakeHash("0")); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("Document: %v, want ErrNotFound", err)
	}

	long := newDocument("a", 5_000)
	long.Info.Title = "Tờ trình về “dự toán”"
	long.Info.Outline = []document.OutlineEntry{{Title: "Phần I", Page: 1}, {Title: "1.", Page: 0, Level: 3}}

	all := []document.Record{long, newDocument("b", 1)}
	for range 2 { // repeating it changes nothing
		for _, r := range all {
			putDocument(t, s, r)
		}
	}

	for range 2 {
		for _, want := range all {
			got, err := s.Document(t.Context(), want.Hash)
			if err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("Document: %.200v, %v, want %.200v", got, err, want)
			}
		}
		s = open()
	}
}

func testDocumentTexts(t *testing.T, open func() document.Store) {
	s := open()
	if err := s.PutText(t.Context(), fakeHash("a"), 1, pageText("x")); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("PutText without a document: %v, want ErrNotFound", err)
	}

	putDocument(t, s, newDocument("a", 4))
	if _, err := s.Text(t.Context(), fakeHash("a"), 1); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("Text before PutText: %v, want ErrNotFound", err)
	}

	want := map[int]document.Text{
		1: pageText("Ủy", "ban", "nhân", "dân", `"`, "\x00"),
		2: {RendererVersion: 3},
		3: {Truncated: true, Lines: pageText(strings.Repeat("ữ", 100_000)).Lines},
	}

	for range 2 {
		for page, text := range want {
			putText(t, s, fakeHash("a"), page, text)
		}
	}

	putDocument(t, s, newDocument("a", 4)) // leaves the texts alone
	for range 2 {
		for page, text := range want {
			got, err := s.Text(t.Context(), fakeHash("a"), page)
			if err != nil || !reflect.DeepEqual(got, text) {
				t.Errorf("Text of page %d: %.200v, %v", page, got, err)
			}
		}

		for _, page := range []int{0, 4, 5} {
			if _, err := s.Text(t.Context(), fakeHash("a"), page); !errors.Is(err, document.ErrNotFound) {
				t.Errorf("Text of page %d: %v, want ErrNotFound", page, err)
			}
		}

		s = open()
	}

	putText(t, s, fakeHash("a"), 1, pageText("mới"))
	if got, err := s.Text(t.Context(), fakeHash("a"), 1); err != nil || !reflect.DeepEqual(got, pageText("mới")) {
		t.Errorf("Text that was replaced: %v, %v", got, err)
	}
}

func testDocumentPendingText(t *testing.T, open func() document.Store) {
	s := open()
	check := func(want ...document.PendingText) {
		t.Helper()
		got, err := s.ListPendingText(t.Context())
		if err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Fatalf("ListPendingText: %v, %v, want %v", got, err, want)
		}
	}

	check()
	for _, r := range []document.Record{newDocument("c", 3), newDocument("a", 2), newDocument("b", 1)} {
		putDocument(t, s, r)
	}

	a := fakeHash("a")
	b := fakeHash("b")
	c := fakeHash("c")
	check(
		document.PendingText{Hash: a, NextPage: 1},
		document.PendingText{Hash: b, NextPage: 1},
		document.PendingText{Hash: c, NextPage: 1},
	)

	putText(t, s, a, 1, document.Text{})
	putText(t, s, b, 1, pageText("x"))
	putText(t, s, c, 2, pageText("x"))
	check(document.PendingText{Hash: a, NextPage: 2}, document.PendingText{Hash: c, NextPage: 1})
	putText(t, s, c, 1, pageText("x"))
	s = open()
	check(document.PendingText{Hash: a, NextPage: 2}, document.PendingText{Hash: c, NextPage: 3})
	putText(t, s, a, 2, pageText("x"))
	putText(t, s, c, 3, pageText("x"))
	check()
}

func testDocumentOutdatedText(t *testing.T, open func() document.Store) {
	s := open()
	for _, digit := range []string{"b", "c", "a"} {
		putDocument(t, s, newDocument(digit, 3))
	}

	putVersion := func(digit string, page, version int) {
		text := pageText("x")
		text.RendererVersion = version
		putText(t, s, fakeHash(digit), page, text)
	}

	check := func(version int, want ...document.PendingText) {
		t.Helper()
		got, err := s.ListOutdatedText(t.Context(), version)
		if err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Fatalf("ListOutdatedText: %v, %v, want %v", got, err, want)
		}
	}

	check(9)
	for page, version := range []int{3, 1, 2} {
		putVersion("a", page+1, version)
		putVersion("b", page+1, 2)
	}

	putVersion("c", 2, 3)
	s = open()
	check(1)
	check(2, document.PendingText{Hash: fakeHash("a"), NextPage: 2})
	check(3, document.PendingText{Hash: fakeHash("a"), NextPage: 2}, document.PendingText{Hash: fakeHash("b"), NextPage: 1})
	putVersion("a", 2, 3)
	putVersion("b", 1, 3)
	check(3, document.PendingText{Hash: fakeHash("a"), NextPage: 3}, document.PendingText{Hash: fakeHash("b"), NextPage: 2})
}

func testDocumentScannedPages(t *testing.T, open func() document.Store) {
	s := open()
	for _, digit := range []string{"b", "c", "a"} {
		putDocument(t, s, newDocument(digit, 5))
	}

	a, b := fakeHash("a"), fakeHash("b")
	put := func(hash string, page int, state document.ScanState, words ...string) {
		text := document.Text{Truncated: true}
		if len(words) > 0 {
			text = pageText(words...)
		}
		text.Scan = state
		putText(t, s, hash, page, text)
		if got, err := s.Text(t.Context(), hash, page); err != nil || !reflect.DeepEqual(got, text) {
			t.Errorf("Text: %v, %v, want %v", got, err, text)
		}
	}

	check := func(wantHashes []string, wantPages string, wantCoverage document.TextCoverage) {
		t.Helper()
		hashes, listErr := s.ListPendingScans(t.Context())
		scans, pagesErr := s.ScannedPages(t.Context(), a)
		pending := scans.PendingPages
		recognized := scans.RecognizedCount
		coverage, err := s.Coverage(t.Context(), []string{a})

		err = errors.Join(listErr, pagesErr, err)
		if err != nil ||
			fmt.Sprint(hashes) != fmt.Sprint(wantHashes) ||
			fmt.Sprint(pending, recognized) != wantPages ||
			coverage[a] != wantCoverage {
			t.Errorf("documents %v, pending %v, recognised %d, coverage %+v, error %v", hashes, pending, recognized, coverage[a], err)
		}
	}

	put(a, 4, document.ScanPending, "stamp")
	put(a, 2, document.ScanPending)
	put(a, 1, document.NotScanned)
	put(a, 3, document.ScanRecognized, "read")
	put(b, 1, document.ScanPending)
	s = open()

	check([]string{b, a}, "[2 4] 1", document.TextCoverage{
		TotalPages:     5,
		ExtractedPages: 4,
		BlankPages:     1,
		PendingScans:   2,
	})

	put(a, 2, document.NotScanned)
	put(a, 4, document.ScanRecognized, "stamp", "read")
	check([]string{b}, "[] 2", document.TextCoverage{TotalPages: 5, ExtractedPages: 4, BlankPages: 2})
	put(a, 3, document.ScanUnreadable, "letterhead")
	check([]string{b}, "[] 1", document.TextCoverage{TotalPages: 5, ExtractedPages: 4, BlankPages: 3})

	if scans, err := s.ScannedPages(t.Context(), a); err != nil || fmt.Sprint(scans.UnreadablePages) != "[3]" {
		t.Errorf("unreadable pages %v, error %v", scans.UnreadablePages, err)
	}
}

func testDocumentOriginalFiles(t *testing.T, open func() document.Store) {
	s := open()
	first := document.OriginalFile{Hash: fakeHash("1"), Name: "Tờ trình.docx", SizeBytes: 12}
	second := document.OriginalFile{Hash: fakeHash("2"), SizeBytes: 5 << 30}

	if err := s.PutOriginal(t.Context(), fakeHash("a"), first); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("PutOriginal without a document: %v, want ErrNotFound", err)
	}

	put := func(digit string, o document.OriginalFile) {
		t.Helper()
		putDocument(t, s, newDocument(digit, 1))
		for range 2 {
			if err := s.PutOriginal(t.Context(), fakeHash(digit), o); err != nil {
				t.Fatal(err)
			}
		}
	}

	check := func(digit string, want document.OriginalFile, wantDigit string) {
		t.Helper()
		if got, err := s.Original(t.Context(), fakeHash(digit)); err != nil || got != want {
			t.Errorf("Original: %v, %v, want %v", got, err, want)
		}
		if got, err := s.ConvertedFrom(t.Context(), want.Hash); err != nil || len(got) == 0 || got[0] != fakeHash(wantDigit) {
			t.Errorf("ConvertedFrom: %s, %v, want %s", got, err, wantDigit)
		}
	}

	put("b", first)
	put("a", first) // converted again from the same file
	s = open()
	check("a", first, "a")
	check("b", first, "a")
	put("a", second)
	check("a", second, "a")
	check("b", first, "b")
	putDocument(t, s, newDocument("c", 1))

	if _, err := s.Original(t.Context(), fakeHash("c")); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("Original of an unconverted document: %v, want ErrNotFound", err)
	}
	if err := s.DeleteDocument(t.Context(), fakeHash("b")); err != nil {
		t.Fatal(err)
	}
	if got, err := s.ConvertedFrom(t.Context(), first.Hash); err != nil || len(got) > 0 {
		t.Errorf("ConvertedFrom after the document is gone: %q, %v", got, err)
	}
}

func testDocumentUploaders(t *testing.T, open func() document.Store) {
	s := open()
	if err := s.PutUploader(t.Context(), fakeHash("a"), "p1"); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("PutUploader without a document: %v, want ErrNotFound", err)
	}

	putDocument(t, s, newDocument("a", 1))
	putDocument(t, s, newDocument("b", 1))
	for _, person := range []string{"p1", "p2", "p1"} { // idempotent
		if err := s.PutUploader(t.Context(), fakeHash("a"), person); err != nil {
			t.Fatalf("PutUploader: %v", err)
		}
	}

	check := func(digit, person string, want bool) {
		t.Helper()
		if got, err := s.UploadedBy(t.Context(), fakeHash(digit), person); got != want || err != nil {
			t.Errorf("%s by %s: %t, %v, want %t", digit, person, got, err, want)
		}
	}

	for range 2 {
		check("a", "p1", true)
		check("a", "p2", true)
		check("a", "p3", false)
		check("b", "p1", false)
		check("c", "p1", false)
		s = open()
	}

	if err := s.DeleteDocument(t.Context(), fakeHash("a")); err != nil {
		t.Fatal(err)
	}

	putDocument(t, s, newDocument("a", 1))
	check("a", "p1", false)
}

func testDocumentDelete(t *testing.T, open func() document.Store) {
	s := open()
	for _, digit := range []string{"a", "b"} {
		putDocument(t, s, newDocument(digit, 2))
		putText(t, s, fakeHash(digit), 1, pageText(digit))
	}

	for range 2 {
		if err := s.DeleteDocument(t.Context(), fakeHash("a")); err != nil {
			t.Fatalf("DeleteDocument: %v", err)
		}
	}

	if _, err := s.Document(t.Context(), fakeHash("a")); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("Document: %v, want ErrNotFound", err)
	}

	putDocument(t, s, newDocument("a", 2)) // added again, without its text
	if _, err := s.Text(t.Context(), fakeHash("a"), 1); !errors.Is(err, document.ErrNotFound) {
		t.Errorf("Text: %v, want ErrNotFound", err)
	}
	if got, err := s.Text(t.Context(), fakeHash("b"), 1); err != nil || !reflect.DeepEqual(got, pageText("b")) {
		t.Errorf("Text of another document = %v, %v", got, err)
	}
}

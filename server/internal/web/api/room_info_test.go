package api

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
)

func TestCompressedSuffixIsValidGzip(t *testing.T) {
	end := strings.Repeat("đại biểu, ", 1000)
	p, err := precompressResponseEnd([]byte(end))
	if err != nil {
		t.Fatal(err)
	}

	for _, head := range []string{"", "{", strings.Repeat("x", 0xffff), strings.Repeat("xy", 0xffff)} {
		r, err := gzip.NewReader(bytes.NewReader(p.gzipWholeResponse([]byte(head))))
		if err != nil {
			t.Fatal(err)
		}
		r.Multistream(false) // browsers read only the first gzip member
		got, err := io.ReadAll(r)
		if err != nil || string(got) != head+end {
			t.Errorf("a head of %d bytes: %d bytes, %v", len(head), len(got), err)
		}
	}
}

func TestAcceptsGzip(t *testing.T) {
	for header, want := range map[string]bool{
		"":               false,
		"gzip":           true,
		"br, GZIP;q=0.5": true,
		"gzip; q=0":      false,
		"gzip;q=0.0, br": false,
		"deflate":        false,
		"gzip;q=x":       false,
		"xgzip":          false,
	} {
		r := httptest.NewRequest("GET", "/", nil)
		r.Header.Set("Accept-Encoding", header)
		if got := acceptsGzip(httpx.Request{Request: r}); got != want {
			t.Errorf("%q: %t", header, got)
		}
	}
}

// The people list is sorted and compressed once for all clients, and again only when it changes.
func TestPeopleListIsCompressedOnce(t *testing.T) {
	session := &roster.State{People: map[roster.PersonID]roster.Person{}}
	two := &roster.State{}
	for i := range 500 {
		id := roster.PersonID(fmt.Sprint("p", i))
		session.People[id] = roster.Person{ID: id, Name: fmt.Sprint("Nguyễn Văn ", i), Position: "Phó Giám đốc Sở"}
	}

	var p peopleCache
	for range 1000 {
		got, err := p.get(session, "")
		if err != nil {
			t.Fatal(err)
		}
		if len(got.deflated)*5 > len(got.uncompressed) {
			t.Fatalf("%d bytes of %d", len(got.deflated), len(got.uncompressed))
		}
	}

	got, err := p.get(session, "")
	var list []roster.Person
	if err := json.Unmarshal(bytes.TrimSuffix(got.uncompressed, []byte("}")), &list); err != nil ||
		!reflect.DeepEqual(list, session.SortedPeople()) {
		t.Errorf("%d people, %v", len(list), err)
	}

	if _, other := p.get(two, ""); p.buildCount != 2 || err != nil || other != nil {
		t.Errorf("made %d times, %v, %v", p.buildCount, err, other)
	}
}

package web_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// extractText forces text extraction of a document's pages.
func (d *testDevice) extractText(item, hash string, pages int) {
	d.t.Helper()
	for page := 1; page <= pages; page++ {
		status := d.callJSON(
			"GET",
			fmt.Sprintf("/v1/meetings/%s/items/%s/documents/%s/pages/%d/text", testMeetingID, item, hash, page),
			nil,
			nil,
		)
		if status != 200 {
			d.t.Fatalf("text of page %d: %d", page, status)
		}
	}
}

func (d *testDevice) search(phrase, extraQuery string) (found protocol.SearchResponse) {
	d.t.Helper()
	status := d.callJSON("GET", "/v1/meetings/"+testMeetingID+"/search?q="+url.QueryEscape(phrase)+extraQuery, nil, &found)
	if status != 200 {
		d.t.Fatalf("search %q%s: %d", phrase, extraQuery, status)
	}
	return found
}

// formatSearchHits formats the hits as "document/page".
func formatSearchHits(f protocol.SearchResponse) string {
	var out []string
	for _, h := range f.Hits {
		out = append(out, fmt.Sprintf("%s/%d", h.Document, h.Page))
	}
	return strings.Join(out, " ")
}

// Search returns only what the user may currently read.
func TestSearch(t *testing.T) { // [H23] [H24]
	r := servertest.New(t)
	secretary, open, closed := prepareMeeting(t, r)
	delegate := newSignedInDevice(t, r, servertest.Delegate)
	chair := newSignedInDevice(t, r, servertest.Chair)
	secretary.extractText("open", open, 20)
	secretary.extractText("closed", closed, 3)

	if got := delegate.search("REPORT 7", ""); formatSearchHits(got) != "d1/7" || got.Exact || got.Next != 0 || got.Unsearched != nil ||
		got.Hits[0].Hash != open || got.Hits[0].Item != "open" || got.Hits[0].Version != 1 ||
		got.Hits[0].Match != "report 7" || got.Hits[0].Boxes[0] != [4]float64{72, 72, 200, 84} {
		t.Errorf("report 7: %+v", got)
	}

	if got := formatSearchHits(delegate.search("report", "&item=open&hash="+open)); strings.Count(got, "d1/") != 20 {
		t.Errorf("report: %s", got)
	}
	if got := delegate.search("personnel", ""); formatSearchHits(got) != "" || len(got.Unsearched) > 0 {
		t.Errorf("delegate finds restricted content: %+v", got)
	}
	if got := formatSearchHits(chair.search("personnel", "&item=closed")); got != "d2/1 d2/2 d2/3" {
		t.Errorf("the chair finds %s", got)
	}

	for _, bad := range []string{"&item=closed", "&hash=" + closed, "&item=open&hash=" + closed, "&item=none", "&hash=..%2f"} {
		delegate.expectError("GET", "/v1/meetings/m1/search?q=personnel"+bad, nil, 404, protocol.CodeNotFound)
	}

	delegate.expectError("GET", "/v1/meetings/none/search?q=a", nil, 404, protocol.CodeNotFound)
	for _, bad := range []string{
		"",
		"?q=",
		"?q=%20-%20",
		"?q=%ff",
		"?q=" + strings.Repeat("a", 201),
		"?q=a&from=-1",
		"?q=a&from=x",
		"?q=a&from=99999999999999999999",
	} {
		delegate.expectError("GET", "/v1/meetings/m1/search"+bad, nil, 400, protocol.CodeInvalid)
	}

	newSignedInDevice(t, r, "").expectError("GET", "/v1/meetings/m1/search?q=a", nil, 401, protocol.CodeSignInRequired)

	// An item that becomes restricted is no longer searched for users outside its audience.
	secretary.runCommand(testMeetingID, meeting.SetAudience{ID: "open", Restricted: true, Audience: []meeting.PersonID{servertest.Chair}})
	if got := delegate.search("report", ""); len(got.Hits) > 0 {
		t.Errorf("found %s in an item that is now restricted", formatSearchHits(got))
	}
}

// A search covers the latest version of each document and skips duplicate content. The response reports scanned
// documents, which have no text to search, and is paginated.
func TestSearchVersionsAndPages(t *testing.T) { // [H23]
	r := servertest.New(t)
	s, old, _ := prepareMeeting(t, r)
	grown := s.upload("moi.pdf", servertest.PDF("report đầu tư", 120)).Hash
	scan := s.upload("scan.pdf", servertest.PDF(servertest.TitlePrefixNoText, 4)).Hash
	s.runCommand(testMeetingID, meeting.ReplaceDocument{Item: "open", Document: "d1", Hash: grown, Name: "moi.pdf"})
	s.runCommand(testMeetingID, meeting.AttachDocument{Item: "closed", Document: "d3", Title: "Cùng tệp", Hash: grown, Name: "moi.pdf"})
	s.runCommand(testMeetingID, meeting.AttachDocument{Item: "open", Document: "d4", Title: "Bản quét", Hash: scan, Name: "scan.pdf"})
	s.extractText("open", old, 20)
	s.extractText("open", grown, 120)
	s.extractText("open", scan, 4)

	var hits []protocol.Hit
	from := 0
	for range 5 {
		found := s.search("dau tu", fmt.Sprintf("&from=%d", from))
		if (from == 0) != (len(found.Unsearched) > 0) {
			t.Errorf("from %d: unseen %+v", from, found.Unsearched)
		}

		for _, u := range found.Unsearched {
			if u.Hash == scan && (!u.Scan() || u.Scanned != 4 || u.Document != "d4") {
				t.Errorf("scan: %+v", u)
			}
		}

		hits = append(hits, found.Hits...)
		from = found.Next
		if from == 0 {
			break
		}
	}

	if len(hits) != 120 {
		t.Fatalf("%d hits, want 120", len(hits))
	}

	for i, h := range hits {
		if h.Page != i+1 || h.Document != "d1" || h.Version != 2 {
			t.Fatalf("hit %d: %+v", i, h)
		}
	}

	if got := s.search("report", "&hash="+old); len(got.Hits) != 20 || got.Hits[0].Version != 1 {
		t.Errorf("the older version: %s", formatSearchHits(got))
	}
}

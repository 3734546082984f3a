//go:build !js

package controller

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// searchAndWait runs a search and returns the final results.
func (d *testDevice) searchAndWait(meetingID string, scope reader.SearchScope, phrase string) reader.SearchView {
	d.t.Helper()
	d.mustSucceed(d.Reader.Search(meetingID, scope, phrase))
	d.waitFor("the search for "+phrase, func() bool { return !d.Reader.SearchResults(meetingID).IsSearching })
	return d.Reader.SearchResults(meetingID)
}

// countPagesWithCachedText counts a document's pages whose text is cached.
func (d *testDevice) countPagesWithCachedText(m testMeeting, row agenda.DocumentRow) (n int) {
	for page := 1; page <= row.PageCount; page++ {
		ref := session.DocumentRef{Meeting: m.id, Item: m.item, Hash: row.Hash}
		_, ok := d.Device.CurrentLogin().Session.Documents.CachedPageText(ref, page)
		if ok {
			n++
		}
	}
	return n
}

func attachDocument(d *testDevice, m testMeeting, title string, pages int) {
	d.t.Helper()
	before := len(d.Agenda.Meeting(m.id).Items[0].Documents)
	d.MeetingAdmin.AttachFile(m.id, m.item, samplePDF(title, pages))
	d.waitFor(title, func() bool {
		return len(d.Agenda.Meeting(m.id).Items[0].Documents) == before+1 && d.Agenda.Meeting(m.id).Status.PendingCommands == 0
	})
}

// Online and offline search must give the same results.
func TestSearchOnlineAndOffline(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 12)
	attachDocument(secretary, m, servertest.TitlePrefixNoText, 3)
	attachDocument(secretary, m, "Đầu tư công", 70)
	dir := t.TempDir()
	d := startDevice(t, dir)
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	rows := func() []agenda.DocumentRow { return d.Agenda.Meeting(m.id).Items[0].Documents }
	d.waitFor("the documents", func() bool {
		v := d.Agenda.Meeting(m.id)
		return len(v.Items) == 1 && len(v.Items[0].Documents) == 3
	})

	for _, row := range rows() {
		d.waitFor("the texts of "+row.Title, func() bool { return d.countPagesWithCachedText(m, row) == row.PageCount })
	}

	type asked struct {
		in    reader.SearchScope
		typed string
		total int
	}

	all := []asked{
		{reader.SearchScope{}, "ĐẦU TƯ", 70},
		{reader.SearchScope{}, "dau tu cong", 70},
		{reader.SearchScope{}, "đau", 70},
		{reader.SearchScope{}, "báo cao 07", 1},
		{reader.SearchScope{}, "báo cáo 7", 1},
		{reader.SearchScope{Hash: rows()[0].Hash}, "bao cao", 12},
		{reader.SearchScope{Item: m.item}, "1", 2},
		{reader.SearchScope{Hash: rows()[1].Hash}, "bao cao", 0},
	}

	online := map[asked]reader.SearchView{}
	for _, a := range all {
		v := d.searchAndWait(m.id, a.in, a.typed)
		if v.HitCount != a.total || len(v.Hits()) != a.total || v.SearchedCacheOnly || v.ErrorCode != "" || v.HasMore {
			t.Errorf("%+v: %d hits, %+v", a, v.HitCount, v)
		}
		online[a] = v
	}

	v := online[all[0]]
	if len(v.Groups) != 1 ||
		v.Groups[0].Title != "Đầu tư công" ||
		v.Groups[0].ItemNumber != "1" ||
		v.Groups[0].Hits[69].Position.Place.Page != 70 {
		t.Errorf("groups: %+v", v.Groups)
	}

	if len(v.UnsearchableDocuments) != 1 ||
		!v.UnsearchableDocuments[0].AllPagesAreScans ||
		v.UnsearchableDocuments[0].Title != servertest.TitlePrefixNoText {
		t.Errorf("scans: %+v", v.UnsearchableDocuments)
	}

	d.Device.Close()
	r.Stop()
	d = startDevice(t, dir)
	d.Device.OpenMeeting(m.id)
	d.waitFor("offline", func() bool { return d.Agenda.Meeting(m.id).Status.ConnState == session.ConnOffline })

	for _, a := range all {
		v := d.searchAndWait(m.id, a.in, a.typed)
		want := online[a]
		if !v.SearchedCacheOnly ||
			v.UncachedPageCount != 0 ||
			!reflect.DeepEqual(v.Groups, want.Groups) ||
			!reflect.DeepEqual(v.UnsearchableDocuments, want.UnsearchableDocuments) {
			t.Errorf("%+v without the server: %+v, with it %+v", a, v, want)
		}
	}
}

func TestSearchRespectsAccess(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	d := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, 3)
	d.signIn(r, servertest.Delegate, false)
	d.Device.OpenMeeting(m.id)
	d.waitFor("the document", func() bool {
		v := d.Agenda.Meeting(m.id)
		return len(v.Items) == 1 && len(v.Items[0].Documents) == 1
	})

	// The server extracts text in the background, page by page.
	d.waitFor("all hits", func() bool { return d.searchAndWait(m.id, reader.SearchScope{}, "báo cáo").HitCount == 3 })
	secretary.mustSucceed(secretary.Device.Submit(m.id, meeting.SetAudience{
		ID:         m.item,
		Restricted: true,
		Audience:   []meeting.PersonID{servertest.Chair},
	}))

	d.waitFor("hits that are not for him any more go", func() bool { return d.Reader.SearchResults(m.id).HitCount == 0 })
	if v := d.searchAndWait(m.id, reader.SearchScope{Item: m.item}, "báo cáo"); v.ErrorCode != protocol.CodeNotFound {
		t.Errorf("in an item that the user may not see: %+v", v)
	}

	for _, bad := range []string{"…", "\xff", strings.Repeat("a", 201)} {
		err := d.Reader.Search(m.id, reader.SearchScope{}, bad)
		if device.ErrorCode(err) != protocol.CodeInvalid || d.Reader.SearchResults(m.id).Phrase != "" {
			t.Errorf("%.10q: %q, %+v", bad, err, d.Reader.SearchResults(m.id))
		}
	}

	if err := d.Reader.Search(m.id, reader.SearchScope{}, "  "); err != nil || d.Reader.SearchResults(m.id).IsSearching {
		t.Errorf("nothing: %q", err)
	}
}

func TestSearchIsBounded(t *testing.T) {
	r := servertest.New(t)
	secretary := startDevice(t, t.TempDir())
	secretary.signIn(r, servertest.Secretary, false)
	m := openTestMeeting(secretary, reader.MaxSearchHits+30)

	// The server extracts text in the background, page by page.
	secretary.waitFor("all hits", func() bool {
		v := secretary.searchAndWait(m.id, reader.SearchScope{}, "bao cao")
		return v.HitCount == reader.MaxSearchHits && v.HasMore
	})

	// When a new search replaces a running search, no results of the old search may appear in the new search.
	for i := range 20 {
		secretary.mustSucceed(secretary.Reader.Search(m.id, reader.SearchScope{}, fmt.Sprintf("bao cao %d", i+1)))
	}

	secretary.waitFor("the last search", func() bool {
		v := secretary.Reader.SearchResults(m.id)
		return !v.IsSearching && v.Phrase == "bao cao 20" && v.HitCount == 1
	})
}

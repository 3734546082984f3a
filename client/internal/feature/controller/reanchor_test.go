//go:build !js

package controller

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// setupReplacedDocument creates a three-page document and annotates each page. It then uploads a new version that adds
// a cover and changes the original second page. The new version's pages are: cover, budget, bridges, schools.
func setupReplacedDocument(t *testing.T) *inkFixture {
	t.Helper()
	b := newInkFixture(t)
	b.secretary.MeetingAdmin.ReplaceFile(
		b.meeting.id,
		b.meeting.item,
		b.meeting.doc,
		samplePDF(servertest.TitlePrefixTopicPerPage+" budget roads schools", 3),
	)

	b.reader.waitFor("the second version", func() bool {
		_, all := b.reader.Reader.Versions(b.meeting.id, b.meeting.item, b.meeting.doc)
		return len(all) == 2
	})

	for page := 1; page <= 3; page++ {
		b.reader.mustSucceed(b.reader.Reader.OpenDocument(b.meeting.id, b.meeting.item, b.meeting.doc, 2, page))
		b.reader.mustSucceed(b.reader.Annotations.AddStroke(
			b.meeting.id,
			b.reader.Annotations.Ink(b.meeting.id).Target,
			penStroke(t, 100, 110),
		))
		b.reader.mustSucceed(b.reader.Reader.ToggleBookmark(b.meeting.id, b.reader.Reader.CurrentPosition(b.meeting.id)))
	}

	b.reader.Reader.LeaveReader(b.meeting.id)
	b.reader.waitFor("taken", func() bool { return b.reader.Annotations.Ink(b.meeting.id).PendingCommandCount == 0 })
	b.secretary.MeetingAdmin.ReplaceFile(
		b.meeting.id,
		b.meeting.item,
		b.meeting.doc,
		samplePDF(servertest.TitlePrefixTopicPerPage+" cover budget bridges schools", 4),
	)

	b.reader.waitFor("the third version", func() bool {
		_, all := b.reader.Reader.Versions(b.meeting.id, b.meeting.item, b.meeting.doc)
		return len(all) == 3
	})

	return b
}

// describeAnnotations summarises a user's strokes, bookmarks and unanchored pages for each page of a version.
func describeAnnotations(d *testDevice, fixture *inkFixture, version, pages int) (summary string) {
	for page := 1; page <= pages; page++ {
		d.mustSucceed(d.Reader.OpenDocument(fixture.meeting.id, fixture.meeting.item, fixture.meeting.doc, version, page))
		v := d.Annotations.Ink(fixture.meeting.id)
		summary += fmt.Sprint(v.PrivateStrokeCount() + v.SharedStrokeCount())
		if d.Reader.View(fixture.meeting.id).Bookmarked {
			summary += "!"
		}
		for _, l := range v.UnmatchedPages {
			summary += fmt.Sprintf("(%d on %d of %d)", l.StrokeCount, l.Position.Place.Page, l.Position.Place.Version)
		}
		summary += " "
	}

	return strings.TrimSpace(summary)
}

const (
	wantAnnotationsOnVersion2 = "1! 1! 1!"
	wantAnnotationsOnVersion3 = "0 1!(1 on 2 of 2) 0 1!"
)

// Annotations move to the page of the new version that has the same text. Annotations without a matching page stay on
// the old version, and the user is told about them.
func TestAnnotationsMoveToNewDocumentVersion(t *testing.T) {
	b := setupReplacedDocument(t)
	d := b.reader
	id := b.meeting.id
	d.waitFor("the third version's notes", func() bool { return describeAnnotations(d, b, 3, 4) == wantAnnotationsOnVersion3 })
	if got := describeAnnotations(d, b, 2, 3); got != wantAnnotationsOnVersion2 {
		t.Errorf("on the second version: %s", got)
	}
	if got := describeAnnotations(d, b, 1, 5); got != "0 0 0 0 0" {
		t.Errorf("on the first version, what came later: %s", got)
	}

	var rows, marks string
	for _, r := range d.annotatedPages(id) {
		rows += fmt.Sprintf("%d of %d %t;", r.Page, r.Version, r.IsOnOldVersion && r.IsBookmarked)
	}

	for _, m := range d.Reader.Bookmarks(id) {
		marks += fmt.Sprintf("%d of %d %t;", m.Position.Place.Page, m.Position.Place.Version, m.OnOldVersion)
	}

	if want := "2 of 3 false;4 of 3 false;2 of 2 true;"; rows != want || marks != want {
		t.Errorf("notes %s marks %s", rows, marks)
	}

	// Removing a bookmark that moved to the new version removes it from its original version. Undoing an erasure
	// restores the stroke on its own version.
	d.mustSucceed(d.Reader.OpenDocument(id, b.meeting.item, b.meeting.doc, 3, 4))
	d.mustSucceed(d.Reader.ToggleBookmark(id, d.Reader.CurrentPosition(id)))
	v := d.Annotations.Ink(id)
	d.mustSucceed(d.Annotations.EraseStrokes(id, v.Target, []annotations.EraseResult{{Stroke: v.Private.StrokesOnPage(4)[0]}}))

	v = d.Annotations.Ink(id)
	if v.PrivateStrokeCount() != 0 || d.Reader.View(id).Bookmarked {
		t.Errorf("%d strokes, marked %t", v.PrivateStrokeCount(), d.Reader.View(id).Bookmarked)
	}

	d.mustRevert(d.Annotations.UndoInk(id, d.Reader.CurrentPosition(id)))
	v = d.Annotations.Ink(id)
	if v.PrivateStrokeCount() != 1 || v.Private.StrokesOnPage(4)[0].Version != 3 {
		t.Errorf("back again: %+v", v.Private.StrokesOnPage(4))
	}

	d.waitFor("the server agrees", func() bool { return d.Annotations.Ink(id).PendingCommandCount == 0 })
	if got := describeAnnotations(d, b, 2, 3); got != "1! 1! 1" {
		t.Errorf("on the second version: %s", got)
	}
}

func TestReadingPositionMovesToNewDocumentVersion(t *testing.T) {
	b := setupReplacedDocument(t)
	d := b.reader
	id := b.meeting.id
	d.waitFor("the last page read", func() bool { return d.Reader.LastReadPage(id, b.meeting.item, b.meeting.doc) == 4 })

	for page, want := range map[int]int{1: 2, 2: 2, 3: 4} {
		d.mustSucceed(d.Reader.OpenDocument(id, b.meeting.item, b.meeting.doc, 2, page))
		d.mustSucceed(d.Reader.OpenLatestVersion(id))
		if at := d.Reader.View(id).Position.Place; at.Version != 3 || at.Page != want {
			t.Errorf("from page %d to %d of version %d, want %d", page, at.Page, at.Version, want)
		}
	}
}

func TestAnnotationsMoveToNewDocumentVersionOffline(t *testing.T) {
	b := setupReplacedDocument(t)
	d := b.reader
	id := b.meeting.id
	at := session.DocumentRef{Meeting: id, Item: b.meeting.item}
	_, all := d.Reader.Versions(id, b.meeting.item, b.meeting.doc)
	at.Hash = all[2].Hash
	d.waitFor("fetched ahead", func() bool {
		_, ok := d.Device.CurrentLogin().Session.Documents.CachedAnchorMap(at, all[1].Hash)
		return ok
	})
	d.Device.Close()
	b.room.Stop()
	d = startDevice(t, b.readerCacheDir)
	d.Device.OpenMeeting(id)
	d.waitFor("offline", func() bool {
		return d.Agenda.Meeting(id).Status.ConnState == session.ConnOffline && d.Agenda.Meeting(id).Exists
	})
	if got := describeAnnotations(d, b, 3, 4); got != wantAnnotationsOnVersion3 {
		t.Errorf("without the server: %s", got)
	}

	pages, known := d.Reader.PageMapping(id, b.meeting.item, b.meeting.doc, 2, 3)
	if !known || !slices.Equal(pages, []int{2, 0, 4}) {
		t.Errorf("pages of the second version are on %v, known %t", pages, known)
	}
	if _, known := d.Reader.PageMapping(id, b.meeting.item, b.meeting.doc, 2, 9); known {
		t.Error("a missing version is reported as known")
	}
}

// Clearing the ink of a page in the new version must not erase the strokes on the page with that page number in an
// older version.
func TestClearInkOnNewVersion(t *testing.T) {
	t.Parallel()
	b := newInkFixture(t)
	d := b.secretary
	id := b.meeting.id
	d.MeetingAdmin.ReplaceFile(id, b.meeting.item, b.meeting.doc, samplePDF(servertest.TitlePrefixTopicPerPage+" budget roads", 2))
	d.waitFor("the second version", func() bool {
		_, all := d.Reader.Versions(id, b.meeting.item, b.meeting.doc)
		return len(all) == 2
	})

	for page := 1; page <= 2; page++ {
		d.mustSucceed(d.Device.Submit(id, meeting.ShowPage{
			Item:    b.meeting.item,
			PageRef: meeting.PageRef{Document: b.meeting.doc, Version: 2, Page: page},
		}))
		d.Reader.BackToPresenter(id)
		d.waitFor("the page", func() bool { return d.Reader.View(id).Page == page && d.Reader.View(id).Position.Place.Version == 2 })
		b.selectSharedLayer(t)
		d.mustSucceed(d.Annotations.AddStroke(id, d.Annotations.Ink(id).Target, penStroke(t, 100, 110)))
	}

	d.MeetingAdmin.ReplaceFile(id, b.meeting.item, b.meeting.doc, samplePDF(servertest.TitlePrefixTopicPerPage+" cover budget roads", 3))
	d.waitFor("the third version", func() bool {
		_, all := d.Reader.Versions(id, b.meeting.item, b.meeting.doc)
		return len(all) == 3
	})
	d.waitFor("the third version's ink", func() bool { return describeAnnotations(d, b, 3, 3) == "0 1 1" })
	d.mustSucceed(d.Reader.OpenDocument(id, b.meeting.item, b.meeting.doc, 3, 2))
	if v := d.Annotations.Ink(id); !v.CanClear || v.OldestSourceVersion != 2 {
		t.Errorf("can clear %t, old version %d", v.CanClear, v.OldestSourceVersion)
	}

	d.mustSucceed(d.Annotations.ClearInk(id))
	if got := describeAnnotations(d, b, 3, 3); got != "0 0 1" {
		t.Errorf("cleared page 2: %s", got)
	}
}

// A vote can refer to a document page. If the document is replaced before the vote opens, the vote refers to the
// matching page of the new version.
func TestVoteSubjectMovesToNewDocumentVersion(t *testing.T) {
	t.Parallel()
	b := newInkFixture(t)
	d := b.secretary
	id := b.meeting.id

	replace := func(title string, pages, version int) {
		d.MeetingAdmin.ReplaceFile(id, b.meeting.item, b.meeting.doc, samplePDF(servertest.TitlePrefixTopicPerPage+title, pages))
		d.waitFor("the version", func() bool {
			_, all := d.Reader.Versions(id, b.meeting.item, b.meeting.doc)
			return len(all) == version
		})
	}

	replace(" budget roads schools", 3, 2)
	form := votes.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamesShownLive, Document: b.meeting.doc}
	for page, vote := range []meeting.VoteID{"whole", "budget", "roads"} {
		form.Page = page
		d.mustSucceed(d.Votes.PrepareVote(id, b.meeting.item, vote, form))
	}

	replace(" cover budget bridges schools", 4, 3)
	about := func(vote meeting.VoteID) string {
		at := agenda.VoteRef{Meeting: id, Item: b.meeting.item, Vote: vote}
		v, _ := d.Votes.Ballot(at)
		f, _ := d.Votes.VoteForm(at)
		return fmt.Sprintf("%d of %d, form %d", v.SubjectPage.Place.Page, v.SubjectPage.Place.Version, f.Page)
	}

	d.waitFor("where the places are", func() bool { return about("budget") == "2 of 3, form 2" })
	if whole, roads := about("whole"), about("roads"); whole != "0 of 0, form 0" || roads != "2 of 2, form 0" {
		t.Errorf("subject is the whole document: %s; subject was removed: %s", whole, roads)
	}
}

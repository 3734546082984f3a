//go:build !js

package controller

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/client/internal/voting"
	"phonghop/client/internal/writing"
	"phonghop/server/servertest"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// replaced is a document of three pages on each of which the reader wrote, which then got a page in front and another one in the
// place of its second: its pages are cover, budget, bridges, schools.
func replaced(t *testing.T) *table {
	t.Helper()
	b := lay(t)
	b.desk.ReplaceFile(b.m.id, b.m.item, b.m.doc, pdf(servertest.Paged+" budget roads schools", 3))
	b.reader.until("the second version", func() bool { _, all := b.reader.Versions(b.m.id, b.m.item, b.m.doc); return len(all) == 2 })
	for page := 1; page <= 3; page++ {
		b.reader.ok(b.reader.OpenDocument(b.m.id, b.m.item, b.m.doc, 2, page))
		b.reader.ok(b.reader.Write(b.m.id, b.reader.Ink(b.m.id).Target, pen(t, 100, 110)))
		b.reader.ok(b.reader.ToggleBookmark(b.m.id))
	}
	b.reader.LeaveReader(b.m.id)
	b.reader.until("taken", func() bool { return b.reader.Ink(b.m.id).Waiting == 0 })
	b.desk.ReplaceFile(b.m.id, b.m.item, b.m.doc, pdf(servertest.Paged+" cover budget bridges schools", 4))
	b.reader.until("the third version", func() bool { _, all := b.reader.Versions(b.m.id, b.m.item, b.m.doc); return len(all) == 3 })
	return b
}

// written tells what somebody sees on the pages of a version: his strokes and marks, and what stayed on earlier versions.
func written(d *tester, b *table, version, pages int) (out string) {
	for page := 1; page <= pages; page++ {
		d.ok(d.OpenDocument(b.m.id, b.m.item, b.m.doc, version, page))
		v := d.Ink(b.m.id)
		out += fmt.Sprint(v.Mine() + v.Ours())
		if d.Reader(b.m.id).Bookmarked {
			out += "!"
		}
		for _, l := range v.Left {
			out += fmt.Sprintf("(%d on %d of %d)", l.Strokes, l.Spot.Place.Page, l.Spot.Place.Version)
		}
		out += " "
	}
	return strings.TrimSpace(out)
}

const (
	onSecond = "1! 1! 1!"
	onThird  = "0 1!(1 on 2 of 2) 0 1!"
)

// What was written on a page is on the page with its words when the document is replaced; what has no such page stays where it was, and is told of.
func TestNotesStayWithTheirWords(t *testing.T) {
	b := replaced(t)
	d, id := b.reader, b.m.id
	d.until("the third version's notes", func() bool { return written(d, b, 3, 4) == onThird })
	if got := written(d, b, 2, 3); got != onSecond {
		t.Errorf("on the second version: %s", got)
	}
	if got := written(d, b, 1, 5); got != "0 0 0 0 0" {
		t.Errorf("on the first version, what came later: %s", got)
	}
	var rows, marks string
	for _, r := range d.MyNotes(id) {
		rows += fmt.Sprintf("%d of %d %t;", r.Spot.Place.Page, r.Spot.Place.Version, r.Old)
	}
	for _, m := range d.Bookmarks(id) {
		marks += fmt.Sprintf("%d of %d %t;", m.Spot.Place.Page, m.Spot.Place.Version, m.Old)
	}
	if want := "2 of 3 false;4 of 3 false;2 of 2 true;"; rows != want || marks != want {
		t.Errorf("notes %s marks %s", rows, marks)
	}

	// A mark that came along goes where it was set; what is rubbed out is another stroke.
	d.ok(d.OpenDocument(id, b.m.item, b.m.doc, 3, 4))
	d.ok(d.ToggleBookmark(id))
	v := d.Ink(id)
	d.ok(d.Rub(id, v.Target, []writing.Rubbed{{Stroke: v.Private.Page(4)[0]}}))
	if v = d.Ink(id); v.Mine() != 0 || d.Reader(id).Bookmarked {
		t.Errorf("%d strokes, marked %t", v.Mine(), d.Reader(id).Bookmarked)
	}
	d.ok(d.UndoInk(id))
	if v = d.Ink(id); v.Mine() != 1 || v.Private.Page(4)[0].Version != 3 {
		t.Errorf("back again: %+v", v.Private.Page(4))
	}
	d.until("the server agrees", func() bool { return d.Ink(id).Waiting == 0 })
	if got := written(d, b, 2, 3); got != "1! 1! 0" {
		t.Errorf("on the second version: %s", got)
	}
}

// Where one read goes with the words, too, and so does who opens the new version.
func TestReadingGoesOnWhereItWas(t *testing.T) {
	b := replaced(t)
	d, id := b.reader, b.m.id
	d.until("the last page read", func() bool { return d.LastPage(id, b.m.item, b.m.doc) == 4 })
	for page, want := range map[int]int{1: 2, 2: 2, 3: 4} {
		d.ok(d.OpenDocument(id, b.m.item, b.m.doc, 2, page))
		d.ok(d.OpenNewest(id))
		if at := d.Reader(id).Spot.Place; at.Version != 3 || at.Page != want {
			t.Errorf("from page %d to %d of version %d, want %d", page, at.Page, at.Version, want)
		}
	}
}

// A device that was prepared knows all this without the server.
func TestNotesStayWithTheirWordsWithoutTheServer(t *testing.T) {
	b := replaced(t)
	d, id := b.reader, b.m.id
	at := session.Ref{Meeting: id, Item: b.m.item}
	_, all := d.Versions(id, b.m.item, b.m.doc)
	at.Hash = all[2].Hash
	d.until("fetched ahead", func() bool { _, ok := d.Stay().Session.KeptCarried(at, all[1].Hash); return ok })
	d.Close()
	b.room.Stop()
	d = start(t, b.dir)
	d.OpenMeeting(id)
	d.until("offline", func() bool { return d.Meeting(id).Status.Link == session.Offline && d.Meeting(id).Exists })
	if got := written(d, b, 3, 4); got != onThird {
		t.Errorf("without the server: %s", got)
	}
	pages, known := d.CarriedPages(id, b.m.item, b.m.doc, 2, 3)
	if !known || !slices.Equal(pages, []int{2, 0, 4}) {
		t.Errorf("pages of the second version are on %v, known %t", pages, known)
	}
	if _, known := d.CarriedPages(id, b.m.item, b.m.doc, 2, 9); known {
		t.Error("knows a version that is not there")
	}
}

// The chair clears what is on the page, and nothing that has its number on another version.
func TestClearingAPageOfANewVersion(t *testing.T) {
	b := lay(t)
	d, id := b.desk, b.m.id
	d.ReplaceFile(id, b.m.item, b.m.doc, pdf(servertest.Paged+" budget roads", 2))
	d.until("the second version", func() bool { _, all := d.Versions(id, b.m.item, b.m.doc); return len(all) == 2 })
	for page := 1; page <= 2; page++ {
		d.ok(d.PresentPlace(id, agenda.Spot{Item: b.m.item, Place: meeting.PageRef{Document: b.m.doc, Version: 2, Page: page}}))
		d.BackToPresenter(id)
		d.until("the page", func() bool { return d.Reader(id).Page == page && d.Reader(id).Spot.Place.Version == 2 })
		b.share(t)
		d.ok(d.Write(id, d.Ink(id).Target, pen(t, 100, 110)))
	}
	d.ReplaceFile(id, b.m.item, b.m.doc, pdf(servertest.Paged+" cover budget roads", 3))
	d.until("the third version", func() bool { _, all := d.Versions(id, b.m.item, b.m.doc); return len(all) == 3 })
	d.until("the third version's ink", func() bool { return written(d, b, 3, 3) == "0 1 1" })
	d.ok(d.OpenDocument(id, b.m.item, b.m.doc, 3, 2))
	if v := d.Ink(id); !v.CanClear || v.OldVersion != 2 {
		t.Errorf("can clear %t, old version %d", v.CanClear, v.OldVersion)
	}
	d.ok(d.ClearInk(id))
	if got := written(d, b, 3, 3); got != "0 0 1" {
		t.Errorf("cleared page 2: %s", got)
	}
}

// A vote that was prepared about a page is about the page with its words when the document is replaced before it opens.
func TestAVoteIsAboutTheWords(t *testing.T) {
	b := lay(t)
	d, id := b.desk, b.m.id
	replace := func(title string, pages, version int) {
		d.ReplaceFile(id, b.m.item, b.m.doc, pdf(servertest.Paged+title, pages))
		d.until("the version", func() bool { _, all := d.Versions(id, b.m.item, b.m.doc); return len(all) == version })
	}
	replace(" budget roads schools", 3, 2)
	form := voting.VoteForm{Question: "Thông qua?", Template: meeting.TemplateResolution, Mode: poll.NamedLive, Document: b.m.doc}
	for page, vote := range []meeting.VoteID{"whole", "budget", "roads"} {
		form.Page = page
		d.ok(d.PrepareVote(id, b.m.item, vote, form))
	}
	replace(" cover budget bridges schools", 4, 3)
	about := func(vote meeting.VoteID) string {
		at := agenda.VoteAt{Meeting: id, Item: b.m.item, Vote: vote}
		v, _ := d.Ballot(at)
		f, _ := d.VoteForm(at)
		return fmt.Sprintf("%d of %d, form %d", v.About.Place.Page, v.About.Place.Version, f.Page)
	}
	d.until("where the places are", func() bool { return about("budget") == "2 of 3, form 2" })
	if whole, roads := about("whole"), about("roads"); whole != "0 of 0, form 0" || roads != "2 of 2, form 0" {
		t.Errorf("about the whole: %s; about what is gone: %s", whole, roads)
	}
}

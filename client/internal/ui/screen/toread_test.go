package screen

import (
	"testing"
	"time"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
)

// sampleToRead returns the news and reading lists of two meetings.
func sampleToRead() agenda.ToReadView {
	title, next := "Phiên họp thường kỳ tháng 11 năm 2026", "Phiên họp chuyên đề về chuyển đổi số"
	two := sampleDocuments("i2")
	renewed := two[0]
	renewed.Version, renewed.ReadVersion, renewed.ReadPage, renewed.PresentedPage = 2, 1, 14, 0
	fresh := two[1]
	fresh.ReadPage = 0
	e := func(m, title, number string, at time.Time) agenda.ToReadEntry {
		return agenda.ToReadEntry{Meeting: m, Title: title, Starts: at, Item: "i2", Number: number, ItemTitle: "Dự toán ngân sách nhà nước năm 2027"}
	}
	of := func(e agenda.ToReadEntry, k agenda.UpdateKind, d agenda.DocumentRow, duty agenda.Duty) agenda.ToReadEntry {
		e.Kind, e.Document, e.Duty = k, d, duty
		return e
	}
	now, later := e("m", title, "2", monday), e("n", next, "1", monday.Add(48*time.Hour))
	moved := of(later, agenda.UpdateSchedule, agenda.DocumentRow{}, "")
	moved.Item, moved.Number = "", ""
	return agenda.ToReadView{
		Updates: []agenda.ToReadEntry{of(now, agenda.UpdateVersion, renewed, ""), of(now, agenda.UpdateDocument, fresh, ""), of(later, agenda.UpdateItem, agenda.DocumentRow{}, ""), moved},
		Priority: []agenda.ToReadEntry{of(now, "", fresh, agenda.DutyVote), of(now, "", renewed, agenda.DutyReport),
			of(later, "", fresh, agenda.DutyDecide), of(later, "", fresh, agenda.DutyVote)},
	}
}

// One tap opens the target of an entry on top of the agenda. Leaving the agenda marks the news as seen.
func TestToReadEntriesOpenTheirTargets(t *testing.T) {
	f := signedInFake()
	f.toRead = sampleToRead()
	f.toRead.Priority = nil
	f.meetings.Running, f.meetings.Direct = nil, ""
	s := newHarness(t, f, viOptions(1), tablet)
	s.tap(f.toRead.Updates[0].Document.Title)
	if _, ok := s.top().(*readerPage); !ok {
		t.Fatalf("a document leads to %T", s.top())
	}
	s.expectCommands("open m", "document i2 d1 0 1")
	if !s.shows(i18n.T("toread.opened_new", 14)) && len(s.toast.layer.Objects) == 0 {
		t.Error("a new version is opened without a word")
	}
	s.pop()
	if _, ok := s.top().(*agendaPage); !ok {
		t.Fatalf("behind it is %T", s.top())
	}
	s.fake.commands = nil
	s.pop()
	s.expectCommands("saw m", "leave m")
	s.tap(i18n.N("toread.all", 4))
	s.tap("Phiên họp chuyên đề về chuyển đổi số") // the changed time
	if v, ok := s.top().(*agendaPage); !ok || v.id != "n" {
		t.Fatalf("a changed time leads to %T", s.top())
	}
	s.pop()
	f.toRead = agenda.ToReadView{}
	s.Update()
	if !s.shows(i18n.T("toread.none")) {
		t.Error("an empty list says nothing")
	}
}

package homescreen

import (
	"testing"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/agendascreen"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/readerscreen"
	"phonghop/client/internal/ui/screentest"
)

// Tapping a reading list entry opens the agenda screen and then the entry's document or agenda item. When the user
// leaves the agenda screen, the meeting's recent changes are marked as seen.
func TestReadingListEntriesOpenTheirTargets(t *testing.T) {
	f := screentest.SignedInFake()
	f.ReadingListView = screentest.SampleReadingList()
	f.ReadingListView.PriorityDocuments = nil
	f.MeetingsView.Running, f.MeetingsView.AutoOpenID = nil, ""
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Tap(f.ReadingListView.Updates[0].Document.Title)
	if _, ok := s.TopView().(*readerscreen.Page); !ok {
		t.Fatalf("a document entry opens %T", s.TopView())
	}
	s.ExpectCommands("open m", "document i2 d1 0 1")
	if !s.ShowsText(i18n.T("reading_list.opened_new", 14)) {
		t.Error("opening a new version shows no toast")
	}
	s.Pop()
	if _, ok := s.TopView().(*agendascreen.Page); !ok {
		t.Fatalf("the view below the reader is %T", s.TopView())
	}
	s.Fake.RecordedCommands = nil
	s.Pop()
	s.ExpectCommands("saw m", "leave m")
	s.Tap(i18n.N("reading_list.all", 4))
	s.Tap("Phiên họp chuyên đề về chuyển đổi số") // the changed time
	if v, ok := s.TopView().(*agendascreen.Page); !ok || v.MeetingID != "n" {
		t.Fatalf("a schedule change opens %T", s.TopView())
	}
	s.Pop()
	f.ReadingListView = agenda.ReadingListView{}
	s.Update()
	if !s.ShowsText(i18n.T("reading_list.none")) {
		t.Error("an empty list shows no message")
	}
}

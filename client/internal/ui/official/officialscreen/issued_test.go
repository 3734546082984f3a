package officialscreen

import (
	"testing"

	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestIssuedDocumentIsOneStepFromItsList(t *testing.T) {
	f := fakeAfter(memberID, issuedOnPaper...)()
	f.Official.Entries = []officialdocs.InboxEntry{{Row: f.Official.Rows("m")[0]}}
	f.MeetingsView.CanCreate = false
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	press(s, "place.documents", "official.kind.minutes")
	s.ExpectCommands("open m")
	s.GoBack()
	s.ExpectCommands("leave m")
	if _, ok := s.TopView().(*registerPage); !ok {
		t.Errorf("Back leads to %T", s.TopView())
	}
}

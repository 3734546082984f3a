package officialscreen

import (
	"testing"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/ink"
)

func TestChairReturnsADraftWithMarks(t *testing.T) {
	s := startOnMinutes(t, fakeAfter(chairID, submitted))
	packed, _ := ink.Box{MinX: 80, MinY: 100, MaxX: 300, MaxY: 160}.Pack()
	must(s.Fake.AddStroke("m", annotations.StrokeDestination{Page: 2, Version: 1}, ink.Stroke{
		ID:     "s",
		Tool:   ink.Ellipse,
		Colour: 1,
		Ink:    packed,
	}))

	press(s, "issuing.return", "issuing.keep_marks")
	form := s.TopView().(*stepForm)
	form.submit()
	expectText(s, i18n.T("desk.needed"))
	press(s, "issuing.send_marks")
	form.submit()
	s.RunQueuedWork()
	s.Pop()

	s.Fake.Official.User = secretaryID
	s.Fake.InkView = annotations.InkView{}
	openMinutes(s)
	v := s.TopView().(*officialPage)
	expectText(s, i18n.T("issuing.marked_page", 2), i18n.T("reader.page_short", 2, 3))
	if len(v.pages.PrivateStrokes()) != 1 || s.HasIconButton(i18n.T("reader.pen")) {
		t.Error("the secretary does not get the marks read-only")
	}

	press(s, "issuing.resubmit")
	if len(v.pages.PrivateStrokes()) > 0 {
		t.Error("the marks are on the next submission")
	}
}

package app

import (
	"testing"

	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
)

func TestEveryPlaceHasAnAddressAndLeadsBackHome(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		o := screentest.VietnameseOptions(1)
		h := &fakeHistory{}
		o.History = h

		s := screentest.New(t, fakeWithoutAutoOpen(), o, size)
		for _, place := range appUnderTest(s).Places()[1:] {
			s.OpenSettings()
			want := fakeHistory{depth: 2, address: "/" + string(place.ID)}
			h.request = want.address
			s.Update()
			if *h != want {
				t.Errorf("history %+v, want %+v", h, want)
			}

			s.GoBack()
			s.Update()
			if *h != (fakeHistory{depth: 1}) || s.TryGoBack() || s.Stage() != device.StageSignedIn {
				t.Errorf("going back from %s: history %+v", place.ID, h)
			}
		}
	}
}

func TestNavigationAsksBeforeDiscardingAForm(t *testing.T) {
	s := screentest.New(t, fakeWithoutAutoOpen(), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenSettings()
	host := s.ScreenHost()
	f := form.New(host)
	subject := f.AddInput("Trích yếu", "", "", true, 100)
	f.Open("Văn bản mới", "Lưu", subject.Field)
	subject.Field.SetText("Kế hoạch")
	s.Tap(i18n.T("library.title"))
	if f.IsClosed || !s.DialogShowsText(i18n.T("desk.leave_ask")) {
		t.Fatal("the form closed without a question")
	}

	s.TapDialogButton(i18n.T("desk.leave"))
	s.Tap(i18n.T("library.title"))
	if s.CurrentPlace() != shell.PlaceLibrary || !host.Lifecycle.HasEnded() {
		t.Errorf("the place is %s, or the closed screen still gets responses", s.CurrentPlace())
	}
}

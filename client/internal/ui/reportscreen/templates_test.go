package reportscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/screentest"
	"phonghop/shared/protocol"
)

var errUnknownFields = &session.Error{Code: protocol.CodeInvalid, Detail: "template: {{tới dự}} {{địa chỉ}}"}

func replaceTemplate(s *screentest.Harness) {
	openTemplates(s)
	s.Options.PickFiles = func(_ fyne.Window, chosen func([]admin.File)) { chosen([]admin.File{{Name: "Mẫu.doc"}}) }
	s.Tap(i18n.T("reports.own_replace"))
	s.RunQueuedWork()
}

func TestRejectedTemplateIsExplained(t *testing.T) {
	for key, err := range map[string]error{"reports.own_unknown": errUnknownFields, "reports.own_doc": &session.Error{Code: "libreoffice_missing"},
		"reports.own_none": &session.Error{Code: protocol.CodeInvalid, Detail: "template"}} {
		f := fakeClosedMeeting()
		f.CommandErr = err
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		replaceTemplate(s)
		if want := i18n.T(key, "{{tới dự}} {{địa chỉ}}"); !s.ShowsText(want) {
			t.Errorf("%q is not shown", want)
		}
	}
}

func TestDownloadSampleTemplate(t *testing.T) {
	s := screentest.New(t, fakeClosedMeeting(), screentest.VietnameseOptions(1), screentest.TabletSize)
	openTemplates(s)
	s.Fake.RecordedCommands = nil
	var saved string
	s.Options.SaveFile = func(_ fyne.Window, name string, _ []byte, _ func(error)) { saved = name }
	s.Tap(i18n.T("reports.own_sample"))
	s.RunQueuedWork()
	if s.ExpectCommands("GET /v1/templates/minutes/sample"); saved != "sample" {
		t.Errorf("saved %q", saved)
	}
}

func TestRejectedTemplateScreens(t *testing.T) {
	fake := func() *screentest.Fake {
		f := fakeClosedMeeting()
		f.CommandErr = errUnknownFields
		return f
	}
	cases := []screentest.Case{{"papers-forms-rejected-en-phone", fake, screentest.EnglishOptions(theme.Dark), screentest.PhoneSize, replaceTemplate}}
	screentest.AssertScreenshots(t, cases)
	screentest.AssertNotClipped(t, cases)
}

package templates

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/shared/protocol"
)

// office is a Service that keeps a template in the fake, or refuses it with err.
type office struct {
	*desktest.Fake
	err error
}

func (o *office) SaveTemplate(kind string, file desk.File, done func(error)) {
	if o.err == nil {
		o.Templates.Templates = append(o.Templates.Templates, protocol.OfficialTemplate{ReportKind: kind, Name: file.Name})
	}
	done(o.err)
}

var suite = desktest.Suite[*office](func(f *desktest.Fake) (*office, *pane.Host) { return &office{Fake: f}, desktest.NewHost(f) })

func openNotice(b desktest.Harness[*office]) {
	b.Host.Save = b.Fake.Save
	New(b.Host, b.UI, func(chosen func([]desk.File)) { chosen([]desk.File{{Name: "Mẫu 2027.docx"}}) }).Push(b.Host, "")
	b.PressCell(i18n.T("official.kind.notice"), 0)
}

func TestTemplateIsSampledUploadedAndDeleted(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b desktest.Harness[*office]) {
		openNotice(b)
		b.PressButton(i18n.T("official.own_sample"))
		if len(b.Fake.RequestsTo(protocol.GetSampleTemplate)) != 1 || b.Fake.SavedFile == "" {
			t.Error("the sample is not saved")
		}

		b.PressButton(i18n.T("official.own_choose"))
		if !b.ShowsText("Mẫu 2027.docx") {
			t.Fatal("the template is not shown")
		}

		b.PressButton(i18n.T("official.own_drop"))
		b.AssertCalls()
		b.PressButton(i18n.T("common.delete"))
		b.AssertCalls("DELETE /v1/templates/notice")
	})
}

func TestRejectedTemplateIsExplained(t *testing.T) {
	const fields = "{{tới dự}} {{địa chỉ}}"
	for key, err := range map[string]*session.Error{
		"official.own_unknown": {Code: protocol.CodeInvalid, Detail: protocol.UnknownTemplateFieldsPrefix + fields},
		"official.own_doc":     {Code: "libreoffice_missing"},
		"official.own_none":    {Code: protocol.CodeInvalid, Detail: "template"},
	} {
		suite.Run(t, desktest.DraftMeetingView(), func(b desktest.Harness[*office]) {
			b.UI.err = err
			openNotice(b)
			b.PressButton(i18n.T("official.own_choose"))
			if !b.ShowsText(i18n.T(key, fields)) {
				t.Errorf("%s is not shown", key)
			}
		})
	}
}

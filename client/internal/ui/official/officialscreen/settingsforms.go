//go:build !no_desk

package officialscreen

import (
	"slices"
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/official/issuingform"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// openForm shows the form whose fields and Save function build sets up.
func openForm(env shell.Env, title, saveLabel string, build func(*form.Form) []fyne.CanvasObject) {
	f := form.New(env.Shell.ScreenHost())
	f.Open(title, saveLabel, build(f)...)
}

func (v *document) openIssuingForm() {
	m := v.view
	openForm(v.Env, i18n.T("issuing.choose_issuing"), i18n.T("common.save"), func(f *form.Form) []fyne.CanvasObject {
		editor := issuingform.New(f, v.Official.Office(), m.Ref.Type, m.Issuing)
		if m.RequiredIssuer != "" {
			editor.FixIssuer(m.RequiredIssuer)
		}

		help := "issuing.choose_issuing_help"
		objects := editor.Objects()
		if m.Ref.Item != "" {
			help = "issuing.choose_issuing_restricted"
			objects = editor.ObjectsWithoutRecipients()
		}

		helpLine := widget.NewText(i18n.T(help), widget.StyleSecondary)
		objects = slices.Insert(objects, 0, fyne.CanvasObject(helpLine))
		var subject *form.Input
		if m.Ref.AcceptsSubject() {
			subject = f.AddInput(i18n.T("issuing.listed_subject"), "", m.Subject, true, official.MaxSubject)
			objects = slices.Insert(objects, 1, subject.Object())
		}

		f.Save = func() error {
			if subject != nil && subject.Value() != m.Subject {
				m.Settings.Subject = subject.Value()
			}
			m.Settings.Issuing = editor.Value()
			m.Settings.Issuing.UsesPresentName = m.Issuing.UsesPresentName
			v.failure = ""
			v.Official.Configure(m.Target, m.Settings, nil, f.BeginRequest(nil))
			return nil
		}

		return objects
	})
}

func (v *document) openBlanksForm() {
	m := v.view
	openForm(v.Env, i18n.T("issuing.fill_blanks"), i18n.T("common.save"), func(f *form.Form) []fyne.CanvasObject {
		objects := []fyne.CanvasObject{widget.NewText(i18n.T("issuing.fill_blanks_help"), widget.StyleSecondary)}
		fills := make([]string, len(m.Blanks))
		inputs := make([]*form.Input, len(m.Blanks))
		copy(fills, m.Settings.Fills)

		for n, around := range m.Blanks {
			inputs[n] = f.AddInput(around, "", fills[n], true, official.MaxFillText)
			objects = append(objects, inputs[n].Field)
		}

		f.Save = func() error {
			m.Settings.Fills = nil
			v.failure = ""
			for _, in := range inputs {
				m.Settings.Fills = append(m.Settings.Fills, strings.ReplaceAll(in.Value(), "...", official.KeepDots))
			}
			v.Official.Configure(m.Target, m.Settings, nil, f.BeginRequest(nil))
			return nil
		}

		return objects
	})
}

// addDocument creates a document, and shows it in place of the form.
func addDocument(
	env shell.Env,
	f *form.Form,
	meetingID string,
	ref meeting.OfficialRef,
	settings official.Settings,
	source *session.UploadFile,
) {
	env.Official.Configure(officialdocs.Target{Meeting: meetingID, Ref: ref, Version: 1}, settings, source,
		f.BeginRequest(func() { env.Shell.Go(route.OfficialDocument{Meeting: meetingID, Ref: ref}) }))
}

// addOwnText asks for a Word or PDF file, and then for its kind, subject and audience.
func addOwnText(env shell.Env, meetingID string) {
	env.Shell.Files.Pick(false, func(files []desk.File) {
		if len(files) > 0 {
			openOwnTextForm(env, meetingID, session.UploadFile{Name: files[0].Name, Size: files[0].Size, Open: files[0].Open})
		}
	})
}

func openOwnTextForm(env shell.Env, meetingID string, file session.UploadFile) {
	var kinds []input.MenuOption
	for _, kind := range official.AddableKinds() {
		kinds = append(kinds, input.MenuOption{Label: i18n.T("official.kind." + string(kind))})
	}

	m := env.Agenda.Meeting(meetingID)
	items := []meeting.ItemID{""}
	audiences := []input.MenuOption{{Label: i18n.T("issuing.whole_meeting")}}
	for _, i := range m.Items {
		if i.Restricted && i.CanReadDocuments && m.Phase == meeting.Closed {
			items = append(items, i.ID)
			audiences = append(audiences, input.MenuOption{Label: i18n.T("agenda.item", i.Number), Detail: i.Title})
		}
	}

	openForm(env, i18n.T("issuing.add"), i18n.T("common.save"), func(f *form.Form) []fyne.CanvasObject {
		kind := input.NewDropDown(i18n.T("issuing.kind"), kinds, -1, nil)
		audience := input.NewDropDown(i18n.T("issuing.audience"), audiences, 0, nil)
		key := uuid.NewString()
		subject := f.AddInput(i18n.T("issuing.subject"), "", "", true, official.MaxSubject)

		f.Save = func() error {
			if kind.Selected() < 0 {
				return device.NewError("official_no_kind")
			}
			ref := meeting.OfficialRef{Type: official.AddableKinds()[kind.Selected()], Item: items[audience.Selected()], Key: key}
			addDocument(env, f, meetingID, ref, official.Settings{Subject: subject.Value()}, &file)
			return nil
		}

		objects := []fyne.CanvasObject{widget.NewText(file.Name, widget.StyleSecondary), kind, subject.Field}
		if len(items) > 1 {
			objects = append(objects, audience)
		}

		return objects
	})
}

// addStatistics asks for the period of a statistics report, and proposes the month whose end is nearest.
func addStatistics(env shell.Env, meetingID string) {
	now := env.Agenda.Meeting(meetingID).Now.Local()
	ref := meeting.OfficialRef{Type: official.Report, Key: uuid.NewString()}
	openForm(env, i18n.T("issuing.add_statistics"), i18n.T("common.save"), func(f *form.Form) []fyne.CanvasObject {
		addDate := func(labelKey string, value time.Time) (*form.Input, func() org.Date) {
			in := f.AddInput(i18n.T(labelKey), "", form.FormatDate(value), true, len(time.DateOnly))
			f.ConfigureAsDateInput(in)
			return in, func() org.Date {
				day, _ := form.ParseDate(in.Value(), now) // the form has validated it
				return org.Date(day.AtMinuteOfDay(12 * 60).Format(time.DateOnly))
			}
		}

		month := now.AddDate(0, 0, -15)
		month = month.AddDate(0, 0, 1-month.Day())
		from, first := addDate("issuing.statistics_from", month)
		until, last := addDate("issuing.statistics_until", month.AddDate(0, 1, -1))
		f.Save = func() error {
			period := org.Period{From: min(first(), last()), Until: max(first(), last())}
			addDocument(env, f, meetingID, ref, official.Settings{Subject: protocol.StatisticsSubject, Statistics: period}, nil)
			return nil
		}

		return []fyne.CanvasObject{
			widget.NewText(i18n.T("issuing.add_statistics_what"), widget.StyleSecondary),
			from.Object(),
			until.Object(),
		}
	})
}

// Package consultation is the secretary's editor of a request for written opinions (phiếu lấy ý kiến). [Screen] drafts
// a request and submits it to a leader. [ItemPolls] starts one from an agenda item, and [Offers] proposes finished ones for an agenda.
package consultation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/office/consultationscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

var _ = shell.Handle(func(env shell.Env, r route.PollEditor) { open(env, r.ID) })

// Screen is the secretary's editor of one draft. All methods must be called on the main goroutine.
type Screen struct {
	pane.BaseView
	env     shell.Env
	desk    consultations.Desk
	host    *pane.Host
	files   *filepicker.Picker
	scroll  *widget.Scroll
	members *table.Table

	id          string // empty until a new draft is saved
	model       model
	isSubmitted bool // the consultation is no longer a draft
}

type model struct {
	view    consultations.View
	draft   consultations.Draft
	uploads []desk.Upload
	problem string // message of the last refused action
}

// open shows the editor of a consultation or, if id is "", of a new one.
func open(env shell.Env, id string) {
	s := &Screen{
		env:     env,
		desk:    consultations.Desk{Service: env.Consultations},
		host:    env.Shell.NewHost(),
		scroll:  pane.NewScroll(),
		members: table.New(table.Column{}),
		id:      id,
	}

	s.members.SetParentScroll(s.scroll)
	s.files = filepicker.New(s.host, env.Shell.Files)

	if id == "" {
		env.Shell.Push(s)
		s.openContentForm()
	} else {
		env.Device.OpenMeeting(id)
		env.Shell.Push(s)
	}
}

// Title implements pane.View.
func (*Screen) Title() string { return i18n.T("consultation.title") }

// Close ends the screen. Uploads continue in the background.
func (s *Screen) Close() { s.host.Close() }

// Model implements pane.View.
func (s *Screen) Model() any {
	m := &s.model
	m.view = s.desk.Consultation(s.id)
	m.draft = s.desk.Draft(s.id)
	m.uploads = s.env.MeetingAdmin.UploadsFor(s.id)
	for i := range m.uploads {
		m.uploads[i].SentBytes = 0 // the row shows only the stage
	}

	if m.view.Loaded && !m.view.IsDraft() && !s.isSubmitted {
		s.isSubmitted = true
		s.host.Lifecycle.RunOnMainThread(s.showPoll)
	}

	return s.model
}

// showPoll replaces the editor with the page of the consultation, unless the user has opened a document meanwhile.
func (s *Screen) showPoll() {
	if s.env.Shell.TopView() == s {
		s.env.Shell.Pop()
		s.env.Shell.Go(route.Poll{ID: s.id, IsSubmitted: true})
	}
}

// showResult shows the error of an action, or clears the last one.
func (s *Screen) showResult(err error) {
	s.model.problem = ""
	if err != nil {
		s.model.problem = i18n.ErrorMessage(err)
	}
	s.host.Refresh()
}

func (s *Screen) send(cmd meeting.Command) { s.showResult(s.env.Device.Submit(s.id, cmd)) }

// Lengths at 100 % scale.
const minMainWidth, membersWidth = 520, 520

// Draw implements pane.View.
func (s *Screen) Draw() fyne.CanvasObject {
	v := s.model.view
	h := widget.PageHeader{Title: cmp.Or(v.Title, i18n.T("consultation.new")), Context: i18n.T("place.opinions"), OnBack: s.env.Shell.Pop}
	main := widget.Column(theme.Gap)

	notices := deskui.ConnectionBanners(v.Status)
	if s.model.problem != "" {
		notices = append(notices, widget.NewBanner(widget.BannerError, s.model.problem, "", nil))
	}

	var body fyne.CanvasObject = main
	if v.Loaded && v.IsDraft() {
		h.Chip = widget.NewChip(i18n.T(consultations.StageTranslationKey(v.Stage)), widget.ChipNeutral)
		s.addActions(&h, s.model.uploads)
		main.Objects = s.buildDraft(v, s.model.draft, s.model.uploads)
		body = pane.WithSideColumn(main, s.buildMembers(v), minMainWidth, membersWidth)
	} else if s.id != "" {
		main.Add(widget.EmptyState(icons.Clock, i18n.T("common.loading"), "", nil))
	}

	pane.SetScrollContent(s.scroll, widget.WithPadding(20, 16, body))
	content := widget.WithNotices(s.scroll, pane.BannerStack(notices))
	return pane.NewResponsive(func(isWide bool) fyne.CanvasObject {
		h.IsCompact = !isWide
		return widget.NewTopMiddleBottomLayout(h.Build(nil), content, nil)
	})
}

func (s *Screen) addActions(h *widget.PageHeader, uploads []desk.Upload) {
	submit := widget.NewButton(i18n.T("consultation.submit"), widget.ButtonFilled, func() { s.send(meeting.SubmitConsultation{}) })
	// The submission freezes the documents.
	submit.SetEnabled(!slices.ContainsFunc(uploads, func(u desk.Upload) bool { return u.Stage != desk.UploadDone }))
	h.Actions = append(h.Actions, submit.WithIcon(icons.Send))
	h.Menu = append(h.Menu, widget.MenuItem{Icon: icons.Trash2, Label: i18n.T("consultation.discard"), Run: s.openDiscardForm})
}

func (s *Screen) buildContent(draft consultations.Draft) fyne.CanvasObject {
	edit := widget.NewButton(i18n.T("common.edit"), widget.ButtonTinted, s.openContentForm).WithIcon(icons.Pencil)
	heading := widget.NewText(i18n.T("consultation.content"), widget.StyleStrong)
	out := widget.Column(8, widget.Row(theme.Gap, 0, heading, edit))
	for n, question := range draft.Questions {
		out.Add(widget.NewText(fmt.Sprintf("%d. %s", n+1, question), widget.StyleBody))
	}

	summary := i18n.T("consultation.content_summary", len(draft.Questions), draft.Workdays)
	if leader, ok := s.env.RoomAdmin.People().Person(draft.Leader); ok {
		summary += "\n" + i18n.Join(": ", i18n.T("consultation.leader"), leader.Name)
	}

	out.Add(widget.NewText(summary, widget.StyleSecondary))
	return widget.NewPanel(out)
}

func (s *Screen) buildDraft(v consultations.View, draft consultations.Draft, uploads []desk.Upload) (out []fyne.CanvasObject) {
	out = consultationscreen.SubjectLink(s.env, v)
	if v.ReturnReason != "" {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("consultation.returned_because", v.ReturnReason), "", nil))
	}
	if draft.Leader == "" {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("consultation.leader_missing"), "", nil))
	}

	if v.DiffersFromBody {
		out = append(out, widget.NewBanner(
			widget.BannerNotice,
			i18n.T("consultation.differs_from_body"),
			i18n.T("consultation.use_body"),
			func() { s.showResult(s.desk.UseBodyMembers(s.id)) },
		))
	}

	out = append(out, s.buildContent(draft), widget.NewText(i18n.T("consultation.documents"), widget.StyleStrong))
	for _, d := range v.Documents {
		card := widget.NewCard(widget.CardData{
			Badge:    widget.Badge{Icon: icons.FileText},
			Title:    d.Title,
			Subtitle: i18n.T("consultation.pages", d.PageCount),
			Compact:  true,
		}, func() {
			s.env.Shell.Go(route.ItemDocument{Meeting: s.id, Item: d.Item, Document: d.ID})
		})

		openRename := func() { s.openRenameForm(d.ID, d.Title, d.Kind) }
		rename := widget.NewIconButton(icons.Pencil, i18n.T("desk.rename"), openRename)

		out = append(out, widget.Row(theme.Gap, 0, card, rename, widget.NewIconButton(icons.Trash2, i18n.T("common.remove"), func() {
			s.showResult(s.env.Device.Submit(s.id, meeting.RemoveDocument{Item: meeting.ConsultationItem, Document: d.ID}))
		})))
		if !strings.ContainsFunc(d.Title, func(r rune) bool { return r > unicode.MaxASCII }) { // probably a file's name
			out = append(out, widget.NewBanner(
				widget.BannerNotice,
				i18n.T("consultation.title_is_printed"),
				i18n.T("desk.rename"),
				openRename,
			))
		}
	}

	for _, u := range uploads {
		out = append(out, s.buildUpload(u))
	}

	return append(out, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("consultation.add_documents"), widget.ButtonTinted, func() {
		s.files.PickFiles(true, func(files []desk.File) {
			for _, f := range files {
				s.env.MeetingAdmin.AttachFile(s.id, meeting.ConsultationItem, f)
			}
			s.host.Refresh()
		})
	}).WithIcon(icons.Upload)))
}

func (s *Screen) buildUpload(u desk.Upload) fyne.CanvasObject {
	dismiss := func() {
		s.env.MeetingAdmin.CancelUpload(u.ID)
		s.host.Refresh()
	}
	switch u.Stage {
	case desk.UploadFailed:
		return widget.NewBanner(widget.BannerError, u.Name+": "+i18n.Refusal(u.ErrorCode), i18n.T("common.remove"), dismiss)
	case desk.UploadDone:
		return widget.NewBanner(widget.BannerNotice, u.Name+": "+display.UploadWarnings(u), i18n.T("common.close"), dismiss)
	}

	return widget.NewBanner(widget.BannerOffline, i18n.T("consultation.uploading", u.Name), i18n.T("common.cancel"), dismiss)
}

// buildMembers lists those who are asked, with buttons to change them.
func (s *Screen) buildMembers(v consultations.View) fyne.CanvasObject {
	columns := []table.Column{{Title: i18n.T("desk.column_name"), Width: 170, Stretch: 1, Wraps: true},
		{Title: i18n.T("desk.column_position"), Width: 120, Stretch: 2}}

	var rows []table.Row
	for _, m := range v.Members {
		rows = append(rows, table.Row{ID: string(m.ID), Cells: []table.Cell{{Text: m.Name}, {Text: m.FullPosition()}}})
	}

	s.members.SetColumns(columns...)
	s.members.SetRows(rows)
	out := widget.Column(8, widget.NewText(i18n.T("consultation.members_count", len(v.Members)), widget.StyleStrong))
	choose := widget.NewButton(i18n.T("consultation.choose_members"), widget.ButtonTinted, func() { s.openMemberPicker(v) })
	buttons := widget.NewWrappingRow(8, choose.WithIcon(icons.Users))
	out.Objects = append(append(out.Objects, buttons), s.buildRecusals(v, buttons)...)

	if len(rows) > 0 {
		out.Add(widget.NewTightPanel(s.members))
	}

	return out
}

// Package consultation is the secretary's screen for a request for written opinions (phiếu lấy ý kiến). [Screen] drafts
// a request, submits it to a leader and manages its members. [Offers] proposes finished ones for a meeting's agenda.
package consultation

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/consultations"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
)

// Services holds the feature services that the package uses.
type Services struct {
	Commands device.Submitter
	Desk     DeskService
	Device   DeviceService
	People   PeopleService
	Uploads  UploadService
	Drafts   pane.DraftStore
}

// DeskService is implemented by consultations.Desk.
type DeskService interface {
	Consultation(id string) consultations.View
	Draft(id string) consultations.Draft
	Bodies() []org.Body
	Rules(body org.BodyID) []poll.Rule
	Save(id string, f consultations.Draft) (string, error)
	SetMembers(id string, members []meeting.PersonID) error
	UseBodyMembers(id string) error
}

// DeviceService is implemented by device.Device.
type DeviceService interface{ OpenMeeting(id string) }

// PeopleService is implemented by admin.RoomService.
type PeopleService interface{ People() admin.PeopleView }

// UploadService is implemented by admin.MeetingService.
type UploadService interface {
	AttachFile(id string, item meeting.ItemID, f admin.File) (uploadID string)
	UploadsFor(id string) []admin.Upload
	CancelUpload(uploadID string)
}

// Screen is the secretary's screen for one consultation. All methods must be called on the main goroutine.
type Screen struct {
	// OpenDocument opens a document in the reader. It may be nil.
	OpenDocument func(id string, item meeting.ItemID, doc meeting.DocumentID)

	Services
	host    *pane.Host
	files   *filepicker.Picker
	page    *pane.Component
	id      string // empty until a new draft is saved
	leave   func()
	problem string // message of the last refused action
}

// New creates the screen for a consultation or, if id is "", for a new one. leave is called when the user leaves it.
// The caller must call Close.
func New(stack *pane.Stack, services Services, id string, files filepicker.FileChooser, leave func()) *Screen {
	s := &Screen{Services: services, id: id, leave: leave, page: pane.NewSpaceFillingComponent()}
	s.host = pane.NewHost(nil, services.Drafts, s.Refresh)
	s.host.Stack, s.files = stack, filepicker.New(s.host, files)
	stack.SetBase(s.page.Object)
	if id == "" {
		s.openContentForm()
	} else {
		services.Device.OpenMeeting(id)
	}
	s.Refresh()
	return s
}

// Close ends the screen. Uploads continue in the background.
func (s *Screen) Close() { s.host.Close() }

// Refresh shows the current state of the services.
func (s *Screen) Refresh() {
	v, draft, uploads := s.Desk.Consultation(s.id), s.Desk.Draft(s.id), s.Uploads.UploadsFor(s.id)
	for i := range uploads {
		uploads[i].SentBytes = 0 // the row shows only the stage
	}
	s.page.RebuildIfChanged([]any{v, draft, uploads, s.problem}, func() fyne.CanvasObject { return s.build(v, draft, uploads) })
	s.host.Stack.Refresh()
}

// showResult shows the error of an action, or clears the last one.
func (s *Screen) showResult(err error) {
	if s.problem = ""; err != nil {
		s.problem = i18n.ErrorMessage(err)
	}
	s.Refresh()
}

func (s *Screen) send(cmd meeting.Command) { s.showResult(s.Commands.Submit(s.id, cmd)) }

func (s *Screen) build(v consultations.View, draft consultations.Draft, uploads []admin.Upload) fyne.CanvasObject {
	title, notices := i18n.T("consultation.manage"), deskui.ConnectionBanners(v.Status)
	if !v.Loaded {
		return pane.FormLayout(title, s.leave, pane.FooterWithNotices(nil, notices...), widget.EmptyState(icons.Clock, i18n.T("common.loading"), "", nil))
	}
	if s.problem != "" {
		notices = append(notices, widget.NewBanner(widget.BannerError, s.problem, "", nil))
	}
	objects := []fyne.CanvasObject{widget.NewText(v.Title, widget.StyleHeading)}
	var buttons []fyne.CanvasObject
	switch v.Stage {
	case meeting.StageDraft, meeting.StageReturned:
		objects, buttons = append(objects, s.buildDraft(v, draft, uploads)...), s.draftButtons(uploads)
	case meeting.StageSubmitted:
		objects = append(objects, widget.NewBanner(widget.BannerSuccess, i18n.T("consultation.submitted_help"), "", nil))
		buttons = append(buttons, widget.NewButton(i18n.T("consultation.withdraw"), widget.ButtonTinted, func() { s.send(meeting.ReturnConsultation{Submission: v.Submissions}) }).WithIcon(icons.Undo2))
	case meeting.StageOpen:
		objects = append(objects, s.buildOpen(v)...)
		buttons = append(buttons, widget.NewButton(i18n.T("consultation.cancel"), widget.ButtonDestructive, func() {
			s.openReasonForm("consultation.cancel", func(reason string) meeting.Command { return meeting.Cancel{Reason: reason} })
		}))
	default:
		objects = append(objects, widget.NewText(i18n.T("consultation.finished_help"), widget.StyleBody))
	}
	return pane.FormLayout(title, s.leave, pane.FooterWithNotices(widget.NewWrappingRow(theme.Gap, buttons...), notices...), objects...)
}

func (s *Screen) buildDraft(v consultations.View, draft consultations.Draft, uploads []admin.Upload) (out []fyne.CanvasObject) {
	if v.ReturnReason != "" {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("consultation.returned_because", v.ReturnReason), "", nil))
	}
	if draft.Leader == "" {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("consultation.leader_missing"), "", nil))
	}
	if v.DiffersFromBody {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("consultation.differs_from_body"), i18n.T("consultation.use_body"), func() { s.showResult(s.Desk.UseBodyMembers(s.id)) }))
	}
	var names []string
	for _, m := range v.Members {
		names = append(names, m.Name)
	}
	const maxNames = 6
	if len(names) > maxNames {
		names = append(names[:maxNames], "…")
	}
	content := widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: i18n.T("consultation.content"), ShowChevron: true,
		Subtitle: i18n.T("consultation.content_summary", len(draft.Questions), draft.Workdays)}
	members := widget.CardData{Badge: widget.Badge{Icon: icons.Users, IsCurrent: len(names) == 0}, Title: i18n.T("consultation.members_count", len(v.Members)), Subtitle: strings.Join(names, ", "), ShowChevron: true}
	out = append(out, widget.NewCard(content, s.openContentForm), widget.NewCard(members, func() { s.openMemberPicker(v) }))
	out = append(append(out, s.buildRecusals(v)...), widget.NewText(i18n.T("consultation.documents"), widget.StyleStrong))
	for _, d := range v.Documents {
		card := widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: d.Title, Subtitle: i18n.T("consultation.pages", d.PageCount), Compact: true}, func() {
			if s.OpenDocument != nil {
				s.OpenDocument(s.id, d.Item, d.ID)
			}
		})
		out = append(out, widget.Row(theme.Gap, 0, card, widget.NewIconButton(icons.Trash2, i18n.T("common.remove"), func() {
			s.showResult(s.Commands.Submit(s.id, meeting.RemoveDocument{Item: meeting.ConsultationItem, Document: d.ID}))
		})))
	}
	for _, u := range uploads {
		out = append(out, s.buildUpload(u))
	}
	return append(out, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("consultation.add_documents"), widget.ButtonTinted, func() {
		s.files.PickFiles(true, func(files []admin.File) {
			for _, f := range files {
				s.Uploads.AttachFile(s.id, meeting.ConsultationItem, f)
			}
			s.Refresh()
		})
	}).WithIcon(icons.Upload)))
}

func (s *Screen) buildUpload(u admin.Upload) fyne.CanvasObject {
	dismiss := func() { s.Uploads.CancelUpload(u.ID); s.Refresh() }
	switch u.Stage {
	case admin.UploadFailed:
		return widget.NewBanner(widget.BannerError, u.Name+": "+i18n.Refusal(u.ErrorCode), i18n.T("common.remove"), dismiss)
	case admin.UploadDone:
		return widget.NewBanner(widget.BannerNotice, u.Name+": "+display.UploadWarnings(u), i18n.T("common.close"), dismiss)
	}
	return widget.NewBanner(widget.BannerOffline, i18n.T("consultation.uploading", u.Name), i18n.T("common.cancel"), dismiss)
}

func (s *Screen) draftButtons(uploads []admin.Upload) []fyne.CanvasObject {
	submit := widget.NewButton(i18n.T("consultation.submit"), widget.ButtonFilled, func() { s.send(meeting.SubmitConsultation{}) }).WithIcon(icons.Send)
	submit.SetEnabled(!slices.ContainsFunc(uploads, func(u admin.Upload) bool { return u.Stage != admin.UploadDone })) // the submission freezes the documents
	return []fyne.CanvasObject{widget.NewButton(i18n.T("consultation.discard"), widget.ButtonDestructive, func() {
		s.openReasonForm("consultation.discard", func(reason string) meeting.Command { return meeting.Discard{Reason: reason} })
	}), submit}
}

// buildOpen lists the members of a consultation that has been sent, each with a button to remove them or to add them
// again.
func (s *Screen) buildOpen(v consultations.View) []fyne.CanvasObject {
	out := []fyne.CanvasObject{widget.NewText(i18n.T("consultation.leave_help"), widget.StyleBody)}
	for _, m := range v.Members {
		button := widget.NewButton(i18n.T("consultation.leave"), widget.ButtonTinted, func() {
			s.host.Confirm(widget.Confirmation{Title: i18n.T("consultation.leave_ask", m.Name), HelpText: i18n.T("consultation.leave_help"),
				YesLabel: i18n.T("consultation.leave"), NoLabel: i18n.T("common.cancel"), Destructive: true}, func() { s.send(meeting.RemoveParticipant{Person: m.ID}) })
		})
		if m.HasLeft {
			if !slices.ContainsFunc(s.people(), func(p device.PersonRow) bool { return p.ID == m.ID }) {
				continue
			}
			p := meeting.Participant{Person: m.ID, Name: m.Name, Member: true}
			if m.ID == v.Sent.By {
				p = p.WithRole(meeting.Chair)
			}
			button = widget.NewButton(i18n.T("consultation.rejoin"), widget.ButtonTinted, func() { s.send(meeting.SetParticipant{Participant: p}) }).WithIcon(icons.Undo2)
		}
		out = append(out, pane.EqualColumnsOrStack(theme.Gap, 240, widget.NewText(i18n.Join("\n", m.Name, m.FullPosition()), widget.StyleBody), widget.NewWrappingRow(0, button)))
	}
	return out
}

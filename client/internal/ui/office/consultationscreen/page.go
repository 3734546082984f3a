package consultationscreen

import (
	"fmt"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/entryfields"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/official/officialscreen"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

var _ = shell.Handle(openPoll)

// openPoll shows a consultation, or the editor of the user's own draft.
func openPoll(env shell.Env, to route.Poll) {
	isOwnDraft := slices.ContainsFunc(env.Consultations.Register().Rows, func(r consultations.Row) bool {
		return r.ID == to.ID && r.IsEditable
	})
	if isOwnDraft && !to.IsSubmitted {
		env.Shell.Go(route.PollEditor{ID: to.ID})
		return
	}

	env.Device.OpenMeeting(to.ID)
	v := &page{Env: env, id: to.ID, scroll: pane.NewScroll(), members: table.New(table.Column{})}
	v.members.SetParentScroll(v.scroll)
	env.Shell.Push(v)
}

// edit replaces the page of a consultation, if it is on top, with its editor. An empty id starts a new draft.
func edit(env shell.Env, id string) {
	if _, isPage := env.Shell.TopView().(*page); isPage {
		env.Shell.Pop()
	}
	env.Shell.Go(route.PollEditor{ID: id})
}

// page shows one consultation, with the actions that the user has at its stage.
type page struct {
	pane.BaseView
	shell.Env
	pageModel
	id       string
	official display.Section
	form     *answerForm // nil unless the user is writing an answer
	scroll   *widget.Scroll
	members  *table.Table
}

type pageModel struct {
	view              consultations.View
	uploads           []desk.Upload
	officialDocuments any
	answer            answerModel
}

func (v *page) Title() string { return i18n.T("consultation.title") }

// ConsultationID returns the ID for the page's address.
func (v *page) ConsultationID() string { return v.id }

func (v *page) Close() { v.Device.LeaveMeeting(v.id) }

func (v *page) Model() any {
	hadAnswered := v.view.HasAnswered
	v.view = v.Consultations.Consultation(v.id)
	v.official = officialscreen.ConsultationSection(v.Env, v.id)
	v.uploads = v.Consultations.AnswerUploads(v.id)
	v.view.Documents = display.RoundDownloadProgress(v.view.Documents)
	v.view.AnswerDocuments = display.RoundDownloadProgress(v.view.AnswerDocuments)

	for i := range v.uploads {
		display.RoundUploadProgress(&v.uploads[i])
	}

	switch {
	case !v.view.IsAsked || v.view.Stage == meeting.StageCancelled:
		v.form = nil
	case v.view.HasAnswered && !hadAnswered: // also if the answer was loaded late, or sent from another device
		v.form = nil
	case v.form == nil && v.view.AcceptsAnswers && !v.view.HasAnswered:
		v.form = newAnswerForm(v, v.view.Answer)
	}

	v.officialDocuments = v.official.Model
	v.answer = v.form.model()
	return v.pageModel
}

func (v *page) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: v.Title(), Menu: v.menu(), Actions: append(v.draftButtons(), v.approvalButtons()...)}
	if c := v.view; c.IsSecretary && c.Stage == meeting.StageOpen && v.form == nil && v.Shell.ShowsTables() {
		next := h.Menu[0]
		h.Actions = append(h.Actions, widget.NewButton(next.Label, widget.ButtonFilled, next.Run).WithIcon(next.Icon))
		h.Menu = h.Menu[1:]
	}

	if !v.view.Loaded {
		return v.Shell.ActionPage(h, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, v.buildPlaceholder()))
	}

	objects := v.buildHeader()
	documents := v.buildDocuments("consultation.documents", v.view.Documents)

	notices := v.Shell.StatusBanners(v.view.Status)
	if v.form != nil {
		// Whatever can appear while the user answers lies over the questions, or follows them.
		objects = slices.Concat(objects, documents, v.form.build(), v.buildSecretaryHelp(), v.official.Draw())
		notices = append(notices, v.buildFormNotices()...)
		h.Actions = v.form.buttons()
	} else {
		objects = slices.Concat(objects, v.buildSecretaryHelp(), v.buildStateBanners(), v.official.Draw(), documents,
			v.buildQuestions(), v.buildOwnAnswers(), v.buildDocuments("consultation.answer_files", v.view.AnswerDocuments))
	}

	if v.Shell.ShowsTables() {
		const minMainWidth, membersWidth = 480, 600
		h.Title = v.view.Title
		h.Context = v.Title()
		h.Chip = v.stageChip()
		pane.SetScrollContent(v.scroll, widget.WithPadding(
			20,
			16,
			pane.WithSideColumn(widget.Column(theme.Gap, objects...), v.buildMemberTable(), minMainWidth, membersWidth),
		))
	} else {
		title := []fyne.CanvasObject{widget.NewWrappingRow(8, v.stageChip()), widget.NewText(v.view.Title, widget.StyleHeading)}
		pane.FillScrollWithColumn(v.scroll, pane.ListWidth, slices.Concat(title, objects, v.buildMembers())...)
	}

	return v.Shell.ActionPage(h, widget.WithNotices(v.scroll, pane.BannerStack(notices)))
}

// buildFormNotices returns what a user who is writing an answer must know about the state.
func (v *page) buildFormNotices() []fyne.CanvasObject {
	switch c := v.view; {
	case !c.AcceptsAnswers:
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("consultation.too_late_help"), "", nil)}
	case c.IsUnsent || len(c.Answer.Ballots) == 0:
		return v.buildStateBanners()
	}
	return nil
}

func (v *page) buildPlaceholder() fyne.CanvasObject {
	switch code := v.view.UnavailableErrorCode; {
	case code == protocol.CodeNotFound || code == protocol.CodeNotAllowed:
		return widget.EmptyState(icons.Info, i18n.T("consultation.not_listed"), i18n.T("consultation.not_listed_help"), nil)
	case code != "":
		return widget.EmptyState(icons.Info, i18n.Refusal(code), "", nil)
	case v.view.Status.ConnState == session.ConnOffline:
		return widget.EmptyState(icons.CloudOff, i18n.T("state.offline_short"), i18n.T("meetings.offline_help"), nil)
	}

	return widget.EmptyState(icons.Vote, i18n.T("common.loading"), "", nil)
}

func (v *page) stageChip() *widget.Chip {
	return stageChip(v.view.Stage, v.view.MayApprove)
}

// SubjectLink returns a card that names the agenda item to which a consultation belongs, and leads to it. It returns nil if there
// is none, or if the user cannot see that meeting yet.
func SubjectLink(env shell.Env, c consultations.View) []fyne.CanvasObject {
	if c.MeetingTitle == "" {
		return nil
	}

	data := widget.CardData{
		Badge:       widget.Badge{Icon: icons.List},
		Title:       display.MeetingAndItem(c.MeetingTitle, c.ItemNumber),
		Compact:     true,
		ShowChevron: true,
	}
	if c.IsRestricted {
		data.Subtitle = i18n.T("state.restricted")
	}

	open := func() { env.Shell.Go(route.Meeting{ID: c.Subject.Meeting, Item: c.Subject.Item}) }
	return []fyne.CanvasObject{widget.NewCard(data, open)}
}

func (v *page) buildHeader() (out []fyne.CanvasObject) {
	c := v.view
	out = SubjectLink(v.Env, c)
	switch {
	case c.Stage == meeting.StageCancelled: // its deadline no longer applies
	case c.Sent.At.IsZero():
		out = append(out, widget.NewText(
			i18n.T("consultation.deadline_if_sent", c.Workdays, display.FormatDateTime(c.Deadline)),
			widget.StyleBody,
		))
	default:
		out = append(out, widget.NewText(i18n.T("consultation.deadline", display.FormatDateTime(c.Deadline)), widget.StyleBody),
			secondaryText(approvalText(c)))
	}

	if c.Rule.SilenceIsConsent {
		out = append(out, widget.NewBanner(widget.BannerInfo, i18n.T("vote.silence.warning")+".", "", nil))
	}
	if len(c.RecusedNames) > 0 {
		recused := i18n.T("vote.chair.recused", strings.Join(c.RecusedNames, ", "))
		out = append(out, widget.NewText(recused, widget.StyleBody))
	}
	if c.TakenOverBy != "" {
		takenOverOn := datefmt.Date(c.TakenOverAt.Local())
		out = append(out, secondaryText(i18n.T("takeover.told", c.TakenOverBy, takenOverOn)))
	}
	if c.Note != "" {
		out = append(out, pane.Paragraphs(c.Note, widget.StyleBody))
	}

	return out
}

func approvalText(c consultations.View) string {
	sentAt := display.FormatDateTime(c.Sent.At)
	if c.OnPaper.By == "" {
		return i18n.T("consultation.sent_by", c.ApproverName, sentAt)
	}
	return i18n.T("entry.approved_on_paper", c.ApproverName, datefmt.Date(c.OnPaper.At.Local()), c.SenderName, sentAt)
}

func (v *page) buildSecretaryHelp() (out []fyne.CanvasObject) {
	c := v.view
	out = entryfields.ObjectionBanners(v.Env, v.id, c.Objections)
	if c.IsSecretary && c.Stage == meeting.StageOpen {
		out = append(out, secondaryText(i18n.T("consultation.letter_help")))
	}
	if c.IsSecretary && c.Stage == meeting.StageClosed && c.ReportedIn == "" && !c.IsRestricted {
		out = append(out, secondaryText(i18n.T("consultation.report_help")))
	}
	return out
}

// buildStateBanners says what happened to the request, and to the user's answer or approval.
func (v *page) buildStateBanners() []fyne.CanvasObject {
	banner := func(kind widget.BannerKind, key string, args ...any) []fyne.CanvasObject {
		return []fyne.CanvasObject{widget.NewBanner(kind, i18n.T(key, args...), "", nil)}
	}
	switch c := v.view; {
	case c.Stage == meeting.StageCancelled:
		return banner(widget.BannerInfo, "consultation.cancelled_because", c.CancelReason)
	case c.Stage == meeting.StageReturned:
		return banner(widget.BannerNotice, "consultation.returned_because", c.ReturnReason)
	case c.IsUnsent && c.Stage == meeting.StageSubmitted && !c.IsLeader:
		return banner(widget.BannerOffline, "consultation.submission_unsent")
	case c.IsUnsent && c.Sent.At.IsZero():
		return banner(widget.BannerOffline, "consultation.approval_unsent")
	case c.IsUnsent:
		return banner(widget.BannerOffline, "consultation.answer_unsent")
	case c.Stage == meeting.StageSubmitted && c.IsSecretary && !c.MayApprove:
		return banner(widget.BannerInfo, "consultation.submitted_help")
	case len(c.LateAnswer.Ballots) > 0 && !c.AcceptsAnswers:
		return banner(widget.BannerError, "consultation.answer_late", display.FormatDateTime(c.LateAnswer.At))
	case c.Answer.EnteredBy != "":
		return banner(widget.BannerInfo, "consultation.answer_entered", display.FormatDateTime(c.Answer.At))
	case len(c.Answer.Ballots) > 0:
		return banner(widget.BannerSuccess, "consultation.answer_received", display.FormatDateTime(c.Answer.At))
	case c.IsAsked && c.AcceptsAnswers && !c.Reminded.IsZero():
		return banner(widget.BannerNotice, "consultation.reminded_at", display.FormatDateTime(c.Reminded))
	}

	return nil
}

func (v *page) buildDocuments(titleKey string, documents []agenda.DocumentRow) (out []fyne.CanvasObject) {
	if len(documents) > 0 {
		out = append(out, heading(i18n.T(titleKey)))
	}

	for _, d := range documents {
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.FileText},
			Title:       d.Title,
			Subtitle:    i18n.T("consultation.pages", d.PageCount),
			ShowChevron: true,
		}
		out = append(out, widget.NewCard(data, func() { v.Shell.Go(route.Document{Meeting: v.id, Row: d}) }))
	}

	return out
}

func questionText(n int, q consultations.Question) fyne.CanvasObject {
	return pane.Paragraphs(fmt.Sprintf("%d. %s", n+1, q.Text), widget.Style{Size: theme.CardTitleTextSize})
}

// buildQuestions lists the questions and, once they are counted, the results with everybody's choice.
func (v *page) buildQuestions() []fyne.CanvasObject {
	out := []fyne.CanvasObject{heading(i18n.T("consultation.questions"))}
	for n, q := range v.view.Questions {
		objects := []fyne.CanvasObject{questionText(n, q)}
		if r := q.Result; r.Verdict != "" {
			kind := widget.BannerInfo
			if r.Verdict == poll.Passed {
				kind = widget.BannerSuccess
			}

			objects = append(objects, widget.NewBanner(kind, meeting.ConsultationVerdict(r).Render(i18n.T), "", nil),
				secondaryText(i18n.T("consultation.counts", r.For-len(r.SilentConsent), r.Against, r.Neutral, r.Voters-r.Cast)))
			if r.PassedBelowHalf() {
				objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("consultation.passed_by_tie"), "", nil))
			}
			if r.Verdict.IsNotAdopted() {
				objects = append(objects, secondaryText(i18n.T("consultation.next_meeting")))
			}
		} else if own := v.view.Answer.Ballots; n < len(own) {
			objects = append(objects, ballotText(i18n.T("consultation.your_answer"), own[n]))
		}

		for _, o := range q.Opinions {
			if o.IsEntered {
				o.Name = display.JoinWithDots(o.Name, i18n.T("consultation.entered"))
			}
			objects = append(objects, ballotText(o.Name, o.Ballot))
		}

		out = append(out, widget.NewPanel(widget.Column(8, objects...)))
	}

	if r := v.view.Rule; r.IsBinding() && (r.Source != "" || r.WithoutBody) {
		out = append(out, secondaryText(r.SourcePhrase().Render(i18n.T)))
	} else if r.Set != "" && !r.IsBinding() {
		out = append(out, secondaryText(i18n.T("vote.needs.nothing")))
	}

	return out
}

// ballotText shows a choice and its remark after a label.
func ballotText(label string, b poll.Ballot) fyne.CanvasObject {
	text := label + ": " + choices[b.Marks[0]].LabelPhrase().Render(i18n.T)
	if b.Remark != "" {
		text += ". " + b.Remark
	}
	return pane.Paragraphs(text, widget.StyleBody)
}

// buildMembers lists who has and has not answered. A secretary also sees the answers that are not published.
func (v *page) buildMembers() []fyne.CanvasObject {
	var rows []fyne.CanvasObject
	for _, m := range v.view.Members {
		open := v.answerOpener(m)
		rows = append(rows, widget.NewCard(widget.CardData{
			Badge:       widget.Badge{Icon: icons.User},
			Title:       m.Name,
			Subtitle:    m.FullPosition(),
			Compact:     true,
			Chips:       v.memberChips(m),
			ShowChevron: open != nil,
		}, open))
	}

	return []fyne.CanvasObject{heading(v.membersTitle()), widget.Column(theme.Gap/2, rows...)}
}

// buildMemberTable is buildMembers for a mouse.
func (v *page) buildMemberTable() fyne.CanvasObject {
	var rows []table.Row
	for _, m := range v.view.Members {
		name := table.Cell{Text: m.Name, OnPress: v.answerOpener(m)}
		state := table.Cell{}
		if name.OnPress != nil {
			name.Color = theme.AccentColor
		}
		for _, chip := range slices.Backward(v.memberChips(m)) { // the first gives the colour
			state = table.ChipCell(display.JoinWithDots(chip.Name(), state.Text), chip.Kind())
		}
		rows = append(rows, table.Row{ID: string(m.ID), Cells: []table.Cell{name, {Text: m.FullPosition()}, state}})
	}

	v.members.SetColumns(table.Column{Title: i18n.T("desk.column_name"), Width: 170, Stretch: 1, Wraps: true},
		table.Column{Title: i18n.T("desk.column_position"), Width: 120, Stretch: 2}, table.Column{Width: 185})
	v.members.SetRows(rows)
	return widget.Column(8, widget.NewText(v.membersTitle(), widget.StyleStrong), widget.NewTightPanel(v.members))
}

// answerOpener returns the function that opens a member's panel, or nil if that has neither answers nor actions.
func (v *page) answerOpener(m consultations.Member) func() {
	if len(m.Answer.Ballots)+len(m.LateAnswer.Ballots) == 0 && !managesMembers(v.view) && !m.CanEnterAnswer {
		return nil
	}
	return func() { v.Shell.Push(&memberPage{Env: v.Env, id: v.id, person: m.ID, scroll: pane.NewScroll()}) }
}

func (v *page) membersTitle() string {
	c := v.view
	if c.Sent.At.IsZero() {
		return i18n.T("consultation.members_count", len(c.Members))
	}
	answered := slices.DeleteFunc(slices.Clone(c.Members), func(m consultations.Member) bool { return !m.HasAnswered })
	return i18n.T("consultation.answered_count", len(answered), len(c.Members))
}

func (v *page) memberChips(m consultations.Member) (chips []*widget.Chip) {
	add := func(condition bool, key string, kind widget.ChipKind) {
		if condition {
			chips = append(chips, widget.NewChip(i18n.T(key), kind))
		}
	}

	add(m.HasAnswered && !m.IsEntered, "consultation.answered", widget.ChipPositive)
	add(m.IsEntered, "consultation.entered", widget.ChipPositive)
	add(
		!m.HasAnswered && !m.HasLeft && !v.view.Sent.At.IsZero() && len(m.LateAnswer.Ballots) == 0,
		"consultation.not_answered",
		widget.ChipNeutral,
	)

	add(m.Answer.IsSigned(), "consultation.signed", widget.ChipNeutral)
	add(len(m.LateAnswer.Ballots) > 0, "consultation.late", widget.ChipNegative)
	add(m.HasLeft, "consultation.left", widget.ChipNeutral)
	return chips
}

package agendascreen

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/cover"
	"phonghop/client/internal/ui/office/consultationscreen"
	"phonghop/client/internal/ui/sitting/minutesscreen"
	"phonghop/shared/domain/meeting"
)

// buildItem returns the details of the selected item. What changes during the debate comes last, so that it moves nothing.
func (v *Page) buildItem() fyne.CanvasObject {
	i := v.SelectedItem()
	m := v.view

	padding := float32(24)
	if v.Shell.IsCompact() {
		padding = 16
	}

	objects := []fyne.CanvasObject{widget.Column(2,
		widget.NewText(itemCaption(i), widget.StyleSecondary), widget.NewText(display.ItemTitle(i), widget.StyleCardTitle))}
	if i.ReasonPostponedOrWithdrawn != "" {
		objects = append(objects, widget.NewText(
			i18n.Join(": ", i18n.T(i.StateTranslationKey), i.ReasonPostponedOrWithdrawn),
			widget.StyleBody,
		))
	}

	objects = append(objects, v.buildDocuments(i)...)
	objects = append(objects, v.points.Draw()...)
	for _, row := range v.polls {
		objects = append(objects, consultationscreen.Card(v.Env, row))
	}
	for _, vote := range i.Votes {
		objects = append(objects, voteCard(vote, func() { v.Shell.OpenVote(vote.VoteRef) }))
	}

	if card := minutesscreen.ConclusionCard(v.Env, v.MeetingID, i, m.Phase == meeting.Closed && m.CancellationReason == ""); card != nil {
		objects = append(objects, card)
	}

	if i.IsCurrent && i.CanReadDocuments {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Clock}, Title: itemTimeLeft(i)}
		if name := m.Presenting.PresenterName; m.Presenting.PresenterIsAbsent {
			data.Subtitle = i18n.Join(": ", i18n.T("chair.presenter_absent"), name)
		} else if name != "" && i.HasPresentation() {
			data.Subtitle = i18n.Join(": ", i18n.T("agenda.presenting_now"), name)
		}
		objects = append(objects, v.withFollowButton(widget.NewCard(data, nil)))
	}

	objects = append(objects, v.section.Draw()...)
	pane.SetScrollContent(v.scroll, widget.WithPadding(padding, 20, widget.Column(theme.Gap, objects...)))
	return v.scroll
}

// withFollowButton adds the button for the presented page beside a card while the check-in takes its place in the
// header. A third button there would wrap the title and move the agenda.
func (v *Page) withFollowButton(card fyne.CanvasObject) fyne.CanvasObject {
	if nextStep(v.view) != stepCheckIn || !hasPresentedPage(v.view) {
		return card
	}
	follow := func() { v.Shell.Go(route.PresentedPage{Meeting: v.MeetingID}) }
	v.followButton = widget.NewButton(i18n.T(string(stepFollow)), widget.ButtonTinted, follow)
	if !v.Shell.FitsWidth(pane.MinWidthForSidebar) {
		return widget.Column(theme.Gap, card, v.followButton)
	}
	return widget.Row(theme.Gap, 0, card, v.followButton)
}

func itemCaption(i agenda.ItemRow) string {
	parts := []string{i18n.T("agenda.item", i.Number), i18n.Join(", ", i.ReporterName, i.Unit)}
	if i.Restricted && i.Title != "" {
		parts = append(parts, i18n.T("state.restricted"))
	}
	if i.AddedAfterInvitation {
		parts = append(parts, i18n.T("reading_list.late"))
	}
	return display.JoinWithDots(parts...)
}

// buildDocuments returns the covers of an item's first documents, and rows for the others.
func (v *Page) buildDocuments(i agenda.ItemRow) []fyne.CanvasObject {
	switch {
	case !i.CanReadDocuments:
		return []fyne.CanvasObject{widget.EmptyState(icons.Lock, i18n.T("agenda.not_in_audience"), "", nil)}
	case len(i.Documents) == 0:
		return []fyne.CanvasObject{widget.NewText(i18n.T("agenda.no_documents"), widget.StyleSecondary)}
	}

	size := fyne.NewSize(148, 178)
	if v.Shell.FitsWidth(minLargeCoverWidth) {
		size = fyne.NewSize(186, 222)
	}

	tiles := widget.NewWrappingRow(20)
	tileSize := &fyne.Size{Width: theme.Scaled(size.Width)}
	out := []fyne.CanvasObject{tiles}
	for n, d := range i.Documents {
		open := func() { v.Shell.Go(route.Document{Meeting: v.MeetingID, Row: d}) }
		if n >= cover.MaxPerScreen || v.Shell.IsTinyWidth() {
			out = append(out, display.DocumentCard(d, false, open))
			continue
		}
		tile := cover.CacheOf(v.Env).NewWithCaption(v.MeetingID, d, size, v.documentCaption(d), open)
		tileSize.Height = max(tileSize.Height, tile.MinSize().Height)
		tiles.Objects = append(tiles.Objects, container.New(tileLayout{tileSize}, tile))
	}

	return out
}

// documentCaption returns the text below a cover.
func (v *Page) documentCaption(d agenda.DocumentRow) fyne.CanvasObject {
	facts := []string{i18n.N("agenda.pages", d.PageCount), display.FileStateLabel(d)}
	if d.AddedAfterClose {
		facts = append(facts, i18n.T("agenda.afterwards"))
	}

	switch {
	case d.File.IsErased():
		facts = []string{i18n.T("erase.chip")}
	case !d.File.Allows(meeting.FormPages): // nobody is reminded to read it
	case v.view.Status.ConnState.IsDisconnected() && d.File.Allows(meeting.FormStored) && !d.Progress.IsComplete():
		facts = append(facts, i18n.T("agenda.not_on_device"))
	case d.PresentedPage > 0:
		facts = append(facts, i18n.T("agenda.presenting_now"))
	case d.LastReadPage == 0:
		facts = append(facts, i18n.T("reading_list.unread"))
	case d.HasOpenedLatest():
		facts = append(facts, i18n.T("reading_list.read_to", d.LastReadPage))
	}

	line := []fyne.CanvasObject{widget.NewText(display.JoinWithDots(facts...), widget.StyleSecondary)}
	if d.HasUnreadVersion() && d.File.Allows(meeting.FormEntry) {
		line = append(line, widget.NewChip(i18n.T("reading_list.version"), widget.ChipAccent))
	}

	return widget.Column(2, widget.NewText(d.Title, widget.Style{MaxLines: 2}), widget.NewWrappingRow(6, line...))
}

// itemTimeLeft describes how much of the item's planned time is left, or how long it has run if there is no plan.
func itemTimeLeft(item agenda.ItemRow) string {
	used := int(item.UsedTime / time.Minute)
	planned := int(item.PlannedTime / time.Minute)
	switch {
	case planned == 0:
		return i18n.T("overview.used", used)
	case used > planned:
		return i18n.T("overview.over", used-planned, planned)
	}

	return i18n.T("overview.left", planned-used, planned)
}

// voteCard builds the card of a vote. It shows the question, the result, or that the user is asked for a written opinion.
func voteCard(v agenda.ItemVote, onTap func()) fyne.CanvasObject {
	isAdopted := v.ResultAnnounced && !v.Verdict.IsNotAdopted()
	isOpinionSent := v.UserGaveOpinion && !v.IsUnsent
	data := widget.CardData{
		Badge: widget.Badge{
			Icon:           icons.Vote,
			ShowsCheckMark: isAdopted || isOpinionSent,
		},
		Title:       display.TruncateForPreview(v.Question),
		ShowChevron: true,
	}

	switch {
	case v.IsUndecided:
		data.Title = i18n.Join(": ", i18n.T("vote.title"), data.Title)
		data.ShowChevron = false
		onTap = nil
	case v.ResultAnnounced:
		data.Subtitle = v.ResultText.Render(i18n.T)
	case v.IsUnsent:
		data.Chips = []*widget.Chip{display.UnsentChip()}
	case v.UserGaveOpinion:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("vote.ahead.answered"), widget.ChipPositive).WithIcon(icons.Check)}
	case v.NeedsOpinion:
		data.Chips = []*widget.Chip{widget.NewChip(i18n.T("vote.ahead.waits"), widget.ChipWaiting)}
	}

	if !v.ResultAnnounced && !v.Deadline.IsZero() {
		data.Subtitle = i18n.T("consultation.deadline", display.FormatDateTime(v.Deadline))
	}

	return widget.NewCard(data, onTap)
}

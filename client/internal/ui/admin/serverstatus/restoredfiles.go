package serverstatus

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

type restoredFiles struct {
	host    *pane.Host
	service *admin.RoomService
	all     pane.Remote[protocol.RestoredFiles]
}

// RestoredFiles returns the list of the files that are withheld after a restore, on which an administrator decides (SPEC [E18]).
func RestoredFiles(h *pane.Host, service *admin.RoomService) *section.View {
	p := &restoredFiles{host: h, service: service}
	p.all.Load(h, protocol.ListRestoredFiles.At(), nil)

	revision := func() any { return p.all.Revision }
	view := section.NewColumn(revision, p.build).WithNotices(revision, p.all.Notices)
	view.Actions = func() section.Actions {
		applyAll := section.Action("restored_files.apply_all", icons.RotateCcw, func() { p.apply(p.undecided()...) })
		if len(p.undecided()) == 0 {
			applyAll.Run = nil
		}
		return section.Actions{Next: applyAll}
	}

	return view
}

func (p *restoredFiles) undecided() []protocol.RestoredFile {
	return slices.DeleteFunc(slices.Clone(p.all.Value.Files), func(f protocol.RestoredFile) bool { return f.Outcome != "" })
}

func (p *restoredFiles) build() []fyne.CanvasObject {
	objects := []fyne.CanvasObject{section.Note(i18n.T("restored_files.help"))}
	for _, f := range p.all.Value.Files {
		objects = append(objects, p.card(f))
	}
	if more := p.all.Value.More; more > 0 {
		objects = append(objects, section.Note(i18n.T("restored_files.more", more)))
	}
	return objects
}

func (p *restoredFiles) card(f protocol.RestoredFile) fyne.CanvasObject {
	column := widget.Column(6, widget.NewText(restoredFileName(f), widget.StyleBody))
	if f.MeetingTitle != "" {
		column.Add(section.Note(f.MeetingTitle))
	}
	column.Add(widget.NewText(p.describeLoss(f), widget.StyleBody))
	if f.Erasure != nil && f.Erasure.Reason != "" {
		column.Add(section.Note(i18n.T("restored_files.reason", f.Erasure.Reason)))
	}

	switch f.Outcome {
	case protocol.OutcomeProtected:
		why := i18n.Join(" ", i18n.Refusal(protocol.CodeOfficialRecord), i18n.T("restored_files.stays_held"))
		column.Add(widget.NewBanner(widget.BannerInfo, why, "", nil))
	case protocol.OutcomeNoDocument:
		why := i18n.Join(" ", i18n.T("restored_files.no_document"), i18n.T("restored_files.stays_held"))
		column.Add(widget.NewBanner(widget.BannerInfo, why, "", nil))
	}

	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("restored_files.apply"), widget.ButtonTinted, func() { p.apply(f) })}
	if f.Handling.Grade == "" {
		buttons = append(buttons, widget.NewButton(i18n.T("restored_files.dismiss"), widget.ButtonPlain, func() { p.dismiss(f) }))
	}

	column.Add(section.Row(buttons...))
	return widget.NewPanel(column)
}

// restoredFileName tells the files without a name apart by the start of their hashes, which the audit log has too.
func restoredFileName(f protocol.RestoredFile) string {
	if f.Name != "" {
		return f.Name
	}
	return i18n.JoinWithDots(i18n.T("erase.hidden_name"), f.Hash[:min(len(f.Hash), 8)])
}

func (p *restoredFiles) describeLoss(f protocol.RestoredFile) string {
	switch {
	case f.Erasure != nil:
		text := i18n.T("restored_files.was_erased", section.FormatTime(f.Erasure.At))
		if by, ok := p.service.Org().Room.People[roster.PersonID(f.Erasure.RequestedBy)]; ok {
			return i18n.Join(" ", text, i18n.T("restored_files.requested_by", by.Name))
		}
		return text
	case f.Handling.Grade != "":
		return i18n.T("restored_files.was_secret")
	case f.Handling.Recall == meeting.RecallNow:
		return i18n.T("restored_files.was_recalled")
	}

	return i18n.T("restored_files.was_confidential")
}

// apply asks first if that erases a file.
func (p *restoredFiles) apply(files ...protocol.RestoredFile) {
	decision := protocol.RestoredFilesDecision{Action: protocol.RestoreApply}
	erasures := 0
	for _, f := range files {
		decision.Hashes = append(decision.Hashes, f.Hash)
		if f.Erasure != nil {
			erasures++
		}
	}

	if erasures == 0 {
		p.send(decision)
		return
	}

	p.host.Confirm(widget.Confirmation{
		Title:       i18n.N("restored_files.erase_ask", erasures),
		HelpText:    i18n.T("erase.ask_help"),
		YesLabel:    i18n.T("erase.yes"),
		Destructive: true,
	}, func() { p.send(decision) })
}

func (p *restoredFiles) dismiss(f protocol.RestoredFile) {
	p.host.Confirm(widget.Confirmation{
		Title:       i18n.T("restored_files.dismiss_ask", restoredFileName(f)),
		HelpText:    i18n.T("restored_files.dismiss_help"),
		YesLabel:    i18n.T("restored_files.dismiss_yes"),
		Destructive: true,
	}, func() {
		p.send(protocol.RestoredFilesDecision{Action: protocol.RestoreDismiss, Hashes: []string{f.Hash}})
	})
}

func (p *restoredFiles) send(decision protocol.RestoredFilesDecision) {
	p.all.Load(p.host, protocol.DecideRestoredFiles.With(decision), nil)
}

package settingsscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// erasePage lets a user erase a file that they uploaded by mistake. Room secretaries do that in the administration.
type erasePage struct {
	pane.BaseView
	shell.Env
	scroll   *widget.Scroll
	search   *input.TextField
	files    pane.Remote[protocol.ErasableFiles]
	erasures pane.Remote[protocol.Erasures]
	model    eraseModel
}

type eraseModel struct {
	filesRevision, erasuresRevision int
	status                          agenda.Status
}

func openErasePage(env shell.Env) {
	v := &erasePage{Env: env, scroll: pane.NewScroll(), search: input.NewSearchField("erase.find")}
	v.search.OnSubmitted = func(string) { v.findFiles() }
	v.search.OnCancelled = env.Shell.Pop
	v.findFiles()
	v.erasures.Load(env.Shell.Host, protocol.ListErasures.At(), nil)
	env.Shell.Push(v)
}

func (v *erasePage) findFiles() {
	v.files.Load(v.Shell.Host, protocol.FindErasableFiles.At().Query("q", v.search.Text()), nil)
}

func (v *erasePage) Title() string { return i18n.T("erase.own_title") }

func (v *erasePage) Model() any {
	v.model = eraseModel{filesRevision: v.files.Revision, erasuresRevision: v.erasures.Revision, status: v.Agenda.Meetings().Status}
	return v.model
}

func (v *erasePage) Draw() fyne.CanvasObject {
	objects := append([]fyne.CanvasObject{widget.NewText(i18n.T("erase.own_help"), widget.StyleSecondary)}, v.files.Status()...)
	if len(v.files.Value.Files) == protocol.ErasureListLength || v.search.Text() != "" {
		objects = append(objects, v.search)
	}

	for _, f := range v.files.Value.Files {
		objects = append(objects, widget.NewCard(widget.CardData{
			Badge:       widget.Badge{Icon: icons.FileText},
			Title:       f.Name,
			ShowChevron: true,
			Subtitle:    i18n.JoinWithDots(display.FormatDateTime(f.At), strings.Join(f.Meetings, "; ")),
		}, func() { v.askForReason(f) }))
	}

	if v.files.IsLoaded && len(v.files.Value.Files) == 0 {
		objects = append(objects, widget.NewText(i18n.T("erase.no_files"), widget.StyleBody))
	}

	me := string(v.Agenda.Meetings().Me.ID) // an administrator gets everybody's
	own := slices.DeleteFunc(slices.Clone(v.erasures.Value.Erasures), func(e protocol.Erasure) bool { return e.RequestedBy != me })
	if len(own) > 0 {
		objects = append(objects, widget.NewText(i18n.T("erase.own_list"), widget.StyleHeading))
	}

	for _, e := range own {
		action := v.actionOf(e)
		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.Trash2},
			Title:       e.Name,
			Subtitle:    display.FormatDateTime(e.RequestedAt),
			Chips:       []*widget.Chip{widget.NewChip(display.ErasureState(e))},
			ChipsBelow:  v.Shell.IsCompact(),
			ShowChevron: action != nil,
		}
		objects = append(objects, widget.NewCard(data, action))
	}

	return v.Shell.ListPage(widget.PageHeader{Title: v.Title()}, v.model.status, v.scroll, objects...)
}

// actionOf returns what a tap on an erasure does, or nil.
func (v *erasePage) actionOf(e protocol.Erasure) func() {
	question := display.ConfirmNewUpload(e.Name)
	request := protocol.AllowErasedUpload.At(e.Hash)
	if e.State == protocol.ErasureWaiting {
		question = widget.Confirmation{
			Title:    e.Name,
			HelpText: i18n.T("erase.waiting_help"),
			YesLabel: i18n.T("erase.withdraw"),
			NoLabel:  i18n.T("common.close"),
		}
		request = protocol.WithdrawErasure.At(e.Hash)
	} else if !e.MayAllowUpload {
		return nil
	}

	send := func() { v.send(request) }
	return func() { v.Shell.Confirm(question, send) }
}

func (v *erasePage) askForReason(f protocol.ErasableFile) {
	reason := input.NewTextField(i18n.T("erase.reason"), i18n.T("erase.reason_hint"))
	label := "erase.continue"
	help := "erase.ask_help"
	if v.files.Value.SecondPerson {
		label = "erase.send_request"
		help = "erase.waiting_help"
	}

	otherVersions := widget.NewText(i18n.T("erase.other_versions"), widget.StyleSecondary)
	v.Shell.ShowForm(shell.FormDialog{
		Title:       f.Name,
		SubmitLabel: i18n.T(label),
		Objects:     append(display.RelatedFiles(f.Related), widget.NewText(i18n.T(help), widget.StyleBody), reason, otherVersions),
		Submit: func() bool {
			typed := []rune(strings.TrimSpace(reason.Text()))
			if len(typed) == 0 {
				reason.SetError(i18n.T("desk.needed"))
				return false
			}
			request := protocol.EraseFileRequest{Reason: string(typed[:min(len(typed), protocol.ErasureReasonLength)]), Places: f.Places}
			v.send(protocol.RequestErasure.With(request, f.Hash))
			return true
		},
	})
}

func (v *erasePage) send(request protocol.Request[protocol.Erasures]) {
	v.erasures.Load(v.Shell.Host, request, func(_ protocol.Erasures, err error) {
		v.Shell.ShowCommandResult(err)
		v.findFiles()
	})
}

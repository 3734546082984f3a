package screen

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/preparing"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/desk"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// handIns are the documents that this person prepares, as far as the screen shows them: a file on its way moves in steps.
func (s *Shell) handIns() []preparing.SubmissionDueRow {
	all := s.act.SubmissionsDue()
	for n := range all {
		for m := range all[n].Uploads {
			inSteps(&all[n].Uploads[m])
		}
	}
	return all
}

// uploadSteps is in how many steps a file on its way is shown.
const uploadSteps = 5

// inSteps keeps the screen from being drawn anew with every byte.
func inSteps(u *preparing.Upload) {
	u.Sent = (int64(sentSteps(*u))*max(u.Bytes, 0) + uploadSteps - 1) / uploadSteps
}

func sentSteps(u preparing.Upload) int {
	if u.Bytes <= 0 {
		return 0
	}
	return int(min(u.Sent, u.Bytes) * uploadSteps / u.Bytes)
}

// handInPanels are the cards of what is to be handed in, each with its one button.
func (s *Shell) handInPanels(all []preparing.SubmissionDueRow) []fyne.CanvasObject {
	if len(all) == 0 || s.options.Consoles.Pick == nil {
		return nil
	}
	out := []fyne.CanvasObject{widget.Inset(0, 6, widget.NewText(words.T("handin.title"), widget.StyleHeading))}
	for _, x := range all {
		out = append(out, s.handInPanel(x))
	}
	return out
}

func (s *Shell) handInPanel(x preparing.SubmissionDueRow) fyne.CanvasObject {
	of := x.MeetingTitle
	if !x.Starts.IsZero() {
		of = dotted(of, words.ShortDate(x.Starts.Local()))
	}
	objects := []fyne.CanvasObject{widget.NewText(x.Title, widget.StyleLead), widget.NewText(of, widget.StyleSecondary)}
	if x.Late {
		objects = append(objects, widget.Flow(8, widget.NewChip(words.T("handin.late", dueText(x.Due)), widget.ChipNotice).WithIcon(icons.TriangleAlert)))
	} else if x.Awaited {
		objects = append(objects, widget.Row(10, 1, widget.NewIcon(icons.Clock, theme.Secondary, 22), widget.NewText(words.T("handin.due", dueText(x.Due)), widget.StyleStrong)))
	}
	if x.Awaited && !x.Reminded.IsZero() {
		objects = append(objects, widget.NewText(words.T("handin.reminded"), widget.StyleBody))
	}
	for n, p := range x.Submissions {
		if p.State == string(desk.Returned) && n < len(x.Submissions)-1 {
			continue // what came after it is the answer to that word
		}
		objects = append(objects, s.handedIn(x, p))
	}
	for _, u := range x.Uploads {
		objects = append(objects, s.handInUpload(u))
	}
	kind, word, edge := widget.Outlined, "handin.more", theme.Border
	if x.Awaited && len(x.Uploads) == 0 {
		kind, word, edge = widget.Filled, "handin.do", theme.Accent
	}
	give := widget.NewButton(words.T(word), kind, func() { s.handIn(x.SubmissionRequest) }).WithHeight(widget.HeightLarge).WithIcon(icons.Upload)
	objects = append(objects, widget.Flow(theme.Gap, give))
	return widget.NewPanel(widget.Column(theme.Gap, objects...)).Colored(theme.Surface, edge)
}

// dueText is a day of the calendar, as it is said here.
func dueText(due string) string {
	day, err := time.Parse(time.DateOnly, due)
	if err != nil {
		return due
	}
	return words.Date(day)
}

// handedIn is one of his files and where it stands; what waits can be taken back.
func (s *Shell) handedIn(x preparing.SubmissionDueRow, p protocol.Submission) fyne.CanvasObject {
	icon, color, said := icons.Clock, theme.Secondary, words.T("handin.waits")
	switch desk.SubmissionState(p.State) {
	case desk.Accepted:
		icon, color, said = icons.Check, theme.Yes, words.T("handin.accepted")
	case desk.Returned:
		icon, color, said = icons.Undo2, theme.No, words.T("handin.returned", p.Text)
	}
	ways := []fyne.CanvasObject{widget.NewIconButton(icons.BookOpen, words.T("handin.read"), func() { s.push(newOwnPaper(s, x.SubmissionRequest, p)) }).WithLabelBeside()}
	if p.State == string(desk.Submitted) {
		ways = append(ways, widget.NewIconButton(icons.X, words.T("handin.take_back"), func() {
			s.act.WithdrawSubmission(x.Meeting, x.Item, p.ID, func(code string) { s.answered(code) })
		}).WithLabelBeside())
	}
	what := widget.Column(2, widget.NewText(p.Name, widget.StyleStrong), widget.NewText(said, widget.StyleBody))
	return widget.Column(2, widget.Row(10, 1, widget.NewIcon(icon, color, 24), what), widget.Flow(8, ways...))
}

// answered tells of a refusal that comes from any goroutine.
func (s *Shell) answered(code string) {
	mainthread.Do(func() {
		if s.ctx.Err() == nil {
			s.refused(code)
		}
	})
}

// handInUpload is a file on its way.
func (s *Shell) handInUpload(u preparing.Upload) fyne.CanvasObject {
	return s.uploadRow(u, func() { s.act.CancelUpload(u.ID) })
}

func (s *Shell) uploadRow(u preparing.Upload, cancel func()) fyne.CanvasObject {
	row := widget.NewProgressRow(icons.FileText, u.Name)
	row.OnCancel = func() { cancel(); s.Update() }
	part := float32(sentSteps(u)) / uploadSteps
	switch u.Stage {
	case preparing.UploadFailed:
		if !strings.HasPrefix(u.Code, "pdf_") { // what is wrong with the file itself stays wrong
			row.OnRetry = func() { s.act.RetryUpload(u.ID); s.Update() }
		}
		row.Set(widget.Failed, part, words.Refusal(u.Code))
	case preparing.UploadDone:
		row.Set(widget.Done, 1, words.T("desk.lacks_letters"))
	case preparing.UploadProcessing:
		row.Set(widget.Running, 1, words.T("desk.reading_file"))
	default:
		row.Set(widget.Running, part, words.T("handin.sending"))
	}
	if u.Stage != preparing.UploadFailed && u.Stage != preparing.UploadDone {
		return row
	}
	return widget.Column(4, row, widget.Flow(8, widget.NewButton(words.T("common.close"), widget.Outlined, row.OnCancel).WithIcon(icons.X)))
}

// handIn lets the person choose files and sends them.
func (s *Shell) handIn(x protocol.SubmissionRequest) {
	s.options.Consoles.Pick(s.window, func(files []preparing.File) {
		for _, f := range files {
			s.act.SubmitDocument(x.Meeting, meeting.ItemID(x.Item), f)
		}
		s.Update()
	})
}

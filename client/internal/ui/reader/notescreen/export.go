package notescreen

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/storage"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/notesummary"
	"phonghop/shared/protocol"
)

// windowState is what the package keeps between its screens; see shell.State.
type windowState struct {
	exportProgress *annotations.DownloadProgress // of the running export of all documents, or nil
}

func stateOf(env shell.Env) *windowState { return shell.State[windowState](env.Shell) }

// saveActions returns the button that saves the summary as a PDF, if there are notes.
func (l *list) saveActions() []fyne.CanvasObject {
	if !slices.ContainsFunc(l.model.summary.Items, func(i notesummary.Item) bool { return !i.IsEmpty() }) {
		return nil
	}

	b := widget.NewButton(i18n.T("summary.save"), widget.ButtonTinted, func() {
		l.model.isSavingPDF = true
		pane.Fetch(l.Shell.Host, protocol.GetNoteSummary.At(l.meetingID), func(file protocol.File, err error) {
			l.model.isSavingPDF = false
			if err == nil {
				l.Shell.Host.Save(file.Name, file.Data, l.Shell.Host.Lifecycle.MainThreadCallback(l.Shell.ShowCommandResult))
			}
			l.Shell.ShowCommandResult(err)
		})
		l.Shell.Update()
	}).WithIcon(icons.Download)

	b.SetEnabled(!l.model.isSavingPDF)
	return []fyne.CanvasObject{b}
}

// exportAllButton returns the button that exports all documents with the user's annotations and shows the progress. It
// is nil on platforms without a folder picker.
func (l *list) exportAllButton() fyne.CanvasObject {
	if d := fyne.CurrentDevice(); d.IsMobile() || d.IsBrowser() {
		return nil
	}

	label := i18n.T("ink.take_all")
	if t := l.model.exportProgress; t != nil {
		label = i18n.T("ink.taking_all", min(t.AttemptedCount+1, max(t.TotalCount, 1)), max(t.TotalCount, 1))
	}

	b := widget.NewButton(label, widget.ButtonPlain, l.chooseFolder).WithIcon(icons.Download)
	b.SetEnabled(l.model.exportProgress == nil)
	return b
}

func (l *list) chooseFolder() {
	l.Shell.Files.PickTargetFolder(func(path string) { l.exportAll(exportFolder{storage.NewFileURI(path)}) })
}

// exportAll exports the annotated documents to a folder. It continues after the screen closes and reports the result
// in a toast.
func (l *list) exportAll(folder exportFolder) {
	if stateOf(l.Env).exportProgress != nil {
		return
	}

	env := l.Env
	stateOf(l.Env).exportProgress = &annotations.DownloadProgress{}
	env.Shell.Redraw()

	env.Annotations.DownloadAll(l.meetingID, folder, func(t annotations.DownloadProgress) {
		mainthread.DoAfterTap(func() {
			stateOf(l.Env).exportProgress = &t
			if t.Finished {
				stateOf(l.Env).exportProgress = nil
				if t.ErrorCode == "" {
					env.Shell.Files.ShowSavedFolder(t.AttemptedCount, filepath.FromSlash(folder.Path()))
				} else {
					env.Shell.ShowToast(exportSummary(t))
				}
			}
			env.Shell.Redraw()
		})
	})
}

// exportSummary returns the message for an export that failed.
func exportSummary(progress annotations.DownloadProgress) string {
	if progress.TotalCount == 0 {
		return i18n.Refusal(progress.ErrorCode)
	}

	const limit = 3
	failed := progress.FailedTitles
	if len(failed) > limit {
		failed = append(failed[:limit:limit], "…")
	}

	return i18n.T(
		"ink.taken_some",
		progress.SavedCount(),
		progress.TotalCount,
		strings.Join(failed, "; "),
		i18n.Refusal(progress.ErrorCode),
	)
}

// exportFolder is a local folder that receives exported files.
type exportFolder struct{ fyne.URI }

// maxFileNameAttempts limits the numbered names tried when a file name is taken.
const maxFileNameAttempts = 1000

// Create implements annotations.DownloadFolder. It appends a number if the name is taken.
func (d exportFolder) Create(name string) (annotations.OutputFile, error) {
	stem := strings.TrimSuffix(name, ".pdf")
	extension := ".pdf"
	for n := 1; n <= maxFileNameAttempts; n++ {
		if n > 1 {
			name = fmt.Sprintf("%s (%d)%s", stem, n, extension)
		}

		at, err := storage.Child(d.URI, name)
		if err != nil {
			return nil, err
		}

		if exists, err := storage.Exists(at); err != nil {
			return nil, err
		} else if exists {
			continue
		}

		w, err := storage.Writer(at)
		if err != nil {
			return nil, err
		}

		return exportFile{w, at}, nil
	}

	return nil, fmt.Errorf("%d files already exist with a name like %s", maxFileNameAttempts, name)
}

// exportFile is an exported file that is being written.
type exportFile struct {
	fyne.URIWriteCloser
	uri fyne.URI
}

func (f exportFile) Discard() {
	_ = f.Close()             // the file is discarded anyway
	_ = storage.Delete(f.uri) // best effort; the user is told that the export failed
}

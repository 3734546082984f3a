//go:build !js

package filepicker

import (
	"os"
	"path/filepath"
	"strings"

	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/platform/osfile"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// showBuiltinDialog shows the built-in chooser over the window, in place of a system dialog. It calls onChosen once,
// with no paths if the user cancels.
func (d FileDialogs) showBuiltinDialog(request osfile.Dialog, onChosen func(paths []string)) {
	host := pane.NewHost(pane.NewStack(), func() {})
	content := &fullHeight{content: host.Stack.Object()}
	content.ExtendBaseWidget(content)
	popup := widget.NewDialog(content, 820)
	finish := func(paths ...string) {
		host.Close()
		popup.Hide()
		onChosen(paths)
	}

	cancel := func() { finish() }
	popup.OnDismissed = cancel
	page := &fileBrowserPage{
		browser:     newDiskBrowser(request.Extensions),
		title:       request.Title,
		multiSelect: request.Kind == osfile.OpenMany,
		onCancel:    cancel,
	}

	page.onChosen = func(files []FileEntry) {
		var paths []string
		for _, f := range files {
			paths = append(paths, f.Path)
		}
		finish(paths...)
	}

	switch request.Kind {
	case osfile.Folder:
		page.onChosen = func([]FileEntry) {}
		page.confirmButton = widget.NewButton(
			i18n.T("files.this_folder"),
			widget.ButtonFilled,
			page.withFolder(func(folder string) { finish(folder) }),
		)
	case osfile.Save:
		addSaveControls(page, request.Name, func(path string) { finish(path) })
		popup.WithFocus(page.nameField)
	default:
	}

	(&Picker{host: host, LastFolder: request.Folder}).openFileBrowser(page)
	popup.ShowOn(d.Window.Canvas())
}

// addSaveControls gives the chooser a field for the file name and a Save button.
func addSaveControls(page *fileBrowserPage, name string, onChosen func(path string)) {
	field := input.NewTextField(i18n.T("files.name"), "")
	field.SetTextAndMoveToEnd(name)
	save := page.withFolder(func(folder string) {
		typed := strings.TrimSpace(field.Text())
		if strings.Trim(typed, ".") == "" || strings.ContainsAny(typed, `/\:*?"<>|`) { // USB sticks have the rules of Windows
			field.SetError(i18n.T("files.bad_name"))
			return
		}

		path := filepath.Join(folder, typed)
		if _, err := os.Stat(path); err != nil {
			onChosen(path)
			return
		}

		page.picker.host.Confirm(widget.Confirmation{
			Title:       i18n.T("files.replace_ask", typed),
			YesLabel:    i18n.T("files.replace"),
			Destructive: true,
		},
			func() { onChosen(path) })
	})

	field.OnSubmitted = func(string) { save() }
	field.OnCancelled = page.onCancel
	page.onChosen = func(files []FileEntry) { field.SetTextAndMoveToEnd(files[0].File.Name) }
	page.nameField = field
	page.confirmButton = widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, save)
}

// withFolder returns a function that calls use with the open folder, unless that is still loading.
func (x *fileBrowserPage) withFolder(use func(folder string)) func() {
	return func() {
		if !x.loading && x.listing.Path != "" {
			use(x.listing.Path)
		}
	}
}

// fullHeight makes a dialog as high as the window allows, for content that scrolls by itself.
type fullHeight struct {
	fynewidget.BaseWidget
	content fyne.CanvasObject
}

// HeightFor implements widget.HeightForWidthProvider.
func (*fullHeight) HeightFor(float32) float32 { return theme.Scaled(900) }

// CreateRenderer implements fyne.Widget.
func (f *fullHeight) CreateRenderer() fyne.WidgetRenderer {
	return fynewidget.NewSimpleRenderer(f.content)
}

package filepicker

import (
	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/widget"
)

// ShowFolder opens the built-in file chooser on a folder, with the given files already selected. Unlike the real
// chooser, it does not read the folder in the background.
func (fp *Picker) ShowFolder(folder string, selected map[int]bool) {
	x := &fileBrowserPage{picker: fp, browser: fp.Chooser.Browser(), multiSelect: true, selectedFileIndexes: selected}
	x.list = newFileTable()
	x.addButton = widget.NewButton("", widget.ButtonFilled, nil).WithIcon(icons.Check)
	x.selectAllButton = widget.NewButton("", widget.ButtonTinted, nil)
	x.listing, _ = x.browser.List(folder)
	x.refresh()
	fp.host.Push(func() (any, bool) { return 0, true }, x.build)
}

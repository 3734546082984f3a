package filepicker

import (
	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/widget"
)

// ShowFolder shows the built-in chooser with the given files of a folder selected, without listing it in the background.
func (fp *Picker) ShowFolder(folder string, selected map[int]bool) {
	x := &fileBrowserPage{picker: fp, source: fp.Files.Browser(), multiSelect: true, selectedFileIndexes: selected}
	x.list = sortable.NewList(fp.host.Lifecycle, nil)
	x.addButton = widget.NewButton("", widget.Filled, nil).WithIcon(icons.Check)
	x.listing, _ = x.source.List(folder)
	x.refresh()
	fp.host.Push(func() (any, bool) { return 0, true }, x.build)
}

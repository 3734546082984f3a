package apptest

import (
	"slices"

	"phonghop/client/internal/ui/kit/widget"
)

// RowMenu returns the labels in the context menu of the TableRow of rowText.
func (w *Window) RowMenu(rowText string) (labels []string) {
	w.T.Helper()
	t, row := w.TableRow(rowText)
	for _, item := range t.Menu([]string{row.ID}) {
		labels = append(labels, item.Label)
	}
	return labels
}

// TapInRowMenu runs an entry of RowMenu.
func (w *Window) TapInRowMenu(rowText, label string) {
	w.T.Helper()
	t, row := w.TableRow(rowText)
	menu := t.Menu([]string{row.ID})
	at := slices.IndexFunc(menu, func(item widget.MenuItem) bool { return item.Label == label })
	if at < 0 {
		w.T.Fatalf("the menu of %q has no %q among %q", rowText, label, w.RowMenu(rowText))
	}

	w.Act(menu[at].Run)
}

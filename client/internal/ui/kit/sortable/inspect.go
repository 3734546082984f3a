package sortable

import "phonghop/client/internal/ui/kit/widget"

// Rows returns all rows, rendered or not. The caller must not modify them.
func (l *List) Rows() []Row { return l.rows }

// RowWidgets returns the widgets of a row, or nil if the row is not rendered.
func (l *List) RowWidgets(id string) (*widget.Card, *DragHandle) {
	if w, ok := l.widgetsByRowID[id]; ok {
		return w.card, w.handle
	}
	return nil, nil
}

// RowCounts returns how many rows have been measured and how many have widgets.
func (l *List) RowCounts() (measured, rendered int) {
	return len(l.heightsByRowID), len(l.widgetsByRowID)
}

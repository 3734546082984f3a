package sortable

import "phonghop/client/internal/ui/kit/widget"

// Rows returns all rows, rendered or not. The caller must not modify them.
func (l *List) Rows() []Row { return l.rows }

// Widgets returns the widgets of a row, or nil if the row is not rendered.
func (l *List) Widgets(id string) (*widget.Card, *widget.DragHandle) {
	if w, ok := l.rendered[id]; ok {
		return w.card, w.handle
	}
	return nil, nil
}

// Counts returns how many rows have been measured and how many have widgets.
func (l *List) Counts() (measured, rendered int) { return len(l.heights), len(l.rendered) }

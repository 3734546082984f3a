package sortable

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// At width 0, each long title would be wrapped after every character, which is slow.
func TestNothingIsMeasuredWithoutAWidth(t *testing.T) {
	uitest.App(theme.Options{})
	rows := make([]Row, 200)
	for i := range rows {
		rows[i] = Row{ID: fmt.Sprint(i), Card: widget.CardData{Title: strings.Repeat("Tờ trình ", 50)}}
	}

	list := NewList(pane.NewLifecycle())
	list.SetRows(rows, true, false)
	list.MinSize()
	if measured, _ := list.RowCounts(); measured != 0 {
		t.Errorf("%d rows were measured", measured)
	}
}

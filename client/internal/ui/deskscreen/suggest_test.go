package deskscreen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/assets/lists"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
)

func TestMatchSuggestions(t *testing.T) {
	for typedText, want := range map[string][]string{
		"to tr":      {"Tờ trình"},
		"Tờ trình":   nil, // already typed in full
		"du thao ng": {"Dự thảo Nghị quyết"},
		"nghi quyet": {"Nghị quyết", "Dự thảo Nghị quyết"},
		"quyet du":   {"Dự thảo Nghị quyết", "Dự thảo Quyết định"},
		"xyz":        nil,
		"":           lists.Documents()[:maxSuggestions],
	} {
		if got := matchSuggestions(lists.Documents(), typedText); !slices.Equal(got, want) {
			t.Errorf("%q offers %q, want %q", typedText, got, want)
		}
	}
}

func TestRankByUsage(t *testing.T) {
	people := []device.PersonRow{{Unit: "Sở A"}, {Unit: "Sở Y tế"}, {Unit: "Sở Y tế"}, {}}
	if got := rankByUsage(people, unitOf, []string{"Sở Nội vụ", "Sở A"}); !slices.Equal(got, []string{"Sở Y tế", "Sở A", "Sở Nội vụ"}) {
		t.Errorf("%q", got)
	}
}

func (b harness) suggestions() []string {
	var out []string
	for _, x := range findAll[*suggestion](b.c) {
		out = append(out, widgetTexts(x.chip)...)
	}
	return out
}

// Suggestions can be tapped, appear only for the focused field and are not Tab stops.
func TestSuggestions(t *testing.T) {
	withDesk(t, "", draftView(), func(b harness) {
		b.press(i18n.T("desk.new_meeting"))
		if got := b.suggestions(); got != nil {
			t.Fatalf("offered beside the title: %q", got)
		}
		next := func() { b.c.(interface{ FocusNext() }).FocusNext() }
		b.focusedInput()
		next()
		test.Type(b.c.Focused(), "chuyen")
		if got := b.suggestions(); !slices.Equal(got, []string{"Phiên họp chuyên đề"}) {
			t.Fatalf("offered: %q", got)
		}
		test.Tap(findAll[*suggestion](b.c)[0])
		if got := b.field(1).Text(); got != "Phiên họp chuyên đề" || b.c.Focused() != b.field(1).Focusable() || b.suggestions() != nil {
			t.Errorf("taken: %q, still offered %q", got, b.suggestions())
		}
		if test.Type(b.c.Focused(), " 2"); b.field(1).Text() != "Phiên họp chuyên đề 2" {
			t.Errorf("who goes on writing gets %q", b.field(1).Text())
		}
		b.field(1).SetText("")
		if len(b.suggestions()) != maxSuggestions {
			t.Errorf("the empty field offers %q", b.suggestions())
		}
		next()
		if b.c.Focused() != b.field(2).Focusable() || slices.ContainsFunc(b.suggestions(), func(s string) bool { return strings.Contains(s, "Phiên họp") }) {
			t.Errorf("Tab does not lead on past what is offered: %q", b.suggestions())
		}
	})
}

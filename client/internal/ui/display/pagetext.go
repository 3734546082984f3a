package display

import (
	"context"
	"strings"
	"time"

	"phonghop/client/internal/feature/reader/reflow"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/protocol"
)

// A failed request for a page's text is repeated after 5, 10, 20, 40 and 80 seconds.
const (
	firstTextRetryDelay = 5 * time.Second
	lastTextRetryDelay  = 80 * time.Second
)

// FetchPageText is like Document.Text, but retries after an error, because the text is all that the user of a screen
// reader gets. It blocks until it succeeds, gives up, or ctx is done.
func FetchPageText(ctx context.Context, doc Document, page int) (protocol.PageText, error) {
	for delay := firstTextRetryDelay; ; delay *= 2 {
		t, err := doc.Text(ctx, page)
		if err == nil || delay > lastTextRetryDelay {
			return t, err
		}
		select {
		case <-ctx.Done():
			return t, err
		case <-time.After(delay):
		}
	}
}

// DescribePageText returns the headings and paragraphs of a page in reading order, for screen readers. A table is given
// line by line. For a page without legible text, the result is one sentence that says so. width and height are in points.
func DescribePageText(t protocol.PageText, width, height float32) (out []a11y.Description) {
	add := func(text string) { out = append(out, a11y.Description{Role: a11y.RoleText, Name: text}) }
	switch {
	case t.Pending:
		add(i18n.T("a11y.text_pending"))
		return out
	case t.Unreadable:
		add(i18n.T("reader.text_unreadable"))
		return out
	case !t.HasLegibleText():
		add(i18n.T("a11y.text_none"))
		return out
	}

	for _, b := range reflow.Page(t, float64(width), float64(height), nil) {
		switch b.Kind {
		case reflow.Heading:
			out = append(out, a11y.Description{Role: a11y.RoleHeading, Name: b.Text, Level: 2})
		case reflow.ImageRegion:
			for _, i := range b.Lines {
				var words []string
				for _, w := range t.Lines[i].Words {
					words = append(words, w.Text)
				}
				add(strings.Join(words, " "))
			}
		case reflow.Paragraph, reflow.ListItem, reflow.HeaderOrFooter:
			add(strings.TrimSpace(b.ListMarker + " " + b.Text))
		}
	}

	return out
}

// PageRectOf converts a box of a page's text, given as left, top, right and bottom in points.
func PageRectOf(box [4]float64) pageview.PageRect {
	return pageview.PageRect{
		X: float32(box[0]),
		Y: float32(box[1]),
		W: float32(box[2] - box[0]),
		H: float32(box[3] - box[1]),
	}
}

// TruncateURL shortens a very long URL for display. Copying still uses the full URL.
func TruncateURL(address string) string {
	const limit = 160
	runes := []rune(address)
	if len(runes) <= limit {
		return address
	}
	return string(runes[:limit]) + "…"
}

// FindTapped returns the first link and the first comment at a point of a page, in points from its top left. Each may be nil.
func FindTapped(t protocol.PageText, x, y float32) (link *protocol.PageLink, comment *protocol.Comment) {
	isTapped := func(b [4]float64) bool {
		const around = 3 // tolerance in points
		return float64(x) >= b[0]-around && float64(x) <= b[2]+around && float64(y) >= b[1]-around && float64(y) <= b[3]+around
	}
	for i := range t.Links {
		if link == nil && isTapped(t.Links[i].Box) {
			link = &t.Links[i]
		}
	}

	for i := range t.Comments {
		if comment == nil && isTapped(t.Comments[i].Box) {
			comment = &t.Comments[i]
		}
	}

	return link, comment
}

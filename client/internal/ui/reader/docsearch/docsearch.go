// Package docsearch provides the field and the result list for a text search in the documents of a meeting (Finder).
package docsearch

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Searcher is reader.Service, or the search in a single file.
type Searcher interface {
	// Search starts a search in the documents of a meeting. SearchResults returns the results so far.
	Search(meetingID string, scope reader.SearchScope, query string) error
	SearchResults(meetingID string) reader.SearchView
}

const (
	// hitsPageSize is how many hits are listed initially, and how many the "show more" button adds.
	hitsPageSize = 40
	// maxListedScannedDocuments limits the list of scanned documents that could not be searched because they have no
	// text.
	maxListedScannedDocuments = 6
)

// SearchPanel searches the documents of a meeting and lists the hits. The document reader shows a Finder as a panel,
// and the agenda shows one as a full screen. Both display one shared query and its results.
type SearchPanel struct {
	QueryField         *input.TextField
	SearchAllDocuments bool              // search all documents even if there is a current one
	MaxListedHits      int               // number of hits listed
	CurrentHitIndex    int               // index of the current hit, or -1
	View               reader.SearchView // the results that Model last loaded

	shell               *shell.Shell
	service             Searcher
	meetingID           string
	currentDocumentHash func() string
	openHit             func(index int, hit reader.SearchHit)
	debounceTimer       *time.Timer
}

// New returns a Finder for a meeting and restores the last search in that meeting. The hash function returns the hash
// of the open document, or "" if there is none. The open function displays a hit; it also receives the hit's index
// among all hits, or -1 for one of the user's notes.
func New(s *shell.Shell, service Searcher, meetingID string, hash func() string, open func(int, reader.SearchHit)) *SearchPanel {
	f := &SearchPanel{
		shell:               s,
		service:             service,
		meetingID:           meetingID,
		currentDocumentHash: hash,
		openHit:             open,
		MaxListedHits:       hitsPageSize,
		CurrentHitIndex:     -1,
	}

	f.QueryField = input.NewSearchField("search.hint")
	f.Model()
	f.SearchAllDocuments = f.View.Phrase != "" && f.View.Scope.Hash == ""
	f.QueryField.SetText(f.View.Phrase)
	f.QueryField.OnChanged = func(string) { f.debounceSearch() }
	f.QueryField.OnSubmitted = func(string) { f.submit() }
	f.QueryField.OnCancelled = func() {
		s.Window.Canvas().Unfocus()
		s.GoBack()
	}

	return f
}

// Model loads and returns the results so far.
func (f *SearchPanel) Model() reader.SearchView {
	f.View = f.service.SearchResults(f.meetingID)
	if f.CurrentHitIndex >= f.View.HitCount {
		f.CurrentHitIndex = -1
	}
	return f.View
}

// Close cancels any scheduled search. A search is scheduled when the user types, and runs only after typing pauses.
func (f *SearchPanel) Close() {
	if f.debounceTimer != nil {
		f.debounceTimer.Stop()
	}
}

// debounceSearch runs the search once typing has paused.
func (f *SearchPanel) debounceSearch() {
	f.Close()
	f.debounceTimer = time.AfterFunc(display.SearchDebounceDelay, func() { mainthread.DoAfterTap(f.Search) })
}

func (f *SearchPanel) scope() reader.SearchScope {
	if f.SearchAllDocuments {
		return reader.SearchScope{}
	}
	return reader.SearchScope{Hash: f.currentDocumentHash()}
}

// Search runs the search. It does nothing if the previous search succeeded and neither the query nor the scope has
// changed since then.
func (f *SearchPanel) Search() {
	f.Close()
	if f.QueryField.Text() != f.View.Phrase || f.scope() != f.View.Scope || f.View.ErrorCode != "" {
		f.restart()
	}
}

// submit is like Search, but also repeats a search that has left documents out, because their text may be available now.
func (f *SearchPanel) submit() {
	if len(f.View.UnsearchableDocuments) == 0 {
		f.Search()
		return
	}
	f.Close()
	f.restart()
}

func (f *SearchPanel) restart() {
	f.MaxListedHits = hitsPageSize
	f.CurrentHitIndex = -1
	if f.service.Search(f.meetingID, f.scope(), f.QueryField.Text()) != nil {
		f.QueryField.SetError(i18n.T("search.invalid"))
	}

	f.shell.Update()
}

// Reset clears the search.
func (f *SearchPanel) Reset() {
	f.QueryField.SetText("")
	f.Close()
	f.CurrentHitIndex = -1
	_ = f.service.Search(f.meetingID, reader.SearchScope{}, "") // ending a search cannot fail
	f.shell.Update()
}

// quotationMarks may enclose a query.
const quotationMarks = `"“”`

// FocusQueryField moves the keyboard focus to the search field.
func (f *SearchPanel) FocusQueryField() {
	f.shell.Window.Canvas().Focus(f.QueryField.Focusable())
	f.QueryField.SetTextAndSelectAll(f.QueryField.Text())
}

// GoToAdjacentHit moves to the next or previous hit, wrapping around.
func (f *SearchPanel) GoToAdjacentHit(delta int) {
	hits := f.View.Hits()
	if len(hits) == 0 {
		return
	}

	n := len(hits)
	if f.CurrentHitIndex < 0 && delta < 0 {
		f.CurrentHitIndex = 0
	}

	f.selectHit(((f.CurrentHitIndex+delta)%n+n)%n, hits)
}

// SelectFirstHitOn makes the first hit on a page the current one, without opening it. ok is false if none was found yet.
func (f *SearchPanel) SelectFirstHitOn(hash string, page int) (hit reader.SearchHit, ok bool) {
	for i, h := range f.View.Hits() {
		if h.Hash == hash && h.Position.Place.Page == page {
			f.CurrentHitIndex = i
			return h, true
		}
	}
	return hit, false
}

func (f *SearchPanel) selectHit(index int, hits []reader.SearchHit) {
	f.CurrentHitIndex = index
	f.shell.Window.Canvas().Unfocus() // keys now go to the page
	f.openHit(index, hits[index])
}

// Draw returns the search field, the scope choice and the results.
func (f *SearchPanel) Draw() []fyne.CanvasObject {
	out := []fyne.CanvasObject{f.QueryField}
	if f.currentDocumentHash() != "" {
		at := map[bool]int{false: 0, true: 1}[f.SearchAllDocuments]
		out = append(out, input.NewChoice([]string{i18n.T("search.here"), i18n.T("search.all")}, at, func(i int) {
			f.SearchAllDocuments = i == 1
			f.Search()
		}))
	}

	return append(out, f.BuildResultList()...)
}

// BuildResultList returns the status messages and the hits.
func (f *SearchPanel) BuildResultList() []fyne.CanvasObject {
	v := f.View
	if v.Phrase == "" {
		return []fyne.CanvasObject{widget.NewText(i18n.T("search.help"), widget.StyleSecondary)}
	}

	out := append(f.statusMessages(), f.ownHitRows()...)
	hits := v.Hits()
	index := 0
	for _, g := range v.Groups {
		if index >= f.MaxListedHits {
			break
		}

		title := g.Title
		if g.Item != "" {
			title = display.JoinWithDots(display.ItemLabel(g.ItemNumber), title)
		}

		out = append(out, widget.WithPadding(0, 4, widget.Column(2, widget.NewText(title, widget.StyleStrong),
			widget.NewText(hitCountText(g.Hits), widget.StyleSecondary))))

		var rows []fyne.CanvasObject
		for _, h := range g.Hits {
			if index >= f.MaxListedHits {
				break
			}

			n := index
			index++
			page := strconv.Itoa(h.Position.Place.Page)
			rows = append(rows, widget.NewExcerptRow(page, h.Parts(), n == f.CurrentHitIndex, func() { f.selectHit(n, hits) }))
		}

		out = append(out, widget.Column(0, rows...))
	}

	if index < v.HitCount {
		out = append(out, widget.NewButton(i18n.T("search.more", v.HitCount-index), widget.ButtonTinted, func() {
			f.MaxListedHits += hitsPageSize
			f.shell.Redraw()
		}))
	}

	return out
}

// hitCountText returns the number of hits in a group. They all have the same fit.
func hitCountText(hits []reader.SearchHit) string {
	count := i18n.N("search.hits", len(hits))
	if slices.ContainsFunc(hits, func(h reader.SearchHit) bool { return h.IsMachineRead }) {
		count = display.JoinWithDots(count, i18n.T("search.machine_read"))
	}
	return display.JoinWithDots(display.FitLabel(hits[0].Fit), count)
}

// ownHitRows lists the hits in the user's notes, questions and opinions.
func (f *SearchPanel) ownHitRows() (out []fyne.CanvasObject) {
	caption := ""
	for _, h := range f.View.Own {
		if label := display.SearchHitLabel(h); label != caption {
			caption = label
			out = append(out, widget.WithPadding(0, 4, widget.NewText(label, widget.StyleStrong)))
		}
		page := ""
		if h.Page > 0 {
			page = strconv.Itoa(h.Page)
		}
		out = append(out, widget.NewExcerptRow(page, h.Parts(), false, func() { f.openOwnHit(h) }))
	}

	return out
}

// openOwnHit opens the page of a note, or the agenda item of any other text.
func (f *SearchPanel) openOwnHit(h protocol.MeetingHit) {
	f.CurrentHitIndex = -1
	f.shell.Window.Canvas().Unfocus()
	switch item := meeting.ItemID(h.Item); {
	case h.Document != "":
		f.openHit(-1, reader.SearchHit{
			Position: agenda.Position{
				Item:  item,
				Place: meeting.PageRef{Document: meeting.DocumentID(h.Document), Version: h.Version, Page: h.Page},
			},
		})
	case item != "":
		f.shell.Go(route.Meeting{ID: f.meetingID, Item: item})
	}
}

// statusMessages returns the search status and lists what could not be searched.
func (f *SearchPanel) statusMessages() []fyne.CanvasObject {
	v := f.View
	var out []fyne.CanvasObject
	say := func(text string) { out = append(out, widget.NewText(text, widget.StyleSecondary)) }
	switch {
	case v.ErrorCode != "":
		out = append(out, widget.NewBanner(widget.BannerError, i18n.Refusal(v.ErrorCode), i18n.T("common.retry"), func() {
			f.View.Phrase = ""
			f.Search()
		}))
	case v.IsSearching && v.HitCount == 0:
		say(i18n.T("search.busy"))
	case v.HitCount == 0 && len(v.Own) > 0:
		say(i18n.N("search.hits", len(v.Own)))
	case v.HitCount == 0:
		out = append(out, widget.NewText(i18n.T("search.none", strings.Trim(v.Phrase, quotationMarks)), widget.StyleBody))
	case v.HasMore:
		say(i18n.T("search.first", v.HitCount))
	default:
		documents := i18n.N("agenda.documents", v.DocumentCount())
		say(i18n.N("search.hits_in", v.HitCount, documents))
	}

	if v.SearchedCacheOnly {
		text := i18n.T("search.kept")
		if v.UncachedPageCount > 0 {
			text += " " + i18n.N("search.missing", v.UncachedPageCount)
		}
		out = append(out, widget.NewBanner(widget.BannerOffline, text, "", nil))
	}

	if v.UnindexedPageCount > 0 {
		say(i18n.N("search.unread", v.UnindexedPageCount))
	}

	for i, s := range v.UnsearchableDocuments {
		if i == maxListedScannedDocuments {
			say(i18n.N("search.more_scans", len(v.UnsearchableDocuments)-i))
			break
		}

		text := i18n.T("search.scan", s.Title)
		if s.IsConfidential {
			text = i18n.T("handling.not_searched", s.Title)
		} else if !s.AllPagesAreScans {
			text = i18n.N("search.scanned_pages", s.ScannedPageCount, s.Title)
		}

		out = append(out, widget.Row(
			8,
			1,
			widget.NewIcon(icons.ScanText, theme.NoticeColor, 24),
			widget.NewText(text, widget.StyleSecondary),
		))
	}

	return out
}

// NavigationBar returns the bar for stepping through hits in the reader, or nil if there are none.
func (f *SearchPanel) NavigationBar(narrow bool) fyne.CanvasObject {
	if f.View.HitCount == 0 {
		return nil
	}

	text := i18n.T("search.at", f.CurrentHitIndex+1, f.View.HitCount)
	if f.CurrentHitIndex < 0 {
		text = i18n.N("search.hits", f.View.HitCount)
	}
	if !narrow {
		text = "“" + strings.Trim(f.View.Phrase, quotationMarks) + "” · " + text
	}

	button := func(icon icons.Name, key string, onTapped func()) fyne.CanvasObject {
		b := widget.NewIconButton(icon, i18n.T(key), onTapped).WithLabelBeside()
		if narrow {
			return b.WithoutLabel()
		}
		return b
	}

	return widget.Row(4, 1,
		button(icons.ArrowUp, "search.previous", func() { f.GoToAdjacentHit(-1) }), widget.NewText(text, widget.StyleBody.Centered()),
		button(icons.ArrowDown, "search.next", func() { f.GoToAdjacentHit(1) }),
		button(icons.X, "search.end", f.Reset))
}

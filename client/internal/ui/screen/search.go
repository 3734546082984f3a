package screen

import (
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

const (
	// searchDebounce is how long typing must pause before the search runs.
	searchDebounce = 450 * time.Millisecond
	// hitsPageSize is how many hits are listed at first and added by each "more".
	hitsPageSize = 40
	// maxScansListed limits how many scanned documents without text are named.
	maxScansListed = 6
)

// documentSearch searches the documents of a meeting and lists the hits. The reader shows it as a panel and the agenda
// as a screen; both share the same search.
type documentSearch struct {
	shell *Shell
	id    string
	// hash returns the hash of the current document. If it returns "", all documents are searched.
	hash func() string
	// open shows a hit; index is its position among all hits.
	open func(index int, hit reader.SearchHit)

	field        *input.TextField
	allDocuments bool
	limit        int // number of hits listed
	timer        *time.Timer
	data         reader.SearchView
	current      int // index of the current hit, or -1
}

func newDocumentSearch(s *Shell, id string, hash func() string, open func(int, reader.SearchHit)) *documentSearch {
	f := &documentSearch{shell: s, id: id, hash: hash, open: open, limit: hitsPageSize, current: -1}
	f.field = input.NewTextField("", i18n.T("search.hint"))
	f.snapshot()
	f.allDocuments = f.data.Scope.Hash == ""
	f.field.SetText(f.data.Phrase)
	f.field.OnChanged = func(string) { f.debounceSearch() }
	f.field.OnSubmitted = func(string) { f.search() }
	f.field.OnCancelled = func() {
		s.window.Canvas().Unfocus()
		s.goBack()
	}
	return f
}

// snapshot loads and returns the results so far.
func (f *documentSearch) snapshot() reader.SearchView {
	f.data = f.shell.actions.SearchResults(f.id)
	if f.current >= f.data.Total {
		f.current = -1
	}
	return f.data
}

func (f *documentSearch) close() {
	if f.timer != nil {
		f.timer.Stop()
	}
}

// debounceSearch runs the search once typing has paused.
func (f *documentSearch) debounceSearch() {
	f.close()
	f.timer = time.AfterFunc(searchDebounce, func() { mainthread.Do(f.search) })
}

func (f *documentSearch) scope() reader.SearchScope {
	if f.allDocuments {
		return reader.SearchScope{}
	}
	return reader.SearchScope{Hash: f.hash()}
}

// search runs the search unless the query and scope are unchanged and the last search succeeded.
func (f *documentSearch) search() {
	f.close()
	in := f.scope()
	if f.field.Text() == f.data.Phrase && in == f.data.Scope && f.data.Code == "" {
		return
	}
	f.limit, f.current = hitsPageSize, -1
	if f.shell.actions.Search(f.id, in, f.field.Text()) != "" {
		f.field.SetError(i18n.T("search.invalid"))
	}
	f.shell.Update()
}

// reset clears the search.
func (f *documentSearch) reset() {
	f.field.SetText("")
	f.close()
	f.current = -1
	f.shell.actions.Search(f.id, reader.SearchScope{}, "")
	f.shell.Update()
}

func (f *documentSearch) focus() { f.shell.window.Canvas().Focus(f.field.Focusable()) }

// step moves to the next or previous hit, wrapping around.
func (f *documentSearch) step(by int) {
	hits := f.data.Hits()
	if len(hits) == 0 {
		return
	}
	n := len(hits)
	if f.current < 0 && by < 0 {
		f.current = 0
	}
	f.selectHit(((f.current+by)%n+n)%n, hits)
}

func (f *documentSearch) selectHit(index int, hits []reader.SearchHit) {
	f.current = index
	f.shell.window.Canvas().Unfocus() // keys now go to the page
	f.open(index, hits[index])
}

// draw returns the search field, the scope choice and the results.
func (f *documentSearch) draw() []fyne.CanvasObject {
	out := []fyne.CanvasObject{f.field}
	if f.hash() != "" {
		at := map[bool]int{false: 0, true: 1}[f.allDocuments]
		out = append(out, input.NewChoice([]string{i18n.T("search.here"), i18n.T("search.all")}, at, func(i int) {
			f.allDocuments = i == 1
			f.search()
		}))
	}
	return append(out, f.results()...)
}

func (f *documentSearch) results() []fyne.CanvasObject {
	v := f.data
	if v.Phrase == "" {
		return []fyne.CanvasObject{widget.NewText(i18n.T("search.help"), widget.StyleSecondary)}
	}
	out := f.statusMessages()
	hits, index := v.Hits(), 0
	for _, g := range v.Groups {
		if index >= f.limit {
			break
		}
		out = append(out, widget.Inset(0, 4, widget.Column(2, widget.NewText(joinWithDots(i18n.T("agenda.item", g.Number), g.Title), widget.StyleStrong),
			widget.NewText(i18n.N("search.hits", len(g.Hits)), widget.StyleSecondary))))
		var rows []fyne.CanvasObject
		for _, h := range g.Hits {
			if index >= f.limit {
				break
			}
			n := index
			index++
			rows = append(rows, widget.NewExcerpt(strconv.Itoa(h.Position.Place.Page), h.Before, h.Match, h.After, n == f.current, func() { f.selectHit(n, hits) }))
		}
		out = append(out, widget.Column(0, rows...))
	}
	if index < v.Total {
		out = append(out, widget.NewButton(i18n.T("search.more", v.Total-index), widget.Outlined, func() {
			f.limit += hitsPageSize
			f.shell.redraw()
		}))
	}
	return out
}

// statusMessages returns the search status and lists what could not be searched.
func (f *documentSearch) statusMessages() []fyne.CanvasObject {
	v := f.data
	var out []fyne.CanvasObject
	say := func(text string) { out = append(out, widget.NewText(text, widget.StyleSecondary)) }
	switch {
	case v.Code != "":
		out = append(out, widget.NewBanner(widget.BannerError, i18n.Refusal(v.Code), i18n.T("common.retry"), func() {
			f.data.Phrase = ""
			f.search()
		}))
	case v.Busy && v.Total == 0:
		say(i18n.T("search.busy"))
	case v.Total == 0:
		out = append(out, widget.NewText(i18n.T("search.none", v.Phrase), widget.StyleStrong))
		if v.Exact {
			say(i18n.T("search.none_exact"))
		}
	case v.More:
		say(i18n.T("search.first", v.Total))
	default:
		say(i18n.N("search.hits_in", v.Total, i18n.N("agenda.documents", len(v.Groups))))
	}
	if v.Offline {
		text := i18n.T("search.kept")
		if v.UncachedPages > 0 {
			text += " " + i18n.N("search.missing", v.UncachedPages)
		}
		out = append(out, widget.NewBanner(widget.BannerOffline, text, "", nil))
	}
	if v.UnindexedPages > 0 {
		say(i18n.N("search.unread", v.UnindexedPages))
	}
	for i, s := range v.Unsearchable {
		if i == maxScansListed {
			say(i18n.N("search.more_scans", len(v.Unsearchable)-i))
			break
		}
		text := i18n.T("search.scan", s.Title)
		if !s.Whole {
			text = i18n.N("search.scanned_pages", s.Scanned, s.Title)
		}
		out = append(out, widget.Row(8, 1, widget.NewIcon(icons.ScanText, theme.Notice, 24), widget.NewText(text, widget.StyleSecondary)))
	}
	return out
}

// navigationBar returns the bar for stepping through hits in the reader, or nil if there are none.
func (f *documentSearch) navigationBar(narrow bool) fyne.CanvasObject {
	if f.data.Total == 0 {
		return nil
	}
	text := i18n.T("search.at", f.current+1, f.data.Total)
	if f.current < 0 {
		text = i18n.N("search.hits", f.data.Total)
	}
	if !narrow {
		text = "“" + f.data.Phrase + "” · " + text
	}
	word := func(key string) string {
		if narrow {
			return ""
		}
		return i18n.T(key)
	}
	return widget.Row(4, 1,
		widget.NewIconButton(icons.ArrowUp, word("search.previous"), func() { f.step(-1) }).WithLabelBeside(), widget.NewText(text, widget.StyleStrong.Centered()),
		widget.NewIconButton(icons.ArrowDown, word("search.next"), func() { f.step(1) }).WithLabelBeside(),
		widget.NewIconButton(icons.X, word("search.end"), f.reset).WithLabelBeside())
}

// searchScreen searches all documents of a meeting.
type searchScreen struct {
	baseView
	finder *documentSearch
	scroll *widget.Scroll
}

func newSearchScreen(s *Shell, id string) *searchScreen {
	v := &searchScreen{scroll: newScroll()}
	v.finder = newDocumentSearch(s, id, func() string { return "" }, func(index int, h reader.SearchHit) {
		at := h.Position.Place
		if code := s.actions.OpenDocument(id, h.Position.Item, at.Document, at.Version, at.Page); code != "" {
			s.showResult(code)
			return
		}
		r := newReaderPage(s, id)
		r.finder.current = index
		s.push(r)
	})
	v.finder.allDocuments = true
	return v
}

type searchModel struct {
	View reader.SearchView
	At   int
	Most int
}

func (v *searchScreen) model() any {
	return searchModel{v.finder.snapshot(), v.finder.current, v.finder.limit}
}

func (v *searchScreen) name() string { return i18n.T("search.title") }
func (v *searchScreen) close()       { v.finder.close() }

func (v *searchScreen) typedRune(r rune) {
	v.finder.focus()
	v.finder.field.Focusable().TypedRune(r)
}

func (v *searchScreen) draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("agenda.title"), v.finder.shell.pop, i18n.T("search.title"))
	return widget.Frame(top, scrollBody(v.scroll, listWidth, v.finder.draw()...), nil)
}

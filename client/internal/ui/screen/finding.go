package screen

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/reading"
	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

const (
	// fewMeetings are seen at one glance: there is nothing to look for among them.
	fewMeetings = 8
	// pastShown is how many past meetings are listed at first, and how many more each time.
	pastShown = 30
	// mostChoices is how many years or kinds are offered.
	mostChoices = 4
	// arriveWithin is how long a place that was chosen is waited for.
	arriveWithin = 15 * time.Second
)

// meetingFinder finds meetings among many: by words in all that the person may read, by year, by kind.
type meetingFinder struct {
	shell *Shell
	field *widget.TextField
	timer *time.Timer
	among reading.MeetingFilter
	most  int // past meetings listed
	seen  reading.MeetingSearchView
	// language is that of the field's own words.
	language words.Language
}

func newMeetingFinder(s *Shell) *meetingFinder {
	f := &meetingFinder{shell: s, most: pastShown}
	f.among = f.look().Filter
	f.fill(f.seen.Phrase)
	return f
}

// fill makes the field, with a text in it.
func (f *meetingFinder) fill(text string) {
	f.language, f.field = words.Current(), widget.NewTextField("", words.T("finding.hint"))
	f.field.SetText(text)
	f.field.OnChanged = func(string) {
		f.rest()
		f.timer = time.AfterFunc(typingPause, func() { mainthread.Do(f.search) })
	}
	f.field.OnSubmitted = func(string) { f.search() }
	f.field.OnCancelled = f.end
}

// draw gives the field, in the language of the moment.
func (f *meetingFinder) draw() fyne.CanvasObject {
	if f.language != words.Current() {
		f.fill(f.field.Text())
	}
	return f.field
}

func (f *meetingFinder) look() reading.MeetingSearchView {
	f.seen = f.shell.act.MeetingSearchResults()
	return f.seen
}

// rest has what was typed not be looked for.
func (f *meetingFinder) rest() {
	if f.timer != nil {
		f.timer.Stop()
	}
}

// search looks for what is typed, unless that was done.
func (f *meetingFinder) search() {
	f.rest()
	if f.look(); f.field.Text() == f.seen.Phrase && f.among == f.seen.Filter && f.seen.Code == "" {
		return
	}
	if f.shell.act.FindMeetings(f.among, f.field.Text()) != "" {
		f.field.SetError(words.T("search.invalid"))
	}
	f.shell.Update()
}

// end shows all meetings again.
func (f *meetingFinder) end() {
	f.field.SetText("")
	f.rest()
	f.among, f.most = reading.MeetingFilter{}, pastShown
	f.shell.window.Canvas().Unfocus()
	f.shell.act.FindMeetings(f.among, "")
	f.shell.redraw()
}

// choose narrows the choice, and looks again for what is typed.
func (f *meetingFinder) choose(in reading.MeetingFilter) {
	f.among, f.most = in, pastShown
	if f.seen.IsActive() || in.Unit != "" {
		f.search()
	}
	f.shell.redraw()
}

// choices are the years and the kinds that the past meetings are of, where there is more than one.
func (f *meetingFinder) choices(past []agenda.MeetingRow) (out []fyne.CanvasObject) {
	years, kinds := map[int]int{}, map[string]int{}
	for _, m := range past {
		if !m.Starts.IsZero() {
			years[m.Starts.Local().Year()]++
		}
		if m.Kind != "" {
			kinds[m.Kind]++
		}
	}
	if len(years) > 1 {
		all := slices.Sorted(maps.Keys(years))
		slices.Reverse(all)
		all = all[:min(len(all), mostChoices)]
		said := []string{words.T("finding.any_year")}
		for _, y := range all {
			said = append(said, strconv.Itoa(y))
		}
		out = append(out, widget.NewChoice(said, slices.Index(all, f.among.Year)+1, func(i int) {
			in := f.among
			in.Year = append([]int{0}, all...)[i]
			f.choose(in)
		}))
	}
	if len(kinds) > 1 {
		all := slices.SortedFunc(maps.Keys(kinds), func(a, b string) int { return cmp.Or(kinds[b]-kinds[a], cmp.Compare(a, b)) })
		all = all[:min(len(all), mostChoices)]
		out = append(out, widget.NewChoice(append([]string{words.T("finding.any_kind")}, all...), slices.Index(all, f.among.Kind)+1, func(i int) {
			in := f.among
			in.Kind = append([]string{""}, all...)[i]
			f.choose(in)
		}))
	}
	if len(f.shell.act.Units()) > 1 {
		out = append(out, f.unitButton())
	}
	return out
}

// results are the meetings in which the words stand, each with its first places.
func (f *meetingFinder) results() []fyne.CanvasObject {
	v := f.seen
	out := f.notes()
	for _, m := range v.Meetings {
		out = append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Calendar}, Title: m.Meeting.Title,
			Subtitle: dotted(when(m.Meeting.Starts, m.Meeting.Ends), m.Meeting.Place), Chevron: true}, func() { f.shell.push(newAgenda(f.shell, m.Meeting.ID)) }))
		var rows []fyne.CanvasObject
		pages, said := 0, ""
		for _, p := range m.Hits {
			if p.In == protocol.InMeeting {
				continue // the card says it
			}
			if label := placeLabel(p); label != said {
				said = label
				rows = append(rows, widget.Inset(0, 4, widget.NewText(label, widget.StyleSecondary)))
			}
			number := ""
			if p.In == protocol.InPage {
				number, pages = strconv.Itoa(p.Page), pages+1
			}
			rows = append(rows, widget.NewExcerpt(number, p.Before, p.Match, p.After, false, func() { f.shell.seek(m.Meeting.ID, p, v.Phrase) }))
		}
		if m.Pages > pages {
			rows = append(rows, widget.Flow(theme.Gap, widget.NewButton(words.N("finding.pages", m.Pages), widget.Outlined, func() { f.all(m.Meeting.ID) })))
		}
		if len(rows) > 0 {
			out = append(out, widget.Column(0, rows...))
		}
	}
	if v.More && !v.Busy {
		out = append(out, widget.Flow(theme.Gap, widget.NewButton(words.T("finding.more"), widget.Outlined, f.shell.act.FindMoreMeetings)))
	}
	return out
}

// all shows every place in one meeting's documents.
func (f *meetingFinder) all(id string) {
	f.shell.push(newAgenda(f.shell, id))
	f.shell.act.Search(id, reading.SearchScope{}, f.seen.Phrase)
	f.shell.push(newSearch(f.shell, id))
}

// placeLabel says where a place is.
func placeLabel(p protocol.MeetingHit) string {
	at := words.T("agenda.item", p.Number)
	switch p.In {
	case protocol.InPage:
		return dotted(at, p.Title)
	case protocol.InConclusion:
		return dotted(at, words.T("finding.conclusion"))
	}
	return at
}

// notes say how the search goes.
func (f *meetingFinder) notes() (out []fyne.CanvasObject) {
	v := f.seen
	switch {
	case v.Code != "":
		out = append(out, widget.NewBanner(widget.BannerError, words.Refusal(v.Code), words.T("common.retry"), f.search))
	case v.Busy && len(v.Meetings) == 0:
		out = append(out, widget.NewText(words.T("search.busy"), widget.StyleSecondary))
	case len(v.Meetings) == 0 && v.Phrase == "":
		out = append(out, widget.NewText(words.T("finding.none"), widget.StyleStrong))
	case len(v.Meetings) == 0:
		out = append(out, widget.NewText(words.T("search.none", v.Phrase), widget.StyleStrong))
		if v.Exact {
			out = append(out, widget.NewText(words.T("search.none_exact"), widget.StyleSecondary))
		}
	}
	if v.Offline {
		out = append(out, widget.NewBanner(widget.BannerOffline, words.T("finding.kept"), "", nil))
	}
	return out
}

// goal is a place in a meeting that may still have to come to this device.
type goal struct {
	meeting string
	at      protocol.MeetingHit
	until   time.Time
}

// seek goes to a place that was found, with the agenda behind it; on a page what was looked for is marked.
func (s *Shell) seek(id string, at protocol.MeetingHit, typed string) {
	s.goal = &goal{id, at, time.Now().Add(arriveWithin)}
	s.act.Search(id, reading.SearchScope{}, typed)
	s.push(newAgenda(s, id))
	s.arrive()
}

// arrive leads on to the goal as soon as it is here. Who goes elsewhere meanwhile is let go.
func (s *Shell) arrive() {
	g := s.goal
	if g == nil {
		return
	}
	v, ok := s.top().(*agendaPage)
	if !ok || v.id != g.meeting || time.Now().After(g.until) {
		s.goal = nil
		return
	}
	item, doc := meeting.ItemID(g.at.Item), meeting.DocumentID(g.at.Document)
	if doc != "" {
		if s.act.OpenDocument(g.meeting, item, doc, g.at.Version, g.at.Page) == "" {
			s.goal = nil
			s.push(newReader(s, g.meeting))
		}
		return
	}
	for _, i := range s.act.Meeting(g.meeting).Items {
		if i.ID == item && i.Readable {
			s.goal = nil
			s.push(newItem(s, g.meeting, item))
			return
		}
	}
}

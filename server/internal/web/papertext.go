package web

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/drawer"
	"phonghop/server/internal/official"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/text"
)

// change is what somebody wrote in the place of a passage, and what the meeting
// said there then.
type change struct {
	Text   string    `json:"text"`
	Source string    `json:"source"`
	As     string    `json:"as"`
	By     string    `json:"by"`
	At     time.Time `json:"at"`
}

// changes are those of one paper, by passage. Where there is none, the paper says
// what the meeting says.
type changes map[string]change

func (c changes) words() map[string]string {
	out := make(map[string]string, len(c))
	for id, x := range c {
		out[id] = x.Text
	}
	return out
}

// changesFile is where those of a paper lie.
func changesFile(of, paper string, item meeting.ItemID) string {
	return drawer.PassagePrefix + of + "/" + paper + "/" + string(item)
}

func (s *Server) changes(r *http.Request, paper string, item meeting.ItemID) (changes, error) {
	f, ok, err := s.Drawer.Open(r.Context(), changesFile(r.PathValue("meeting"), paper, item))
	if err != nil || !ok {
		return changes{}, err
	}
	out := changes{}
	if err := json.Unmarshal(f.Data, &out); err != nil {
		return nil, fmt.Errorf("what was changed in %s: %w", f.Name, err)
	}
	return out, nil
}

// paperText is what a paper says, with what was changed by hand.
func (s *Server) paperText(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	a, err := s.source(r, who, r.PathValue("paper"))
	if err != nil {
		return 0, nil, err
	}
	all, _, err := s.changesFor(r, a, who)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, s.wordsOf(a, all, who), nil
}

func (s *Server) wordsOf(a asked, all changes, who caller) protocol.ReportText {
	out := protocol.ReportText{Passages: []protocol.Passage{}, MayChange: a.mayChange(who)}
	people, left := s.Hall.Lobby().State().People, maps.Clone(all)
	take := func(id string, as official.PassageKind, source string) {
		p := protocol.Passage{ID: id, Style: string(as), Text: source, CanAppend: as.InBody() && !strings.HasSuffix(id, protocol.AppendedPassageID(""))}
		if c, changed := left[id]; changed {
			p.Text, p.Source, p.SourceChanged, p.At, p.By = c.Text, source, c.Source != source, c.At, people[roster.PersonID(c.By)].Name
			delete(left, id)
		}
		p.ETag = markOf(p.Text, source)
		out.Passages = append(out.Passages, p)
	}
	for _, x := range a.Passages() {
		take(x.ID, x.Kind, x.Text)
		if added := protocol.AppendedPassageID(x.ID); left[added].Text != "" {
			take(added, official.KindText, "")
		}
	}
	for _, id := range slices.Sorted(maps.Keys(left)) {
		if c := left[id]; c.Text != "" {
			out.Orphaned = append(out.Orphaned, protocol.Passage{ID: id, Style: c.As, Text: c.Text, ETag: markOf(c.Text, ""), At: c.At, By: people[roster.PersonID(c.By)].Name})
		}
	}
	return out
}

// mayChange is for the meeting's secretaries.
func (a asked) mayChange(who caller) bool {
	return a.state.People[meeting.PersonID(who.id())].Has(meeting.Secretary)
}

// markOf stands for what somebody sees of a passage.
func markOf(text, source string) string {
	sum := sha256.Sum256([]byte(text + "\x00" + source))
	return hex.EncodeToString(sum[:8])
}

// changeText gives a passage other words and answers with the whole text. What
// somebody else has changed meanwhile is not lost: the wish is refused then.
func (s *Server) changeText(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := read[protocol.PassageChange](w, r)
	if err != nil {
		return 0, nil, err
	}
	s.texts.Lock()
	defer s.texts.Unlock()
	a, err := s.source(r, who, r.PathValue("paper"))
	if err != nil {
		return 0, nil, err
	}
	if !a.mayChange(who) {
		return 0, nil, errNotAllowed
	}
	all, kept, err := s.changesFor(r, a, who)
	if err != nil {
		return 0, nil, err
	}
	next, err := s.changed(a, all, who, body)
	if err != nil {
		return 0, nil, err
	}
	if !maps.Equal(next, all) {
		maps.Copy(kept, next)
		data, err := json.Marshal(kept)
		if err != nil {
			return 0, nil, err
		}
		if len(kept) > protocol.MaxPassages || len(data) > protocol.MaxEditedSize {
			return 0, nil, trouble(http.StatusConflict, string(meeting.TooMany), "passages")
		}
		err = s.Drawer.Put(r.Context(), drawer.File{Name: changesFile(r.PathValue("meeting"), a.name, a.item), By: who.id(), At: s.Now(), Data: data})
		if err != nil {
			return 0, nil, err
		}
	}
	return http.StatusOK, s.wordsOf(a, next, who), nil
}

// changed is what is changed in a paper after one more wish.
func (s *Server) changed(a asked, all changes, who caller, c protocol.PassageChange) (changes, error) {
	body, ok := text.CleanParagraphs(c.Text, 0, protocol.MaxPassage)
	if !ok {
		return nil, invalid("text")
	}
	next, old := maps.Clone(all), all[c.ID]
	p, there := find(s.wordsOf(a, all, who).Passages, c.ID)
	source := p.Text
	if !p.At.IsZero() {
		source = p.Source
	}
	switch {
	case c.Undo && (!there || old.At.IsZero()):
		delete(next, c.ID) // also what is in the paper no more
		return next, nil
	case !there:
		return nil, errNotFound
	case !c.Undo && !old.At.IsZero() && old.Text == body && old.Source == source:
		return all, nil // it says so already
	case c.ETag != p.ETag:
		return nil, trouble(http.StatusConflict, string(meeting.Changed), "passage")
	case p.Style == string(official.KindTable) && !c.Undo && body != "":
		return nil, invalid("id") // it can be left out only
	case c.Undo || body == source:
		delete(next, c.ID)
	default:
		next[c.ID] = change{Text: body, Source: source, As: p.Style, By: who.id(), At: s.Now().UTC().Truncate(time.Millisecond)}
	}
	return next, nil
}

// find finds a passage, or the empty place behind one of the body, where
// something can be added.
func find(all []protocol.Passage, id string) (protocol.Passage, bool) {
	if at := slices.IndexFunc(all, func(p protocol.Passage) bool { return p.ID == id }); at >= 0 {
		return all[at], true
	}
	before, added := strings.CutSuffix(id, protocol.AppendedPassageID(""))
	at := slices.IndexFunc(all, func(p protocol.Passage) bool { return p.ID == before })
	if !added || at < 0 || !all[at].CanAppend {
		return protocol.Passage{}, false
	}
	return protocol.Passage{ID: id, Style: string(official.KindText)}, true
}

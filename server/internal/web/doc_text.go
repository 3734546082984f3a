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

	"phonghop/server/internal/docgen/decree30"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// passageEdit is a manual replacement of a passage, with the generated text that it replaced.
type passageEdit struct {
	Text   string    `json:"text"`
	Source string    `json:"source"`
	As     string    `json:"as"`
	By     string    `json:"by"`
	At     time.Time `json:"at"`
}

// passageEdits holds a document's edits by passage ID. Other passages keep the generated text.
type passageEdits map[string]passageEdit

func (c passageEdits) texts() map[string]string {
	out := make(map[string]string, len(c))
	for id, x := range c {
		out[id] = x.Text
	}
	return out
}

// editsKey returns the storage key of a document's edits.
func editsKey(of, paper string, item meeting.ItemID) string {
	return kvstore.PassagePrefix + of + "/" + paper + "/" + string(item)
}

func (s *Server) loadEdits(r *http.Request, paper string, item meeting.ItemID) (passageEdits, error) {
	f, ok, err := s.KV.Open(r.Context(), editsKey(r.PathValue("meeting"), paper, item))
	if err != nil || !ok {
		return passageEdits{}, err
	}
	out := passageEdits{}
	if err := json.Unmarshal(f.Data, &out); err != nil {
		return nil, fmt.Errorf("decode edits in %s: %w", f.Name, err)
	}
	return out, nil
}

// docText returns a generated document's passages with manual edits applied.
func (s *Server) docText(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	a, err := s.buildDoc(r, who, r.PathValue("paper"))
	if err != nil {
		return 0, nil, err
	}
	all, _, err := s.editsFor(r, a, who)
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, s.docTextOf(a, all, who), nil
}

func (s *Server) docTextOf(a requestedDoc, all passageEdits, who caller) protocol.ReportText {
	out := protocol.ReportText{Passages: []protocol.Passage{}, MayChange: a.canEdit(who)}
	people, left := s.Registry.Roster().State().People, maps.Clone(all)
	take := func(id string, as decree30.PassageKind, source string) {
		p := protocol.Passage{ID: id, Style: string(as), Text: source, CanAppend: as.InBody() && !strings.HasSuffix(id, protocol.AppendedPassageID(""))}
		if c, changed := left[id]; changed {
			p.Text, p.Source, p.SourceChanged, p.At, p.By = c.Text, source, c.Source != source, c.At, people[roster.PersonID(c.By)].Name
			delete(left, id)
		}
		p.ETag = passageETag(p.Text, source)
		out.Passages = append(out.Passages, p)
	}
	for _, x := range a.Passages() {
		take(x.ID, x.Kind, x.Text)
		if added := protocol.AppendedPassageID(x.ID); left[added].Text != "" {
			take(added, decree30.KindText, "")
		}
	}
	for _, id := range slices.Sorted(maps.Keys(left)) {
		if c := left[id]; c.Text != "" {
			out.Orphaned = append(out.Orphaned, protocol.Passage{ID: id, Style: c.As, Text: c.Text, ETag: passageETag(c.Text, ""), At: c.At, By: people[roster.PersonID(c.By)].Name})
		}
	}
	return out
}

// canEdit reports whether the caller is a secretary of the meeting.
func (a requestedDoc) canEdit(who caller) bool {
	return a.state.People[meeting.PersonID(who.id())].Has(meeting.Secretary)
}

// passageETag returns a hash of a passage's text and source, used to detect concurrent edits.
func passageETag(text, source string) string {
	sum := sha256.Sum256([]byte(text + "\x00" + source))
	return hex.EncodeToString(sum[:8])
}

// editDocText edits one passage and returns the whole text. It refuses the edit if the passage changed since the
// client read it.
func (s *Server) editDocText(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := readJSON[protocol.PassageChange](w, r)
	if err != nil {
		return 0, nil, err
	}
	s.editMu.Lock()
	defer s.editMu.Unlock()
	a, err := s.buildDoc(r, who, r.PathValue("paper"))
	if err != nil {
		return 0, nil, err
	}
	if !a.canEdit(who) {
		return 0, nil, errNotAllowed
	}
	all, kept, err := s.editsFor(r, a, who)
	if err != nil {
		return 0, nil, err
	}
	next, err := s.applyEdit(a, all, who, body)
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
			return 0, nil, newProblem(http.StatusConflict, string(meeting.TooMany), "passages")
		}
		err = s.KV.Put(r.Context(), kvstore.File{Name: editsKey(r.PathValue("meeting"), a.name, a.item), By: who.id(), At: s.Now(), Data: data})
		if err != nil {
			return 0, nil, err
		}
	}
	return http.StatusOK, s.docTextOf(a, next, who), nil
}

// applyEdit returns the document's edits with c applied.
func (s *Server) applyEdit(a requestedDoc, all passageEdits, who caller, c protocol.PassageChange) (passageEdits, error) {
	body, ok := text.CleanParagraphs(c.Text, 0, protocol.MaxPassage)
	if !ok {
		return nil, invalid("text")
	}
	next, old := maps.Clone(all), all[c.ID]
	p, there := findPassage(s.docTextOf(a, all, who).Passages, c.ID)
	source := p.Text
	if !p.At.IsZero() {
		source = p.Source
	}
	switch {
	case c.Undo && (!there || old.At.IsZero()):
		delete(next, c.ID) // also removes orphaned edits
		return next, nil
	case !there:
		return nil, errNotFound
	case !c.Undo && !old.At.IsZero() && old.Text == body && old.Source == source:
		return all, nil // already applied
	case c.ETag != p.ETag:
		return nil, newProblem(http.StatusConflict, string(meeting.Changed), "passage")
	case p.Style == string(decree30.KindTable) && !c.Undo && body != "":
		return nil, invalid("id") // a table can only be omitted
	case c.Undo || body == source:
		delete(next, c.ID)
	default:
		next[c.ID] = passageEdit{Text: body, Source: source, As: p.Style, By: who.id(), At: s.Now().UTC().Truncate(time.Millisecond)}
	}
	return next, nil
}

// findPassage finds a passage, or the empty slot after a body passage where text can be added.
func findPassage(all []protocol.Passage, id string) (protocol.Passage, bool) {
	if at := slices.IndexFunc(all, func(p protocol.Passage) bool { return p.ID == id }); at >= 0 {
		return all[at], true
	}
	before, added := strings.CutSuffix(id, protocol.AppendedPassageID(""))
	at := slices.IndexFunc(all, func(p protocol.Passage) bool { return p.ID == before })
	if !added || at < 0 || !all[at].CanAppend {
		return protocol.Passage{}, false
	}
	return protocol.Passage{ID: id, Style: string(decree30.KindText)}, true
}

package ink

// These commands are decided alike for shared layers and private notes. The caller checks who may annotate.

// Refusal is the error for a rejected layer command. Code is one of the refusal codes of package meeting.
type Refusal struct{ Code, What string }

func (r *Refusal) Error() string { return r.Code + ": " + r.What }

// Refusal codes.
const (
	codeInvalid    = "invalid"
	codeNotAllowed = "not_allowed"
	codeTooMany    = "too_many"
	codeExists     = "exists"
)

// PageBounds describes the pages of the document that a stroke is added to. Nil fields are not checked.
type PageBounds struct {
	// Pages returns the page count of a document version.
	Pages func(version int) (pages int, ok bool)
	// Size returns the displayed size of a page in points, or 0 if unknown.
	Size func(version, page int) (width, height float64)
}

func (s PageBounds) check(stroke Stroke) (Stroke, error) {
	stroke, err := stroke.Normalize()
	if err != nil {
		what := "stroke"
		if e, ok := err.(*Error); ok { //nolint:errorlint // returned by Normalize, never wrapped
			what = e.What
		}
		return stroke, &Refusal{codeInvalid, what}
	}
	if s.Pages != nil {
		if pages, ok := s.Pages(stroke.Version); !ok || stroke.Page > pages {
			return stroke, &Refusal{codeInvalid, "page"}
		}
	}
	if s.Size != nil {
		if w, h := s.Size(stroke.Version, stroke.Page); w > 0 && h > 0 && !stroke.OnPage(w, h) {
			return stroke, &Refusal{codeInvalid, "place of a point"}
		}
	}
	return stroke, nil
}

// Add decides the addition of a stroke by a person. It returns a nil Body and no error for a retry. An ID that belongs
// to a different stroke is refused.
func (l Layer) Add(bounds PageBounds, s Stroke, by string) (Body, error) {
	s, err := bounds.check(s)
	if err != nil {
		return nil, err
	}
	if k := l.find(s.ID); k != nil {
		if k.Author == by && k.sameContent(s) {
			return nil, nil //nolint:nilnil // already satisfied
		}
		return nil, &Refusal{codeExists, "id"}
	}
	if bound := l.exceededLimit([]Stroke{s}, by); bound != "" {
		return nil, &Refusal{codeTooMany, bound}
	}
	return StrokeAdded{s}, nil
}

// sameContent compares the fields of a stroke that the client supplies.
func (k *entry) sameContent(s Stroke) bool {
	o := k.Stroke
	o.Author, o.At = "", 0
	return o == s
}

// Remove decides the erasure of strokes: by's own or, if any is set, anyone's. Strokes that no longer exist are
// ignored.
func (l Layer) Remove(ids []string, by string, any bool) (Body, error) {
	there, err := l.erasable(ids, by, any)
	if err != nil || len(there) == 0 {
		return nil, err
	}
	return StrokesErased{there}, nil
}

func (l Layer) erasable(ids []string, by string, any bool) ([]string, error) {
	if len(ids) == 0 || len(ids) > MaxBatch {
		return nil, &Refusal{codeInvalid, "ids"}
	}
	var there []string
	seen := map[string]bool{}
	for _, id := range ids {
		k := l.find(id)
		if k == nil || seen[id] {
			continue
		}
		if k.Author != by && !any {
			return nil, &Refusal{codeNotAllowed, "somebody else's stroke"}
		}
		seen[id] = true
		there = append(there, id)
	}
	return there, nil
}

// Replace decides the replacement of some of by's strokes with new ones. If one has been erased in the meantime, the
// whole command is refused, so that an erased stroke never returns in pieces.
func (l Layer) Replace(bounds PageBounds, ids []string, strokes []Stroke, by string) (Body, error) {
	if len(strokes) > MaxBatch {
		return nil, &Refusal{codeInvalid, "strokes"}
	}
	there, err := l.erasable(ids, by, false)
	if err != nil {
		return nil, err
	}
	out := make([]Stroke, 0, len(strokes))
	already := 0
	fresh := map[string]bool{}
	for _, s := range strokes {
		s, err := bounds.check(s)
		if err != nil {
			return nil, err
		}
		if k := l.find(s.ID); k != nil && k.Author == by && k.sameContent(s) {
			already++
		} else if k != nil || fresh[s.ID] {
			return nil, &Refusal{codeExists, "id"}
		}
		fresh[s.ID] = true
		out = append(out, s)
	}
	if len(there) == 0 && already == len(strokes) {
		return nil, nil //nolint:nilnil // already satisfied
	}
	if already > 0 {
		return nil, &Refusal{codeExists, "id"}
	}
	if len(there) < len(ids) {
		return nil, &Refusal{"not_found", "stroke"}
	}
	if bound := l.without(there).exceededLimit(out, by); bound != "" {
		return nil, &Refusal{codeTooMany, bound}
	}
	return StrokesReplaced{there, out}, nil
}

// Clear decides the erasure of all strokes of a page, or of all pages if page is 0.
func (l Layer) Clear(page int) (Body, error) {
	if page < 0 || page > MaxPage {
		return nil, &Refusal{codeInvalid, "page"}
	}
	if l.count == 0 || page > 0 && l.pages[page] == 0 {
		return nil, nil //nolint:nilnil // already satisfied
	}
	return LayerCleared{page}, nil
}

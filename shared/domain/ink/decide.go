package ink

// The functions in this file validate commands for both shared layers and private notes. The caller checks who may
// annotate.

// Refusal is the error for a rejected layer command. Code is one of the refusal codes of package meeting.
type Refusal struct{ Code, What string }

func (r *Refusal) Error() string { return r.Code + ": " + r.What }

// Refusal codes.
const (
	codeInvalid       = "invalid"
	codeNotAllowed    = "not_allowed"
	codeTooMany       = "too_many"
	codeIDAlreadyUsed = "id_already_used"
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
		if w, h := s.Size(stroke.Version, stroke.Page); w > 0 && h > 0 && !stroke.IsOnPage(w, h) {
			return stroke, &Refusal{codeInvalid, "place of a point"}
		}
	}

	return stroke, nil
}

// Add validates a stroke and returns the event that adds it to the layer. If the layer already has this stroke, the
// command is a retry, and Add returns nil and no error. Add refuses a stroke whose ID is already used by a different
// stroke.
func (l Layer) Add(bounds PageBounds, s Stroke, author string) (Body, error) {
	s, err := bounds.check(s)
	if err != nil {
		return nil, err
	}

	if k := l.find(s.ID); k != nil {
		if k.Author == author && k.sameContent(s) {
			return nil, nil //nolint:nilnil // already satisfied
		}
		return nil, &Refusal{codeIDAlreadyUsed, "id"}
	}

	if bound := l.exceededLimit([]Stroke{s}, author); bound != "" {
		return nil, &Refusal{codeTooMany, bound}
	}

	return StrokeAdded{s}, nil
}

// sameContent reports whether the stored stroke k equals s in the fields that the client supplies. Fields set by the
// server are ignored.
func (k *storedStroke) sameContent(s Stroke) bool {
	o := k.Stroke
	o.Author = ""
	o.At = 0
	return o == s
}

// Remove returns the event that erases the author's own strokes or, if anyAuthor is set, anyone's strokes. Strokes that
// no longer exist are ignored.
func (l Layer) Remove(ids []string, author string, anyAuthor bool) (Body, error) {
	there, err := l.erasableIDs(ids, author, anyAuthor)
	if err != nil || len(there) == 0 {
		return nil, err
	}
	return StrokesErased{there}, nil
}

func (l Layer) erasableIDs(ids []string, author string, anyAuthor bool) ([]string, error) {
	if len(ids) == 0 || len(ids) > MaxStrokesPerCommand {
		return nil, &Refusal{codeInvalid, "ids"}
	}

	var there []string
	seen := map[string]bool{}
	for _, id := range ids {
		k := l.find(id)
		if k == nil || seen[id] {
			continue
		}
		if k.Author != author && !anyAuthor {
			return nil, &Refusal{codeNotAllowed, "somebody else's stroke"}
		}
		seen[id] = true
		there = append(there, id)
	}

	return there, nil
}

// Replace returns the event that replaces some of the author's strokes with new ones. If one of the old strokes was
// already erased, Replace refuses the whole command. Otherwise the new strokes would bring back pieces of the erased
// stroke.
func (l Layer) Replace(bounds PageBounds, ids []string, strokes []Stroke, author string) (Body, error) {
	if len(strokes) > MaxStrokesPerCommand {
		return nil, &Refusal{codeInvalid, "strokes"}
	}

	there, err := l.erasableIDs(ids, author, false)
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

		if k := l.find(s.ID); k != nil && k.Author == author && k.sameContent(s) {
			already++
		} else if k != nil || fresh[s.ID] {
			return nil, &Refusal{codeIDAlreadyUsed, "id"}
		}

		fresh[s.ID] = true
		out = append(out, s)
	}

	if len(there) == 0 && already == len(strokes) {
		return nil, nil //nolint:nilnil // already satisfied
	}
	if already > 0 {
		return nil, &Refusal{codeIDAlreadyUsed, "id"}
	}
	if len(there) < len(ids) {
		return nil, &Refusal{"not_found", "stroke"}
	}
	if bound := l.withoutStrokes(there).exceededLimit(out, author); bound != "" {
		return nil, &Refusal{codeTooMany, bound}
	}

	return StrokesReplaced{there, out}, nil
}

// Clear returns the event that erases all strokes of a page, or of all pages if page is 0.
func (l Layer) Clear(page int) (Body, error) {
	if page < 0 || page > MaxPageNumber {
		return nil, &Refusal{codeInvalid, "page"}
	}
	if l.strokeCount == 0 || (page > 0 && l.strokeCountByPage[page] == 0) {
		return nil, nil //nolint:nilnil // already satisfied
	}
	return LayerCleared{page}, nil
}

package web

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/document/annotate"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/reanchor"
)

// exportAnnotated sends a document with the caller's private annotations (layer=mine) or the shared ones
// (layer=shared).
func (s *Server) exportAnnotated(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	hash, name, err := s.authorizeDocument(r, who)
	if err != nil {
		return 0, nil, err
	}
	strokes, err := s.exportStrokes(r, who, hash)
	if err != nil {
		return 0, nil, err
	}
	return 0, nil, s.rewriteDocument(w, r, hash, func(ctx context.Context, file, out string) error {
		return s.Annotator.Annotate(ctx, file, out, strokes)
	}, func(_ context.Context, made *os.File) error {
		// The export may have taken minutes, so check access again.
		if who, err = s.authenticate(r); err != nil {
			return err
		}
		if _, _, err := s.authorizeDocument(r, who); err != nil {
			return err
		}
		h := w.Header()
		h.Set("Content-Type", "application/pdf")
		h.Set("Content-Disposition", "attachment; filename*=UTF-8''"+url.PathEscape(copyName(name, "kèm ghi chú")))
		http.ServeContent(&idleTimeoutWriter{ResponseWriter: w, c: http.NewResponseController(w)}, r, "", time.Time{}, made)
		return nil
	})
}

// copyName returns a file name that marks the file as a copy and says how it was changed.
func copyName(name, what string) string {
	const is = " (bản sao "
	name, _, _ = strings.Cut(strings.TrimSuffix(name, filepath.Ext(name)), is)
	return name + is + what + ").pdf"
}

// exportStrokes returns the strokes of the requested layer, with their authors' names.
func (s *Server) exportStrokes(r *http.Request, who caller, hash string) ([]annotate.Stroke, error) {
	id, item := r.PathValue("meeting"), r.PathValue("item")
	drawn, ok, err := s.Registry.SharedAnnotations(r.Context(), who.id(), id, item, hash)
	if err != nil {
		return nil, err
	}
	if !ok {
		return nil, errNotFound
	}
	var mine notes.State
	shared := false
	switch r.URL.Query().Get("layer") {
	case "shared":
		shared = true
	case "mine":
		if mine, err = s.Notes.Notes(r.Context(), who.id(), id); err != nil {
			return nil, err
		}
	default:
		return nil, invalid("layer")
	}
	var out []annotate.Stroke
	for _, d := range drawn.Documents {
		all := drawn.Strokes[d]
		if !shared {
			all = mine.Layer(meeting.LayerID{Item: meeting.ItemID(item), Document: d}).Page(0)
		}
		here, err := s.reanchorStrokes(r.Context(), all, drawn.Files[d], drawn.Versions[d])
		if err != nil {
			return nil, err
		}
		for _, stroke := range here {
			if stroke.Name = who.person.Name; shared {
				stroke.Name = drawn.Names[stroke.Author]
			}
			out = append(out, stroke)
		}
	}
	if len(out) == 0 {
		return nil, nil
	}
	return append(out[:min(len(out), annotate.MaxStrokes-1)], marginNote("copy", 1, 0, "Bản sao có ghi chú, không thay bản gốc")), nil
}

// marginNote returns a server-generated note at the top of the first page, offset by below lines.
func marginNote(id string, version, below int, text string) annotate.Stroke {
	s := ink.Stroke{ID: id, Page: 1, Version: version, Tool: ink.Note, Colour: 1, Text: text}
	s.Ink, _ = ink.Pack([]ink.Point{{X: 12, Y: 8 + float64(below)*s.Thickness()*ink.LineHeight}}, false) // packing a single point cannot fail
	return annotate.Stroke{Stroke: s}
}

// reanchorStrokes maps strokes onto one version of a document and labels those from earlier versions. Strokes that
// cannot be placed reliably are listed in a margin note. Strokes of later versions are omitted.
func (s *Server) reanchorStrokes(ctx context.Context, all []ink.Stroke, files map[int]string, version int) (out []annotate.Stroke, err error) {
	known, left := map[int]reanchor.Map{}, map[int][]int{}
	for _, stroke := range all {
		if stroke.Version > version {
			continue
		}
		e := annotate.Stroke{Stroke: stroke}
		if was := stroke.Version; was < version {
			m, ok := known[was]
			if !ok {
				if m, err = s.Documents.ReanchorMap(ctx, files[was], files[version]); err != nil {
					return nil, err
				}
				known[was] = m
			}
			var sure bool
			if e.Stroke, sure = m.Stroke(stroke, version); !sure {
				left[was] = append(left[was], stroke.Page)
				continue
			}
			e.Subject = "phiên bản " + strconv.Itoa(was)
		}
		out = append(out, e)
	}
	if len(left) > 0 {
		out = append(out, unplacedStrokesNote(left, version))
	}
	return out, nil
}

// unplacedStrokesNote returns a margin note that lists the versions and pages of the strokes that could not be placed.
func unplacedStrokesNote(left map[int][]int, version int) annotate.Stroke {
	var lines []string
	for _, was := range slices.Sorted(maps.Keys(left)) {
		pages := left[was]
		slices.Sort(pages)
		var names []string
		for _, p := range slices.Compact(pages) {
			names = append(names, strconv.Itoa(p))
		}
		if len(names) > maxNotePages {
			names = append(names[:maxNotePages], "…")
		}
		lines = append(lines, fmt.Sprintf("Còn %d ghi chú trên bản %d, trang %s", len(pages), was, strings.Join(names, ", ")))
	}
	return marginNote("left-behind", version, 1, strings.Join(lines[:min(len(lines), maxNoteLines)], "\n"))
}

// Limits on the length of a margin note.
const (
	maxNotePages = 12
	maxNoteLines = 3
)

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

	"phonghop/server/internal/export"
	"phonghop/shared/carry"
	"phonghop/shared/ink"
	"phonghop/shared/meeting"
	"phonghop/shared/notes"
)

// annotated sends a document with what is written on it: by the caller for
// himself (layer=mine), or for all to see (layer=shared).
func (s *Server) annotated(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	hash, name, err := s.mayRead(r, who)
	if err != nil {
		return 0, nil, err
	}
	strokes, err := s.strokes(r, who, hash)
	if err != nil {
		return 0, nil, err
	}
	return 0, nil, s.rewritten(w, r, hash, func(ctx context.Context, file, out string) error {
		return s.Annotator.Annotate(ctx, file, out, strokes)
	}, func(_ context.Context, made *os.File) error {
		// That has taken its time: it is for whoever may have it now.
		if who, err = s.caller(r); err != nil {
			return err
		}
		if _, _, err := s.mayRead(r, who); err != nil {
			return err
		}
		h := w.Header()
		h.Set("Content-Type", "application/pdf")
		h.Set("Content-Disposition", "attachment; filename*=UTF-8''"+url.PathEscape(copyName(name, "kèm ghi chú")))
		http.ServeContent(&steady{ResponseWriter: w, c: http.NewResponseController(w)}, r, "", time.Time{}, made)
		return nil
	})
}

// copyName says of a file that it is not the document itself, and what was done
// to it.
func copyName(name, what string) string {
	const is = " (bản sao "
	name, _, _ = strings.Cut(strings.TrimSuffix(name, filepath.Ext(name)), is)
	return name + is + what + ").pdf"
}

// strokes are those that the request asks for, with their writers' names.
func (s *Server) strokes(r *http.Request, who caller, hash string) ([]export.Stroke, error) {
	id, item := r.PathValue("meeting"), r.PathValue("item")
	drawn, ok, err := s.Hall.Drawn(r.Context(), who.id(), id, item, hash)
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
	var out []export.Stroke
	for _, d := range drawn.Documents {
		all := drawn.Strokes[d]
		if !shared {
			all = mine.Layer(meeting.LayerID{Item: meeting.ItemID(item), Document: d}).Page(0)
		}
		here, err := s.onVersion(r.Context(), all, drawn.Files[d], drawn.Versions[d])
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
	return append(out[:min(len(out), export.MaxStrokes-1)], inMargin("copy", 1, 0, "Bản sao có ghi chú, không thay bản gốc")), nil
}

// inMargin is a note of the server's at the top of the first page, below some
// lines of other ones.
func inMargin(id string, version, below int, text string) export.Stroke {
	s := ink.Stroke{ID: id, Page: 1, Version: version, Tool: ink.Note, Colour: 1, Text: text}
	s.Ink, _ = ink.Pack([]ink.Point{{X: 12, Y: 8 + float64(below)*s.Thickness()*ink.LineHeight}}, false) // one point on a page can always be packed
	return export.Stroke{Stroke: s}
}

// onVersion puts the strokes of a document where they belong on one of its
// versions, and says from which they are. Those of earlier versions without a
// sure place are told of in the first page's margin; those of later ones are
// not on this version at all.
func (s *Server) onVersion(ctx context.Context, all []ink.Stroke, files map[int]string, version int) (out []export.Stroke, err error) {
	known, left := map[int]carry.Map{}, map[int][]int{}
	for _, stroke := range all {
		if stroke.Version > version {
			continue
		}
		e := export.Stroke{Stroke: stroke}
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
		out = append(out, leftBehind(left, version))
	}
	return out, nil
}

// leftBehind is a note in the first page's margin that tells where the strokes
// are that have no sure place on this version.
func leftBehind(left map[int][]int, version int) export.Stroke {
	var lines []string
	for _, was := range slices.Sorted(maps.Keys(left)) {
		pages := left[was]
		slices.Sort(pages)
		var names []string
		for _, p := range slices.Compact(pages) {
			names = append(names, strconv.Itoa(p))
		}
		if len(names) > pagesNamed {
			names = append(names[:pagesNamed], "…")
		}
		lines = append(lines, fmt.Sprintf("Còn %d ghi chú trên bản %d, trang %s", len(pages), was, strings.Join(names, ", ")))
	}
	return inMargin("left-behind", version, 1, strings.Join(lines[:min(len(lines), linesNamed)], "\n"))
}

// pagesNamed and linesNamed keep what is said in a margin short.
const (
	pagesNamed = 12
	linesNamed = 3
)

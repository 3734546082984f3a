package document

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	"phonghop/shared/carry"
	"phonghop/shared/ink"
	"phonghop/shared/text"
)

// maxCarried bounds the maps in memory; one of 400 pages has some 50 kB.
const maxCarried = 100

// carried are the maps between versions. They are made one after the other:
// a whole room asks for the same one when a document was replaced.
type carried struct {
	turn chan struct{}

	mu    sync.Mutex
	known map[[2]string]carry.Map
}

func newCarried() *carried {
	return &carried{turn: make(chan struct{}, 1), known: map[[2]string]carry.Map{}}
}

func (c *carried) get(key [2]string) (carry.Map, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	m, ok := c.known[key]
	return m, ok
}

func (c *carried) put(key [2]string, m carry.Map) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for other := range c.known {
		if len(c.known) < maxCarried {
			break
		}
		delete(c.known, other)
	}
	c.known[key] = m
}

// Carried says where the places of the content old are on the content now.
// Pages that were not read yet are read first. The error is a *Refusal where
// one of them is not there.
func (s *Service) Carried(ctx context.Context, old, now string) (carry.Map, error) {
	key := [2]string{old, now}
	if m, ok := s.carried.get(key); ok {
		return m, nil
	}
	select {
	case s.carried.turn <- struct{}{}:
		defer func() { <-s.carried.turn }()
	case <-ctx.Done():
		return carry.Map{}, context.Cause(ctx)
	}
	if m, ok := s.carried.get(key); ok { // made while this one waited
		return m, nil
	}
	from, err := s.places(ctx, old)
	if err != nil {
		return carry.Map{}, err
	}
	m := carry.Identity(from)
	if old != now {
		to, err := s.places(ctx, now)
		if err != nil {
			return carry.Map{}, err
		}
		m = carry.Between(from, to)
	}
	s.carried.put(key, m)
	return m, nil
}

// places are a document's pages with their lines.
func (s *Service) places(ctx context.Context, hash string) ([]carry.Page, error) {
	record, err := s.record(ctx, hash)
	if err != nil {
		return nil, err
	}
	out := make([]carry.Page, record.Info.Pages())
	for i, size := range record.Info.Sizes {
		read, err := s.text(ctx, hash, i+1, true)
		if err != nil {
			return nil, err
		}
		out[i] = carry.Page{Width: float64(size.W), Height: float64(size.H), Lines: placedLines(read)}
		if len(out[i].Lines) == 0 {
			if out[i].ImageHash, err = s.look(ctx, hash, i+1); err != nil {
				return nil, err
			}
		}
	}
	return out, nil
}

// leastLetters is how many letters a page has at least that is known by its
// words: a scan may have a stamp that says who signed it.
const leastLetters = 100

// placedLines are the lines of a page; none where they do not say what is seen.
func placedLines(t Text) []carry.Line {
	said := t.String()
	if len(said) < leastLetters || !text.IsLegible(said) {
		return nil
	}
	out := make([]carry.Line, 0, len(t.Lines))
	for _, l := range t.Lines {
		words := make([]string, len(l.Words))
		for i, w := range l.Words {
			words[i] = w.Text
		}
		b := l.Box()
		out = append(out, carry.Line{Text: strings.Join(words, " "), Box: ink.Box{MinX: float64(b.X), MinY: float64(b.Y), MaxX: float64(b.X + b.W), MaxY: float64(b.Y + b.H)}})
	}
	return out
}

// look names what a page looks like. One that cannot be drawn is like no other.
func (s *Service) look(ctx context.Context, hash string, page int) (string, error) {
	p, err := s.show(ctx, view{hash: hash, page: page, width: WidthSmall}, true)
	var refusal *Refusal
	if errors.As(err, &refusal) {
		return fmt.Sprintf("%s/%d", hash, page), nil
	}
	return p.ETag, err
}

package roster

import (
	"bytes"
	"encoding/binary"
)

// Limits on the emblem. It is small because every device receives the roster.
const (
	MaxEmblemBytes = 32 << 10
	MaxEmblemSide  = 320 // pixels
)

// SetEmblem replaces the office's emblem, which the projectors show. An empty PNG removes it.
type SetEmblem struct {
	PNG []byte `json:"png,omitempty"`
}

func (SetEmblem) requiredRole() Role { return Secretary }

// EmblemSet is the event that replaces or removes the emblem.
type EmblemSet struct {
	PNG []byte `json:"png,omitempty"`
}

// Kind implements Event.
func (EmblemSet) Kind() string { return "emblem.set" }

var _ = eventTypes.Declare(EmblemSet{})

func (c SetEmblem) decide(s State, _ Actor) ([]Event, error) {
	switch {
	case bytes.Equal(c.PNG, s.Emblem):
		return nil, nil
	case len(c.PNG) > MaxEmblemBytes, len(c.PNG) > 0 && !isSmallPNG(c.PNG):
		return nil, &Refusal{"invalid", "png"}
	}
	return []Event{EmblemSet(c)}, nil
}

func (e EmblemSet) apply(s State) State {
	s.Emblem = e.PNG
	return s
}

// isSmallPNG reports whether data starts with the header of a PNG image whose sides are at most MaxEmblemSide. This
// bounds the memory that a device needs to decode it.
func isSmallPNG(data []byte) bool {
	size, ok := bytes.CutPrefix(data, []byte("\x89PNG\r\n\x1a\n\x00\x00\x00\rIHDR"))
	if !ok || len(size) < 8 {
		return false
	}
	width := binary.BigEndian.Uint32(size)
	height := binary.BigEndian.Uint32(size[4:])
	return min(width, height) > 0 && max(width, height) <= MaxEmblemSide
}

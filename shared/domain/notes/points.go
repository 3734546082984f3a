package notes

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// Limits on a person's points in one meeting. Their text also counts towards MaxSizeBytes.
const (
	MaxPoints          = 50   // on one agenda item
	MaxPointText       = 8000 // runes, about ten minutes of speech; merging can make it twice as long
	MaxPointMarks      = 20   // strokes by which a point finds its mark
	MaxItemsWithPoints = 500  // agenda items that have or had any
)

// Point is something that a person plans to say.
type Point = meeting.Point

// PointsSet replaces the points of the event's agenda item. The event names no document.
type PointsSet struct {
	Points []Point `json:"points"`
}

// SpeakingNoteSet is the event of release 0.1.0. It replaces the points that earlier ones have made, with one for each line.
type SpeakingNoteSet struct {
	Text string `json:"text"`
}

// Kind implements ink.Body. The values are persisted and must never change.
func (PointsSet) Kind() string       { return "points.set" }
func (SpeakingNoteSet) Kind() string { return "speaking_note.set" }

// pointList keeps its time after its points are deleted, so that a device with an older copy does not restore them.
type pointList struct {
	Points []Point   `json:"points,omitempty"`
	At     time.Time `json:"at"`
}

// Points returns the points on an agenda item, in the person's order. The caller must not modify them.
func (s State) Points(item meeting.ItemID) []Point { return s.points[item].Points }

// TextOfPoints returns the typed texts of the points on an item, one after the other.
func (s State) TextOfPoints(item meeting.ItemID) string { return joinTexts(s.Points(item)) }

func joinTexts(points []Point) string {
	var texts []string
	for _, p := range points {
		if p.Text != "" {
			texts = append(texts, p.Text)
		}
	}
	return strings.Join(texts, "\n")
}

// IsMarkOf reports whether a stroke belongs to the mark of a point.
func IsMarkOf(p Point, s ink.Stroke) bool {
	return slices.Contains(p.Marks, s.ID) || (s.Origin != "" && slices.Contains(p.Marks, s.Origin))
}

// itemsWithPoints returns sorted IDs.
func (s State) itemsWithPoints() []meeting.ItemID {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.points)), func(id meeting.ItemID) bool { return len(s.Points(id)) == 0 })
}

func indexOfPoint(points []Point, id string) int {
	return slices.IndexFunc(points, func(p Point) bool { return p.ID == id })
}

func checkPoint(item meeting.ItemID, p Point) error {
	isInvalid := func(id string) bool { return !text.ValidID(id) }
	switch {
	case isInvalid(string(item)):
		return &meeting.Refusal{Code: meeting.Invalid, What: "item"}
	case isInvalid(p.ID):
		return &meeting.Refusal{Code: meeting.Invalid, What: "id"}
	case len(p.Marks) > MaxPointMarks:
		return &meeting.Refusal{Code: meeting.TooMany, What: "marks"}
	case slices.ContainsFunc(p.Marks, isInvalid), (len(p.Marks) > 0 || p.Document != "") && isInvalid(string(p.Document)):
		return &meeting.Refusal{Code: meeting.Invalid, What: "marks"}
	}
	return nil
}

func (s State) decideSetPoint(c meeting.SetPoint, at time.Time) (*Event, error) {
	p := c.Point
	if err := checkPoint(c.Item, p); err != nil {
		return nil, err
	}

	points := slices.Clone(s.Points(c.Item))
	i := indexOfPoint(points, p.ID)
	if i < 0 {
		i = len(points)
		points = append(points, Point{})
	}

	var err error
	if p.Text, err = mergePointText(points[i].Text, c.Replaces, p.Text); err != nil {
		return nil, err
	}

	points[i] = p
	if p.Text == "" && len(p.Marks) == 0 {
		points = slices.Delete(points, i, i+1)
	}
	return s.setPoints(c.Item, points, at)
}

func mergePointText(current string, replaces text.Base, next string) (string, error) {
	cleaned, ok := text.CleanParagraphs(next, 0, 2*MaxPointText)
	if !ok {
		return "", &meeting.Refusal{Code: meeting.Invalid, What: "text"}
	}
	return meeting.MergeText(current, replaces, cleaned, 2*MaxPointText)
}

func (s State) decideMovePoint(c meeting.MovePoint, at time.Time) (*Event, error) {
	points := slices.Clone(s.Points(c.Item))
	i := indexOfPoint(points, c.ID)
	if i < 0 || c.ID == c.Before {
		return nil, nil //nolint:nilnil // another device has removed it
	}

	p := points[i]
	points = slices.Delete(points, i, i+1)
	if i = indexOfPoint(points, c.Before); i < 0 {
		i = len(points)
	}
	return s.setPoints(c.Item, slices.Insert(points, i, p), at)
}

func (s State) decideSetSpeakingNote(c meeting.SetSpeakingNote, at time.Time) (*Event, error) {
	if err := checkPoint(c.Item, Point{ID: speakingNotePrefix}); err != nil {
		return nil, err
	}

	current := joinTexts(slices.DeleteFunc(slices.Clone(s.Points(c.Item)), func(p Point) bool { return !isOfSpeakingNote(p) }))
	merged, err := mergePointText(current, c.Replaces, c.Text)
	if err != nil {
		return nil, err
	}
	return s.setPoints(c.Item, withSpeakingNote(s.Points(c.Item), merged), at)
}

func (s State) setPoints(item meeting.ItemID, points []Point, at time.Time) (*Event, error) {
	if slices.EqualFunc(points, s.Points(item), Point.Equal) {
		return nil, nil //nolint:nilnil // already satisfied
	}
	if len(points) > MaxPoints && len(points) > len(s.Points(item)) {
		return nil, &meeting.Refusal{Code: meeting.TooMany, What: "points"}
	}
	return s.checkLimits(Event{Layer: meeting.LayerID{Item: item}, At: at, Body: PointsSet{points}})
}

// speakingNotePrefix begins the ID of a point that was a line of a speaking note.
const speakingNotePrefix = "note-"

func isOfSpeakingNote(p Point) bool { return strings.HasPrefix(p.ID, speakingNotePrefix) }

// withSpeakingNote returns the points with the lines of a speaking note first, in place of those of an earlier one.
func withSpeakingNote(points []Point, note string) (out []Point) {
	const maxLines = MaxPoints / 2 // the last point takes the rest, and room remains for more
	for line := range strings.Lines(note) {
		switch line = strings.TrimSpace(line); {
		case line == "":
		case len(out) == maxLines:
			out[maxLines-1].Text += "\n" + line
		default:
			out = append(out, Point{ID: speakingNotePrefix + strconv.Itoa(len(out)+1), Text: line})
		}
	}
	return append(out, slices.DeleteFunc(slices.Clone(points), isOfSpeakingNote)...)
}

func (s State) withPoints(item meeting.ItemID, list pointList) State {
	if text.ValidID(string(item)) {
		s.points = cloneMap(s.points)
		s.points[item] = list
	}
	return s
}

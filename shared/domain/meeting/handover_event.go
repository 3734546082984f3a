package meeting

import "slices"

// HandedOver records a handover in a meeting that has been held, or in a poll that has been sent. It belongs to the meeting stream.
type HandedOver struct {
	From PersonID `json:"from"`
	To   PersonID `json:"to"`
	// Item is a restricted item, or "" for the roles in the meeting. JoinsAudience is true if the successor did not see the item before.
	Item          ItemID `json:"item,omitempty"`
	JoinsAudience bool   `json:"joins_audience,omitempty"`
}

// Kind implements Body.
func (HandedOver) Kind() string { return "meeting.handed_over" }

var _ = declareEvent(StreamMeeting, State.applyHandedOver)

func (s State) applyHandedOver(b HandedOver, _ Event) State {
	s.Handovers = append(slices.Clip(s.Handovers), b)
	return s
}

// hasHandedOver reports whether a person has passed on an item or, for "", their roles, and has not got that back since.
func (s State) hasHandedOver(who PersonID, item ItemID) (has bool) {
	for _, h := range s.Handovers {
		if h.Item == item && (h.From == who || h.To == who) {
			has = h.From == who
		}
	}
	return has
}

// JoinedByHandover reports whether a person sees an item only as a successor, and so did not take part in its discussion.
func (s State) JoinedByHandover(who PersonID, item ItemID) bool {
	return slices.ContainsFunc(s.Handovers, func(h HandedOver) bool { return h.To == who && h.Item == item && h.JoinsAudience })
}

package session

import (
	"slices"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/replica"
)

// Restored is what a server that was restored from a backup did not have and
// this device had: it is kept until the person has read of it.
type Restored struct {
	Notes int `json:"notes,omitempty"` // own ones, which were sent once more
	// Lacks has the titles of what is not there any more: what a secretary had
	// prepared, and meetings in which the person had notes.
	Lacks []string `json:"lacks,omitempty"`
}

// maxLacks bounds what is told of.
const maxLacks = 100

// miss notes what a restored server lacks. The caller holds the lock.
func (s *Session) miss(titles ...string) {
	for _, t := range titles {
		if t == "" || slices.Contains(s.restored.Lacks, t) || len(s.restored.Lacks) >= maxLacks {
			continue
		}
		s.restored.Lacks = append(slices.Clip(s.restored.Lacks), t)
		s.keep.listed = true
		poke(s.wakeKeep)
	}
}

// missMeetings compares the list of meetings with that of an earlier epoch.
// The caller holds the lock.
func (s *Session) missMeetings(now protocol.Meetings) {
	if s.epoch != "" && now.Epoch != "" && s.epoch != now.Epoch {
		there := map[string]bool{}
		for _, m := range now.Meetings {
			there[m.ID] = true
		}
		for _, m := range s.list {
			if !there[m.ID] && slices.Contains(m.Roles, string(meeting.Secretary)) {
				s.miss(m.Title)
			}
		}
		for id := range s.known {
			written, _ := s.replica.Notes(id)
			if m, ok := s.replica.Confirmed(id); ok && !there[id] && len(written.LayerIDs()) > 0 {
				s.miss(m.Title)
			}
		}
	}
	s.epoch = now.Epoch
}

// Understood takes back what is told of a restored server.
func (s *Session) Understood() {
	s.change(func(*effects) {
		s.restored, s.keep.listed = Restored{}, true
		poke(s.wakeKeep)
	})
}

// roomForWishes is how much of the outbox stays free for what the person does
// while earlier notes are sent once more.
const roomForWishes = replica.MaxPending / 2

// bringBack has the notes sent once more that a server restored from a backup
// does not have. The caller holds the lock.
func (s *Session) bringBack(e *effects) {
	for id := range s.open {
		all := s.replica.TakeResubmissions(id, roomForWishes-s.replica.PendingCount())
		if len(all) == 0 {
			continue
		}
		stream := protocol.PrivateStream(id)
		for _, c := range all {
			to := stream
			if _, ofDesk := c.(meeting.TakeNote); ofDesk {
				to = protocol.MeetingStream(id)
			}
			if err := s.take(e, id, to, c); err != nil {
				continue // it was accepted once: only a program of another version sees it otherwise
			}
			if _, place := c.(meeting.SaveReadingPosition); !place {
				s.restored.Notes++
				s.keep.listed = true
			}
		}
		if !slices.Contains(e.Changed, stream) {
			e.Changed = append(e.Changed, stream) // what is left is kept anew
		}
	}
}

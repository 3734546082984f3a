package engine

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"

	"phonghop/server/internal/jobs"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// A consultation that belongs to an agenda item has that item's audience (SPEC [Y9]). The two have separate actors, so the
// consultation reads the meeting's committed state, and follows a change just after its commit.

// changedAudiences is a set of the meetings and consultations whose audiences may have changed. It is safe for concurrent use.
type changedAudiences struct {
	wake chan struct{}

	mu  sync.Mutex
	ids map[string]bool
}

func newChangedAudiences() *changedAudiences {
	return &changedAudiences{wake: make(chan struct{}, 1), ids: map[string]bool{}}
}

// keep adds an ID without waking the job.
func (c *changedAudiences) keep(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.ids[id] = true
}

func (c *changedAudiences) add(id string) {
	c.keep(id)
	signal(c.wake)
}

// take returns the set and empties it.
func (c *changedAudiences) take() map[string]bool {
	c.mu.Lock()
	defer c.mu.Unlock()

	ids := c.ids
	c.ids = map[string]bool{}
	return ids
}

// PollAudienceJob returns the job that removes people from a consultation when they leave the audience of its agenda item.
func (reg *Registry) PollAudienceJob() jobs.Job {
	return jobs.Job{Name: "poll-audiences", Wake: []<-chan struct{}{reg.changedAudiences.wake}, Run: reg.followSubjects}
}

// followSubjects sends meeting.FollowSubject to the consultations that have changed, or whose subjects have. Those that fail are kept
// for the next call.
func (reg *Registry) followSubjects(ctx context.Context) (errs error) {
	changed := reg.changedAudiences.take()
	for id, subject := range reg.catalog.subjects() {
		if !changed[id] && !changed[subject.Meeting] {
			continue
		}
		if err := reg.ExecuteTrusted(ctx, id, "", meeting.FollowSubject{}); err != nil {
			reg.changedAudiences.keep(id)
			errs = errors.Join(errs, fmt.Errorf("consultation %s: %w", id, err))
		}
	}

	return errs
}

// followSubjectsAtStart completes what a shutdown may have interrupted. The audiences of a closed meeting no longer narrow.
func (reg *Registry) followSubjectsAtStart(ctx context.Context) {
	for id, subject := range reg.catalog.subjects() {
		if !isClosed(reg.catalog.entry(subject.Meeting).body.Phase) {
			reg.changedAudiences.keep(id)
		}
	}

	if err := reg.followSubjects(ctx); err != nil {
		slog.Error("cannot bring consultations in line with their agenda items", "err", err)
	}
}

// subjects maps the ID of each consultation that has a subject to that subject.
func (c *Catalog) subjects() map[string]meeting.Subject {
	out := map[string]meeting.Subject{}
	for id, s := range c.all() {
		if s.body.hasSubject() {
			out[id] = s.body.Consultation.Subject
		}
	}
	return out
}

// itemsInOpenPolls returns the items of a meeting that have an open consultation.
func (c *Catalog) itemsInOpenPolls(meetingID string) (out []meeting.ItemID) {
	for _, s := range c.all() {
		if poll := s.body.Consultation; poll.Subject.Meeting == meetingID && poll.Stage == string(meeting.StageOpen) {
			out = append(out, poll.Subject.Item)
		}
	}
	return out
}

func (b meetingSummaryBody) hasSubject() bool { return b.Consultation.Subject != meeting.Subject{} }

// addSubjectFacts sets Actor.ItemsInOpenPolls and Actor.SubjectMeeting if the command needs them. It does not wait for the other
// meeting's goroutine.
func (a *MeetingActor) addSubjectFacts(c *Command) *meeting.Refusal {
	switch c.Payload.(type) {
	case meeting.DeclareRecusal, meeting.WithdrawRecusal:
		c.Actor.ItemsInOpenPolls = a.options.itemsInOpenPolls(a.id)
	}

	id := a.batch.state.SubjectMeetingFor(c.Payload)
	if id == "" {
		return nil
	}

	ctx, cancel := context.WithTimeout(context.Background(), commitTimeout)
	defer cancel()

	state, err := a.options.committedStateOf(ctx, id)
	if err != nil {
		slog.Error("cannot load the meeting of a consultation", "owner", a.streamGroupName, "err", err)
		return &meeting.Refusal{Code: protocol.CodeUnavailable, What: "subject"}
	}

	c.Actor.SubjectMeeting = &state
	return nil
}

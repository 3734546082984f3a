// Package owed has what the user owes others, and what others owe the user (SPEC [Z20]). It reports what the user has opened, and sends
// their reminders.
package owed

import (
	"slices"
	"sync"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/protocol"
)

// Service is safe for concurrent use.
type Service struct {
	device device.Host

	mu    sync.Mutex
	state *loginState
}

// loginState is forgotten when another user signs in. Service.mu guards it.
type loginState struct {
	// reported has each obligation that was reported as seen, with its version and its reminder at that time.
	reported map[obligation.ID]sighting
	alerted  map[obligation.ID]time.Time // the reminders that TakeReminders has counted
	waiting  waitingList
	outcome  Outcome
}

type sighting struct {
	version    string
	remindedAt time.Time
}

// New creates the service and registers its hooks with d.
func New(d device.Host) *Service {
	svc := &Service{device: d}
	reset := func(*device.Login) {
		svc.mu.Lock()
		defer svc.mu.Unlock()
		svc.state = &loginState{reported: map[obligation.ID]sighting{}, alerted: map[obligation.ID]time.Time{}}
	}

	reset(nil)
	d.AddHooks(device.FeatureHooks{OnLoginStart: reset})
	return svc
}

// InMeetings returns what the user owes in meetings and polls. An answer that waits on this device already counts.
func (svc *Service) InMeetings() (out []obligation.Obligation) {
	v := svc.device.SessionView()
	now := v.Now(svc.device.Now())
	for _, o := range v.List.Owed {
		if !o.HasLapsed(now) && !isAnswered(v, o) {
			out = append(out, o)
		}
	}

	return out
}

// isAnswered reports whether a loaded meeting, with this device's commands, no longer has an obligation of the server's list.
func isAnswered(v session.View, o obligation.Obligation) bool {
	state := v.Meetings[o.Meeting]
	_, isItemLoaded := state.Contents[o.Item]
	switch {
	case !o.Kind.IsAnswer() || !state.Exists() || (o.Item != "" && !isItemLoaded):
		return false
	case o.Kind == obligation.PollAnswer && len(state.ConsultationQuestions()) == 0: // not loaded yet
		return false
	case o.Kind == obligation.Reply && state.IsPresent(v.Me.ID):
		return true
	}

	return !slices.ContainsFunc(obligation.Answers(o.Meeting, state), func(predicted obligation.Obligation) bool {
		return predicted.Subject == o.Subject && predicted.Kind == o.Kind && predicted.IsOwedBy(v.Me.ID)
	})
}

// Reminded returns the obligations of which the user was reminded, and that they have not opened since.
func (svc *Service) Reminded() map[obligation.ID]bool {
	out := map[obligation.ID]bool{}
	reminded := svc.device.SessionView().List.Reminded

	svc.mu.Lock()
	defer svc.mu.Unlock()
	for id, at := range reminded {
		if !svc.state.reported[id].remindedAt.Equal(at) {
			out[id] = true
		}
	}

	return out
}

// TakeReminders returns the number of unopened reminders that no earlier call has counted.
func (svc *Service) TakeReminders() (n int) {
	reminded := svc.device.SessionView().List.Reminded

	svc.mu.Lock()
	defer svc.mu.Unlock()
	for id, at := range reminded {
		if !svc.state.alerted[id].Equal(at) {
			svc.state.alerted[id] = at
			n++
		}
	}

	return n
}

// MarkSeen tells the server that the user has opened what they owe about a subject. It sends nothing twice, so a screen may call it after
// each update.
func (svc *Service) MarkSeen(subject obligation.Subject) {
	v := svc.device.SessionView()
	owed := v.List.Owed
	if t, exists := v.Tasks.Task(subject.Task); exists {
		owed = slices.DeleteFunc(obligation.OfTask(t), func(o obligation.Obligation) bool { return !o.IsOwedBy(v.Me.ID) })
	}

	var ids []obligation.ID
	svc.mu.Lock()
	for _, o := range owed {
		if o.Subject != subject || o.Kind.IsNews() || v.ConnState != session.ConnLive {
			continue
		}

		last := svc.state.reported[o.ID()]
		now := sighting{version: o.Version(), remindedAt: v.List.Reminded[o.ID()]}
		if now.version != last.version || now.remindedAt.After(last.remindedAt) {
			svc.state.reported[o.ID()] = now
			ids = append(ids, o.ID())
		}
	}
	svc.mu.Unlock()

	if len(ids) > 0 { // after a failure, the sender sees less than is true, and calls
		svc.device.Send(protocol.MarkSeen.With(protocol.SeenObligations{Obligations: ids}).Call, nil, func(error) {})
	}
}

package integration

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/notify/webhook"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// EventSource implements webhook.Source by replaying the logs of recently changed meetings. Only one goroutine may call
// EventsSince.
type EventSource struct {
	Registry *engine.Registry
	RoomID   string

	cacheByMeeting map[string]cachedEvents
}

// cachedEvents is valid until the milestones change.
type cachedEvents struct {
	milestones engine.Milestones
	events     []webhook.Event
}

// Changed implements webhook.Source.
func (s *EventSource) Changed() <-chan struct{} { return s.Registry.SummaryChanged() }

// EventsSince implements webhook.Source.
func (s *EventSource) EventsSince(ctx context.Context, since time.Time) (out []webhook.Event, errs error) {
	previous := s.cacheByMeeting
	s.cacheByMeeting = map[string]cachedEvents{}
	for _, m := range s.Registry.MilestonesChangedSince(since) {
		cached, ok := previous[m.MeetingID]
		if !ok || cached.milestones != m {
			events, err := s.replay(ctx, m.MeetingID)
			if err != nil {
				errs = errors.Join(errs, fmt.Errorf("meeting %s: %w", m.MeetingID, err))
				continue
			}
			cached = cachedEvents{m, events}
		}
		s.cacheByMeeting[m.MeetingID], out = cached, append(out, cached.events...)
	}
	return out, errs
}

// replay returns all webhook events of a meeting.
func (s *EventSource) replay(ctx context.Context, id string) (out []webhook.Event, err error) {
	log, err := s.Registry.Events(ctx, id)
	if err != nil {
		return nil, err
	}
	var state meeting.State
	for _, e := range log {
		if e.Item != "" {
			continue // only the meeting's own stream is reported, which has nothing of restricted items
		}
		state = meeting.Apply(state, e)
		event, subject := WebhookEvent{Timestamp: e.At}, ""
		switch body := e.Body.(type) {
		case meeting.MeetingPublished:
			event.Type = protocol.EventMeetingPublished
		case meeting.MeetingClosed:
			if event.Type = protocol.EventMeetingClosed; state.IsCancelled() {
				event.Type = protocol.EventMeetingCancelled
			}
		case official.VersionIssued:
			event.Type, subject = protocol.EventDocumentIssued, fmt.Sprint(body.Type, "/", body.Key, "/", body.Version)
			for _, d := range issuedDocuments(id, state) {
				if d.Kind == string(body.Type) && d.Key == body.Key && d.Version == body.Version {
					event.Data.Document = &d
				}
			}
		default:
			continue
		}
		event.Data.Meeting = new(meetingFromState(id, state))
		// The time is part of the ID, because a step that is repeated after a restore is a new event.
		out = append(out, s.encode(digest(fmt.Sprintln(s.RoomID, id, event.Type, subject, e.At.UnixMilli())), event))
	}
	return out, nil
}

// TestEvent implements webhook.Source.
func (s *EventSource) TestEvent() webhook.Event {
	return s.encode(digest(rand.Text()), WebhookEvent{Type: protocol.EventWebhookTest, Timestamp: s.Registry.Now().UTC()})
}

func (s *EventSource) encode(hexID string, e WebhookEvent) webhook.Event {
	e.Data.Room = s.RoomID
	body, _ := json.Marshal(e) // fails only for a year after 9999
	return webhook.Event{ID: "msg_" + hexID[:32], Type: e.Type, At: e.Timestamp, Body: body}
}

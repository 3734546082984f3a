package officialdocs

import (
	"context"
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// submissionCheckInterval is how long the server's answer about a submitted text is used. The device does not see all the
// facts of a text, so it cannot tell when they change.
const submissionCheckInterval = 30 * time.Second

type submissionCheck struct {
	requestedAt time.Time
	tasks       task.List // the user's, at requestedAt
	isOutdated  bool
}

// outdatedSubmissions lists the minutes and notices that the user, a secretary, must submit again before a chair can approve them.
func (svc *Service) outdatedSubmissions() (out []InboxEntry) {
	view := svc.device.SessionView()
	for _, id := range slices.Sorted(maps.Keys(view.Meetings)) {
		s := view.Meetings[id]
		for _, ref := range []meeting.OfficialRef{{Type: official.Minutes}, {Type: official.Notice}} {
			v := s.OfficialDocument(ref).Latest()
			if v.State != official.Submitted || !s.People[view.Me.ID].HasRole(meeting.Secretary) {
				continue
			}
			if svc.isOutdated(view, Target{Meeting: id, Ref: ref, Hash: v.File.Hash}) {
				out = append(out, InboxEntry{
					MeetingTitle: s.Title,
					Row:          Row{Target: Target{Meeting: id, Ref: ref}, State: v.State, Step: official.StepSubmit},
				})
			}
		}
	}

	return out
}

// isOutdated returns the server's last answer about a submitted file, and asks again in the background if that is old.
func (svc *Service) isOutdated(view session.View, t Target) bool {
	svc.mu.Lock()
	check := svc.submissions[t]
	now := svc.device.Now()

	if check == nil {
		check = &submissionCheck{}
		svc.submissions[t] = check
	}

	last := *check
	isDue := isInSync(view) && (now.Sub(last.requestedAt).Abs() >= submissionCheckInterval || !last.tasks.SharesStorageWith(view.Tasks))
	if isDue {
		check.requestedAt = now
		check.tasks = view.Tasks
	} else if !isInSync(view) { // the user's command may change the text
		check.requestedAt = time.Time{}
	}
	svc.mu.Unlock()

	if isDue {
		device.FetchInBackground(svc.device, func(status protocol.OfficialStatus, err error) {
			svc.mu.Lock()
			hasChanged := err == nil && check.requestedAt.Equal(now) && status.Outdated != check.isOutdated // a newer request wins
			if hasChanged {
				check.isOutdated = status.Outdated
			}
			svc.mu.Unlock()
			if hasChanged {
				svc.device.MarkChanged()
			}
		}, func(ctx context.Context, s *session.Server) (protocol.OfficialStatus, error) {
			return session.Fetch(ctx, s, protocol.GetOfficialStatus.At(t.Meeting, string(t.Ref.Type)).ForDocument(t.Ref))
		})
	}

	return last.isOutdated
}

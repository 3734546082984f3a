package pages

import (
	"context"
	"crypto/rand"
	"net/http"
	"net/url"
	"strconv"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// checkInPrompt asks a reader who is not checked in to do so. These pages have no ballot, so a secretary enters the
// reader's vote, which needs their presence.
type checkInPrompt struct {
	Sitting int // number of the sitting in progress, or 0 for no prompt
	// BlocksVote is true if the reader could vote now after checking in. MayVote is true if they can, and have not.
	BlocksVote, MayVote bool
	// NeedsSecretary is true if the reader cannot check in because of a secretary's entry.
	NeedsSecretary bool
}

const checkInForm = `{{if .CheckIn.BlocksVote}}<p class="wrong" role="alert">{{.T "vote.obstacle.not_checked_in"}}</p>{{end}}
{{if .CheckIn.MayVote}}<p class="open">{{.T "noscript.vote_open"}}</p>{{end}}
{{if .CheckIn.NeedsSecretary}}<p>{{.T "refusal.marked_away"}}</p>
{{else if .CheckIn.Sitting}}<form method="post" action="/read/{{.ID}}/check-in?sitting={{.CheckIn.Sitting}}">
<button>{{.T "vote.obstacle.check_in"}}</button></form>{{end}}`

func (h *Handler) checkInPromptFor(s meeting.State, who meeting.PersonID) (out checkInPrompt) {
	if (s.Phase == meeting.Open || s.Phase == meeting.Paused) && s.MayCheckIn(who, h.Now()) && !s.IsPresent(who) {
		out.Sitting = len(s.Sittings)
		out.NeedsSecretary = s.Attendance.IsMarkedAwayByOther(who) && !s.People[who].HasRole(meeting.Secretary)
	}
	if v, isOpen := s.Contents[s.Current].ActiveVote(); isOpen && !v.Voted.Has(who) {
		why := s.WhyMayNotVote(who, s.Current, v)
		out.BlocksVote, out.MayVote = why == meeting.NotPresent, why == ""
	}
	return out
}

func (h *Handler) noScriptCheckIn(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	id := r.PathValue("meeting")
	if _, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id); err != nil {
		return err
	}
	sitting, err := strconv.Atoi(r.URL.Query().Get("sitting"))
	if err != nil {
		return httpx.NewBadRequestError("sitting")
	}
	ctx, cancel := context.WithTimeout(r.Context(), httpx.CommandTimeout)
	defer cancel()
	_, err = httpx.Submit(ctx, h.Registry, id, engine.Command{
		Key:   engine.CommandKey{PersonID: caller.ID(), ClientID: "page", CommandID: rand.Text()},
		Actor: meeting.Actor{Person: caller.Person.ID}, Payload: meeting.RecordPresence{As: attendance.Present, Sitting: sitting},
	})
	if err == nil {
		http.Redirect(w, r, "/read/"+url.PathEscape(id), http.StatusSeeOther)
	}
	return err
}

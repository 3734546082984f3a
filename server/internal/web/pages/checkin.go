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
	Meeting string
	Sitting int // number of the sitting in progress, or 0 for no prompt
	// Vote is the question on which the reader can vote now and has not. BlocksVote is true if they must check in first.
	Vote       string
	BlocksVote bool
	// NeedsSecretary is true if the reader cannot check in because of a secretary's entry.
	NeedsSecretary bool
}

// notices shows the warning about plain HTTP, and the CheckIn of the page's data.
const notices = `<div class="notices">{{if .Unencrypted}}<p class="open">{{.T "plain_http.banner"}}</p>{{end}}{{with .CheckIn}}
{{if .Vote}}<p class="open" role="alert"><span class="question">{{$.T "noscript.vote"}}: {{.Vote}}</span><small>{{if .BlocksVote}}{{$.T "vote.obstacle.not_checked_in"}}
{{else if $.IsStart}}{{$.T "browser.vote_waits"}}{{else}}{{$.T "noscript.vote_open"}}{{end}}</small></p>{{end}}
{{if .NeedsSecretary}}<p class="open">{{$.T "refusal.marked_away"}}</p>
{{else if .Sitting}}<form method="post" action="/read/{{.Meeting}}/check-in?sitting={{.Sitting}}"><button>{{$.T "attendance.i_am_here"}}</button></form>{{end}}
{{end}}</div>`

func (h *Handler) checkInPromptFor(id string, s meeting.State, who meeting.PersonID) (out checkInPrompt) {
	out.Meeting = id
	isInSitting := s.Phase == meeting.Open || s.Phase == meeting.Paused
	if isInSitting && s.MayCheckIn(who, h.Now()) && !s.IsPresent(who) {
		out.Sitting = len(s.Sittings)
		out.NeedsSecretary = s.Attendance.IsMarkedAwayByOther(who) && !s.People[who].HasRole(meeting.Secretary)
	}

	if v, isOpen := s.Contents[s.Current].ActiveVote(); isOpen && !v.Voted.Has(who) {
		if why := s.WhyMayNotVote(who, s.Current, v); why == "" || why == meeting.NotPresent {
			out.Vote = v.Plan.Question
			out.BlocksVote = why != ""
		}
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
		Key:     engine.CommandKey{PersonID: caller.ID(), ClientID: "page", CommandID: rand.Text()},
		Actor:   meeting.Actor{Person: caller.Person.ID},
		Payload: meeting.RecordPresence{As: attendance.Present, Sitting: sitting},
	})
	if err == nil {
		http.Redirect(w, r, "/read/"+url.PathEscape(id), http.StatusSeeOther)
	}

	return err
}

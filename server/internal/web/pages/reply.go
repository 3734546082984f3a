package pages

import (
	"context"
	"errors"
	"net/http"
	"net/url"

	"phonghop/server/internal/notify/replylink"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/workday"
)

// replyPage lets an invitee reply without signing in. It shows nothing that the invitation does not have. Only its buttons change
// anything, so a mail scanner may open it (SPEC [Z27]).
var replyPage = newPageTemplate("reply", `<body><main class="narrow"><p class="help">{{.Title}}</p>
{{if .Meeting}}<h1>{{.Meeting}}</h1><p>{{.Time}}{{with .Place}}<br>{{.}}{{end}}</p><h2>{{.Name}}</h2>
{{with .Recorded}}<p class="done" role="status">{{$.T .}}</p>{{end}}
<form method="post">{{if not .IsComing}}<button name="reply" value="coming"{{if .Recorded}} class="plain"{{end}}>{{.T "reply_link.coming"}}</button>{{end}}
{{if not .IsAbsent}}<button name="reply" value="absent" class="plain">{{.T "reply_link.absent"}}</button>{{end}}</form>
<p class="help">{{.T "reply_link.help"}}</p>
{{else}}<h1>{{.T "reply_link.expired"}}</h1><p>{{.T "reply_link.expired_help"}}</p>{{end}}
</main></body>`)

type replyPageData struct {
	commonPageData
	// Meeting is the title, or "" if the link has expired.
	Meeting, Time, Place, Name string
	Recorded                   string // a translation key, or ""
	IsComing, IsAbsent         bool
}

func (h *Handler) showReply(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	link, err := h.ReplyLinks.Resolve(r.Context(), r.PathValue("token"))
	if err != nil {
		h.showReplyError(w, r, err)
		return
	}

	s := link.State
	data := replyPageData{commonPageData: h.commonPageDataFor(r), Meeting: s.Title, Place: s.Place, Name: s.People[link.Person].Name}
	data.Time = datefmt.TimeAndDate(s.Starts.In(workday.VietnamTimeZone))
	switch reply := s.RSVPs[link.Person]; {
	case !reply.IsCurrent():
	case reply.Declines():
		data.IsAbsent = true
		data.Recorded = "reply_link.recorded_absent"
	default:
		data.IsComing = true
		data.Recorded = "reply_link.recorded_coming"
	}
	h.renderPage(w, r, http.StatusOK, replyPage, data)
}

func (h *Handler) recordReply(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	r.Body = http.MaxBytesReader(w, r.Body, maxFormBytes)
	if err := r.ParseForm(); err != nil {
		h.showErrorPage(w, r, httpx.NewBadRequestError("form"))
		return
	}

	ctx, cancel := context.WithTimeout(r.Context(), httpx.CommandTimeout)
	defer cancel()

	token := r.PathValue("token")
	if err := h.ReplyLinks.Reply(ctx, token, meeting.RSVPReply(r.PostForm.Get("reply"))); err != nil {
		h.showReplyError(w, r, err)
		return
	}
	http.Redirect(w, r, replylink.PathPrefix+url.PathEscape(token), http.StatusSeeOther)
}

func (h *Handler) showReplyError(w http.ResponseWriter, r *http.Request, err error) {
	if !errors.Is(err, replylink.ErrExpired) {
		h.showErrorPage(w, r, err)
		return
	}
	h.renderPage(w, r, http.StatusNotFound, replyPage, replyPageData{commonPageData: h.commonPageDataFor(r)})
}

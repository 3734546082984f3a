package web

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/document"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// No-script reader for browsers that cannot run the client. It shows the agenda and document pages using only links
// and forms. Package engine decides access, as for every other client.

// signedInPage wraps a page handler that needs a session. Other visitors get the sign-in page.
func (s *Server) signedInPage(h func(w http.ResponseWriter, r *http.Request, who caller) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		setDeadlines(w, bodyTimeout, responseTimeout)
		who, err := s.authenticate(r)
		switch {
		case err != nil && s.isSignInRequired(r, err):
			s.showSignInPage(w, r, http.StatusOK, "", "")
			return
		case err == nil:
			err = h(w, r, who)
		}
		if err != nil {
			s.showErrorPage(w, r, err)
		}
	}
}

type signInPageData struct {
	pageBase
	People []roster.Person
	Chosen roster.PersonID
	Wrong  string
	Then   string // page to open after signing in; "" for the meeting list
}

// showSignInPage shows the sign-in form. wrong is the error message of the previous attempt.
func (s *Server) showSignInPage(w http.ResponseWriter, r *http.Request, status int, chosen roster.PersonID, wrong string) {
	data := signInPageData{pageBase: s.pageBaseFor(r), Chosen: chosen, Wrong: wrong}
	data.Then = adminReturnPath(r)
	for _, p := range s.Registry.Roster().State().Sorted() {
		if p.Kind != roster.KindProjector {
			data.People = append(data.People, p)
		}
	}
	s.renderPage(w, r, status, signInPage, data)
}

// maxFormBytes limits the size of a submitted form.
const maxFormBytes = 4 << 10

func (s *Server) noScriptSignIn(w http.ResponseWriter, r *http.Request) {
	setDeadlines(w, bodyTimeout, responseTimeout)
	r.Body = http.MaxBytesReader(w, r.Body, maxFormBytes)
	if err := r.ParseForm(); err != nil {
		s.showErrorPage(w, r, invalid("form"))
		return
	}
	person := roster.PersonID(r.PostForm.Get("person"))
	id, key := pageDevice(r)
	who, err := s.signInAndLog(r, protocol.SignInRequest{Person: string(person), PIN: strings.TrimSpace(r.PostForm.Get("pin")),
		Device: protocol.Device{ID: id, Name: "HTML", Shared: true}, DeviceKey: key})
	if err != nil {
		p := s.problemOf(r, err)
		if p.RetryAfter > 0 {
			w.Header().Set("Retry-After", strconv.Itoa(p.RetryAfter))
		}
		setDeviceCookie(w, r, key)
		s.showSignInPage(w, r, p.status, person, s.messageOf(r, p))
		return
	}
	setCookie(w, r, who.token, time.Time{}) // ends with the browser
	setDeviceCookie(w, r, key)
	http.Redirect(w, r, cmp.Or(adminReturnPath(r), "/read"), http.StatusSeeOther)
}

// adminReturnPath returns the secretaries' page to open after signing in, or "".
func adminReturnPath(r *http.Request) string {
	for _, path := range []string{certificatePath, recoveryPath} {
		if strings.HasPrefix(r.URL.Path, path) || r.PostForm.Get("then") == path {
			return path
		}
	}
	return ""
}

// deviceCookie is appended to the name of the session cookie. That cookie holds
// the device key of a browser without scripts.
const deviceCookie = "-device"

// pageDevice returns the browser's device id and key, new ones if it has none.
func pageDevice(r *http.Request) (id, key string) {
	key = rand.Text()
	if c, err := r.Cookie(cookieNameFor(r) + deviceCookie); err == nil && len(c.Value) == len(key) {
		key = c.Value
	}
	sum := sha256.Sum256([]byte("id " + key))
	return "page-" + hex.EncodeToString(sum[:12]), key
}

func setDeviceCookie(w http.ResponseWriter, r *http.Request, key string) {
	http.SetCookie(w, &http.Cookie{ //nolint:gosec // Secure is set on every TLS connection
		Name: cookieNameFor(r) + deviceCookie, Value: key, Path: "/", MaxAge: 365 * 24 * 60 * 60,
		Secure: !isPlainHTTP(r), HttpOnly: true, SameSite: http.SameSiteStrictMode,
	})
}

func (s *Server) noScriptSignOut(w http.ResponseWriter, r *http.Request) {
	setDeadlines(w, bodyTimeout, responseTimeout)
	if t := token(r); t != "" {
		who, _ := s.authenticate(r) // empty if the session has already ended, and then not logged
		if err := s.Accounts.SignOut(r.Context(), t); err != nil && !s.isSignInRequired(r, err) {
			s.showErrorPage(w, r, err)
			return
		}
		s.logSignOut(r, who)
	}
	setCookie(w, r, "", time.Unix(1, 0))
	http.Redirect(w, r, "/read", http.StatusSeeOther)
}

type errorPageData struct {
	pageBase
	What string
}

func (s *Server) showErrorPage(w http.ResponseWriter, r *http.Request, err error) {
	p := s.problemOf(r, err)
	s.renderPage(w, r, p.status, errorPage, errorPageData{s.pageBaseFor(r), s.translator.refusalText(r.Header.Get("Accept-Language"), p.Code)})
}

type meetingsPageData struct {
	pageBase
	Person   string
	Meetings []meetingRow
	Resets   []string // of the person's PIN
}

type meetingRow struct {
	ID, Title, When string
	Running         bool
}

func (s *Server) noScriptMeetings(w http.ResponseWriter, r *http.Request, who caller) error {
	data := meetingsPageData{pageBase: s.pageBaseFor(r), Person: who.person.Name}
	resets, err := s.Accounts.Resets(r.Context(), who.person.ID)
	if err != nil {
		return err
	}
	for _, reset := range resets {
		at := reset.At.In(workday.Zone)
		fill := strings.NewReplacer("{0}", reset.Name, "{1}", at.Format("15:04"), "{2}", at.Format("02/01/2006"))
		data.Resets = append(data.Resets, fill.Replace(data.T("signin.reset_by")))
	}
	for _, m := range s.Registry.Meetings(who.id()) {
		line := meetingRow{ID: m.ID, Title: m.Title, Running: m.Phase == string(meeting.Open) || m.Phase == string(meeting.Paused)}
		if !m.Starts.IsZero() {
			line.When = m.Starts.In(workday.Zone).Format("15:04, 02/01/2006")
		}
		data.Meetings = append(data.Meetings, line)
	}
	s.renderPage(w, r, http.StatusOK, meetingsPage, data)
	return nil
}

// visibleMeeting returns the part of a meeting that the caller may see.
func (s *Server) visibleMeeting(ctx context.Context, who caller, id string) (meeting.State, error) {
	state, ok, err := s.Registry.VisibleState(ctx, who.id(), id)
	if err == nil && !ok {
		err = errNotFound
	}
	return state, err
}

type agendaPageData struct {
	pageBase
	ID, Meeting string
	Showing     bool
	Items       []agendaRow
}

type agendaRow struct {
	ID, Number, Title string
	Hidden            bool // the user may not see its content
	Documents         []documentRow
}

type documentRow struct {
	Hash, Title string
	Pages       int
}

func (s *Server) noScriptAgenda(w http.ResponseWriter, r *http.Request, who caller) error {
	id := r.PathValue("meeting")
	state, err := s.visibleMeeting(r.Context(), who, id)
	if err != nil {
		return err
	}
	data := agendaPageData{pageBase: s.pageBaseFor(r), ID: id, Meeting: state.Title, Showing: state.Current != ""}
	for _, i := range state.Agenda {
		content, known := state.Contents[i]
		item := agendaRow{ID: string(i), Number: state.Number(i), Title: state.ItemDetails(i).Title, Hidden: !known}
		for _, d := range content.Documents {
			if v := d.Latest(); v.Hash != "" {
				item.Documents = append(item.Documents, documentRow{v.Hash, d.Title, v.Pages})
			}
		}
		data.Items = append(data.Items, item)
	}
	s.renderPage(w, r, http.StatusOK, agendaPage, data)
	return nil
}

type documentPageData struct {
	pageBase
	ID, Item, Hash, Document string
	Page, Pages              int
	Follows                  bool // the page follows the presenter
}

// Previous returns the previous page number, or 0 if there is none.
func (d documentPageData) Previous() int { return d.Page - 1 }

// Next returns the next page number, or 0 if there is none.
func (d documentPageData) Next() int {
	if d.Page >= d.Pages {
		return 0
	}
	return d.Page + 1
}

// Picture returns the URL of the page image. The template appends the width.
func (d documentPageData) Picture() string {
	return "/v1/meetings/" + d.ID + "/items/" + d.Item + "/documents/" + d.Hash + "/pages/" + strconv.Itoa(d.Page) +
		"?edition=" + strconv.Itoa(document.RendererVersion) + "&width="
}

func (s *Server) noScriptDocument(w http.ResponseWriter, r *http.Request, who caller) error {
	id, item, hash := r.PathValue("meeting"), meeting.ItemID(r.PathValue("item")), r.PathValue("hash")
	state, err := s.visibleMeeting(r.Context(), who, id)
	if err != nil {
		return err
	}
	for _, d := range state.Contents[item].Documents {
		for _, v := range d.Versions {
			if v.Hash != hash || hash == "" {
				continue
			}
			page, err := strconv.Atoi(r.URL.Query().Get("page"))
			if err != nil {
				page = 1
			}
			s.renderPage(w, r, http.StatusOK, documentPage, documentPageData{
				pageBase: s.pageBaseFor(r), ID: id, Item: string(item), Hash: hash, Document: d.Title, Page: max(1, min(page, v.Pages)), Pages: v.Pages,
			})
			return nil
		}
	}
	return errNotFound
}

// followRefreshSeconds is how often the page that follows the presenter reloads.
const followRefreshSeconds = 4

// noScriptFollow shows the presented page and reloads periodically.
func (s *Server) noScriptFollow(w http.ResponseWriter, r *http.Request, who caller) error {
	id := r.PathValue("meeting")
	state, err := s.visibleMeeting(r.Context(), who, id)
	if err != nil {
		return err
	}
	data := documentPageData{pageBase: s.pageBaseFor(r), ID: id, Item: string(state.Current), Follows: true}
	data.Refresh = followRefreshSeconds
	content := state.Contents[state.Current]
	if d, ok := content.Document(content.Shown.Document); ok && content.Shown.Page > 0 {
		if v, ok := d.Version(content.Shown.Version); ok {
			data.Hash, data.Document, data.Page, data.Pages = v.Hash, d.Title, content.Shown.Page, v.Pages
		}
	}
	s.renderPage(w, r, http.StatusOK, documentPage, data)
	return nil
}

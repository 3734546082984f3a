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
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/workday"
)

// Reading without the client: for browsers that cannot run it. Pages made
// here show the agenda and the documents' pages, by links and forms alone. What
// somebody may read is decided where it is for everybody: in the room.

// plain is for people who have signed in; others are asked to.
func (s *Server) plain(h func(w http.ResponseWriter, r *http.Request, who caller) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		limitTime(w, bodyWithin, answerWithin)
		who, err := s.caller(r)
		switch {
		case err != nil && s.isSignIn(r, err):
			s.plainDoor(w, r, http.StatusOK, "", "")
			return
		case err == nil:
			err = h(w, r, who)
		}
		if err != nil {
			s.plainFail(w, r, err)
		}
	}
}

type plainDoorData struct {
	said
	People []roster.Person
	Chosen roster.PersonID
	Wrong  string
	Then   string // the page to go on to, if not the list of meetings
}

// plainDoor asks for name and PIN; wrong says what was wrong the last time.
func (s *Server) plainDoor(w http.ResponseWriter, r *http.Request, status int, chosen roster.PersonID, wrong string) {
	data := plainDoorData{said: s.saidIn(r), Chosen: chosen, Wrong: wrong}
	data.Then = deskPage(r)
	for _, p := range s.Hall.Lobby().State().Sorted() {
		if p.Kind != roster.KindProjector {
			data.People = append(data.People, p)
		}
	}
	s.show(w, r, status, plainDoorPage, data)
}

// plainForm bounds what a form may send, in bytes.
const plainForm = 4 << 10

func (s *Server) plainSignIn(w http.ResponseWriter, r *http.Request) {
	limitTime(w, bodyWithin, answerWithin)
	r.Body = http.MaxBytesReader(w, r.Body, plainForm)
	if err := r.ParseForm(); err != nil {
		s.plainFail(w, r, invalid("form"))
		return
	}
	person := roster.PersonID(r.PostForm.Get("person"))
	id, key := pageDevice(r)
	who, err := s.admit(r, protocol.SignInRequest{Person: string(person), PIN: strings.TrimSpace(r.PostForm.Get("pin")),
		Device: protocol.Device{ID: id, Name: "HTML", Shared: true}, DeviceKey: key})
	if err != nil {
		p := s.problemOf(r, err)
		if p.RetryAfter > 0 {
			w.Header().Set("Retry-After", strconv.Itoa(p.RetryAfter))
		}
		setDeviceCookie(w, r, key)
		s.plainDoor(w, r, p.status, person, s.messageOf(r, p))
		return
	}
	setCookie(w, r, who.token, time.Time{}) // ends with the browser
	setDeviceCookie(w, r, key)
	http.Redirect(w, r, cmp.Or(deskPage(r), "/read"), http.StatusSeeOther)
}

// deskPage returns the secretaries' page to open after signing in, or "".
func deskPage(r *http.Request) string {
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
	if c, err := r.Cookie(cookieOf(r) + deviceCookie); err == nil && len(c.Value) == len(key) {
		key = c.Value
	}
	sum := sha256.Sum256([]byte("id " + key))
	return "page-" + hex.EncodeToString(sum[:12]), key
}

func setDeviceCookie(w http.ResponseWriter, r *http.Request, key string) {
	http.SetCookie(w, &http.Cookie{ //nolint:gosec // Secure wherever there is an encrypted connection
		Name: cookieOf(r) + deviceCookie, Value: key, Path: "/", MaxAge: 365 * 24 * 60 * 60,
		Secure: !inClear(r), HttpOnly: true, SameSite: http.SameSiteStrictMode,
	})
}

func (s *Server) plainSignOut(w http.ResponseWriter, r *http.Request) {
	limitTime(w, bodyWithin, answerWithin)
	if t := token(r); t != "" {
		who, _ := s.caller(r) // empty if the session has already ended, and then not logged
		if err := s.Accounts.SignOut(r.Context(), t); err != nil && !s.isSignIn(r, err) {
			s.plainFail(w, r, err)
			return
		}
		s.noteLeaving(r, who)
	}
	setCookie(w, r, "", time.Unix(1, 0))
	http.Redirect(w, r, "/read", http.StatusSeeOther)
}

type plainFailData struct {
	said
	What string
}

func (s *Server) plainFail(w http.ResponseWriter, r *http.Request, err error) {
	p := s.problemOf(r, err)
	s.show(w, r, p.status, plainFailPage, plainFailData{s.saidIn(r), s.words.refusal(r.Header.Get("Accept-Language"), p.Code)})
}

type plainMeetingsData struct {
	said
	Person   string
	Meetings []plainMeeting
	Resets   []string // of the person's PIN
}

type plainMeeting struct {
	ID, Title, When string
	Running         bool
}

func (s *Server) plainMeetings(w http.ResponseWriter, r *http.Request, who caller) error {
	data := plainMeetingsData{said: s.saidIn(r), Person: who.person.Name}
	resets, err := s.Accounts.Resets(r.Context(), who.person.ID)
	if err != nil {
		return err
	}
	for _, reset := range resets {
		at := reset.At.In(workday.Zone)
		fill := strings.NewReplacer("{0}", reset.Name, "{1}", at.Format("15:04"), "{2}", at.Format("02/01/2006"))
		data.Resets = append(data.Resets, fill.Replace(data.T("signin.reset_by")))
	}
	for _, m := range s.Hall.Meetings(who.id()) {
		line := plainMeeting{ID: m.ID, Title: m.Title, Running: m.Phase == string(meeting.Open) || m.Phase == string(meeting.Paused)}
		if !m.Starts.IsZero() {
			line.When = m.Starts.In(workday.Zone).Format("15:04, 02/01/2006")
		}
		data.Meetings = append(data.Meetings, line)
	}
	s.show(w, r, http.StatusOK, plainMeetingsPage, data)
	return nil
}

// seen is a meeting as far as somebody may see it.
func (s *Server) seen(ctx context.Context, who caller, id string) (meeting.State, error) {
	state, ok, err := s.Hall.Seen(ctx, who.id(), id)
	if err == nil && !ok {
		err = errNotFound
	}
	return state, err
}

type plainAgendaData struct {
	said
	ID, Meeting string
	Showing     bool
	Items       []plainItem
}

type plainItem struct {
	ID, Number, Title string
	Hidden            bool // its content is for others
	Documents         []plainDocument
}

type plainDocument struct {
	Hash, Title string
	Pages       int
}

func (s *Server) plainAgenda(w http.ResponseWriter, r *http.Request, who caller) error {
	id := r.PathValue("meeting")
	state, err := s.seen(r.Context(), who, id)
	if err != nil {
		return err
	}
	data := plainAgendaData{said: s.saidIn(r), ID: id, Meeting: state.Title, Showing: state.Current != ""}
	for _, i := range state.Agenda {
		content, known := state.Contents[i]
		item := plainItem{ID: string(i), Number: state.Number(i), Title: state.ItemDetails(i).Title, Hidden: !known}
		for _, d := range content.Documents {
			if v := d.Latest(); v.Hash != "" {
				item.Documents = append(item.Documents, plainDocument{v.Hash, d.Title, v.Pages})
			}
		}
		data.Items = append(data.Items, item)
	}
	s.show(w, r, http.StatusOK, plainAgendaPage, data)
	return nil
}

type plainPageData struct {
	said
	ID, Item, Hash, Document string
	Page, Pages              int
	Follows                  bool // shows what is presented
}

// Previous and Next are the numbers of the pages around; 0: there is none.
func (d plainPageData) Previous() int { return d.Page - 1 }

// Next is the page after this one; 0: there is none.
func (d plainPageData) Next() int {
	if d.Page >= d.Pages {
		return 0
	}
	return d.Page + 1
}

// Picture is where the page's picture is, up to its width.
func (d plainPageData) Picture() string {
	return "/v1/meetings/" + d.ID + "/items/" + d.Item + "/documents/" + d.Hash + "/pages/" + strconv.Itoa(d.Page) +
		"?edition=" + strconv.Itoa(document.RendererVersion) + "&width="
}

func (s *Server) plainPage(w http.ResponseWriter, r *http.Request, who caller) error {
	id, item, hash := r.PathValue("meeting"), meeting.ItemID(r.PathValue("item")), r.PathValue("hash")
	state, err := s.seen(r.Context(), who, id)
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
			s.show(w, r, http.StatusOK, plainPagePage, plainPageData{
				said: s.saidIn(r), ID: id, Item: string(item), Hash: hash, Document: d.Title, Page: max(1, min(page, v.Pages)), Pages: v.Pages,
			})
			return nil
		}
	}
	return errNotFound
}

// followEvery is how often the page that follows is asked for anew, in
// seconds: its picture is in the browser's cache as long as it is the same.
const followEvery = 4

// plainNow shows the page that is presented, and goes along with it.
func (s *Server) plainNow(w http.ResponseWriter, r *http.Request, who caller) error {
	id := r.PathValue("meeting")
	state, err := s.seen(r.Context(), who, id)
	if err != nil {
		return err
	}
	data := plainPageData{said: s.saidIn(r), ID: id, Item: string(state.Current), Follows: true}
	data.Refresh = followEvery
	content := state.Contents[state.Current]
	if d, ok := content.Document(content.Shown.Document); ok && content.Shown.Page > 0 {
		if v, ok := d.Version(content.Shown.Version); ok {
			data.Hash, data.Document, data.Page, data.Pages = v.Hash, d.Title, content.Shown.Page, v.Pages
		}
	}
	s.show(w, r, http.StatusOK, plainPagePage, data)
	return nil
}

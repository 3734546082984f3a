package pages

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/document"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// This file serves a document reader for browsers that cannot run the client. It shows the agenda and document pages
// using only links and forms. Package engine checks access, as for every other client.

// signedInPageFunc renders a page for a signed-in user. If it returns an error, the error page is shown.
type signedInPageFunc func(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error

// requireSignInForPage wraps a page handler that needs a session. Other visitors get the sign-in page.
func (h *Handler) requireSignInForPage(handle signedInPageFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
		caller, err := h.Auth.AuthenticatePage(r, r.Pattern != presentedPageRoute)
		switch {
		case err != nil && h.IsSignInRequired(r, err):
			h.showSignInPage(w, r, httpx.Error{Status: http.StatusOK})
			return
		case err == nil:
			err = handle(w, r, caller)
		}
		if err != nil {
			h.showErrorPage(w, r, err)
		}
	}
}

type signInPageData struct {
	commonPageData
	People    []roster.Person
	Selected  roster.PersonID
	ErrorText string
	// NamesHidden asks for a typed name instead of listing People. AsksCode and AsksNewPIN add the fields that a
	// stricter security profile needs.
	NamesHidden, AsksCode, AsksNewPIN bool
	TypedName                         string
	ReturnPath                        string // page to open after signing in; "" for the meeting list
}

// showSignInPage shows the sign-in form. refusal is the outcome of the previous attempt, or only a status.
func (h *Handler) showSignInPage(w http.ResponseWriter, r *http.Request, refusal httpx.Error) {
	_, deviceKey := browserDeviceIDAndKey(r)
	data := signInPageData{commonPageData: h.commonPageDataFor(r), Selected: roster.PersonID(r.PostForm.Get("person")), TypedName: r.PostForm.Get("name"),
		NamesHidden: !h.Auth.MaySeeNames(r, deviceKey), AsksCode: r.PostForm.Has("code"), AsksNewPIN: r.PostForm.Has("new_pin")}
	if refusal.Code != "" {
		data.ErrorText = h.Message(r, refusal)
	}
	switch refusal.Code {
	case protocol.CodeTOTPRequired:
		data.AsksCode = true
	case protocol.CodeNewPINRequired, protocol.CodeNewPasswordRequired:
		data.AsksNewPIN = true
	case protocol.CodeDevicePending:
		data.ErrorText += " " + data.T("signin.device_code") + ": " + refusal.What
	}
	data.ReturnPath = adminPagePathAfterSignIn(r)
	for _, p := range h.Registry.Roster().State().SortedPeople() {
		if p.Kind != roster.KindProjector && !data.NamesHidden {
			data.People = append(data.People, p)
		}
	}
	h.renderPage(w, r, refusal.Status, signInPage, data)
}

// maxFormBytes limits the size of a submitted form.
const maxFormBytes = 4 << 10

func (h *Handler) noScriptSignIn(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	r.Body = http.MaxBytesReader(w, r.Body, maxFormBytes)
	if err := r.ParseForm(); err != nil {
		h.showErrorPage(w, r, httpx.NewBadRequestError("form"))
		return
	}
	if r.PostForm.Get("new_pin") != r.PostForm.Get("again") {
		h.showSignInPage(w, r, *httpx.NewError(http.StatusUnprocessableEntity, "pins_differ", ""))
		return
	}
	id, key := browserDeviceIDAndKey(r)
	caller, err := h.Auth.SignIn(r, protocol.SignInRequest{Person: r.PostForm.Get("person"), Name: r.PostForm.Get("name"),
		PIN: strings.TrimSpace(r.PostForm.Get("pin")), NewPIN: strings.TrimSpace(r.PostForm.Get("new_pin")), Code: r.PostForm.Get("code"),
		Device: protocol.Device{ID: id, Name: "HTML", Shared: true}, DeviceKey: key})
	if err != nil {
		p := h.ToClientError(r, err)
		if p.RetryAfter > 0 {
			w.Header().Set("Retry-After", strconv.Itoa(p.RetryAfter))
		}
		setDeviceCookie(w, r, key)
		h.showSignInPage(w, r, p)
		return
	}
	httpx.SetSessionCookie(w, r, caller.Token, time.Time{}) // ends with the browser
	setDeviceCookie(w, r, key)
	http.Redirect(w, r, cmp.Or(adminPagePathAfterSignIn(r), "/read"), http.StatusSeeOther)
}

// adminPagePathAfterSignIn returns the path of the administration page to which the user returns after signing in, or
// "" if there is none.
func adminPagePathAfterSignIn(r *http.Request) string {
	for _, path := range []string{certificatePath, installersPath} {
		if strings.HasPrefix(r.URL.Path, path) || r.PostForm.Get("then") == path {
			return path
		}
	}
	return ""
}

// deviceCookieSuffix is appended to the session cookie's name to form the name of the device cookie. The device cookie
// holds the device key of a browser without scripts.
const deviceCookieSuffix = "-device"

// browserDeviceIDAndKey returns the device ID and device key that identify this browser. If the browser has none yet,
// it generates new ones.
func browserDeviceIDAndKey(r *http.Request) (id, key string) {
	key = rand.Text()
	if c, err := r.Cookie(httpx.SessionCookieName(r) + deviceCookieSuffix); err == nil && len(c.Value) == len(key) {
		key = c.Value
	}
	sum := sha256.Sum256([]byte("id " + key))
	return httpx.PageDevicePrefix + hex.EncodeToString(sum[:12]), key
}

func setDeviceCookie(w http.ResponseWriter, r *http.Request, key string) {
	http.SetCookie(w, &http.Cookie{ //nolint:gosec // Secure is set on every TLS connection
		Name: httpx.SessionCookieName(r) + deviceCookieSuffix, Value: key, Path: "/", MaxAge: 365 * 24 * 60 * 60,
		Secure: !httpx.IsPlainHTTP(r), HttpOnly: true, SameSite: http.SameSiteStrictMode,
	})
}

func (h *Handler) noScriptSignOut(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	if token := httpx.SessionToken(r); token != "" {
		caller, _ := h.Auth.Authenticate(r) // empty if the session has already ended, and then not logged
		if err := h.Accounts.SignOut(r.Context(), token); err != nil && !h.IsSignInRequired(r, err) {
			h.showErrorPage(w, r, err)
			return
		}
		h.Auth.LogSignOut(r, caller)
	}
	httpx.SetSessionCookie(w, r, "", time.Unix(1, 0))
	http.Redirect(w, r, "/read", http.StatusSeeOther)
}

type errorPageData struct {
	commonPageData
	Message string
}

func (h *Handler) showErrorPage(w http.ResponseWriter, r *http.Request, err error) {
	p := h.ToClientError(r, err)
	h.renderPage(w, r, p.Status, errorPage, errorPageData{h.commonPageDataFor(r), h.Translator.RefusalText(r.Header.Get("Accept-Language"), p.Code)})
}

type meetingsPageData struct {
	commonPageData
	Person    string
	Meetings  []meetingRow
	PINResets []string // notices that an administrator has reset the person's PIN
}

type meetingRow struct {
	ID, Title, StartTime string
	CancellationReason   string
	Running              bool
}

func (h *Handler) showNoScriptMeetingList(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	data := meetingsPageData{commonPageData: h.commonPageDataFor(r), Person: caller.Person.Name}
	resets, err := h.Accounts.PINResets(r.Context(), caller.Person.ID)
	if err != nil {
		return err
	}
	for _, reset := range resets {
		at := reset.At.In(workday.VietnamTimeZone)
		fill := strings.NewReplacer("{0}", reset.Name, "{1}", datefmt.Time(at), "{2}", datefmt.Date(at))
		data.PINResets = append(data.PINResets, fill.Replace(data.T("signin.reset_by")))
	}
	for _, m := range h.Registry.Meetings(caller.ID()) {
		row := meetingRow{ID: m.ID, Title: m.Title, CancellationReason: m.Cancelled, Running: m.Phase == string(meeting.Open) || m.Phase == string(meeting.Paused)}
		if !m.Starts.IsZero() {
			row.StartTime = datefmt.TimeAndDate(m.Starts.In(workday.VietnamTimeZone))
		}
		data.Meetings = append(data.Meetings, row)
	}
	h.renderPage(w, r, http.StatusOK, meetingsPage, data)
	return nil
}

type agendaPageData struct {
	commonPageData
	ID, Meeting string
	Presenting  bool
	CheckIn     checkInPrompt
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

func (h *Handler) showNoScriptAgenda(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	id := r.PathValue("meeting")
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id)
	if err != nil {
		return err
	}
	data := agendaPageData{commonPageData: h.commonPageDataFor(r), ID: id, Meeting: state.Title, Presenting: state.Current != ""}
	data.CheckIn = h.checkInPromptFor(state, caller.Person.ID)
	for _, i := range state.Agenda {
		content, known := state.Contents[i]
		item := agendaRow{ID: string(i), Number: state.ItemNumber(i), Title: state.ItemDetails(i).Title, Hidden: !known}
		for _, d := range content.Documents {
			if v := d.LatestVersion(); v.Hash != "" && !state.IsRecalled(i, d.Handling) {
				item.Documents = append(item.Documents, documentRow{v.Hash, d.Title, v.Pages})
			}
		}
		data.Items = append(data.Items, item)
	}
	h.renderPage(w, r, http.StatusOK, agendaPage, data)
	return nil
}

type documentPageData struct {
	commonPageData
	ID, Item, Hash, Document string
	Page, Pages              int
	Following                bool // the page follows the presenter
	CheckIn                  checkInPrompt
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

// ImageURL returns the URL of the page image. The template appends the width. These pages store nothing, so they
// meet the rules of a confidential document.
func (d documentPageData) ImageURL() string {
	return "/v1/meetings/" + d.ID + "/items/" + d.Item + "/documents/" + d.Hash + "/pages/" + strconv.Itoa(d.Page) +
		"?render_version=" + strconv.Itoa(document.RendererVersion) + "&" + protocol.HandlingParam + "=1&width="
}

func (h *Handler) showNoScriptDocument(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	id, item, hash := r.PathValue("meeting"), meeting.ItemID(r.PathValue("item")), r.PathValue("hash")
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id)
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
			h.Audit.RecordOpened(r, audittrail.File{Meeting: id, Item: string(item), Hash: hash})
			h.renderPage(w, r, http.StatusOK, documentPage, documentPageData{
				commonPageData: h.commonPageDataFor(r), ID: id, Item: string(item), Hash: hash, Document: d.Title, Page: max(1, min(page, v.Pages)), Pages: v.Pages,
				CheckIn: h.checkInPromptFor(state, caller.Person.ID),
			})
			return nil
		}
	}
	return httpx.ErrNotFound
}

const presentedPageRoute = "GET /read/{meeting}/now"

// presentedPageRefreshSeconds is how often the page that follows the presenter reloads.
const presentedPageRefreshSeconds = 4

// showNoScriptPresentedPage shows the presented page and reloads periodically.
func (h *Handler) showNoScriptPresentedPage(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	id := r.PathValue("meeting")
	state, err := httpx.LoadMeetingVisibleToCaller(r.Context(), h.Registry, caller, id)
	if err != nil {
		return err
	}
	data := documentPageData{commonPageData: h.commonPageDataFor(r), ID: id, Item: string(state.Current), Following: true}
	data.CheckIn = h.checkInPromptFor(state, caller.Person.ID)
	data.Refresh = presentedPageRefreshSeconds
	content := state.Contents[state.Current]
	if d, ok := content.Document(content.Shown.Document); ok && content.Shown.Page > 0 {
		if v, ok := d.Version(content.Shown.Version); ok {
			data.Hash, data.Document, data.Page, data.Pages = v.Hash, d.Title, content.Shown.Page, v.Pages
			h.Audit.RecordOpened(r, audittrail.File{Meeting: id, Item: data.Item, Hash: v.Hash})
		}
	}
	h.renderPage(w, r, http.StatusOK, documentPage, data)
	return nil
}

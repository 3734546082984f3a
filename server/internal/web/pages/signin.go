package pages

import (
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// signInPage lists the names, or asks the chosen person for the PIN.
var signInPage = newPageTemplate("sign-in", `<body><main{{if .AsksPIN}} class="narrow"{{end}}>
{{if .Selected.ID}}<a class="back" href="/read/sign-in{{with .ReturnPath}}?then={{.}}{{end}}">{{.T "signin.not_me"}}</a><h1>{{.Selected.Name}}</h1><p class="help">{{.Selected.FullPosition}}</p>
{{else}}<h1>{{if .AsksPIN}}{{.T "signin.title"}}{{else}}{{.T "signin.choose_name"}}{{end}}</h1><p class="help">{{.Title}}</p>{{end}}
{{if .ReturnPath}}<p>{{.T "certificate.who"}}</p>{{else if not .IsStart}}<p>{{.T "noscript.what"}}</p>{{end}}
{{if .Unencrypted}}<p class="open">{{.T "plain_http.banner"}}</p>{{end}}
{{if .AsksPIN}}`+pinForm+`{{else}}`+signInError+nameList+`{{end}}
<p class="help"><a href="/">{{.ClientLinkText}}</a></p></main></body>`)

const signInError = `{{with .ErrorText}}<p class="wrong" role="alert">{{.}}</p>{{end}}`

const returnPathField = `{{with .ReturnPath}}<input type="hidden" name="then" value="{{.}}">{{end}}`

const nameList = `<form action="/read/sign-in" role="search" autocomplete="off">` + returnPathField + `
<input type="search" name="q" value="{{.Query}}" maxlength="120" placeholder="{{.T "signin.search_name"}}" aria-label="{{.T "signin.search_name"}}"></form>
<ul class="cards" id="names">{{range .People}}<li><a href="/read/sign-in?person={{.ID}}{{with $.ReturnPath}}&then={{.}}{{end}}"><i aria-hidden="true">{{$.Initials .Name}}</i><span>{{.Name}}<small>{{.FullPosition}}</small></span></a></li>
{{else}}<li>{{.T "signin.no_name"}}. {{.T "signin.no_name_help"}}</li>{{end}}{{with .MoreNames}}<li class="help">{{.}}</li>{{end}}</ul>`

const pinForm = `<form id="sign-in" method="post" action="/read/sign-in" autocomplete="off">` + returnPathField + `
{{with .Selected.ID}}<input type="hidden" name="person" value="{{.}}">
{{else}}<label for="name">{{.T "noscript.who"}}</label><input id="name" name="name" required maxlength="120" value="{{.TypedName}}">{{end}}
{{if .IsStart}}<fieldset><legend>{{.T "signin.usage_ask"}}</legend>
<label><input type="radio" name="usage" value="personal" required{{if eq .Usage "personal"}} checked{{end}}><span>{{.T "signin.own"}}<small>{{.T "signin.own_help"}}</small></span></label>
<label><input type="radio" name="usage" value="shared"{{if eq .Usage "shared"}} checked{{end}}><span>{{.T "signin.shared"}}<small>{{.T "signin.shared_help"}}</small></span></label></fieldset>{{end}}
{{if .UsesPassword}}<input type="hidden" name="password" value="1">{{end}}` + signInError + `
<label for="pin">{{if .UsesPassword}}{{.T "signin.password"}}{{else}}{{.T "signin.pin"}}{{end}}</label>
<input id="pin" name="pin" type="password"{{if not .UsesPassword}} inputmode="numeric"{{end}} autocomplete="off" required maxlength="128">
{{if .AsksNewPIN}}<label for="new_pin">{{.T "signin.new_pin"}}</label><input id="new_pin" name="new_pin" type="password" autocomplete="new-password" required maxlength="128">
<label for="again">{{.T "signin.new_pin_again"}}</label><input id="again" name="again" type="password" autocomplete="new-password" required maxlength="128">
{{end}}{{if .AsksCode}}<label for="code">{{.T "signin.code"}}</label><input id="code" name="code" autocomplete="one-time-code" required maxlength="32">
{{end}}<button>{{.T "signin.enter"}}</button></form>
{{if not .UsesPassword}}<p class="help"><a href="/read/sign-in?person={{or .Selected.ID .TypedName}}&password=1">{{.T "signin.use_password"}}</a></p>{{end}}`

type signInPageData struct {
	commonPageData
	People           []roster.Person
	Query, MoreNames string
	Selected         roster.Person // zero if the room hides its names
	TypedName, Usage string
	ErrorText        string
	// UsesPassword gives a tablet the keyboard with letters. AsksCode and AsksNewPIN add the fields that a stricter security
	// profile needs.
	AsksPIN, UsesPassword, AsksCode, AsksNewPIN bool
	ReturnPath                                  string // page to open after signing in; "" for the meeting list
}

// Initials returns the letters on a person's card.
func (signInPageData) Initials(name string) string { return text.NameInitials(name) }

// ClientLinkText returns the text of the link to the client's own sign-in.
func (d signInPageData) ClientLinkText() string {
	if d.IsStart {
		return d.T("browser.other_sign_in")
	}
	return d.T("noscript.full")
}

// maxNamesListed limits the sign-in list. Other people must search.
const maxNamesListed = 80

func (h *Handler) showSignIn(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	if !h.refuseIfWipeIsDue(w, r) {
		h.showSignInPage(w, r, httpx.Error{Status: http.StatusOK})
	}
}

// showSignInPage shows the names or the form. refusal is the outcome of the previous attempt, or only a status.
func (h *Handler) showSignInPage(w http.ResponseWriter, r *http.Request, refusal httpx.Error) {
	data := signInPageData{
		commonPageData: h.commonPageDataFor(r),
		TypedName:      r.PostForm.Get("name"),
		Usage:          r.PostForm.Get("usage"),
		ReturnPath:     adminPagePathAfterSignIn(r),
		AsksPIN:        true,
		AsksCode:       r.PostForm.Has("code"),
		AsksNewPIN:     r.PostForm.Has("new_pin"),
	}

	data.UsesPassword = formOrQuery(r, "password") != "" || data.ReturnPath != ""
	if refusal.Code != "" {
		data.ErrorText = h.Message(r, refusal)
	}

	switch refusal.Code {
	case protocol.CodeTOTPRequired:
		data.AsksCode = true
	case protocol.CodeNewPINRequired, protocol.CodeNewPasswordRequired:
		data.AsksNewPIN = true
	case protocol.CodeOfficeAccountRequired, protocol.CodeTOTPSetup:
		data.ErrorText = strings.ReplaceAll(data.T("noscript.needs_client"), "{0}", data.ClientLinkText())
	case protocol.CodeDevicePending:
		data.ErrorText += " " + data.T("signin.device_code") + ": " + refusal.What
	}

	room := h.Registry.Roster().State()
	person := formOrQuery(r, "person")
	if _, key := browserDeviceIDAndKey(r); !h.Auth.MaySeeNames(r, cmp.Or(r.Header.Get(protocol.DeviceKeyHeader), key)) {
		if data.TypedName == "" && text.ValidID(person) {
			data.TypedName = person // a seat card names its person by ID, which is accepted as a name
		}
	} else {
		data.Selected = room.People[roster.PersonID(person)]
		if data.Selected.ID == "" && data.TypedName == "" {
			data.listPeople(room, h.Auth.ExpiryDay(), r.URL.Query().Get("q"))
		}
	}

	h.renderPage(w, r, refusal.Status, signInPage, data)
}

func (d *signInPageData) listPeople(room roster.State, day org.Date, query string) {
	d.Query, _ = text.CleanLine(query, 0, roster.MaxName)
	people := slices.DeleteFunc(slices.Clone(room.SortedPeople()), func(p roster.Person) bool {
		return p.Kind == roster.KindProjector || room.StandingOn(p.ID, day).HasExpired
	})
	people = text.FilterByName(people, d.Query, func(p roster.Person) string { return p.Name + " " + p.FullPosition() })
	d.AsksPIN = false

	d.People = people[:min(len(people), maxNamesListed)]
	if more := len(people) - len(d.People); more > 0 {
		d.MoreNames = strings.ReplaceAll(d.T("signin.more_names.other"), "{0}", strconv.Itoa(more))
	}
}

// formOrQuery does not read the request's body, whose size only noScriptSignIn limits.
func formOrQuery(r *http.Request, name string) string {
	return cmp.Or(r.PostForm.Get(name), r.URL.Query().Get(name))
}

// maxFormBytes limits the size of a submitted form.
const maxFormBytes = 4 << 10

func (h *Handler) noScriptSignIn(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	if h.refuseIfWipeIsDue(w, r) {
		return
	}

	r.Body = http.MaxBytesReader(w, r.Body, maxFormBytes)
	if err := r.ParseForm(); err != nil {
		h.showErrorPage(w, r, httpx.NewBadRequestError("form"))
		return
	}

	form := r.PostForm
	if form.Get("new_pin") != form.Get("again") {
		h.showSignInPage(w, r, *httpx.NewError(http.StatusUnprocessableEntity, "pins_differ", ""))
		return
	}

	request := protocol.SignInRequest{
		Person: form.Get("person"),
		Name:   form.Get("name"),
		PIN:    strings.TrimSpace(form.Get("pin")),
		NewPIN: strings.TrimSpace(form.Get("new_pin")),
		Code:   form.Get("code"),
		Device: protocol.Device{Name: "HTML", Shared: true},
	}
	if isStart(r) { // the session is for the client, which continues it
		request.Device = protocol.Device{ID: form.Get("device"), Shared: form.Get("usage") != "personal"}
		request.DeviceKey = r.Header.Get(protocol.DeviceKeyHeader)
	} else {
		request.Device.ID, request.DeviceKey = browserDeviceIDAndKey(r)
		setDeviceCookie(w, r, request.DeviceKey)
	}

	caller, err := h.Auth.SignIn(r, request)
	if err != nil {
		p := h.ToClientError(r, err)
		if p.RetryAfter > 0 {
			w.Header().Set("Retry-After", strconv.Itoa(p.RetryAfter))
		}
		h.showSignInPage(w, r, p)
		return
	}

	httpx.SetCookieOfSession(w, r, caller)
	http.Redirect(w, r, cmp.Or(adminPagePathAfterSignIn(r), "/read"), http.StatusSeeOther)
}

// adminPagePathAfterSignIn returns the path of the administration page to which the user returns after signing in, or
// "" if there is none.
func adminPagePathAfterSignIn(r *http.Request) string {
	for _, path := range []string{certificatePath, installersPath} {
		if strings.HasPrefix(r.URL.Path, path) || formOrQuery(r, "then") == path {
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
		Name:     httpx.SessionCookieName(r) + deviceCookieSuffix,
		Value:    key,
		Path:     "/",
		MaxAge:   365 * 24 * 60 * 60,
		Secure:   !httpx.IsPlainHTTP(r),
		HttpOnly: true,
		SameSite: http.SameSiteStrictMode,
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

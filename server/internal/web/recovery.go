package web

import (
	"html/template"
	"net/http"

	"phonghop/server/internal/ops/backup/sheet"
)

// Recovery gives access to the key that decrypts the backups, for as long as the
// server still holds it.
type Recovery interface {
	// Sheet returns the recovery sheet, or nil if the server does not hold the key.
	Sheet() (*sheet.Sheet, error)
	// Confirm deletes the key from the server if code is the end of the key.
	Confirm(code string) (ok bool, err error)
}

const recoveryPath = "/recovery"

var recoveryPage = newPageTemplate("recovery", `<body><main>{{with .Wrong}}<p class="wrong screen" role="alert">{{.}}</p>{{end}}
{{if .Sheet}}{{.Sheet}}<form class="screen" method="post" action="/recovery" autocomplete="off"><h2>{{.T "recovery.confirm_title"}}</h2><p>{{.T "recovery.confirm_help"}}</p>
<label for="code">{{.T "recovery.code"}}</label><input id="code" name="code" required minlength="6" maxlength="100" autocapitalize="characters" spellcheck="false">
<button>{{.T "recovery.confirm"}}</button></form>
{{else}}<h1>{{.Title}}</h1><p class="done" role="status">{{.T "recovery.done"}}</p><p class="help">{{.T "recovery.lost"}}</p><pre>phonghop-server backup-key replace</pre>{{end}}</main></body>`)

type recoveryData struct {
	pageBase
	Sheet template.HTML // empty if the server does not hold the key
	Wrong string
}

// recovery shows the recovery sheet to the room's secretaries.
func (s *Server) recovery(w http.ResponseWriter, r *http.Request, who caller) error {
	return s.showRecovery(w, r, who, false)
}

// noRecovery is the Recovery of a server without backups.
type noRecovery struct{}

func (noRecovery) Sheet() (*sheet.Sheet, error) { return nil, nil }
func (noRecovery) Confirm(string) (bool, error) { return false, nil }

func (s *Server) showRecovery(w http.ResponseWriter, r *http.Request, who caller, wrongCode bool) error {
	if !who.person.Admin {
		return errNotAllowed
	}
	data := recoveryData{pageBase: s.pageBaseFor(r)}
	pending, err := s.Recovery.Sheet()
	if err != nil {
		return err
	}
	if pending != nil {
		if data.Sheet, err = pending.HTML(); err != nil {
			return err
		}
		s.Log.Info("the recovery sheet was shown", "person", who.id())
	}
	status := http.StatusOK
	if wrongCode && pending != nil {
		status, data.Wrong = http.StatusUnprocessableEntity, data.T("recovery.wrong")
	}
	s.renderPage(w, r, status, recoveryPage, data)
	return nil
}

// confirmRecovery records that the sheet is stored, which deletes the key from the server.
func (s *Server) confirmRecovery(w http.ResponseWriter, r *http.Request, who caller) error {
	if !who.person.Admin {
		return errNotAllowed
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxFormBytes)
	ok, err := s.Recovery.Confirm(r.PostFormValue("code"))
	if err != nil {
		return err
	}
	if !ok {
		return s.showRecovery(w, r, who, true)
	}
	s.Log.Info("the recovery sheet is confirmed as stored; the server no longer holds the key", "person", who.id())
	s.Registry.NotifyListChanged() // clears the administrators' warning
	http.Redirect(w, r, recoveryPath, http.StatusSeeOther)
	return nil
}

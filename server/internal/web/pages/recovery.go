package pages

import (
	"html/template"
	"net/http"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/ops/backup/sheet"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

// RecoveryKeyStore gives access to the key that decrypts the backups, for as long as the server still holds it.
type RecoveryKeyStore interface {
	// Sheet returns the recovery sheet, a printable page with the key that decrypts the backups. It returns nil if the
	// server does not store the key.
	Sheet() (*sheet.Sheet, error)
	// Confirm deletes the key from the server if code equals the last characters of the key.
	Confirm(code string) (ok bool, err error)
}

const recoveryPath = "/recovery"

var recoveryPage = newPageTemplate("recovery", `<body><main>{{with .ErrorText}}<p class="wrong screen" role="alert">{{.}}</p>{{end}}
{{if .Sheet}}{{.Sheet}}<form class="screen" method="post" action="/recovery" autocomplete="off"><h2>{{.T "recovery.confirm_title"}}</h2><p>{{.T "recovery.confirm_help"}}</p>
<label for="code">{{.T "recovery.code"}}</label><input id="code" name="code" required minlength="6" maxlength="100" autocapitalize="characters" spellcheck="false">
<button>{{.T "recovery.confirm"}}</button></form>
{{else}}<h1>{{.Title}}</h1><p class="done" role="status">{{.T "recovery.done"}}</p><p class="help">{{.T "recovery.lost"}}</p><pre>phonghop-server backup-key replace</pre>{{end}}</main></body>`)

type recoveryPageData struct {
	commonPageData
	Sheet     template.HTML // empty if the server does not hold the key
	ErrorText string
}

// showRecovery shows the recovery sheet, a printable page with the key that decrypts the backups. Only the room's
// secretaries may see it.
func (h *Handler) showRecovery(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	return h.renderRecovery(w, r, caller, false)
}

// noRecoveryKeyStore is the RecoveryKeyStore of a server without backups.
type noRecoveryKeyStore struct{}

func (noRecoveryKeyStore) Sheet() (*sheet.Sheet, error) { return nil, nil }

func (noRecoveryKeyStore) Confirm(string) (bool, error) { return false, nil }

func (h *Handler) renderRecovery(w http.ResponseWriter, r *http.Request, caller httpx.Caller, wrongCode bool) error {
	data := recoveryPageData{commonPageData: h.commonPageDataFor(r)}
	pending, err := h.Recovery.Sheet()
	if err != nil {
		return err
	}
	if pending != nil {
		if data.Sheet, err = pending.HTML(); err != nil {
			return err
		}
		h.Log.Info("the recovery sheet was shown", "person", caller.ID())
		h.Audit.Log.Enqueue(r.Context(), audit.Entry{Action: protocol.AuditRecoveryKeyShown})
	}
	status := http.StatusOK
	if wrongCode && pending != nil {
		status, data.ErrorText = http.StatusUnprocessableEntity, data.T("recovery.wrong")
	}
	h.renderPage(w, r, status, recoveryPage, data)
	return nil
}

// confirmRecovery handles the user's confirmation that the recovery sheet is stored safely. It deletes the backup key
// from the server.
func (h *Handler) confirmRecovery(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	r.Body = http.MaxBytesReader(w, r.Body, maxFormBytes)
	ok, err := h.Recovery.Confirm(r.PostFormValue("code"))
	if err != nil {
		return err
	}
	if !ok {
		return h.renderRecovery(w, r, caller, true)
	}
	h.Log.Info("the recovery sheet is confirmed as stored; the server no longer holds the key", "person", caller.ID())
	h.Registry.NotifyListChanged() // clears the administrators' warning
	http.Redirect(w, r, recoveryPath, http.StatusSeeOther)
	return nil
}

package pages

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"mime"
	"net/http"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/store/blob"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/installers"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
)

const installersPath = "/installers"

// installerTransferTimeout limits an upload or a download. An interrupted download can be resumed.
const installerTransferTimeout = 30 * time.Minute

// maxInstallersPerUpload limits the parts of an upload form.
const maxInstallersPerUpload = 16

// installersPage lets administrators manage the installers that the join page offers.
var installersPage = newPageTemplate(
	"installers",
	`<body><main><p><a href="/join">{{.T "noscript.back"}}</a></p><h1>{{.T "installers.title"}}</h1>
{{range .Errors}}<p class="wrong" role="alert">{{.}}</p>{{end}}{{range .Successes}}<p class="done" role="status">{{.}}</p>{{end}}
<p>{{.T "installers.what"}}</p>
<form method="post" action="/installers" enctype="multipart/form-data">
<label for="files">{{.T "installers.files"}}</label><input id="files" name="files" type="file" multiple required accept=".apk,.exe,.msi,.dmg,.deb,.rpm">
<p class="help">{{.T "installers.files_help"}}</p><button>{{.T "installers.upload"}}</button></form>
{{range .Stored}}<h2>{{.Label}}</h2><p class="help"><a href="/app/{{.ID}}">{{.Name}}</a>, {{.Size}}, {{.Day}}</p><pre>SHA-256 {{.SHA256}}</pre>
<form method="post" action="/installers/remove"><button class="plain" name="id" value="{{.ID}}">{{$.T "installers.remove"}} {{.Label}}</button></form>
{{else}}<p>{{.T "installers.none"}}</p>{{end}}</main></body>`,
)

type installersPageData struct {
	commonPageData
	Errors, Successes []string
	Stored            []installerView
}

// installerView formats an installer for a page.
type installerView struct{ installers.Installer }

// Label returns the system and the format, such as "Linux (.deb, arm64)".
func (v installerView) Label() string {
	system := map[string]string{"android": "Android", "windows": "Windows", "macos": "macOS", "linux": "Linux"}[v.System]
	return system + " (." + strings.Replace(v.ID, "-", ", ", 1) + ")"
}

// Size returns the size in megabytes, rounded up.
func (v installerView) Size() string { return fmt.Sprintf("%d MB", (v.SizeBytes+1<<20-1)>>20) }

// Day returns the date of the upload.
func (v installerView) Day() string { return datefmt.Date(v.UploadedAt.In(workday.VietnamTimeZone)) }

// installerOffers returns the installers for the requesting device, and the others. It offers none over plain HTTP, where
// a program could be replaced in transit.
func (h *Handler) installerOffers(r *http.Request) (matching, others []installerView) {
	if httpx.IsPlainHTTP(r) {
		return nil, nil
	}

	stored, err := h.Installers.List(r.Context())
	if err != nil { // the join page is still useful
		h.Log.Warn("cannot list the installers", "err", err)
	}

	hasSetupProgram := slices.ContainsFunc(stored, func(in installers.Installer) bool { return in.ID == "exe" })
	systems := installerSystems(r.UserAgent())
	for _, in := range stored {
		if slices.Contains(systems, in.System) && (in.ID != "msi" || !hasSetupProgram) {
			matching = append(matching, installerView{in})
		} else {
			others = append(others, installerView{in})
		}
	}

	return matching, others
}

// installerSystems returns the operating systems that could have sent a User-Agent header. Chrome on a large Android
// tablet identifies itself as Linux.
func installerSystems(userAgent string) []string {
	switch has := func(s string) bool { return strings.Contains(userAgent, s) }; {
	case has("Android"):
		return []string{"android"}
	case has("Windows"):
		return []string{"windows"}
	case has("Macintosh"):
		return []string{"macos"}
	case has("Linux") && has("Chrome/"):
		return []string{"android", "linux"}
	case has("Linux"):
		return []string{"linux"}
	}

	return nil
}

// serveInstaller sends an installer. It needs no session, because a device needs the app before it can sign in.
func (h *Handler) serveInstaller(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, installerTransferTimeout, 0)
	if httpx.IsPlainHTTP(r) {
		h.WriteError(w, r, httpx.ErrNotFound)
		return
	}

	f, err := h.Installers.Open(r.Context(), r.PathValue("installer"))
	if errors.Is(err, fs.ErrNotExist) {
		err = httpx.ErrNotFound
	}

	if err != nil {
		h.WriteError(w, r, err)
		return
	}
	defer func() { _ = f.Close() }() // read-only

	w.Header().Set("Content-Type", f.MediaType)
	w.Header().Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.Name}))
	w.Header().Set("ETag", `"`+f.SHA256+`"`)
	http.ServeContent(w, r, "", time.Time{}, f)
}

func (h *Handler) showInstallers(w http.ResponseWriter, r *http.Request, _ httpx.Caller) error {
	return h.renderInstallers(w, r, installersPageData{commonPageData: h.commonPageDataFor(r)})
}

func (h *Handler) renderInstallers(w http.ResponseWriter, r *http.Request, data installersPageData) error {
	stored, err := h.Installers.List(r.Context())
	if err != nil {
		return err
	}

	for _, in := range stored {
		data.Stored = append(data.Stored, installerView{in})
	}

	status := http.StatusOK
	if len(data.Errors) > 0 {
		status = http.StatusUnprocessableEntity
	}

	h.renderPage(w, r, status, installersPage, data)
	return nil
}

// uploadInstallers stores each file of the form as it arrives, and reports the result for each.
func (h *Handler) uploadInstallers(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
	httpx.SetDeadlines(w, installerTransferTimeout, httpx.ResponseTimeout)
	r.Body = http.MaxBytesReader(w, r.Body, maxInstallersPerUpload*installers.MaxBytes)

	form, err := r.MultipartReader()
	if err != nil {
		return httpx.NewBadRequestError("form")
	}

	data := installersPageData{commonPageData: h.commonPageDataFor(r)}
	for range maxInstallersPerUpload {
		part, err := form.NextPart()
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return httpx.NewBadRequestError("form")
		}

		in, err := h.Installers.Put(r.Context(), part.FileName(), part, caller.ID(), h.Now())
		switch {
		case errors.Is(err, installers.ErrNotInstaller), errors.Is(err, blob.ErrTooLarge):
			data.Errors = append(data.Errors, fillPlaceholders(data.T("installers.rejected"), part.FileName()))
		case errors.Is(err, installers.ErrNotAllowed):
			h.recordInstaller(r, "installer_refused", in)
			data.Errors = append(data.Errors, fillPlaceholders(data.T("installers.not_allowed"), in.Name, in.SHA256))
		case errors.Is(err, blob.ErrNoSpace):
			data.Errors = append(data.Errors, fillPlaceholders(data.T("installers.no_space"), part.FileName()))
		case err != nil:
			return err
		default:
			h.recordInstaller(r, "installer_uploaded", in)
			data.Successes = append(data.Successes, fillPlaceholders(data.T("installers.stored"), in.Name))
		}
	}

	return h.renderInstallers(w, r, data)
}

func (h *Handler) recordInstaller(r *http.Request, action string, in installers.Installer) {
	// After an error, the log tries again and reports it.
	_ = h.Audit.Log.Record(r.Context(), audit.Entry{Action: action, Object: in.SHA256, Title: in.Name})
}

func (h *Handler) removeInstaller(w http.ResponseWriter, r *http.Request, _ httpx.Caller) error {
	r.Body = http.MaxBytesReader(w, r.Body, maxFormBytes)
	if err := h.Installers.Remove(r.Context(), r.PostFormValue("id")); err != nil {
		return err
	}
	http.Redirect(w, r, installersPath, http.StatusSeeOther)
	return nil
}

package pages

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"html/template"
	"net/http"

	"phonghop/server/internal/web/httpx"
)

// pageStyle is the inline CSS of all pages. The Content-Security-Policy allows only the CSS with this hash, so the
// browser ignores any injected style or script.
const pageStyle = `
body{font:20px/1.5 "Noto Sans","Segoe UI",Roboto,Arial,sans-serif;margin:0;background:#f4f6f8;color:#16202a;overflow-wrap:anywhere}
main{max-width:40rem;margin:4vh auto;padding:1.5rem;background:#fff;border-radius:12px}
main.wide{max-width:75rem;margin:0 auto;padding:.75rem}main.wide h1{font-size:1.1rem;margin:.5rem 0}main.wide>p{margin:.25rem 0}
h1{font-size:1.5rem;line-height:1.3;margin:0 0 1rem}h2{font-size:1.2rem;line-height:1.35;margin:2rem 0 .5rem}
a{color:#07496f}.go,button{display:block;box-sizing:border-box;width:100%;min-height:3.4rem;padding:1rem;border:0;border-radius:10px;background:#0b5a8f;color:#fff;font:inherit;font-weight:600;text-align:center;text-decoration:none;margin:1rem 0}
.plain{background:#e3e9ef;color:#16202a}
code{font:600 1.4rem/1.6 ui-monospace,Consolas,monospace;letter-spacing:.06em}pre{white-space:pre-wrap;font:1rem/1.5 ui-monospace,Consolas,monospace;background:#eef1f4;padding:.75rem;border-radius:8px}
.help{font-size:1rem}.wrong{background:#fbe9e7;color:#7a1c10;padding:.75rem 1rem;border-radius:8px}.done{background:#e3f3e6;color:#14451f;padding:.75rem 1rem;border-radius:8px}.open{background:#fff3cd;color:#4a3500;padding:.75rem 1rem;border-radius:8px;font-weight:600}
label{display:block;margin:1rem 0 .25rem;font-weight:600}select,input{box-sizing:border-box;width:100%;min-height:3.2rem;padding:.5rem .75rem;font:inherit;border:2px solid #6b7885;border-radius:8px;background:#fff;color:#16202a}
ul{padding:0;list-style:none}li a{display:block;padding:.9rem 1rem;margin:.5rem 0;border-radius:10px;background:#e3e9ef;color:#07496f;text-decoration:none;font-weight:600}
.bar{display:flex;gap:.5rem;align-items:center;justify-content:space-between;margin:.5rem 0}.bar a,.bar button{display:inline-block;width:auto;min-height:0;padding:.8rem 1.1rem;margin:0;border-radius:10px;background:#0b5a8f;color:#fff;font-weight:600;text-decoration:none}.bar form{display:flex;gap:.5rem}.bar input{width:6rem}.bar b{text-align:center}.bar .off{padding:.8rem 1.1rem;color:#5b6670}
ol{padding-left:1.6rem}ol li{margin:.6rem 0}.scan{display:flex;gap:1.25rem;align-items:center;flex-wrap:wrap}.scan img{border-radius:8px;background:#fff}.scan span{flex:1 1 12rem}
details{margin:1.5rem 0}summary{padding:.9rem 1rem;border-radius:10px;background:#e3e9ef;color:#07496f;font-weight:600;cursor:pointer}
.sheet{display:block;width:100%;height:auto;background:#fff;border:1px solid #6b7885}
@media print{html{font-size:11pt}body{font-size:1rem}main{margin:0;padding:0;max-width:none}.screen{display:none}}
@media screen and (prefers-color-scheme:dark){body{background:#10161c;color:#eef2f5}main{background:#1b242d}a{color:#8ecbff}.plain,li a,summary{background:#2b3742;color:#cfe6ff}pre{background:#10161c}input,select{background:#10161c;color:#eef2f5;border-color:#8fa0af}.bar .off{color:#a9b6c2}.wrong{background:#4a1a14;color:#ffd9d2}.done{background:#173d20;color:#d3f3da}.open{background:#4a3a08;color:#ffeab0}}
`

// contentSecurityPolicy is the Content-Security-Policy header of the HTML pages. It allows only the CSS in pageStyle,
// images from this server, and forms that submit to this server.
var contentSecurityPolicy = func() string {
	sum := sha256.Sum256([]byte(pageStyle))
	return "default-src 'none'; style-src 'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) +
		"'; img-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'"
}()

// newPageTemplate wraps a body template in the common page layout. Its data must embed commonPageData.
func newPageTemplate(name, body string) *template.Template {
	return template.Must(template.New(name).Parse(`<!DOCTYPE html>
<html lang="{{.T "language.code"}}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>{{.Title}}</title><style>` + pageStyle + `</style>{{with .Refresh}}<meta http-equiv="refresh" content="{{.}}">{{end}}</head>
` + body + `</html>
`))
}

// commonPageData holds the template data common to all pages.
type commonPageData struct {
	Title       string
	Refresh     int  // auto-refresh interval in seconds; 0 disables it
	Unencrypted bool // the page is served over plain HTTP
	texts       map[string]string
}

// T returns the translated text for key.
func (d commonPageData) T(key string) string { return d.texts[key] }

// commonPageDataFor returns the common data in the request's language, with the room's name as title.
func (h *Handler) commonPageDataFor(r *http.Request) commonPageData {
	return commonPageData{Title: h.Registry.Roster().State().Name, Unencrypted: httpx.IsPlainHTTP(r), texts: h.Translator.TextsFor(r.Header.Get("Accept-Language"))}
}

// renderPage executes a page template and writes the response.
func (h *Handler) renderPage(w http.ResponseWriter, r *http.Request, status int, page *template.Template, data any) {
	var out bytes.Buffer
	if err := page.Execute(&out, data); err != nil {
		h.WriteError(w, r, err)
		return
	}
	header := w.Header()
	header.Set("Content-Type", "text/html; charset=utf-8")
	header.Set("Content-Security-Policy", contentSecurityPolicy)
	header.Set("Vary", "Accept-Language, Cookie")
	w.WriteHeader(status)
	_, _ = w.Write(out.Bytes()) // the browser may have disconnected
}

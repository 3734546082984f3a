package pages

var signInPage = newPageTemplate("sign-in", `<body><main><h1>{{.Title}}</h1><p>{{if .ReturnPath}}{{.T "certificate.who"}}{{else}}{{.T "noscript.what"}}{{end}}</p>
{{if .Unencrypted}}<p class="open">{{.T "plain_http.banner"}}</p>{{end}}{{with .ErrorText}}<p class="wrong" role="alert">{{.}}</p>{{end}}
<form method="post" action="/read/sign-in" autocomplete="off">
<label for="person">{{.T "noscript.who"}}</label>{{if .NamesHidden}}<input id="person" name="name" required maxlength="120" value="{{.TypedName}}">{{else}}<select id="person" name="person" required>{{$chosen := .Selected}}<option value=""></option>
{{range .People}}<option value="{{.ID}}"{{if eq .ID $chosen}} selected{{end}}>{{.Name}}{{with .FullPosition}}, {{.}}{{end}}</option>
{{end}}</select>{{end}}
<label for="pin">{{.T "signin.pin"}}</label><input id="pin" name="pin" type="password" autocomplete="off" required maxlength="128">
{{if .AsksNewPIN}}<label for="new_pin">{{.T "signin.new_pin"}}</label><input id="new_pin" name="new_pin" type="password" autocomplete="new-password" required maxlength="128">
<label for="again">{{.T "signin.new_pin_again"}}</label><input id="again" name="again" type="password" autocomplete="new-password" required maxlength="128">
{{end}}{{if .AsksCode}}<label for="code">{{.T "signin.code"}}</label><input id="code" name="code" autocomplete="one-time-code" required maxlength="32">
{{end}}{{with .ReturnPath}}<input type="hidden" name="then" value="{{.}}">{{end}}<button>{{.T "signin.enter"}}</button></form>
<p class="help"><a href="/">{{.T "noscript.full"}}</a></p></main></body>`)

var errorPage = newPageTemplate("error", `<body><main><h1>{{.Title}}</h1><p class="wrong" role="alert">{{.Message}}</p>
<p><a class="go" href="/read">{{.T "noscript.back"}}</a></p></main></body>`)

var meetingsPage = newPageTemplate("meetings", `<body><main><h1>{{.Title}}</h1><p>{{.Person}}</p>
{{with .PINResets}}<p class="wrong" role="alert">{{range .}}{{.}} {{end}}{{$.T "signin.reset_help"}}</p>{{end}}{{if .Unencrypted}}<p class="open">{{.T "plain_http.banner"}}</p>{{end}}<h2>{{.T "noscript.meetings"}}</h2>
<ul>{{range .Meetings}}<li><a href="/read/{{.ID}}">{{.Title}}{{with .StartTime}}<br>{{.}}{{end}}{{with .CancellationReason}}<br><strong>{{$.T "schedule.cancelled"}}</strong>: {{.}}{{end}}{{if .Running}}<br>{{$.T "noscript.running"}}{{end}}</a></li>
{{else}}<li>{{.T "noscript.no_meetings"}}</li>{{end}}</ul>
<form method="post" action="/read/sign-out"><button class="plain">{{.T "noscript.leave"}}</button></form></main></body>`)

var agendaPage = newPageTemplate("agenda", `<body><main><p><a href="/read">{{.T "noscript.meetings"}}</a></p><h1>{{.Meeting}}</h1>`+checkInForm+`
{{if .Unencrypted}}<p class="open">{{.T "plain_http.banner"}}</p>{{end}}{{if .Presenting}}<p><a class="go" href="/read/{{.ID}}/now">{{.T "noscript.now"}}</a></p>{{end}}
{{range $item := .Items}}<h2>{{.Number}}. {{if .Title}}{{.Title}}{{else}}{{$.T "noscript.hidden"}}{{end}}</h2>
{{if .Documents}}<ul>{{range .Documents}}<li><a href="/read/{{$.ID}}/{{$item.ID}}/{{.Hash}}">{{.Title}} ({{.Pages}} {{$.T "noscript.pages"}})</a></li>
{{end}}</ul>{{else if not .Hidden}}<p class="help">{{$.T "noscript.no_documents"}}</p>{{end}}
{{end}}</main></body>`)

// pageNavBar is the navigation above and below a page image.
const pageNavBar = `<p class="bar">{{if .Following}}{{else if .Previous}}<a rel="prev" href="/read/{{.ID}}/{{.Item}}/{{.Hash}}?page={{.Previous}}">‹ {{.T "noscript.previous"}}</a>{{else}}<span class="off">‹ {{.T "noscript.previous"}}</span>{{end}}
<b>{{.T "noscript.page"}} {{.Page}}/{{.Pages}}</b>
{{if .Following}}{{else if .Next}}<a rel="next" href="/read/{{.ID}}/{{.Item}}/{{.Hash}}?page={{.Next}}">{{.T "noscript.next"}} ›</a>{{else}}<span class="off">{{.T "noscript.next"}} ›</span>{{end}}</p>`

var documentPage = newPageTemplate("page", `<body><main class="wide"><p><a href="/read/{{.ID}}">{{.T "noscript.agenda"}}</a>{{if .Following}}: {{.T "noscript.now"}}{{end}}</p>
{{if .Unencrypted}}<p class="open">{{.T "plain_http.banner"}}</p>{{end}}`+checkInForm+`
{{if .Page}}<h1>{{.Document}}</h1>`+pageNavBar+`
<img class="sheet" src="{{.ImageURL}}1600" srcset="{{.ImageURL}}800 800w, {{.ImageURL}}1600 1600w" sizes="(min-width: 1200px) 1200px, 100vw" alt="{{.T "noscript.page"}} {{.Page}}/{{.Pages}}: {{.Document}}">
`+pageNavBar+`
{{if .Following}}<p class="bar"><a href="/read/{{.ID}}/{{.Item}}/{{.Hash}}?page={{.Page}}">{{.T "noscript.stay"}}</a></p>
{{else}}<div class="bar"><form action="/read/{{.ID}}/{{.Item}}/{{.Hash}}"><input name="page" type="number" min="1" max="{{.Pages}}" aria-label="{{.T "noscript.page"}}" required><button>{{.T "noscript.go"}}</button></form></div>{{end}}
{{else}}<p>{{.T "noscript.nothing_shown"}}</p>{{end}}</main></body>`)

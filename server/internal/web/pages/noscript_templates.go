package pages

var errorPage = newPageTemplate("error", `<body><main><h1>{{.Title}}</h1><p class="wrong" role="alert">{{.Message}}</p>
<p><a class="go" href="/read">{{.T "noscript.back"}}</a></p></main></body>`)

// The data attributes tell the client's start page who is signed in, and where the client must continue; see start.js.

var meetingsPage = newPageTemplate("meetings", `<body><main data-person="{{.Person.ID}}" data-pin-resets="{{.PINResetsJSON}}">
<h1>{{.T "noscript.meetings"}}</h1><p class="help">{{.Person.Name}} · {{.Title}}</p>
{{with .PINResets}}<p class="wrong" role="alert">{{range .}}{{.}} {{end}}{{$.T "signin.reset_help"}}</p>{{end}}`+notices+`
<ul class="cards">{{range .Meetings}}<li><a href="/read/{{.ID}}"{{if .Running}} data-now="/read/{{.ID}}/now"{{end}}><span>{{.Title}}
<small>{{.StartTime}}{{if .Running}} · <strong>{{$.T "noscript.running"}}</strong>{{end}}</small>
{{with .CancellationReason}}<small><strong>{{$.T "schedule.cancelled"}}</strong>: {{.}}</small>{{end}}</span></a></li>
{{else}}<li>{{.T "noscript.no_meetings"}}</li>{{end}}</ul>
{{if not .IsStart}}<form method="post" action="/read/sign-out"><button class="plain">{{.T "noscript.leave"}}</button></form>{{end}}</main></body>`)

var agendaPage = newPageTemplate("agenda", `<body><main data-person="{{.Person}}" data-address="/meeting/{{.ID}}">
<a class="back" href="/read">{{.T "noscript.meetings"}}</a><h1>{{.Meeting}}</h1>`+notices+`
{{if .Presenting}}<p><a class="go" href="/read/{{.ID}}/now">{{.T "noscript.now"}}</a></p>{{end}}
{{range $item := .Items}}<h2>{{.Number}}. {{if .Title}}{{.Title}}{{else}}{{$.T "noscript.hidden"}}{{end}}</h2>
{{if .Documents}}<ul class="cards">{{range .Documents}}<li><a href="/read/{{$.ID}}/{{$item.ID}}/{{.Hash}}"><span>{{.Title}}<small>{{.Pages}} {{$.T "noscript.pages"}}</small></span></a></li>
{{end}}</ul>{{else if not .Hidden}}<p class="help">{{$.T "noscript.no_documents"}}</p>{{end}}
{{end}}</main></body>`)

// pageTurns is the bar below a page that the user has chosen.
const pageTurns = `<div class="bar turns">
<a class="go plain{{if not .Previous}} off{{end}}" rel="prev" href="/read/{{.ID}}/{{.Item}}/{{.Hash}}?page={{.Previous}}">‹ {{.T "noscript.previous"}}</a>
<form action="/read/{{.ID}}/{{.Item}}/{{.Hash}}"><input name="page" type="number" min="1" max="{{.Pages}}" placeholder="{{.Page}}" aria-label="{{.T "noscript.page"}}" required><button class="plain">{{.T "noscript.go"}}</button></form>
<a class="go plain{{if not .Next}} off{{end}}" rel="next" href="/read/{{.ID}}/{{.Item}}/{{.Hash}}?page={{.Next}}">{{.T "noscript.next"}} ›</a>
{{if .Presenting}}<a class="go" href="/read/{{.ID}}/now">{{.T "noscript.now"}}</a>{{end}}</div>`

var documentPage = newPageTemplate("page", `<body><main class="reader" data-person="{{.Person}}" data-address="{{.ClientAddress}}"
{{if .Page}}data-page="{{.Page}}"{{end}}{{if .Following}} data-follows="{{.ID}}"{{end}}{{if .CheckIn.Sitting}} data-check-in="{{.ID}}"{{end}}>
<div class="bar"><a class="back" href="/read/{{.ID}}">{{.T "noscript.agenda"}}</a><h1>{{if .Page}}{{.Document.Title}}{{else}}{{.T "noscript.now"}}{{end}}</h1>
{{if .Page}}<b>{{.Page}}/{{.Pages}}</b>{{if .Following}}<a class="go plain" href="/read/{{.ID}}/{{.Item}}/{{.Hash}}?page={{.Page}}">{{.T "noscript.stay"}}</a>{{end}}{{end}}</div>
<div class="paper">{{if .Refusal}}<p role="alert">{{.Refusal}}</p>{{else if .Page}}<img class="sheet" src="{{.ImageURL}}1600" srcset="{{.ImageURL}}800 800w, {{.ImageURL}}1600 1600w" sizes="100vw"
alt="{{.T "noscript.page"}} {{.Page}}/{{.Pages}}: {{.Document.Title}}"{{if .Rules.IsConfidential}} data-confidential{{end}}>
{{else}}<p>{{.T "noscript.nothing_shown"}}</p>{{end}}</div>
{{if and .Page (not .Following) (not .Refusal)}}`+pageTurns+`{{end}}`+notices+`</main></body>`)

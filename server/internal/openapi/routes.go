package openapi

import (
	"slices"

	"phonghop/server/internal/integration"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/reanchor"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// Routes returns all routes of a room's server.
func Routes() []Route { return slices.Concat(integrationRoutes, deviceRoutes) }

// Media types.
const (
	binary   = "application/octet-stream"
	calendar = "text/calendar"
	csv      = "text/csv"
	docx     = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
	form     = "application/x-www-form-urlencoded"
	formData = "multipart/form-data"
	html     = "text/html"
	image    = "image/*"
	pdf      = "application/pdf"
	xlsx     = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
)

type createMeetingHeaders struct {
	IdempotencyKey string `header:"Idempotency-Key" required:"true" maxLength:"255" doc:"The caller's own ID for this meeting. It never expires."`
}

type webhookHeaders struct {
	ID        string `header:"Webhook-Id" required:"true" doc:"The same in every retry. Use it to drop duplicates."`
	Timestamp string `header:"Webhook-Timestamp" required:"true" doc:"The time of this attempt, in Unix seconds."`
	Signature string `header:"Webhook-Signature" required:"true" doc:"\"v1,\" and the base64 of the HMAC-SHA256 of ID.TIMESTAMP.BODY."`
}

type socketTicket struct {
	Ticket string `json:"ticket"`
}

var integrationRoutes = []Route{
	{Pattern: "GET /api/v1/meetings", ID: "listMeetings", Scope: protocol.ScopeMeetingsRead, Summary: "List meetings",
		Params: integration.MeetingQuery{}, Reply: integration.MeetingPage{}},
	{Pattern: "GET /api/v1/meetings/{meeting}", ID: "getMeeting", Scope: protocol.ScopeMeetingsRead, Summary: "Get a meeting with its agenda",
		Reply: integration.MeetingDetail{}},
	{Pattern: "POST /api/v1/meetings", ID: "createMeeting", Scope: protocol.ScopeMeetingsWrite, Summary: "Create a meeting",
		Description: "The meeting is a draft until one of its secretaries publishes it in the app. Repeat a request until it gets an answer: one Idempotency-Key creates one meeting. Unknown fields are refused.",
		Params:      createMeetingHeaders{}, Body: integration.NewMeeting{}, Reply: integration.MeetingDetail{}, Status: 201},
	{Pattern: "GET /api/v1/meetings/{meeting}/documents", ID: "listDocuments", Scope: protocol.ScopeDocumentsRead, Summary: "List a meeting's documents",
		Reply: integration.DocumentList{}},
	{Pattern: "GET /api/v1/meetings/{meeting}/files/{hash}", ID: "downloadFile", Scope: protocol.ScopeDocumentsRead, Summary: "Download a document",
		Description: "Serves the files that the document list names. Supports Range requests.", Reply: File(pdf)},
	{Pattern: "PUT /api/v1/meetings/{meeting}/items/{item}/documents/{document}", ID: "uploadDocument", Scope: protocol.ScopeDocumentsWrite, Summary: "Upload a document",
		Description: "The body is the file. Office files and images are converted to PDF. The caller chooses the document's ID: 1 to 64 letters, digits, _ or -. " +
			"A different file for an existing ID becomes a new version. The account's owner must be a secretary of the meeting.",
		Params: integration.UploadQuery{}, Body: File(binary), Reply: integration.UploadResult{}, Status: 201},
	{Pattern: "GET /api/v1/meetings/{meeting}/decisions", ID: "listDecisions", Scope: protocol.ScopeDecisionsRead, Summary: "List a meeting's conclusions and vote results",
		Reply: integration.DecisionList{}},
	{Pattern: "GET /api/v1/tasks", ID: "listTasks", Scope: protocol.ScopeTasksRead, Summary: "List the tasks assigned at meetings",
		Description: "Ordered by ID. Subtasks and progress reports are left out.", Params: integration.TaskQuery{}, Reply: integration.TaskPage{}},
	{Pattern: "GET /api/v1/people", ID: "listPeople", Scope: protocol.ScopeMeetingsRead, Summary: "List people",
		Params: integration.PageQuery{}, Reply: integration.PersonPage{}},
	{Pattern: "GET /api/v1/units", ID: "listUnits", Scope: protocol.ScopeMeetingsRead, Summary: "List units and standing bodies", Reply: integration.UnitList{}},
}

// Beginnings of paths in deviceRoutes.
const (
	meetingPath      = "/v1/meetings/{meeting}"
	documentPath     = meetingPath + "/items/{item}/documents/{hash}"
	votePath         = meetingPath + "/items/{item}/votes/{vote}"
	officialPath     = meetingPath + "/official/{paper}"
	taskDocumentPath = "/v1/tasks/{task}/documents/{hash}"
)

var deviceRoutes = []Route{
	// Pages.
	{Pattern: "GET /{$}", Summary: "Open the browser client", Public: true, Reply: File(html)},
	{Pattern: "GET /client/{file}", Summary: "Get a file of the browser client", Public: true, Reply: File("*/*")},
	{Pattern: "GET /join", Summary: "Show how to join the room", Public: true, Reply: File(html)},
	{Pattern: "GET /help", Summary: "Show how to trust the room's certificate", Public: true, Reply: File(html)},
	{Pattern: "GET /help.png", Summary: "Get a QR code of the help page", Public: true, Reply: File(image)},
	{Pattern: "GET /authority.pem", Summary: "Get the room's CA certificate", Public: true, Reply: File("application/x-x509-ca-cert")},
	{Pattern: "GET /phonghop.mobileconfig", Summary: "Get the CA certificate as an Apple profile", Public: true, Reply: File("application/x-apple-aspen-config")},
	{Pattern: "GET /certificate", Summary: "Show the institution's certificate", Reply: File(html)},
	{Pattern: "POST /certificate", Summary: "Install the institution's certificate", Body: File(formData), Reply: File(html)},
	{Pattern: "POST /certificate/drop", Summary: "Remove the institution's certificate", Status: 303},
	{Pattern: "GET /app/{installer}", Summary: "Download an installer of the client", Public: true, Reply: File("*/*")},
	{Pattern: "GET /installers", Summary: "Show the client's installers", Reply: File(html)},
	{Pattern: "POST /installers", Summary: "Upload installers of the client", Body: File(formData), Reply: File(html)},
	{Pattern: "POST /installers/drop", Summary: "Remove an installer", Body: File(form), Status: 303},
	{Pattern: "GET /recovery", Summary: "Show the recovery sheet for backups", Reply: File(html)},
	{Pattern: "POST /recovery", Summary: "Confirm that the recovery sheet was printed", Body: File(form), Status: 303},
	{Pattern: "GET /sign-in/office", Summary: "Start an OpenID Connect sign-in", Public: true, Status: 303},
	{Pattern: "GET /sign-in/office/callback", Summary: "Finish an OpenID Connect sign-in and show its code", Public: true, Reply: File(html)},
	{Pattern: "GET /read", Summary: "List meetings without scripts", Public: true, Reply: File(html)},
	{Pattern: "POST /read/sign-in", Summary: "Sign in without scripts", Public: true, Body: File(form), Status: 303},
	{Pattern: "POST /read/sign-out", Summary: "Sign out without scripts", Public: true, Status: 303},
	{Pattern: "GET /read/{meeting}", Summary: "Show an agenda without scripts", Reply: File(html)},
	{Pattern: "GET /read/{meeting}/now", Summary: "Show the presented page without scripts", Reply: File(html)},
	{Pattern: "GET /read/{meeting}/{item}/{hash}", Summary: "Show a page without scripts", Query: "page", Reply: File(html)},
	{Pattern: "GET /api/docs", Summary: "Show this reference", Public: true, Reply: File(html)},
	{Pattern: "GET /api/openapi.json", Summary: "Get the OpenAPI document of all routes", Public: true, Reply: map[string]any{}},
	{Pattern: "GET /api/v1/openapi.json", Summary: "Get the OpenAPI document for other systems", Public: true, Reply: map[string]any{}},

	// The server and the room.
	{Pattern: "GET /healthz", Summary: "Check that the server runs", Public: true, Reply: protocol.Health{}},
	{Pattern: "GET /metrics", Summary: "Get Prometheus metrics, from the server's own machine", Public: true, Reply: File("text/plain")},
	{Pattern: "GET /v1/health-report", Summary: "Check the server and its host", Query: "lang", Reply: protocol.HealthReport{}},
	{Pattern: "GET /v1/server-log", Summary: "List recent warnings and errors", Reply: protocol.ServerLog{}},
	{Pattern: "GET /v1/room", Summary: "Get the room's name and people", Public: true, Reply: protocol.RoomInfo{}},
	{Pattern: "PUT /v1/room", Summary: "Rename the room", Body: roster.SetRoomName{}},
	{Pattern: "PUT /v1/lists/{list}", Summary: "Replace a suggestion list", Body: protocol.SuggestionList{}},
	{Pattern: "PUT /v1/emblem", Summary: "Replace the emblem", Body: roster.SetEmblem{}},
	{Pattern: "PUT /v1/groups/{group}", Summary: "Save a group of participants", Body: roster.Group{}},
	{Pattern: "DELETE /v1/groups/{group}", Summary: "Delete a group of participants"},
	{Pattern: "PUT /v1/rules/{rule}", Summary: "Save a voting rule", Body: roster.Rule{}, Reply: roster.Rule{}},
	{Pattern: "DELETE /v1/rules/{rule}", Summary: "Delete a voting rule"},
	{Pattern: "PUT /v1/days-off/{year}", Summary: "Save a year's holiday schedule", Body: workday.HolidaySchedule{}},
	{Pattern: "DELETE /v1/days-off/{year}", Summary: "Delete a year's holiday schedule"},
	{Pattern: "GET /v1/identity-provider", Summary: "Get the identity provider's settings, state and accounts", Reply: protocol.IdentityProvider{}},
	{Pattern: "PUT /v1/identity-provider", Summary: "Replace the identity provider's settings", Body: protocol.IdentitySettings{}, Reply: protocol.IdentityProvider{}},
	{Pattern: "POST /v1/identity-provider/check", Summary: "Contact the identity provider now", Reply: protocol.IdentityProvider{}},
	{Pattern: "POST /v1/identity-provider/links", Summary: "Import, link or unlink directory accounts", Body: protocol.IdentityLinks{}, Reply: protocol.IdentityProvider{}},
	{Pattern: "GET /v1/mail", Summary: "Get the mail settings", Reply: protocol.MailSettings{}},
	{Pattern: "PUT /v1/mail", Summary: "Replace the mail settings", Body: protocol.MailSettings{}, Reply: protocol.MailSettings{}},
	{Pattern: "POST /v1/mail/test", Summary: "Send a test e-mail", Body: protocol.MailTest{}, Reply: protocol.MailTestResult{}},
	{Pattern: "GET /v1/signature-trust", Summary: "List trusted certificates and revocation lists", Reply: protocol.SignatureTrust{}},
	{Pattern: "POST /v1/signature-trust", Summary: "Add a certificate or a revocation list", Body: File(binary), Reply: protocol.SignatureTrust{}},
	{Pattern: "DELETE /v1/signature-trust/{entry}", Summary: "Remove a certificate or a revocation list", Reply: protocol.SignatureTrust{}},

	// Service accounts and webhooks.
	{Pattern: "GET /v1/integrations", Summary: "List service accounts and webhooks", Reply: protocol.Integrations{}},
	{Pattern: "PUT /v1/service-accounts/{account}", Summary: "Save a service account", Body: protocol.ServiceAccountSettings{}, Reply: protocol.Integrations{}},
	{Pattern: "DELETE /v1/service-accounts/{account}", Summary: "Delete a service account", Reply: protocol.Integrations{}},
	{Pattern: "POST /v1/service-accounts/{account}/keys", Summary: "Issue an API key", Reply: protocol.Integrations{}},
	{Pattern: "DELETE /v1/service-accounts/{account}/keys/{key}", Summary: "Revoke an API key", Reply: protocol.Integrations{}},
	{Pattern: "PUT /v1/webhooks/{webhook}", Summary: "Save a webhook", Body: protocol.WebhookSettings{}, Reply: protocol.Integrations{}},
	{Pattern: "DELETE /v1/webhooks/{webhook}", Summary: "Delete a webhook", Reply: protocol.Integrations{}},
	{Pattern: "POST /v1/webhooks/{webhook}/secret", Summary: "Replace a webhook's secret", Reply: protocol.Integrations{}},
	{Pattern: "POST /v1/webhooks/{webhook}/test", Summary: "Send a test message to a webhook", Reply: protocol.Integrations{}},

	// Sessions, people and devices.
	{Pattern: "POST /v1/sessions", Summary: "Sign in", Public: true, Body: protocol.SignInRequest{}, Reply: protocol.Session{}, Status: 201},
	{Pattern: "POST /v1/sessions/current/unlock", Summary: "Check the PIN to lift the idle lock", Body: protocol.UnlockRequest{}},
	{Pattern: "GET /v1/security", Summary: "Get the security profile and the approved devices", Reply: protocol.Security{}},
	{Pattern: "PUT /v1/security", Summary: "Choose the security profile", Body: roster.SetProfile{}, Reply: protocol.Security{}},
	{Pattern: "POST /v1/security/recovery-codes", Summary: "Replace the caller's recovery codes", Reply: protocol.Security{}},
	{Pattern: "PUT /v1/security/devices/{device}", Summary: "Approve a device", Reply: protocol.Security{}},
	{Pattern: "DELETE /v1/security/devices/{device}", Summary: "Reject a device or withdraw its approval", Reply: protocol.Security{}},
	{Pattern: "GET /v1/accounts", Summary: "List all accounts", Query: "form", Reply: File(csv).OrJSON(protocol.AccountList{})},
	{Pattern: "DELETE /v1/sessions/current", Summary: "Sign out"},
	{Pattern: "POST /v1/sessions/current/cache-key", Summary: "Get the key for a shared device's cache", Reply: protocol.CacheKey{}},
	{Pattern: "POST /v1/socket-ticket", Summary: "Get a ticket for the WebSocket", Reply: socketTicket{}, Status: 201},
	{Pattern: "GET /v1/socket", Summary: "Open the WebSocket", Query: "ticket", Status: 101},
	{Pattern: "GET /v1/me", Summary: "Get the signed-in person", Reply: roster.Person{}},
	{Pattern: "GET /v1/directory", Summary: "Search the people of other rooms", Query: "q", Reply: protocol.Directory{}},
	{Pattern: "POST /v1/people", Summary: "Add a person", Body: protocol.CreatePersonRequest{}, Reply: roster.Person{}, Status: 201},
	{Pattern: "PUT /v1/people/{person}", Summary: "Change a person", Body: roster.Person{}, Reply: roster.Person{}},
	{Pattern: "DELETE /v1/people/{person}", Summary: "Remove a person"},
	{Pattern: "PUT /v1/people/{person}/pin", Summary: "Change a PIN", Body: protocol.ChangePINRequest{}},
	{Pattern: "POST /v1/people/{person}/admission", Summary: "Issue a code that unblocks signing in", Reply: protocol.SignInUnblockCode{}, Status: 201},
	{Pattern: "GET /v1/contacts", Summary: "List contact details", Reply: protocol.Contacts{}},
	{Pattern: "PUT /v1/people/{person}/contact", Summary: "Save a person's contact details", Body: roster.Contact{}, Reply: roster.Contact{}},
	{Pattern: "POST /v1/slips", Summary: "Print PIN handouts", Body: protocol.PINHandoutRequest{}, Reply: File(pdf)},
	{Pattern: "GET /v1/audit", Summary: "Read the audit log", Query: "person category text refused from to before form", Reply: File(csv).OrJSON(protocol.AuditLog{})},
	{Pattern: "POST /v1/audit/activities", Summary: "Report the documents opened or printed on this device", Body: protocol.DocumentActivities{}},
	{Pattern: "GET /v1/sign-ins", Summary: "Read the sign-in log", Query: "person refused from to before form", Reply: File(csv).OrJSON(protocol.SignInLog{})},
	{Pattern: "GET /v1/people/{person}/devices", Summary: "List a person's devices", Reply: protocol.Devices{}},
	{Pattern: "DELETE /v1/people/{person}/devices/{device}", Summary: "Report a device as lost"},
	{Pattern: "DELETE /v1/people/{person}/devices/{device}/sign-in", Summary: "Sign a device out"},
	{Pattern: "GET /v1/devices", Summary: "List all devices", Reply: protocol.AllDevices{}},
	{Pattern: "PUT /v1/devices/current", Summary: "Report this device's downloads", Body: protocol.DeviceReport{}},

	// Units and standing bodies.
	{Pattern: "POST /v1/organization/changes", Summary: "Change units, positions and standing bodies", Body: org.Change{}},
	{Pattern: "GET /v1/organization/export", Summary: "Export units and people", Reply: File(xlsx)},
	{Pattern: "POST /v1/organization/import", Summary: "Preview an import of units and people", Body: File(xlsx), Reply: protocol.ImportPreview{}},
	{Pattern: "PUT /v1/people/{person}/lock", Summary: "Lock or unlock an account", Body: protocol.AccountLock{}},
	{Pattern: "GET /v1/units/{unit}/meetings", Summary: "List a unit's meetings", Query: "role body from to", Reply: protocol.UnitMeetings{}},
	{Pattern: "PUT /v1/halls", Summary: "Save a hall's seat map", Body: roster.SetHall{}},

	// Meetings and votes.
	{Pattern: "GET /v1/meetings", Summary: "List the person's meetings", Reply: protocol.Meetings{}},
	{Pattern: "GET " + meetingPath, Summary: "Get the snapshots of a meeting's streams", Reply: protocol.MeetingView{}},
	{Pattern: "POST " + meetingPath + "/commands", Summary: "Execute a command", Body: protocol.CommandRequest{}, Reply: protocol.CommandResponse{}},
	{Pattern: "GET " + meetingPath + "/search", Summary: "Search a meeting", Query: "q item hash from", Reply: protocol.SearchResponse{}},
	{Pattern: "GET /v1/search", Summary: "Search all meetings", Query: "q unit kind after before from library", Reply: protocol.MeetingSearchResponse{}},
	{Pattern: "GET /v1/notes", Summary: "List the caller's private notes", Query: "from", Reply: protocol.NoteList{}},
	{Pattern: "GET " + votePath, Summary: "Get a vote", Reply: protocol.VoteView{}},
	{Pattern: "POST " + votePath + "/credential", Summary: "Get a blind signature for a secret ballot", Body: protocol.CredentialRequest{}, Reply: protocol.CredentialResponse{}},
	{Pattern: "POST /v1/ballots", Summary: "Cast a secret ballot", Public: true, Body: protocol.SecretBallot{}, Reply: protocol.BallotResponse{}},
	{Pattern: "GET " + votePath + "/ballots", Summary: "List the ballots of a secret vote", Reply: protocol.BallotList{}},
	{Pattern: "GET " + votePath + "/report", Summary: "Get the record of a vote", Query: "form", Reply: File(pdf, docx, csv).OrJSON(map[string]any{})},
	{Pattern: "GET " + votePath + "/opinions", Summary: "Get the summary of written opinions", Query: "form", Reply: File(pdf, docx)},
	{Pattern: "GET " + votePath + "/opinions/{person}", Summary: "Get a person's written opinion", Reply: File(pdf)},

	// Documents.
	{Pattern: "POST /v1/documents", Summary: "Upload a file", Query: "name upload from size", Body: File(binary), Reply: protocol.UploadResponse{}, Status: 201},
	{Pattern: "GET /v1/uploads/{upload}", Summary: "Get the progress of an upload", Reply: protocol.UploadProgress{}},
	{Pattern: "DELETE /v1/uploads/{upload}", Summary: "Discard a partial upload"},
	{Pattern: "GET /v1/meetings/{meeting}/items/{item}/deliveries/{document}", Summary: "List the devices that received a confidential document", Reply: protocol.Deliveries{}},
	{Pattern: "POST /v1/recalls/confirmations", Summary: "Confirm that this device deleted recalled files", Body: protocol.RecallConfirmation{}},
	{Pattern: "GET /v1/secret-register", Summary: "Read the register of state secrets", Reply: protocol.SecretRegister{}},
	{Pattern: "GET /v1/independent-lan", Summary: "Check the independent LAN mode", Reply: protocol.IndependentLAN{}},
	{Pattern: "PUT /v1/independent-lan", Summary: "Declare or end the independent LAN mode", Body: protocol.LANDeclaration{}, Reply: protocol.IndependentLAN{}},
	{Pattern: "GET " + documentPath, Summary: "Download a document", Query: "handling", Reply: File(pdf)},
	{Pattern: "GET " + documentPath + "/info", Summary: "Get a document's pages, outline and signatures", Query: "handling", Reply: protocol.DocumentInfo{}},
	{Pattern: "GET " + documentPath + "/recognition", Summary: "Get the progress of text recognition", Query: "handling", Reply: protocol.Recognition{}},
	{Pattern: "GET " + documentPath + "/original", Summary: "Download the file before its conversion", Reply: File(binary)},
	{Pattern: "GET " + documentPath + "/annotated", Summary: "Download a document with annotations", Query: "layer handling", Reply: File(pdf)},
	{Pattern: "GET " + documentPath + "/carried", Summary: "Map positions from another version", Query: "from handling", Reply: reanchor.Map{}},
	{Pattern: "GET " + documentPath + "/pages/{page}", Summary: "Get a page image", Query: "width handling", Reply: File(image)},
	{Pattern: "GET " + documentPath + "/pages/{page}/tile", Summary: "Get a tile of a page image", Query: "width x y handling", Reply: File(image)},
	{Pattern: "GET " + documentPath + "/pages/{page}/text", Summary: "Get a page's text", Reply: protocol.PageText{}},
	{Pattern: "POST " + documentPath + "/turned", Summary: "Rotate pages", Body: protocol.RotatePagesRequest{}, Reply: protocol.UploadResponse{}, Status: 201},

	// Generated documents and invitations.
	{Pattern: "GET " + meetingPath + "/attendance", Summary: "Get the attendance list", Query: "sitting form", Reply: File(pdf, xlsx)},
	{Pattern: "GET " + meetingPath + "/seat-cards", Summary: "Get the seat cards", Query: "address", Reply: File(pdf)},
	{Pattern: "GET " + meetingPath + "/papers", Summary: "List the kinds of report and their templates", Reply: protocol.ReportTemplates{}},
	{Pattern: "GET " + meetingPath + "/papers/{paper}", Summary: "Generate a report", Query: "item own", Reply: File(pdf, docx)},
	{Pattern: "GET " + meetingPath + "/papers/{paper}/text", Summary: "Get a report's passages", Query: "item", Reply: protocol.ReportText{}},
	{Pattern: "PUT " + meetingPath + "/papers/{paper}/text", Summary: "Edit a report's passage", Query: "item", Body: protocol.PassageChange{}, Reply: protocol.ReportText{}},
	{Pattern: "PUT /v1/forms/{paper}", Summary: "Save a template", Query: "name", Body: File(docx, "application/msword")},
	{Pattern: "GET /v1/forms/{paper}/sample", Summary: "Get a sample template", Reply: File(docx)},
	{Pattern: "DELETE /v1/forms/{paper}", Summary: "Delete a template"},
	{Pattern: "GET " + meetingPath + "/invitations", Summary: "List the invitations", Reply: protocol.Invitations{}},
	{Pattern: "POST " + meetingPath + "/invitations", Summary: "Send invitations by e-mail", Body: protocol.SendInvitations{}, Reply: protocol.Invitations{}},
	{Pattern: "POST " + meetingPath + "/invitations/copies", Summary: "Record that an invitation was copied", Body: protocol.RecordInvitationCopy{}, Reply: protocol.Invitations{}},
	{Pattern: "GET " + meetingPath + "/phones", Summary: "Get the participants' phone numbers", Reply: File(xlsx)},
	{Pattern: "GET " + meetingPath + "/calendar", Summary: "Get the meeting as a calendar entry", Reply: File(calendar)},

	// Official documents.
	{Pattern: "GET " + officialPath, Summary: "Get the state of an official document", Query: "item", Reply: protocol.OfficialStatus{}},
	{Pattern: "POST " + officialPath + "/submit", Summary: "Submit a document to the chair", Query: "item", Body: protocol.SubmitOfficial{}, Reply: protocol.OfficialStatus{}},
	{Pattern: "POST " + officialPath + "/approve", Summary: "Approve a document", Query: "item", Body: protocol.OfficialFile{}, Reply: protocol.OfficialStatus{}},
	{Pattern: "POST " + officialPath + "/number", Summary: "Number a document", Query: "item", Body: protocol.NumberOfficial{}, Reply: protocol.OfficialStatus{}},
	{Pattern: "POST " + officialPath + "/scan", Summary: "Attach the scan of the signed paper", Query: "item", Body: protocol.OfficialFile{}, Reply: protocol.OfficialStatus{}},
	{Pattern: "POST " + officialPath + "/signed", Summary: "Upload a digitally signed file", Query: "item version role", Body: File(pdf), Reply: protocol.OfficialStatus{}},
	{Pattern: "POST " + officialPath + "/signing", Summary: "Begin a digital signature", Query: "item", Body: protocol.BeginSigning{}, Reply: protocol.SigningProgress{}},
	{Pattern: "POST " + officialPath + "/signing/{signing}", Summary: "Continue a digital signature", Query: "item", Body: protocol.SignedDigest{}, Reply: protocol.SigningProgress{}},
	{Pattern: "POST " + officialPath + "/sign-service", Summary: "Create URLs for VGCA SignService", Query: "item", Body: protocol.SigningTarget{}, Reply: protocol.SignServiceURLs{}},
	{Pattern: "GET /v1/sign-service/{token}/{file}", Summary: "Download the file to sign", Public: true, Reply: File(pdf)},
	{Pattern: "POST /v1/sign-service/{token}", Summary: "Upload the signed file", Public: true, Body: File(formData), Reply: protocol.SignServiceReceipt{}},
	{Pattern: "POST " + officialPath + "/issue", Summary: "Issue a document", Query: "item", Body: protocol.IssueOfficial{}, Reply: protocol.OfficialStatus{}},
	{Pattern: "POST /v1/meetings/{meeting}/answer-form", Summary: "Generate the form of one's written opinion for signing", Reply: protocol.SigningTarget{}},
	{Pattern: "POST /v1/exports", Summary: "Request an export", Body: protocol.ExportRequest{}, Reply: protocol.ExportStatus{}, Status: 201},
	{Pattern: "GET /v1/exports/{export}", Summary: "Get the progress of an export", Reply: protocol.ExportStatus{}},
	{Pattern: "GET /v1/exports/{export}/file", Summary: "Download an export", Reply: File(pdf, "application/zip")},
	{Pattern: "GET /v1/register", Summary: "Read the register of document numbers", Query: "year paper", Reply: protocol.NumberRegister{}},

	// Erasing files.
	{Pattern: "GET /v1/erasable-files", Summary: "Find the files that the caller may erase", Query: "q", Reply: protocol.ErasableFiles{}},
	{Pattern: "GET /v1/erasures", Summary: "List erasures", Reply: protocol.Erasures{}},
	{Pattern: "PUT /v1/erasures/{hash}", Summary: "Erase a file, or ask for that", Body: protocol.EraseFileRequest{}, Reply: protocol.Erasures{}},
	{Pattern: "POST /v1/erasures/{hash}/approval", Summary: "Approve an erasure", Reply: protocol.Erasures{}},
	{Pattern: "DELETE /v1/erasures/{hash}", Summary: "Withdraw a request to erase a file", Reply: protocol.Erasures{}},

	// Statistics.
	{Pattern: "GET /v1/statistics", Summary: "Get the statistics of a period", Query: "from until body unit", Reply: protocol.Statistics{}},
	{Pattern: "GET /v1/statistics/report", Summary: "Export the statistics of a period", Query: "from until body unit form", Reply: File(xlsx, pdf, docx)},

	// Tasks.
	{Pattern: "GET /v1/tasks", Summary: "Export the task list", Query: "meeting over review kind form", Reply: File(xlsx, pdf, docx)},
	{Pattern: "GET /v1/task-figures", Summary: "Count tasks", Query: "meeting review kind", Reply: protocol.TaskStats{}},
	{Pattern: "GET /v1/task-calendar", Summary: "Get the address of the deadline calendar", Reply: protocol.TaskCalendar{}},
	{Pattern: "POST /v1/task-calendar", Summary: "Replace the address of the deadline calendar", Reply: protocol.TaskCalendar{}},
	{Pattern: "DELETE /v1/task-calendar", Summary: "Delete the address of the deadline calendar"},
	{Pattern: "GET /v1/calendars/{person}/{key}", Summary: "Get the deadline calendar", Public: true, Reply: File(calendar)},
	{Pattern: "GET " + taskDocumentPath, Summary: "Download a task's file", Reply: File(pdf)},
	{Pattern: "GET " + taskDocumentPath + "/info", Summary: "Get the pages, outline and signatures of a task's file", Reply: protocol.DocumentInfo{}},
	{Pattern: "GET " + taskDocumentPath + "/recognition", Summary: "Get the progress of text recognition in a task's file", Reply: protocol.Recognition{}},
	{Pattern: "GET " + taskDocumentPath + "/original", Summary: "Download a task's file before its conversion", Reply: File(binary)},
	{Pattern: "GET " + taskDocumentPath + "/pages/{page}", Summary: "Get a page image of a task's file", Query: "width", Reply: File(image)},
	{Pattern: "GET " + taskDocumentPath + "/pages/{page}/tile", Summary: "Get a tile of a page image of a task's file", Query: "width x y", Reply: File(image)},
	{Pattern: "GET " + taskDocumentPath + "/pages/{page}/text", Summary: "Get a page's text of a task's file", Reply: protocol.PageText{}},
}

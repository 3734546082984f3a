// Package api serves the REST API of shared/protocol/SPEC.md, with one handler type per resource: RoomHandler,
// PeopleHandler, MeetingHandler, DocumentHandler, ReportHandler, SigningHandler, TaskHandler and IntegrationHandler.
// Set a handler's
// exported fields, which web.Config describes, and call Register once. It is then safe for concurrent use.
package api

import (
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Register adds the routes for the room's settings and health.
func (h *RoomHandler) Register(r *httpx.Router) {
	r.HandlePublic("GET /healthz", h.serveLivenessCheck)
	r.HandlePublic("GET /v1/room", h.serveRoomInfo)
	r.HandleSignedIn("PUT /v1/room", h.setRoomName)
	r.HandleSignedIn("PUT /v1/lists/{list}", h.setSuggestionList)
	r.HandleSignedIn("PUT /v1/emblem", h.setEmblem)
	r.HandleSignedIn("PUT /v1/groups/{group}", h.setGroup)
	r.HandleSignedIn("DELETE /v1/groups/{group}", h.removeGroup)
	r.HandleSignedIn("PUT /v1/halls", h.setHall)
	r.HandleSignedIn("PUT /v1/rules/{rule}", h.setVotingRule)
	r.HandleSignedIn("DELETE /v1/rules/{rule}", h.removeVotingRule)
	r.HandleSignedIn("PUT /v1/days-off/{year}", h.setDaysOff)
	r.HandleSignedIn("DELETE /v1/days-off/{year}", h.removeDaysOff)
	r.HandlePublic("GET /v1/health-report", h.serveHealthReport)
	r.HandleAdmin("GET /v1/server-log", h.serveRecentLogs)
	r.HandleAdmin("GET /v1/mail", h.serveMailSettings)
	r.HandleAdmin("PUT /v1/mail", h.saveMailSettings)
	r.HandleAdmin("POST /v1/mail/test", h.sendTestMail)
}

// Register initializes h and adds the routes for people, units, sessions and devices.
func (h *PeopleHandler) Register(r *httpx.Router) {
	h.workbookSemaphore = make(chan struct{}, 1)
	r.HandlePublic("POST /v1/sessions", h.signIn)
	r.HandlePublic("DELETE /v1/sessions/current", h.signOut)
	r.HandleSignedIn("POST /v1/sessions/current/cache-key", h.issueCacheKey)
	r.HandleSignedIn("GET /v1/me", h.getCurrentPerson)
	r.HandleAdmin("GET /v1/directory", h.searchDirectory)
	r.HandleSignedIn("POST /v1/organization/changes", h.changeOrg)
	r.HandleSignedIn("GET /v1/organization/export", h.exportOrg)
	r.HandleSignedIn("POST /v1/organization/import", h.previewOrgImport)
	r.HandleSignedIn("POST /v1/people", h.addPerson)
	r.HandleSignedIn("PUT /v1/people/{person}/lock", h.lockPerson)
	r.HandleSignedIn("PUT /v1/people/{person}", h.setPerson)
	r.HandleSignedIn("DELETE /v1/people/{person}", h.removePerson)
	r.HandleSignedIn("PUT /v1/people/{person}/pin", h.setPIN)
	r.HandleSignedIn("POST /v1/people/{person}/admission", h.issueAdmissionCode)
	r.HandleAdmin("GET /v1/identity-provider", h.serveIdentityProvider)
	r.HandleAdmin("PUT /v1/identity-provider", h.saveIdentitySettings)
	r.HandleAdmin("POST /v1/identity-provider/check", h.checkIdentityProvider)
	r.HandleAdmin("POST /v1/identity-provider/links", h.changeIdentityLinks)
	r.HandleAdmin("GET /v1/contacts", h.listContacts)
	r.HandleAdmin("PUT /v1/people/{person}/contact", h.setContact)
	r.HandleAdmin("GET /v1/sign-ins", h.listSignIns)
	r.HandleSignedIn("GET /v1/people/{person}/devices", h.listPersonDevices)
	r.HandleSignedIn("DELETE /v1/people/{person}/devices/{device}", h.reportLostDevice)
	r.HandleSignedIn("DELETE /v1/people/{person}/devices/{device}/sign-in", h.signOutDevice)
	r.HandleAdmin("GET /v1/devices", h.listAllDevices)
	r.HandleSignedIn("PUT /v1/devices/current", h.saveDeviceReport)
}

// Register adds the routes for the security profile, approved devices and the account list.
func (h *SecurityHandler) Register(r *httpx.Router) {
	r.HandleAdmin("GET /v1/security", h.serveSecurity)
	r.HandleAdmin("PUT /v1/security", h.setProfile)
	r.HandleAdmin("POST /v1/security/recovery-codes", h.replaceRecoveryCodes)
	r.HandleAdmin("PUT /v1/security/devices/{device}", h.decideDevice)
	r.HandleAdmin("DELETE /v1/security/devices/{device}", h.decideDevice)
	r.HandleSignedIn("GET /v1/accounts", h.listAccounts)
	r.HandleSignedIn("POST /v1/sessions/current/unlock", h.checkPIN)
}

// Register initializes h and adds the routes for meetings and votes.
func (h *MeetingHandler) Register(r *httpx.Router) {
	h.ballotSemaphore = make(chan struct{}, maxConcurrentBallots)
	r.HandleSignedIn("GET /v1/meetings", h.listMeetings)
	r.HandleSignedIn("GET /v1/units/{unit}/meetings", h.listUnitMeetings)
	r.HandleSignedIn("GET /v1/meetings/{meeting}", h.serveMeetingView)
	r.HandleSignedIn("POST /v1/meetings/{meeting}/commands", h.executeCommand)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}", h.serveVoteView)
	r.HandleSignedIn("POST /v1/meetings/{meeting}/items/{item}/votes/{vote}/credential", h.issueBallotCredential)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/ballots", h.serveBallotList)
	r.HandlePublic("POST /v1/ballots", h.castSecretBallot) // must equal httpx.anonymousBallotRoute
}

// Register initializes h and adds the routes for uploaded documents.
func (h *DocumentHandler) Register(r *httpx.Router) {
	h.uploadSemaphore, h.exportSemaphore = make(chan struct{}, h.MaxConcurrentUploads), make(chan struct{}, 1)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/search", h.search)
	r.HandleSignedIn("GET /v1/search", h.searchAllMeetings)
	r.HandleSignedIn("GET /v1/notes", h.listNotes)
	r.HandleSignedIn("POST /v1/documents", h.upload)
	r.HandleSignedIn("GET /v1/uploads/{upload}", h.serveUploadProgress)
	r.HandleSignedIn("DELETE /v1/uploads/{upload}", h.cancelUpload)
	r.HandleAdmin("GET /v1/signature-trust", h.listSignatureTrust)
	r.HandleAdmin("POST /v1/signature-trust", h.addSignatureTrust)
	r.HandleAdmin("DELETE /v1/signature-trust/{entry}", h.removeSignatureTrust)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/items/{item}/deliveries/{document}", h.listDeliveries)
	r.HandleSignedIn("POST /v1/recalls/confirmations", h.confirmRecall)
	r.HandleSignedIn("GET /v1/secret-register", h.requireStaff(h.serveSecretRegister))
	r.HandleSignedIn("GET /v1/independent-lan", h.requireStaff(h.serveIndependentLAN))
	r.HandleAdmin("PUT /v1/independent-lan", h.declareIndependentLAN)
	const doc = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}"
	r.HandleSignedIn(doc, h.serveDocumentFile)
	r.HandleSignedIn(doc+"/info", h.serveDocumentInfo)
	r.HandleSignedIn(doc+"/recognition", h.serveRecognition)
	r.HandleSignedIn(doc+"/original", h.serveOriginalFile)
	r.HandleSignedIn("POST /v1/meetings/{meeting}/items/{item}/documents/{hash}/turned", h.rotatePages)
	r.HandleSignedIn(doc+"/annotated", h.exportAnnotated)
	r.HandleSignedIn(doc+"/carried", h.servePositionMap)
	r.HandleSignedIn(doc+"/pages/{page}", h.servePageImage)
	r.HandleSignedIn(doc+"/pages/{page}/tile", h.servePageTile)
	r.HandleSignedIn(doc+"/pages/{page}/text", h.servePageText)
	const taskDoc = "GET /v1/tasks/{task}/documents/{hash}" // the same routes for a task's files
	r.HandleSignedIn(taskDoc, h.serveDocumentFile)
	r.HandleSignedIn(taskDoc+"/info", h.serveDocumentInfo)
	r.HandleSignedIn(taskDoc+"/recognition", h.serveRecognition)
	r.HandleSignedIn(taskDoc+"/original", h.serveOriginalFile)
	r.HandleSignedIn(taskDoc+"/pages/{page}", h.servePageImage)
	r.HandleSignedIn(taskDoc+"/pages/{page}/tile", h.servePageTile)
	r.HandleSignedIn(taskDoc+"/pages/{page}/text", h.servePageText)
}

// Register initializes h and adds the routes for generated documents.
func (h *ReportHandler) Register(r *httpx.Router) {
	h.renderSemaphore = make(chan struct{}, 1)
	h.schedules = &scheduleAnnouncer{handler: h}
	h.Mail.UpdateBeforeSending(h.schedules.announceChanges, h.Registry.ScheduleChanged())
	r.HandleSignedIn("POST /v1/slips", h.servePINHandouts)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/invitations", h.listInvitations)
	r.HandleSignedIn("POST /v1/meetings/{meeting}/invitations", h.sendInvitations)
	r.HandleSignedIn("POST /v1/meetings/{meeting}/invitations/copies", h.recordInvitationCopy)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/phones", h.servePhoneList)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/calendar", h.serveMeetingCalendar)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/report", h.serveVoteReport)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/opinions", h.serveOpinionPollReport)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/opinions/{person}", h.serveOpinionPollForm)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/attendance", h.serveAttendanceList)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/seat-cards", h.serveSeatCards)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/papers/{paper}", h.serveMeetingReport)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/papers/{paper}/text", h.serveReportText)
	r.HandleSignedIn("PUT /v1/meetings/{meeting}/papers/{paper}/text", h.editReportText)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/papers", h.listTemplates)
	r.HandleSignedIn("GET /v1/meetings/{meeting}/official/{paper}", h.serveOfficialStatus)
	r.HandleSignedIn("POST /v1/meetings/{meeting}/official/{paper}/submit", officialStep(h, meeting.Secretary, h.submitOfficial))
	r.HandleSignedIn("POST /v1/meetings/{meeting}/official/{paper}/approve", officialStep(h, meeting.Chair, h.approveOfficial))
	r.HandleSignedIn("POST /v1/meetings/{meeting}/official/{paper}/number", officialStep(h, meeting.Secretary, h.numberOfficial))
	r.HandleSignedIn("POST /v1/meetings/{meeting}/official/{paper}/scan", officialStep(h, meeting.Secretary, h.attachOfficialScan))
	r.HandleSignedIn("POST /v1/meetings/{meeting}/official/{paper}/issue", officialStep(h, meeting.Secretary, h.issueOfficial))
	r.HandleSignedIn("POST /v1/meetings/{meeting}/answer-form", h.createAnswerForm)
	r.HandleSignedIn("GET /v1/register", h.serveNumberRegister)
	r.HandleSignedIn("PUT /v1/forms/{paper}", h.saveTemplate)
	r.HandleSignedIn("GET /v1/forms/{paper}/sample", h.serveSampleTemplate)
	r.HandleSignedIn("DELETE /v1/forms/{paper}", h.deleteTemplate)
	r.HandleSignedIn("GET /v1/tasks", h.serveTaskList)
}

// Register initializes h and adds the routes for digital signatures.
func (h *SigningHandler) Register(r *httpx.Router) {
	h.attemptByPerson = map[meeting.PersonID]*signingAttempt{}
	r.HandleSignedIn("POST /v1/meetings/{meeting}/official/{paper}/signed", h.acceptSignedFile)
	r.HandleSignedIn("POST /v1/meetings/{meeting}/official/{paper}/signing", h.beginSigning)
	r.HandleSignedIn("POST /v1/meetings/{meeting}/official/{paper}/signing/{signing}", h.continueSigning)
	r.HandleSignedIn("POST /v1/meetings/{meeting}/official/{paper}/sign-service", h.createSignServiceURLs)
	r.HandlePublic("GET /v1/sign-service/{token}/{file}", h.serveSignServiceDownload)
	r.HandlePublic("POST /v1/sign-service/{token}", h.acceptSignServiceUpload)
}

// Register adds the API for other systems, and the routes that manage its service accounts and webhooks.
func (h *IntegrationHandler) Register(r *httpx.Router) {
	r.HandlePublic("GET /api/v1/meetings", h.requireScope(protocol.ScopeMeetingsRead, serveQuery(h.Service.ListMeetings)))
	r.HandlePublic("POST /api/v1/meetings", h.requireScope(protocol.ScopeMeetingsWrite, h.createMeeting))
	r.HandlePublic("GET /api/v1/meetings/{meeting}", h.requireScope(protocol.ScopeMeetingsRead, serveMeetingPart(h.Service.Meeting)))
	r.HandlePublic("GET /api/v1/meetings/{meeting}/documents", h.requireScope(protocol.ScopeDocumentsRead, serveMeetingPart(h.Service.Documents)))
	r.HandlePublic("GET /api/v1/meetings/{meeting}/files/{hash}", h.requireScope(protocol.ScopeDocumentsRead, h.serveFile))
	r.HandlePublic("PUT /api/v1/meetings/{meeting}/items/{item}/documents/{document}", h.requireScope(protocol.ScopeDocumentsWrite, h.putDocument))
	r.HandlePublic("GET /api/v1/meetings/{meeting}/decisions", h.requireScope(protocol.ScopeDecisionsRead, serveMeetingPart(h.Service.Decisions)))
	r.HandlePublic("GET /api/v1/tasks", h.requireScope(protocol.ScopeTasksRead, serveQuery(h.Service.ListTasks)))
	r.HandlePublic("GET /api/v1/people", h.requireScope(protocol.ScopeMeetingsRead, serveQuery(h.Service.ListPeople)))
	r.HandlePublic("GET /api/v1/units", h.requireScope(protocol.ScopeMeetingsRead, serveQuery(h.Service.Units)))

	// Keys and webhooks deliver the content of meetings, so an administrator also needs the role Secretary to set them up.
	r.HandleAdmin("GET /v1/integrations", h.listIntegrations)
	r.HandleAdmin("PUT /v1/service-accounts/{account}", httpx.RequireRole(roster.Secretary, h.saveAccount))
	r.HandleAdmin("DELETE /v1/service-accounts/{account}", h.deleteAccount)
	r.HandleAdmin("POST /v1/service-accounts/{account}/keys", httpx.RequireRole(roster.Secretary, h.issueKey))
	r.HandleAdmin("DELETE /v1/service-accounts/{account}/keys/{key}", h.revokeKey)
	r.HandleAdmin("PUT /v1/webhooks/{webhook}", httpx.RequireRole(roster.Secretary, h.saveWebhook))
	r.HandleAdmin("DELETE /v1/webhooks/{webhook}", h.deleteWebhook)
	r.HandleAdmin("POST /v1/webhooks/{webhook}/secret", h.replaceWebhookSecret)
	r.HandleAdmin("POST /v1/webhooks/{webhook}/test", h.testWebhook)
}

// Register adds the routes for erasing files.
func (h *ErasureHandler) Register(r *httpx.Router) {
	r.HandleSignedIn("GET /v1/erasable-files", h.findFiles)
	r.HandleSignedIn("GET /v1/erasures", h.list)
	r.HandleSignedIn("PUT /v1/erasures/{hash}", h.request)
	r.HandleSignedIn("POST /v1/erasures/{hash}/approval", h.review(h.Service.Approve))
	r.HandleSignedIn("DELETE /v1/erasures/{hash}", h.review(h.Service.Withdraw))
}

// Register adds the routes for the audit log.
func (h *AuditHandler) Register(r *httpx.Router) {
	r.HandleSignedIn("GET /v1/audit", httpx.RequireRole(roster.Auditor, h.listRecords))
	r.HandleSignedIn("POST /v1/audit/activities", h.recordActivities)
}

// Register adds the routes for statistics.
func (h *StatisticsHandler) Register(r *httpx.Router) {
	r.HandleSignedIn("GET /v1/statistics", h.serveStatistics)
	r.HandleSignedIn("GET /v1/statistics/report", h.serveReport)
}

// Register initializes h and adds the routes for exports.
func (h *ExportHandler) Register(r *httpx.Router) {
	h.jobsByPerson = map[string][]*exportJob{}
	h.slots = map[bool]chan struct{}{true: make(chan struct{}, maxRunningPDFExports), false: make(chan struct{}, maxRunningZIPExports)}
	r.HandleSignedIn("POST /v1/exports", h.createExport)
	r.HandleSignedIn("GET /v1/exports/{export}", h.serveExportStatus)
	r.HandleSignedIn("GET /v1/exports/{export}/file", h.serveExportFile)
}

// Register adds the routes for tasks.
func (h *TaskHandler) Register(r *httpx.Router) {
	r.HandleSignedIn("GET /v1/task-figures", h.serveTaskStats)
	r.HandleSignedIn("GET /v1/task-calendar", h.serveCalendarAddress)
	r.HandleSignedIn("POST /v1/task-calendar", h.replaceCalendarAddress)
	r.HandleSignedIn("DELETE /v1/task-calendar", h.deleteCalendarAddress)
	r.HandlePublic("GET /v1/calendars/{person}/{key}", h.serveCalendarFeed)
}

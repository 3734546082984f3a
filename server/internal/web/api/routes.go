// Package api serves the REST API of shared/protocol/SPEC.md, with one handler type per resource: RoomHandler,
// PeopleHandler, MeetingHandler, DocumentHandler, ReportHandler and TaskHandler. Set a handler's exported fields, which
// web.Config describes, and call Register once. It is then safe for concurrent use.
package api

import "phonghop/server/internal/web/httpx"

// Register adds the routes for the room's settings and health.
func (h *RoomHandler) Register(r *httpx.Router) {
	r.Public("GET /healthz", h.health)
	r.Public("GET /v1/room", h.roomInfo)
	r.SignedIn("PUT /v1/room", h.setRoomName)
	r.SignedIn("PUT /v1/lists/{list}", h.setList)
	r.SignedIn("PUT /v1/rules/{rule}", h.setRule)
	r.SignedIn("DELETE /v1/rules/{rule}", h.removeRule)
	r.SignedIn("PUT /v1/days-off/{year}", h.setDaysOff)
	r.SignedIn("DELETE /v1/days-off/{year}", h.removeDaysOff)
	r.Public("GET /v1/health-report", h.healthReport)
	r.Admin("GET /v1/server-log", h.serverLog)
}

// Register adds the routes for people, sessions and devices.
func (h *PeopleHandler) Register(r *httpx.Router) {
	r.Public("POST /v1/sessions", h.signIn)
	r.Public("DELETE /v1/sessions/current", h.signOut)
	r.SignedIn("GET /v1/me", h.currentPerson)
	r.Admin("GET /v1/directory", h.searchDirectory)
	r.Admin("POST /v1/people", h.addPerson)
	r.SignedIn("PUT /v1/people/{person}", h.setPerson)
	r.SignedIn("DELETE /v1/people/{person}", h.removePerson)
	r.SignedIn("PUT /v1/people/{person}/pin", h.setPIN)
	r.SignedIn("POST /v1/people/{person}/admission", h.issueAdmissionCode)
	r.Admin("GET /v1/contacts", h.listContacts)
	r.Admin("PUT /v1/people/{person}/contact", h.setContact)
	r.Admin("GET /v1/sign-ins", h.listSignIns)
	r.SignedIn("GET /v1/people/{person}/devices", h.listPersonDevices)
	r.SignedIn("DELETE /v1/people/{person}/devices/{device}", h.reportLostDevice)
	r.SignedIn("DELETE /v1/people/{person}/devices/{device}/sign-in", h.signOutDevice)
	r.Admin("GET /v1/devices", h.listAllDevices)
	r.SignedIn("PUT /v1/devices/current", h.saveDeviceReport)
}

// Register initializes h and adds the routes for meetings and votes.
func (h *MeetingHandler) Register(r *httpx.Router) {
	h.ballotSlots = make(chan struct{}, maxConcurrentBallots)
	r.SignedIn("GET /v1/meetings", h.listMeetings)
	r.SignedIn("GET /v1/meetings/{meeting}", h.meetingView)
	r.SignedIn("POST /v1/meetings/{meeting}/commands", h.executeCommand)
	r.SignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}", h.voteView)
	r.SignedIn("POST /v1/meetings/{meeting}/items/{item}/votes/{vote}/credential", h.issueCredential)
	r.SignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/ballots", h.ballotList)
	r.Public("POST /v1/ballots", h.castSecretBallot) // must equal httpx.anonymousBallotRoute
}

// Register initializes h and adds the routes for uploaded documents.
func (h *DocumentHandler) Register(r *httpx.Router) {
	h.uploadSlots, h.exportSlots = make(chan struct{}, h.MaxUploads), make(chan struct{}, 1)
	r.SignedIn("GET /v1/meetings/{meeting}/search", h.search)
	r.SignedIn("GET /v1/search", h.searchAllMeetings)
	r.SignedIn("POST /v1/documents", h.upload)
	r.SignedIn("GET /v1/uploads/{upload}", h.uploadProgress)
	r.SignedIn("DELETE /v1/uploads/{upload}", h.cancelUpload)
	const doc = "GET /v1/meetings/{meeting}/items/{item}/documents/{hash}"
	r.SignedIn(doc, h.documentFile)
	r.SignedIn(doc+"/info", h.documentInfo)
	r.SignedIn(doc+"/original", h.originalFile)
	r.SignedIn("POST /v1/meetings/{meeting}/items/{item}/documents/{hash}/turned", h.rotatePages)
	r.SignedIn(doc+"/annotated", h.exportAnnotated)
	r.SignedIn(doc+"/carried", h.reanchorMap)
	r.SignedIn(doc+"/pages/{page}", h.pageImage)
	r.SignedIn(doc+"/pages/{page}/tile", h.pageTile)
	r.SignedIn(doc+"/pages/{page}/text", h.pageText)
	const taskDoc = "GET /v1/tasks/{task}/documents/{hash}" // the same routes for a task's files
	r.SignedIn(taskDoc, h.documentFile)
	r.SignedIn(taskDoc+"/info", h.documentInfo)
	r.SignedIn(taskDoc+"/original", h.originalFile)
	r.SignedIn(taskDoc+"/pages/{page}", h.pageImage)
	r.SignedIn(taskDoc+"/pages/{page}/tile", h.pageTile)
	r.SignedIn(taskDoc+"/pages/{page}/text", h.pageText)
}

// Register initializes h and adds the routes for generated documents.
func (h *ReportHandler) Register(r *httpx.Router) {
	h.renderSlots = make(chan struct{}, 1)
	r.Admin("POST /v1/slips", h.pinHandouts)
	r.SignedIn("GET /v1/meetings/{meeting}/invitations", h.listInvitations)
	r.SignedIn("POST /v1/meetings/{meeting}/invitations", h.sendInvitations)
	r.SignedIn("GET /v1/meetings/{meeting}/phones", h.phoneList)
	r.SignedIn("GET /v1/meetings/{meeting}/calendar", h.meetingCalendar)
	r.SignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/report", h.voteReport)
	r.SignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/opinions", h.opinionReport)
	r.SignedIn("GET /v1/meetings/{meeting}/items/{item}/votes/{vote}/opinions/{person}", h.opinionForm)
	r.SignedIn("GET /v1/meetings/{meeting}/attendance", h.attendanceList)
	r.SignedIn("GET /v1/meetings/{meeting}/seat-cards", h.seatCards)
	r.SignedIn("GET /v1/meetings/{meeting}/papers/{paper}", h.meetingReport)
	r.SignedIn("GET /v1/meetings/{meeting}/papers/{paper}/text", h.reportText)
	r.SignedIn("PUT /v1/meetings/{meeting}/papers/{paper}/text", h.editReportText)
	r.SignedIn("GET /v1/meetings/{meeting}/papers", h.listTemplates)
	r.SignedIn("PUT /v1/forms/{paper}", h.saveTemplate)
	r.SignedIn("DELETE /v1/forms/{paper}", h.deleteTemplate)
	r.SignedIn("GET /v1/tasks", h.taskList)
}

// Register adds the routes for tasks.
func (h *TaskHandler) Register(r *httpx.Router) {
	r.SignedIn("GET /v1/task-figures", h.taskStats)
	r.SignedIn("GET /v1/task-calendar", h.taskCalendar)
	r.SignedIn("POST /v1/task-calendar", h.newTaskCalendar)
	r.SignedIn("DELETE /v1/task-calendar", h.deleteTaskCalendar)
	r.Public("GET /v1/calendars/{person}/{key}", h.calendarFeed)
}

package web_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"net/http"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"phonghop/server/internal/web"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/servertest"
	"phonghop/shared/protocol"
	"phonghop/test/spec"
)

// routeCase is a row of the access table: a route, its SPEC.md rules and a sample request. Requests that could change
// data are written so that they change nothing, even when the server allows them.
type routeCase struct {
	route, specRuleIDs string
	access             accessRule
	query, body        string
	content            contentStatuses // zero unless the route serves the content of a document
}

// route returns the row of a protocol.Endpoint, or of a page's pattern.
func route[E ~string](endpoint E, specRuleIDs string, access accessRule) routeCase {
	return routeCase{route: protocol.Template(endpoint).Pattern(), specRuleIDs: specRuleIDs, access: access}
}

func (c routeCase) withBody(body string) routeCase {
	c.body = body
	return c
}

func (c routeCase) withQuery(query string) routeCase {
	c.query = "?" + query
	return c
}

// servesContent adds the route to TestDocumentAccess.
func (c routeCase) servesContent(want contentStatuses) routeCase {
	c.content = want
	return c
}

var routeCases = []routeCase{
	route("GET /{$}", "H6", allowEveryone),
	route("GET /client/{file}", "H6", denyAsNotFound),
	route(protocol.GetHealth, "H6", allowEveryone),
	route(protocol.GetGuidePicture, "H6", allowIfBoth(allowEveryone, denyAsNotFound)),
	route("GET /metrics", "H6", denyAsFeatureDisabled),
	route("GET /join", "H6", allowEveryone),
	route("GET /help", "H6", allowEveryone),
	route("GET /read", "H6", allowEveryone),
	route("GET /read/sign-in", "H6 G31", allowEveryone),
	route("POST /read/sign-in", "G4", denyAsUnknownName).withBody("no form"),
	route("POST /read/sign-out", "H6", allowEveryone),
	route("GET /read/{meeting}", "H6 A1 A2", htmlPageAccessRule(allowParticipants)),
	route("POST /read/{meeting}/check-in", "H6 C20", htmlPageAccessRule(allowParticipants)),
	route("GET /read/{meeting}/now", "H6 A1 A2", htmlPageAccessRule(allowParticipants)),
	route("GET /read/{meeting}/{item}/{hash}", "H6 H18", htmlPageAccessRule(allowItemViewers)).servesContent(onPageForReaders),
	route("GET /help.png", "H6", allowEveryone),
	route("GET /authority.pem", "H6", allowEveryone),
	route("GET /phonghop.mobileconfig", "H6", allowEveryone),
	route("GET /certificate", "P6", htmlPageAccessRule(allowAdminsOnly)),
	route("POST /certificate", "P6", htmlPageAccessRule(allowAdminsOnly)).withBody("no form"),
	route("POST /certificate/remove", "P6", htmlPageAccessRule(allowAdminsOnly)),
	route("GET /app/{installer}", "J6", denyAsNotFound),
	route("GET /installers", "J6", htmlPageAccessRule(allowAdminsOnly)),
	route("POST /installers", "J6", htmlPageAccessRule(allowAdminsOnly)).withBody("no form"),
	route("POST /installers/remove", "J6", htmlPageAccessRule(allowAdminsOnly)),
	route(protocol.GetRoom, "H6", allowEveryone),
	route(protocol.SignIn, "H6", allowEveryone).withBody("{}"),
	route(protocol.SignOut, "G5", allowAnySignedIn),
	route(protocol.IssueCacheKey, "G5", allowAnySignedIn),
	route(protocol.PostponeIdleLock, "G35", allowAnySignedIn).withBody(`{"seconds":60}`),
	route(protocol.Unlock, "G35", allowAnySignedIn).withBody(`{"pin":"` + servertest.PIN + `"}`),
	route(protocol.GetSecurity, "G30", allowAdminsOnly),
	route(protocol.SetSecurityProfile, "G30", allowAdminsOnly).withBody("{}"),
	route(protocol.ReplaceRecoveryCodes, "G32", allowOnly(protocol.CodeNotAllowed)), // also refused without a second factor
	route(protocol.ApproveDevice, "G33", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.RejectDevice, "G33", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.ListAccounts, "G36", allowAdminsOnly),
	route(protocol.GetMe, "H1", allowAnySignedIn),
	route(protocol.RenameRoom, "H12", allowAdminsOnly).withBody("{}"),
	route(protocol.SetSuggestionList, "H25", allowAdminsOnly).withBody("{}"),
	route(protocol.SetEmblem, "T7", allowAdminsOnly).withBody("{}"),
	route(protocol.AddPerson, "H9", allowAdminsOnly).withBody("{}"),
	route(protocol.SavePerson, "H10", allowAdminsOnly).withBody("{}"),
	route(protocol.RemovePerson, "H6", allowAdminsOnly),
	route(protocol.SetPIN, "H11", allowAdminsOnly).withBody("{}"),
	route(protocol.IssueAdmissionCode, "G4a", allowAdminsOnly),
	route(protocol.ListPersonDevices, "H28", allowAdminsOnly),
	route(protocol.ReportDeviceLost, "H28", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.SignOutDevice, "H37", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.ListDevices, "H37", allowAdminsOnly),
	route(protocol.SendDeviceReport, "H38", allowAnySignedIn).withBody("{}"),
	route(protocol.ListDeliveries, "A25", allowChairOrSecretary),
	route(protocol.GetFileStates, "A25", allowAnySignedIn).withBody("{}"),
	route(protocol.ListRecalls, "A24", allowUploaders),
	route(protocol.LiftRecall, "A24", allowIfBoth(allowUploaders, denyAsNotFound)),
	route(protocol.ConfirmRecall, "A25", allowAnySignedIn).withBody("{}"),
	route(protocol.GetSecretRegister, "A27", allowUploaders),
	route(protocol.GetIndependentLAN, "A26", allowUploaders),
	route(protocol.DeclareIndependentLAN, "A26", allowAdminsOnly).withBody("{}"),
	route(protocol.GetServerLog, "H39", allowAdminsOnly),
	route(protocol.GetIdentityProvider, "G22", allowAdminsOnly),
	route(protocol.SaveIdentitySettings, "G22", allowAdminsOnly).withBody("{}"),
	route(protocol.CheckIdentityProvider, "G24", allowAdminsOnly),
	route(protocol.ChangeIdentityLinks, "G23", allowAdminsOnly).withBody("{}"),
	route("GET /sign-in/office", "G21", denyAsFeatureDisabled),
	route("GET /sign-in/office/callback", "G21", denyAsFeatureDisabled),
	route(protocol.GetMailSettings, "H34b", allowAdminsOnly),
	route(protocol.SaveMailSettings, "H34b", allowAdminsOnly).withBody("{}"),
	route(protocol.ListRestoredFiles, "E18", allowAdminsOnly),
	route(protocol.DecideRestoredFiles, "E18", allowAdminsOnly).withBody(`{"action":"apply"}`),
	route(protocol.ReleaseMail, "E17", allowAdminsOnly).withBody("{}"),
	route(protocol.GetSMSSettings, "H34c", allowAdminsOnly),
	route(protocol.SaveSMSSettings, "H34c", allowAdminsOnly).withBody("{}"),
	route(protocol.SendTestSMS, "H34c", allowAdminsOnly).withBody("{}"),
	route(protocol.SendTestMail, "H34b", allowAdminsOnly).withBody("{}"),
	route(protocol.ListIntegrations, "I2", allowAdminsOnly),
	route(protocol.SaveServiceAccount, "I2", allowAdminsOnly).withBody("{}"),
	route(protocol.DeleteServiceAccount, "I2", allowAdminsOnly),
	route(protocol.IssueAPIKey, "I2", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.RevokeAPIKey, "I2", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.SaveWebhook, "I10", allowAdminsOnly).withBody("{}"),
	route(protocol.DeleteWebhook, "I10", allowAdminsOnly),
	route(protocol.ReplaceWebhookSecret, "I10", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.TestWebhook, "I10", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route("GET /api/docs", "I12", allowEveryone),
	route("GET /api/openapi.json", "I12", allowEveryone),
	route("GET /api/v1/openapi.json", "I12", allowEveryone),
	route("GET /api/v1/meetings", "I3", denySessions),
	route("POST /api/v1/meetings", "I3", denySessions).withBody("{}"),
	route("GET /api/v1/meetings/{meeting}", "I3", denySessions),
	route("GET /api/v1/meetings/{meeting}/documents", "I3", denySessions),
	route("GET /api/v1/meetings/{meeting}/files/{hash}", "I3", denySessions).servesContent(forAPIKeys),
	route("PUT /api/v1/meetings/{meeting}/items/{item}/documents/{document}", "I3", denySessions),
	route("GET /api/v1/meetings/{meeting}/decisions", "I3", denySessions),
	route("GET /api/v1/tasks", "I3", denySessions),
	route("GET /api/v1/units", "I3", denySessions),
	route("GET /api/v1/people", "I3", denySessions),
	route(protocol.GetSignatureTrust, "H19a", allowAdminsOnly),
	route(protocol.SetTimestampServer, "H19b", allowAdminsOnly).withBody("{}"),
	route(protocol.AddSignatureTrust, "H19a", allowAdminsOnly).withBody("no certificate"),
	route(protocol.RemoveSignatureTrust, "H19a", allowAdminsOnly),
	route(protocol.ListContacts, "H33", allowAdminsOnly),
	route(protocol.RequestPerson, "H40a", allowIfBoth(allowAdminsOnly, denyAsNotFound)).withBody("{}"),
	route(protocol.WithdrawPersonRequest, "H40a", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.AcceptRoomRequest, "H40a", allowIfBoth(allowAnySignedIn, denyAsNotFound)),
	route(protocol.DeclineRoomRequest, "H40a", allowIfBoth(allowAnySignedIn, denyAsNotFound)),
	route(protocol.SearchDirectory, "H40", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.SaveContact, "H33", allowAdminsOnly).withBody("{}"),
	route(protocol.PrintPINHandouts, "H26", allowAdminsOnly).withBody("{}"),
	route(protocol.ReadAuditLog, "H71", allowAdminsOnly),
	route(protocol.ReportActivities, "H73", allowAnySignedIn).withBody(`{"activities":[]}`),
	route(protocol.SetClock, "E16", allowAdminsOnly).withBody("{}"),
	route(protocol.GetBackups, "H65", allowAdminsOnly),
	route(protocol.StartBackup, "H65", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.GetRecoverySheet, "P7", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.ConfirmRecoverySheet, "P7", allowIfBoth(allowAdminsOnly, denyAsNotFound)).withBody("{}"),
	route(protocol.GetJoinSheet, "H66", allowAdminsOnly),
	route(protocol.GetHealthReport, "H27a", allowAdminsOnly),
	route(protocol.SaveDaysOff, "T6", allowAdminsOnly).withBody("{}"),
	route(protocol.DeleteDaysOff, "T6", allowAdminsOnly),
	route(protocol.SaveGroup, "T8", allowAdminsOnly).withBody("{}"),
	route(protocol.DeleteGroup, "T8", allowAdminsOnly),
	route(protocol.ConfirmPrecedence, "U22", allowAdminsOnly).withBody("{}"),
	route(protocol.ChangeOrg, "U1 U3", allowAdminsOnly).withBody("{}"),
	route(protocol.ExportOrg, "U8", allowAdminsOnly),
	route(protocol.PreviewOrgImport, "U9", allowAdminsOnly).withBody("no workbook"),
	route(protocol.ListHoldings, "U18", allowAdminsOnly).withQuery("person=" + servertest.Guest),
	route(protocol.HandOver, "U18", allowAdminsOnly).withBody(`{"from":{"person":"` + servertest.Guest + `"}}`),
	route(protocol.LockAccount, "U4", allowAdminsOnly).withBody("{}"),
	route(protocol.ListUnitMeetings, "U10", allowIfBoth(allowAnySignedIn, denyAsNotFound)), // no unit exists
	route(protocol.ListBindings, "U13", allowAnySignedIn),
	route(protocol.SaveBinding, "U13", allowAdminsOnly).withBody(`{"person":"nobody","fingerprint":"x"}`),
	route(protocol.SaveHall, "U7", allowAdminsOnly).withBody("{}"),
	route(protocol.SaveVotingRule, "T5", allowAdminsOnly).withBody("{}"),
	route(protocol.DeleteVotingRule, "T5", allowAdminsOnly),
	route(protocol.ListMeetings, "H14", allowAnySignedIn),
	route(protocol.GetMeeting, "H15 A1 A2", allowParticipants),
	route(protocol.ExecuteCommand, "H16 C8 C12", allowOwnRequest).withBody(
		`{"client":"c","command":"COMMAND","body":{"kind":"presenter.cancel_request","data":{"item":"open","person":"ROLE"}}}`,
	),
	route(protocol.Upload, "H17", allowUploaders).withQuery("name=a.pdf"),
	route(protocol.GetUploadProgress, "H17a", allowUploaders),
	route(protocol.CancelUpload, "H17a", allowUploaders),
	route(protocol.RotatePages, "H17b", allowIfBoth(allowUploaders, allowItemViewers)).withBody("{}").servesContent(forPreparers),
	route(protocol.GetDocument, "H18", allowItemViewers).servesContent(forReaders),
	route(protocol.GetDocumentInfo, "H19", allowItemViewers).servesContent(forReaders),
	route(protocol.GetRecognition, "H22a", allowItemViewers).servesContent(forReaders),
	route(protocol.GetOriginal, "H18a", allowIfBoth(allowIfBoth(allowUploaders, allowItemViewers), denyAsNotFound)).
		servesContent(forPreparers),
	route(protocol.ReadAnnotatedCopy, "H22d", allowItemViewers).withBody("no PDF").servesContent(contentStatuses{422, 404, 404, 404, 401}),
	route(protocol.GetAnnotatedCopy, "W8", allowItemViewers).withQuery("layer=shared").servesContent(forReaders),
	route(protocol.GetPositionMap, "W10", allowItemViewers).withQuery("from={hash}").servesContent(forReaders),
	route(protocol.GetChanges, "H22b", allowItemViewers).withQuery("from={hash}").servesContent(forReaders),
	route(protocol.GetDraftSummary, "Q23", allowItemViewers).servesContent(forReaders),
	route(protocol.ConfirmAmendedText, "Q22", allowIfBoth(allowAnySignedIn, denyAsNotFound)).withBody("{}"), // it names no draft
	route(protocol.GetPageImage, "H20", allowItemViewers).withQuery("width=200").servesContent(forReaders),
	route(protocol.GetPageTile, "H21", allowItemViewers).withQuery("width=3200&x=0&y=0").servesContent(forReaders),
	route(protocol.GetPageText, "H22", allowItemViewers).servesContent(forReaders),
	route(protocol.GetTextRun, "H22c", allowItemViewers).servesContent(forReaders),
	route(protocol.GetTaskFile, "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound)).servesContent(forReaders), // no task exists
	route(protocol.GetTaskFileInfo, "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound)).servesContent(forReaders),
	route(protocol.GetTaskRecognition, "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound)).servesContent(forReaders),
	route(protocol.GetTaskOriginal, "Z7", allowIfBoth(allowUploaders, denyAsNotFound)).servesContent(forPreparers),
	route(protocol.GetTaskPageImage, "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound)).withQuery("width=200").servesContent(forReaders),
	route(protocol.GetTaskPageTile, "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound)).
		withQuery("width=3200&x=0&y=0").
		servesContent(forReaders),
	route(protocol.GetTaskPageText, "Z7", allowIfBoth(allowAnySignedIn, denyAsNotFound)).servesContent(forReaders),
	route(protocol.GetGroupResults, "Z15", allowIfBoth(allowAnySignedIn, denyAsNotFound)), // no task exists
	route(protocol.ExportTasks, "Z8", allowAnySignedIn),
	route(protocol.GetTaskStats, "Z8", allowAnySignedIn),
	route(protocol.ListWaiting, "Z24", allowAnySignedIn),
	route(protocol.SendReminders, "Z25", allowAnySignedIn).withBody(`{"id":"r1","debtors":[]}`),
	route(protocol.RecordCalls, "Z25", allowAnySignedIn).withBody(`{"id":"r1","debtors":[]}`),
	route(protocol.MarkSeen, "Z26", allowAnySignedIn).withBody(`{"obligations":[]}`),
	route("GET /reply/{token}", "Z27", denyAsNotFound),
	route("POST /reply/{token}", "Z27", denyAsNotFound).withBody("reply=coming"),
	route(protocol.ListMeetingTasks, "Z8", allowAnySignedIn),
	route(protocol.FindErasableFiles, "H60", allowAnySignedIn),
	route(protocol.ListErasures, "H63", allowAnySignedIn),
	route(protocol.RequestErasure, "H61", allowAnySignedIn).withBody("{}"),
	route(protocol.AllowErasedUpload, "H62a", allowIfBoth(allowAnySignedIn, denyAsNotFound)),
	route(protocol.ApproveErasure, "H61", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.WithdrawErasure, "H61", allowIfBoth(allowAnySignedIn, denyAsNotFound)),
	route(protocol.GetStatistics, "H41", allowAnySignedIn),
	route(protocol.ExportStatistics, "H42", allowAnySignedIn),
	route(protocol.GetTaskCalendar, "Z9", allowAnySignedIn),
	route(protocol.ReplaceTaskCalendar, "Z9", allowAnySignedIn),
	route(protocol.DeleteTaskCalendar, "Z9", allowAnySignedIn),
	route(protocol.GetCalendarFeed, "Z9", denyAsNotFound), // nobody has the key
	route(protocol.SearchMeeting, "H23", allowParticipants).withQuery("q=open"),
	route(protocol.SearchAllMeetings, "H24a", allowAnySignedIn).withQuery("q=open"),
	route(protocol.GetNoteSummary, "H24b", allowParticipants),
	route(protocol.CarryOverNotes, "W11", allowParticipants),
	route(protocol.ListNotes, "H24b", allowAnySignedIn),
	route(protocol.ListEntries, "C51", allowParticipants),
	route(protocol.ListConnectedPeople, "C20", allowChairOrSecretary),
	route(protocol.GetAttendanceList, "H29", allowChairOrSecretary),
	route(protocol.GetSeatCards, "H30", allowChairOrSecretary),
	route(protocol.GetOfficialDraft, "H31", allowChairOrSecretary),
	route(protocol.ListTemplates, "H32", allowAdminsOnly),
	route(protocol.GetOfficialText, "H36", allowIfBoth(allowChairOrSecretary, denyAsNotFound)),
	route(protocol.EditOfficialText, "H36", allowIfBoth(allowChairOrSecretary, denyAsNotFound)).withBody("{}"),
	route(protocol.GetOfficialStatus, "O4", allowParticipants),
	route(protocol.GetDraftPage, "O18", allowSecretaryOnly),
	route(protocol.ConfigureDocument, "O14", allowSecretaryOnly).withBody("no JSON"),
	route(protocol.SubmitForApproval, "O5", allowSecretaryOnly).withBody("no JSON"),
	route(protocol.GetDifferences, "O16", allowIfBoth(allowChairOrSecretary, denyAsNotFound)), // nothing is submitted
	route(protocol.GetApprovedWord, "O22", allowIfBoth(allowSecretaryOnly, denyAsNotFound)),
	route(protocol.ImportDocument, "O22", allowSecretaryOnly).withBody("no JSON"),
	route(protocol.ReplaceScan, "O21", allowSecretaryOnly).withBody("no JSON"),
	route(protocol.ReturnDocument, "O23", allowIfBoth(allowParticipants, allowOnly(protocol.CodeNotAllowed, servertest.Chair))).
		withBody("no JSON"),
	route(protocol.ApproveOnPaper, "C62", allowSecretaryOnly).withBody("no JSON"),
	route(protocol.ApproveDocument, "O5", allowIfBoth(allowParticipants, allowOnly(protocol.CodeNotAllowed, servertest.Chair))).
		withBody("no JSON"),
	route(protocol.NumberDocument, "O6", allowSecretaryOnly).withBody("no JSON"),
	route(protocol.AttachScan, "O7", allowSecretaryOnly).withBody("no JSON"),
	route(protocol.UploadSignedFile, "O11", allowChairOrSecretary).withBody("no PDF"),
	route(protocol.StartSigning, "O12", allowChairOrSecretary).withBody("no JSON"),
	route(protocol.ContinueSigning, "O12", allowChairOrSecretary).withBody("no JSON"),
	route(protocol.CreateSignServiceURLs, "O13", allowChairOrSecretary).withBody("no JSON"),
	route(protocol.SignServiceDownload, "O13", denyAsNotFound), // nobody has the token
	route(protocol.SignServiceUpload, "O13", allowEveryone),    // the refusal is in the body
	route(protocol.TimestampDocument, "O19", allowSecretaryOnly).withBody("no JSON"),
	route(protocol.IssueDocument, "O8", allowSecretaryOnly).withBody("no JSON"),
	route(protocol.CreateAnswerForm, "Y6", allowIfBoth(allowAnySignedIn, denyAsNotFound)), // a meeting has no answers
	route(protocol.GetBlankAnswerForm, "Y6", allowIfBoth(allowAnySignedIn, denyAsNotFound)),
	route(protocol.GetNumberRegister, "O6", allowUploaders),
	route(protocol.SaveTemplate, "H32", allowIfBoth(allowAdminsOnly, denyAsNotFound)).withBody("no DOCX"),
	route(protocol.GetSampleTemplate, "H32", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.DeleteTemplate, "H32", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.ListInvitations, "H34", allowSecretaryOnly),
	route(protocol.MailInvitations, "H34", allowSecretaryOnly).withBody("{}"),
	route(protocol.AddInvitationCopy, "H34a", allowSecretaryOnly).withBody("{}"),
	route(protocol.GetPhoneList, "H35", allowSecretaryOnly),
	route(protocol.GetMeetingCalendar, "H35", allowParticipants),
	route(protocol.GetVote, "Q7", allowItemViewers),
	route(protocol.IssueBallotCredential, "Q8", allowItemViewers).withBody("{}"),
	route(protocol.ListBallots, "Q11", allowOnly(protocol.CodeNotFound)), // nothing is announced
	route(protocol.GetVoteRecord, "Q13", allowItemViewers),
	route(protocol.CastSecretBallot, "Q9", allowEveryone).withBody("{}"),
	route(protocol.CreateExport, "X1", allowIfBoth(allowAnyPerson, allowParticipants)).withBody(`{"kind":"pack","meeting":"m1"}`),
	route(protocol.GetExportStatus, "X2", allowOnly(protocol.CodeNotFound)), // nobody has that export
	route(protocol.GetArchiveContents, "X11", allowChairOrSecretary),
	route(protocol.GetArchiveStatus, "X10", allowChairOrSecretary),
	route(protocol.DownloadExport, "X2", allowOnly(protocol.CodeNotFound)),
	route(protocol.ListExportApprovals, "X9", allowAdminsOnly),
	route(protocol.RequestExportApproval, "X9", allowAdminsOnly),
	route(protocol.ApproveExport, "X9", allowAdminsOnly),
	route(protocol.WithdrawExportApproval, "X9", allowIfBoth(allowAdminsOnly, denyAsNotFound)),
	route(protocol.IssueSocketTicket, "M2", allowAnySignedIn),
	route(protocol.OpenSocket, "M2", allowEveryone),
}

// serverRoutes returns what a room's router has registered.
func serverRoutes(r *servertest.Room) []httpx.Route { return r.Handler().(*web.Server).Routes() }

// declaredEndpoints returns the patterns of the Endpoint constants of package protocol.
func declaredEndpoints(t *testing.T) (patterns []string) {
	files, _ := filepath.Glob("../../../shared/protocol/*.go") // the pattern is valid
	for _, name := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for node := range ast.Preorder(file) {
			if c, ok := node.(*ast.ValueSpec); ok && c.Type != nil && strings.HasPrefix(types.ExprString(c.Type), "Endpoint[") {
				patterns = append(patterns, protocol.Template(strings.Trim(types.ExprString(c.Values[0]), `"`)).Pattern())
			}
		}
	}

	return patterns
}

// The Endpoint constants, the router and the access table must have the same routes.
func TestEveryRouteIsDeclaredServedAndTested(t *testing.T) { // [H6] [I12]
	text := spec.Text(t)
	var served, servedToApps, tested []string
	for _, r := range serverRoutes(servertest.New(t)) {
		pattern := r.Template.Pattern()
		served = append(served, pattern)
		if strings.Contains(pattern, " /v1/") || pattern == protocol.GetHealth.Pattern() {
			servedToApps = append(servedToApps, pattern)
		}
		if r.Summary == "" {
			t.Errorf("%s has no summary", pattern)
		}
	}

	for _, row := range routeCases {
		tested = append(tested, row.route)
		for rule := range strings.FieldsSeq(row.specRuleIDs) {
			if !strings.Contains(text, "**["+rule+"]**") {
				t.Errorf("%s: SPEC.md has no rule %s", row.route, rule)
			}
		}
		// The routes for erasures serve no content. TestOnlyManagedFilesCanBeErased tests who may use them.
		if strings.Contains(row.route, "{hash}") && !strings.Contains(row.route, " /v1/erasures/") && row.content == (contentStatuses{}) {
			t.Errorf("%s names a document, so its row needs servesContent", row.route)
		}
	}

	for name, lists := range map[string][2][]string{
		"the Endpoint constants": {servedToApps, declaredEndpoints(t)}, "routeCases": {served, tested},
	} {
		if diff := cmp.Diff(slices.Sorted(slices.Values(lists[0])), slices.Sorted(slices.Values(lists[1]))); diff != "" {
			t.Errorf("the router (-) differs from %s (+):\n%s", name, diff)
		}
	}
}

func TestSpecTableOfRoutes(t *testing.T) { // [H6] [I12]
	table := spec.Table{}
	for _, r := range serverRoutes(servertest.New(t)) {
		var body, reply string // those that are not JSON are described by hand
		if r.Body != nil {
			body = specTypeName(r.Body)
		}

		if r.Reply != nil {
			reply = fmt.Sprint(r.SuccessStatus(), " ", specTypeName(r.Reply))
			if r.Produces != "" {
				reply += ", or " + strings.ToUpper(r.Produces)
			}
		} else if r.SuccessStatus() == http.StatusNoContent {
			reply = "204"
		}

		table[r.Template.Pattern()] = []string{body, reply}
	}

	delete(table, "GET /{$}") // these two only deliver the browser client
	delete(table, "GET /client/{file}")
	spec.Generate(t, "Route", table)
}

// specTypeName returns a type's name, unless that is unclear without its package.
func specTypeName(typ reflect.Type) string {
	if name, ok := map[string]string{"org.Change": "OrgChange", "reanchor.Map": "PositionMap"}[typ.String()]; ok {
		return name
	}
	return typ.Name()
}

// The time of a recorded request could link a secret ballot to its voter.
func TestVoterRoutesAreRoutine(t *testing.T) {
	router := &httpx.Router{Mux: http.NewServeMux()}
	for _, r := range serverRoutes(servertest.New(t)) {
		router.HandleHTTP(r.Template, http.NotFound, r)
	}

	for pattern, want := range map[string]bool{
		protocol.CastSecretBallot.Pattern(): true, protocol.IssueBallotCredential.Pattern(): true, protocol.ExecuteCommand.Pattern(): true,
		protocol.SaveMailSettings.Pattern(): false,
	} {
		if router.IsRoutine(pattern) != want {
			t.Errorf("%s: routine = %t", pattern, !want)
		}
	}
}

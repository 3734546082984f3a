//nolint:revive // the methods of Fake are documented in the interfaces that it implements
package desktest

import (
	"fmt"
	"slices"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library/librarytest"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	desks "phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/task"
	"phonghop/shared/letterhead"
	"phonghop/shared/protocol"
)

// Fake stands in for all feature services. It returns fixed views, records calls and responds with Err.
type Fake struct {
	Handling FakeHandling
	uitest.FakeDraftStore
	Library          librarytest.Fake
	MeetingList      agenda.MeetingsView
	View             desk.MeetingEditorView
	Roster           admin.PeopleView
	Units            admin.OrgView
	OrgChanges       []org.Change
	ImportPreview    protocol.ImportPreview
	SavedGroups      []admin.Group
	TaskStats        []task.Stats
	RoomRules        admin.RulesView
	AuditLog         protocol.AuditLog
	Backups          protocol.Backups
	Templates        protocol.OfficialTemplates
	PersonDevices    []protocol.SignedInDevice
	RoomDevices      protocol.AllDevices
	ServerLogResult  protocol.ServerLog
	Trust            protocol.SignatureTrust
	Mail             protocol.MailSettings
	SecuritySettings protocol.Security
	IntegrationList  protocol.Integrations
	Identity         protocol.IdentityProvider
	MailTest         protocol.MailTestResult
	Health           protocol.HealthReport
	InvitationEmails protocol.Invitations
	Erasures         protocol.Erasures
	ErasableFiles    protocol.ErasableFiles
	UnfinishedItems  []desk.UnfinishedItem
	Bookings         []protocol.Booking
	// PeopleOfOtherRooms lists the people who are on the rosters of other rooms, or is nil if there are none.
	PeopleOfOtherRooms []protocol.DirectoryPerson
	HomeRooms          map[meeting.PersonID]string
	ContactsByPerson   map[meeting.PersonID]roster.Contact
	OfficialRows       []officialdocs.Row
	// FirstPage is the letterhead of every document.
	FirstPage letterhead.Letterhead
	// Scans is the progress of text recognition in every document.
	Scans protocol.Recognition
	// SignatureList and SignaturesErr are returned for every document.
	SignatureList      []protocol.Signature
	SignaturesErr      error
	SignatureCallCount int
	RecordedCalls      []string
	ErrToReturn        error
	SavedFile          string // name and content of the latest file given to Save
	// HoldRequests and Requests belong to Send.
	HoldRequests bool
	Requests     []uitest.Request
	// uploadCount counts the uploaded files.
	uploadCount int
	// PendingCallbacks holds the callbacks of requests that await the server's response.
	PendingCallbacks []func(error)
	OnPINProgress    func(admin.BulkPINChangeProgress)
}

func (r *Fake) record(format string, args ...any) {
	r.RecordedCalls = append(r.RecordedCalls, fmt.Sprintf(format, args...))
}

func (r *Fake) recordCommand(format string, args ...any) error {
	r.record(format, args...)
	return r.ErrToReturn
}

func (r *Fake) recordAsync(done func(error), format string, args ...any) {
	r.record(format, args...)
	r.PendingCallbacks = append(r.PendingCallbacks, done)
}

func (r *Fake) Meetings() agenda.MeetingsView { return r.MeetingList }

func (r *Fake) MeetingEditorView(string) desk.MeetingEditorView { return r.View }

func (r *Fake) LeaveMeeting(id string) { r.record("leave %s", id) }

func (r *Fake) OpenMeeting(id string) { r.record("open %s", id) }

func (r *Fake) People() admin.PeopleView { return r.Roster }

func (r *Fake) CancelUpload(uploadID string) { r.record("cancel %s", uploadID) }

func (r *Fake) RetryUpload(uploadID string) { r.record("retry %s", uploadID) }

func (r *Fake) CreateMeeting(f desk.MeetingForm) (id string, err error) {
	return "new", r.recordCommand("create %s %s", f.Title, i18n.FormatTimeRange(f.Starts, f.Ends))
}

func (r *Fake) AddItem(_ string, f desk.ItemForm, before meeting.ItemID) (meeting.ItemID, error) {
	return "new", r.recordCommand(
		"add %s|%s|%s|%s|%d|%t|%v%s",
		f.Title,
		f.Unit,
		f.Reporter,
		f.Kind,
		f.PlannedMinutes,
		f.Restricted,
		f.Audience,
		formatParentSuffix(f.Parent),
	)
}

// UpdateItem applies change to an agenda item in the fake's view. It does nothing while the fake is set to refuse
// commands.
func (r *Fake) UpdateItem(id meeting.ItemID, change func(*agenda.ItemRow)) {
	r.View.Items = slices.Clone(r.View.Items)
	for n := range r.View.Items {
		if r.View.Items[n].ID == id && r.ErrToReturn == nil {
			change(&r.View.Items[n])
		}
	}
}

func (r *Fake) FindDocument(_ string, i meeting.ItemID, d meeting.DocumentID) (meeting.Document, bool) {
	for _, item := range r.View.Items {
		for _, x := range item.Documents {
			if item.ID == i && x.ID == d {
				return meeting.Document{
					ID:       d,
					Title:    x.Title,
					Kind:     x.Kind,
					Versions: []meeting.Version{{Number: x.Version, Hash: x.Hash, Name: x.FileName, Pages: x.PageCount}},
				}, true
			}
		}
	}

	return meeting.Document{}, false
}

func (r *Fake) RestoreDocument(_ string, i meeting.ItemID, d meeting.Document, before meeting.DocumentID) error {
	return r.recordCommand("restore %s of %s before %q", d.ID, i, before)
}

func (r *Fake) Letterhead(string, meeting.ItemID, string) letterhead.Letterhead { return r.FirstPage }

// Recognition returns Scans.
func (r *Fake) Recognition(string, meeting.ItemID, string) protocol.Recognition { return r.Scans }

func (r *Fake) Signatures(string, meeting.ItemID, string) ([]protocol.Signature, error) {
	r.SignatureCallCount++
	return r.SignatureList, r.SignaturesErr
}

func (r *Fake) RotatePages(_ string, i meeting.ItemID, d meeting.DocumentID, pages []int, degrees int, done func(error)) {
	r.recordAsync(done, "rotate %v of %s of %s by %d", pages, d, i, degrees)
}

func (r *Fake) nextUploadID() string {
	r.uploadCount++
	return fmt.Sprint("up", r.uploadCount)
}

// formatParentSuffix formats the ID of a parent agenda item as a suffix for the text of a recorded call. It returns ""
// if there is no parent.
func formatParentSuffix(parent meeting.ItemID) string {
	if parent == "" {
		return ""
	}
	return " in " + string(parent)
}

func (r *Fake) AnswerInvitation(_ string, reply meeting.GiveRSVP) error {
	return r.recordCommand("answer %s: %s|%s|%s|%s", reply.Person, reply.Reply, reply.Reason, reply.Name, reply.Position)
}

func (r *Fake) AddStandIn(_ string, principal meeting.PersonID, account roster.Person) error {
	return r.recordCommand("%s (%s) stands in for %s", account.ID, account.Name, principal)
}

func (r *Fake) AttachFile(_ string, i meeting.ItemID, f desk.File) string {
	r.record("attach %s to %s", f.Name, i)
	return r.nextUploadID()
}

func (r *Fake) ReplaceFile(_ string, i meeting.ItemID, d meeting.DocumentID, f desk.File) string {
	r.record("replace %s of %s by %s", d, i, f.Name)
	return r.nextUploadID()
}

func (r *Fake) AcceptSubmission(_ string, i meeting.ItemID, p desks.SubmissionID, title, kind string) error {
	return r.recordCommand("accept %s of %s: %s|%s", p, i, title, kind)
}

func (r *Fake) SetPIN(id meeting.PersonID, oldPIN, pin string, done func(error)) {
	r.recordAsync(done, "pin %s %q %s", id, oldPIN, pin)
}

func (r *Fake) Rules() admin.RulesView { return r.RoomRules }

func (r *Fake) RemoveRule(id roster.RuleID, done func(error)) {
	r.recordAsync(done, "remove rule %s", id)
}

func (r *Fake) SetPINs(people []meeting.PersonID, newPIN func() string, onProgress func(admin.BulkPINChangeProgress)) {
	r.OnPINProgress = onProgress
	r.record("pins %v %d digits", people, len(newPIN()))
}

func (r *Fake) RetryPINHandouts(batch admin.BulkPINChangeProgress, onProgress func(admin.BulkPINChangeProgress)) {
	r.OnPINProgress = onProgress
	r.record("handouts %v", batch.Handouts)
}

// applyOnSuccessBeforeDone wraps done so that apply runs first if the request succeeded.
func applyOnSuccessBeforeDone(done func(error), apply func()) func(error) {
	return func(err error) {
		if err == nil {
			apply()
		}
		done(err)
	}
}

// NewFake creates a fake with the given meeting, a sample meeting list and a sample roster.
func NewFake(view desk.MeetingEditorView) *Fake {
	return &Fake{
		MeetingList:      meetingsView(),
		View:             view,
		Roster:           SampleRosterView(),
		ContactsByPerson: map[meeting.PersonID]roster.Contact{"ha": {Mail: "ha.le@hailam.gov.vn", Phone: "0912345678"}},
	}
}

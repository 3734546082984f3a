package protocol_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/envelope"
	"phonghop/shared/protocol"
	"phonghop/test/spec"
)

// exampleBodyTypes maps the label of each standalone example in SPEC.md to the Go type that the example is decoded
// into.
var exampleBodyTypes = map[string]reflect.Type{
	"MeetingSnapshot":        reflect.TypeFor[meeting.State](),
	"ItemSnapshot":           reflect.TypeFor[meeting.Content](),
	"DeskSnapshot":           reflect.TypeFor[secretariat.State](),
	"BoxSnapshot":            reflect.TypeFor[secretariat.Inbox](),
	"Voting":                 reflect.TypeFor[meeting.Voting](),
	"LayerSnapshot":          reflect.TypeFor[ink.Layer](),
	"RoomSnapshot":           reflect.TypeFor[roster.State](),
	"Rule":                   reflect.TypeFor[roster.Rule](),
	"HolidaySchedule":        reflect.TypeFor[workday.HolidaySchedule](),
	"SetRoomName":            reflect.TypeFor[roster.SetRoomName](),
	"SetProfile":             reflect.TypeFor[roster.SetProfile](),
	"Security":               reflect.TypeFor[protocol.Security](),
	"IdleLockRequest":        reflect.TypeFor[protocol.IdleLockRequest](),
	"UnlockRequest":          reflect.TypeFor[protocol.UnlockRequest](),
	"AccountList":            reflect.TypeFor[protocol.AccountList](),
	"SetEmblem":              reflect.TypeFor[roster.SetEmblem](),
	"SocketTicket":           reflect.TypeFor[socketTicket](),
	"Health":                 reflect.TypeFor[protocol.Health](),
	"HealthReport":           reflect.TypeFor[protocol.HealthReport](),
	"RoomInfo":               reflect.TypeFor[protocol.RoomInfo](),
	"SignInRequest":          reflect.TypeFor[protocol.SignInRequest](),
	"Session":                reflect.TypeFor[protocol.Session](),
	"CreatePersonRequest":    reflect.TypeFor[protocol.CreatePersonRequest](),
	"Contact":                reflect.TypeFor[roster.Contact](),
	"Contacts":               reflect.TypeFor[protocol.Contacts](),
	"SendInvitations":        reflect.TypeFor[protocol.SendInvitations](),
	"RecordInvitationCopy":   reflect.TypeFor[protocol.RecordInvitationCopy](),
	"Invitations":            reflect.TypeFor[protocol.Invitations](),
	"PINHandoutRequest":      reflect.TypeFor[protocol.PINHandoutRequest](),
	"AuditLog":               reflect.TypeFor[protocol.AuditLog](),
	"DocumentActivities":     reflect.TypeFor[protocol.DocumentActivities](),
	"SetClockRequest":        reflect.TypeFor[protocol.SetClockRequest](),
	"Backups":                reflect.TypeFor[protocol.Backups](),
	"RecoveryConfirmation":   reflect.TypeFor[protocol.RecoveryConfirmation](),
	"OrgChange":              reflect.TypeFor[org.Change](),
	"SetCertificate":         reflect.TypeFor[roster.SetCertificate](),
	"Bindings":               reflect.TypeFor[protocol.Bindings](),
	"SetHall":                reflect.TypeFor[roster.SetHall](),
	"HandOver":               reflect.TypeFor[roster.HandOver](),
	"Holdings":               reflect.TypeFor[protocol.Holdings](),
	"AccountLock":            reflect.TypeFor[protocol.AccountLock](),
	"ImportPreview":          reflect.TypeFor[protocol.ImportPreview](),
	"UnitMeetings":           reflect.TypeFor[protocol.UnitMeetings](),
	"ConfirmPrecedence":      reflect.TypeFor[roster.ConfirmPrecedence](),
	"Group":                  reflect.TypeFor[roster.Group](),
	"SuggestionList":         reflect.TypeFor[protocol.SuggestionList](),
	"OfficialText":           reflect.TypeFor[protocol.OfficialText](),
	"PassageChange":          reflect.TypeFor[protocol.PassageChange](),
	"PaperForms":             reflect.TypeFor[protocol.OfficialTemplates](),
	"OfficialStatus":         reflect.TypeFor[protocol.OfficialStatus](),
	"ConfigureOfficial":      reflect.TypeFor[protocol.ConfigureOfficial](),
	"SubmitOfficial":         reflect.TypeFor[protocol.SubmitOfficial](),
	"OfficialFile":           reflect.TypeFor[protocol.OfficialFile](),
	"Approval":               reflect.TypeFor[protocol.Approval](),
	"AmendedText":            reflect.TypeFor[protocol.AmendedText](),
	"DraftSummary":           reflect.TypeFor[protocol.DraftSummary](),
	"Differences":            reflect.TypeFor[protocol.Differences](),
	"ScanReplacement":        reflect.TypeFor[protocol.ScanReplacement](),
	"ReturnOfficial":         reflect.TypeFor[protocol.ReturnOfficial](),
	"PaperApproval":          reflect.TypeFor[protocol.PaperApproval](),
	"NumberOfficial":         reflect.TypeFor[protocol.NumberOfficial](),
	"IssueOfficial":          reflect.TypeFor[protocol.IssueOfficial](),
	"BeginSigning":           reflect.TypeFor[protocol.BeginSigning](),
	"SigningProgress":        reflect.TypeFor[protocol.SigningProgress](),
	"SignedDigest":           reflect.TypeFor[protocol.SignedDigest](),
	"SigningTarget":          reflect.TypeFor[protocol.SigningTarget](),
	"SignServiceURLs":        reflect.TypeFor[protocol.SignServiceURLs](),
	"SignServiceReceipt":     reflect.TypeFor[protocol.SignServiceReceipt](),
	"ExportRequest":          reflect.TypeFor[protocol.ExportRequest](),
	"ExportStatus":           reflect.TypeFor[protocol.ExportStatus](),
	"DraftPage":              reflect.TypeFor[protocol.DraftPage](),
	"ArchiveContents":        reflect.TypeFor[protocol.ArchiveContents](),
	"TimestampServer":        reflect.TypeFor[protocol.TimestampServer](),
	"TimestampServerStatus":  reflect.TypeFor[protocol.TimestampServerStatus](),
	"ImportedNotes":          reflect.TypeFor[protocol.ImportedNotes](),
	"ArchiveStatus":          reflect.TypeFor[protocol.ArchiveStatus](),
	"NumberRegister":         reflect.TypeFor[protocol.NumberRegister](),
	"Integrations":           reflect.TypeFor[protocol.Integrations](),
	"WebhookSettings":        reflect.TypeFor[protocol.WebhookSettings](),
	"ServiceAccountSettings": reflect.TypeFor[protocol.ServiceAccountSettings](),
	"IdentitySettings":       reflect.TypeFor[protocol.IdentitySettings](),
	"IdentityProvider":       reflect.TypeFor[protocol.IdentityProvider](),
	"IdentityLinks":          reflect.TypeFor[protocol.IdentityLinks](),
	"SMSSettings":            reflect.TypeFor[protocol.SMSSettings](),
	"MailSettings":           reflect.TypeFor[protocol.MailSettings](),
	"MailRelease":            reflect.TypeFor[protocol.MailRelease](),
	"RestoredFiles":          reflect.TypeFor[protocol.RestoredFiles](),
	"RestoredFilesDecision":  reflect.TypeFor[protocol.RestoredFilesDecision](),
	"MailTest":               reflect.TypeFor[protocol.MailTest](),
	"MailTestResult":         reflect.TypeFor[protocol.MailTestResult](),
	"SignatureTrust":         reflect.TypeFor[protocol.SignatureTrust](),
	"SignInUnblockCode":      reflect.TypeFor[protocol.SignInUnblockCode](),
	"Devices":                reflect.TypeFor[protocol.Devices](),
	"AllDevices":             reflect.TypeFor[protocol.AllDevices](),
	"Directory":              reflect.TypeFor[protocol.Directory](),
	"ServerLog":              reflect.TypeFor[protocol.ServerLog](),
	"DeviceReport":           reflect.TypeFor[protocol.DeviceReport](),
	"IndependentLAN":         reflect.TypeFor[protocol.IndependentLAN](),
	"LANDeclaration":         reflect.TypeFor[protocol.LANDeclaration](),
	"FileStatesRequest":      reflect.TypeFor[protocol.FileStatesRequest](),
	"FileStates":             reflect.TypeFor[protocol.FileStates](),
	"Recalls":                reflect.TypeFor[protocol.Recalls](),
	"RecallConfirmation":     reflect.TypeFor[protocol.RecallConfirmation](),
	"Deliveries":             reflect.TypeFor[protocol.Deliveries](),
	"SecretRegister":         reflect.TypeFor[protocol.SecretRegister](),
	"CacheKey":               reflect.TypeFor[protocol.CacheKey](),
	"ChangePINRequest":       reflect.TypeFor[protocol.ChangePINRequest](),
	"Meetings":               reflect.TypeFor[protocol.Meetings](),
	"CommandRequest":         reflect.TypeFor[protocol.CommandRequest](),
	"CommandResponse":        reflect.TypeFor[protocol.CommandResponse](),
	"MeetingView":            reflect.TypeFor[protocol.MeetingView](),
	"UploadResponse":         reflect.TypeFor[protocol.UploadResponse](),
	"RotatePagesRequest":     reflect.TypeFor[protocol.RotatePagesRequest](),
	"UploadProgress":         reflect.TypeFor[protocol.UploadProgress](),
	"DocumentInfo":           reflect.TypeFor[protocol.DocumentInfo](),
	"PositionMap":            reflect.TypeFor[reanchor.Map](),
	"Changes":                reflect.TypeFor[protocol.Changes](),
	"Recognition":            reflect.TypeFor[protocol.Recognition](),
	"PageText":               reflect.TypeFor[protocol.PageText](),
	"NoteList":               reflect.TypeFor[protocol.NoteList](),
	"MeetingSearchResponse":  reflect.TypeFor[protocol.MeetingSearchResponse](),
	"SearchResponse":         reflect.TypeFor[protocol.SearchResponse](),
	"VoteView":               reflect.TypeFor[protocol.VoteView](),
	"CredentialRequest":      reflect.TypeFor[protocol.CredentialRequest](),
	"CredentialResponse":     reflect.TypeFor[protocol.CredentialResponse](),
	"SecretBallot":           reflect.TypeFor[protocol.SecretBallot](),
	"BallotResponse":         reflect.TypeFor[protocol.BallotResponse](),
	"BallotList":             reflect.TypeFor[protocol.BallotList](),
	"ErasableFiles":          reflect.TypeFor[protocol.ErasableFiles](),
	"EraseFileRequest":       reflect.TypeFor[protocol.EraseFileRequest](),
	"Erasures":               reflect.TypeFor[protocol.Erasures](),
	"ExportApprovals":        reflect.TypeFor[protocol.ExportApprovals](),
	"Statistics":             reflect.TypeFor[protocol.Statistics](),
	"MeetingTasks":           reflect.TypeFor[protocol.MeetingTasks](),
	"TaskStats":              reflect.TypeFor[protocol.TaskStats](),
	"Waiting":                reflect.TypeFor[protocol.Waiting](),
	"ContactRequest":         reflect.TypeFor[protocol.ContactRequest](),
	"SeenObligations":        reflect.TypeFor[protocol.SeenObligations](),
	"TaskCalendar":           reflect.TypeFor[protocol.TaskCalendar](),
	"Problem":                reflect.TypeFor[protocol.Problem](),
}

// socketTicket is the response of POST /v1/socket-ticket.
type socketTicket struct {
	Ticket string `json:"ticket"`
}

// Every example in SPEC.md round-trips through the code.
func TestSpecExamplesRoundTrip(t *testing.T) {
	seen := map[string]bool{}
	for _, b := range spec.Examples(t) {
		var err error
		switch data := []byte(b.Body); b.Label {
		case "message":
			var m protocol.Message
			if err = decodeStrict(data, &m); err == nil {
				seen["message "+m.Type] = true
				err = checkMessage(m, seen)
			}
		case "command":
			err = checkCommand(data, seen)
		case "event":
			err = checkEvent(data, seen)
		case "roster":
			err = checkRosterExample(data, seen)
		case "NotesSnapshot":
			err = checkNotesSnapshot(data)
		case "task command", "task event", "TasksSnapshot":
			err = checkTaskExample(b.Label, data, seen)
		default:
			typ, ok := exampleBodyTypes[b.Label]
			if !ok {
				t.Errorf("%s: no such kind of example: %s", b.Position, b.Label)
				continue
			}
			seen[b.Label] = true
			err = checkBody(typ, data, seen)
		}

		if err != nil {
			t.Errorf("%s: %v", b.Position, err)
		}
	}

	want := []string{"roster room.named", "roster person.set", "roster person.removed", "roster list.set"}
	for name := range exampleBodyTypes {
		want = append(want, name)
	}

	for _, kind := range meeting.CommandKinds() {
		want = append(want, "command "+kind)
	}

	for _, kind := range meeting.EventKinds() {
		want = append(want, "event "+kind)
	}

	for _, b := range privateEvents {
		want = append(want, "event "+b.Kind())
	}

	for _, kind := range task.CommandKinds() {
		want = append(want, "task command "+kind)
	}

	for _, kind := range task.EventKinds() {
		want = append(want, "task event "+kind)
	}

	for _, typ := range constantValues(t, "protocol.go", "Type") {
		want = append(want, "message "+typ)
	}

	for _, kind := range constantValues(t, "codes.go", "Presence") {
		want = append(want, "presence "+kind)
	}

	slices.Sort(want)
	for _, w := range want {
		if !seen[w] {
			t.Errorf("SPEC.md has no example of %s", w)
		}
	}
}

// decodeStrict decodes data and checks that it re-encodes to the same JSON, with no unknown or missing fields.
func decodeStrict(data []byte, into any) error {
	d := json.NewDecoder(bytes.NewReader(data))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return err
	}

	again, err := json.Marshal(into)
	if err != nil {
		return err
	}

	return sameJSON(data, again)
}

func sameJSON(fromSpec, fromCode []byte) error {
	var a, b any
	if err := json.Unmarshal(fromSpec, &a); err != nil {
		return err
	}
	if err := json.Unmarshal(fromCode, &b); err != nil {
		return err
	}
	if !reflect.DeepEqual(a, b) {
		return fmt.Errorf("the program writes\n%s\nfor\n%s", fromCode, fromSpec)
	}

	return nil
}

func checkMessage(m protocol.Message, seen map[string]bool) error {
	for _, at := range append(slices.Clone(m.StreamPositions), m.PositionsAfterCommand...) {
		if err := checkStream(at.Stream); err != nil {
			return err
		}
	}

	if m.Stream != "" {
		if err := checkStream(m.Stream); err != nil {
			return err
		}
	}

	if m.Snapshot != nil {
		if err := checkSnapshot(m.Stream, m.Snapshot); err != nil {
			return err
		}
	}

	for _, e := range m.Events {
		if err := checkEvent(e.Body, seen); err != nil {
			return err
		}
	}

	switch m.Type {
	case protocol.TypeHello:
		if m.Version != protocol.Version {
			return fmt.Errorf("version %d", m.Version)
		}
	case protocol.TypeCommand:
		return checkCommand(m.Body, seen)
	case protocol.TypeEvent:
		return checkEvent(m.Body, seen)
	case protocol.TypePresence:
		var p protocol.Presence
		err := decodeStrict(m.Body, &p)
		seen["presence "+p.Kind] = true
		return err
	}

	return nil
}

func checkStream(name string) error {
	if s, ok := protocol.ParseStream(name); !ok || s.String() != name {
		return fmt.Errorf("stream %q", name)
	}
	return nil
}

func checkSnapshot(stream string, data []byte) error {
	name, _ := protocol.ParseStream(stream)
	switch {
	case name.Item != "":
		return decodeStrict(data, new(meeting.Content))
	case name.Meeting != "":
		return decodeStrict(data, new(meeting.State))
	}
	return decodeStrict(data, new(roster.State))
}

func checkBody(typ reflect.Type, data []byte, seen map[string]bool) error {
	v := reflect.New(typ)
	if err := decodeStrict(data, v.Interface()); err != nil {
		return err
	}

	switch v := v.Interface().(type) {
	case *protocol.CommandRequest:
		return checkCommand(v.Body, seen)
	case *protocol.MeetingView:
		for _, s := range v.Streams {
			if err := checkSnapshot(s.Stream, s.Snapshot); err != nil {
				return err
			}
		}
	}

	return nil
}

func checkCommand(data []byte, seen map[string]bool) error {
	c, err := meeting.DecodeCommand(data)
	if err != nil {
		return err
	}

	again, err := meeting.EncodeCommand(c)
	if err != nil {
		return err
	}

	seen["command "+c.Kind()] = true
	return sameJSON(data, again)
}

// privateEvents are the events that occur only in the event stream of a user's private notes.
var privateEvents = []ink.Body{notes.PositionSaved{}, notes.BookmarkSet{}, notes.PointsSet{}, notes.SpeakingNoteSet{}, notes.MeetingSeen{}}

func checkNotesSnapshot(data []byte) error {
	s, err := notes.Restore(data)
	if err != nil {
		return err
	}

	again, err := s.Snapshot()
	if err != nil {
		return err
	}

	return sameJSON(data, again)
}

// checkPrivateEventExample is like checkEvent, for the events that occur only in a private stream.
func checkPrivateEventExample(data []byte, seen map[string]bool) (ok bool, err error) {
	e, err := notes.Decode(data, time.Time{})
	if err != nil || !slices.ContainsFunc(privateEvents, func(b ink.Body) bool { return b.Kind() == e.Body.Kind() }) {
		return false, err
	}

	again, err := json.Marshal(e.Body)
	if err != nil {
		return true, err
	}

	var in envelope.Envelope
	if err := json.Unmarshal(data, &in); err != nil {
		return true, err
	}

	seen["event "+e.Body.Kind()] = true
	if in.Data == nil {
		in.Data = []byte("{}") // a kind without fields
	}

	return true, sameJSON(in.Data, again)
}

func checkEvent(data []byte, seen map[string]bool) error {
	if ok, err := checkPrivateEventExample(data, seen); ok || err != nil {
		return err
	}

	e, err := meeting.DecodeBody(data)
	if err != nil {
		return err
	}
	if _, unknown := e.(meeting.UnknownBody); unknown {
		return fmt.Errorf("no such event: %s", e.Kind())
	}

	again, err := meeting.EncodeBody(e)
	if err != nil {
		return err
	}

	seen["event "+e.Kind()] = true
	return sameJSON(data, again)
}

func checkRosterExample(data []byte, seen map[string]bool) error {
	e, err := roster.DecodeEvent(data)
	if err != nil {
		return err
	}
	if _, unknown := e.(roster.UnknownEvent); unknown {
		return fmt.Errorf("no such event: %s", e.Kind())
	}

	again, err := roster.EncodeEvent(e)
	if err != nil {
		return err
	}

	seen["roster "+e.Kind()] = true
	return sameJSON(data, again)
}

var ruleIDPattern = regexp.MustCompile(`\[([A-Z]\d+)\]`)

// Rule IDs are unique and in order, and every ID cited in SPEC.md or in a test exists.
func TestRuleIDs(t *testing.T) {
	rules := map[string]bool{}
	last := map[byte]int{}
	for _, m := range regexp.MustCompile(`(?m)^\*\*\[([A-Z])(\d+)\]\*\*`).FindAllStringSubmatch(spec.Text(t), -1) {
		var n int
		if _, err := fmt.Sscan(m[2], &n); err != nil {
			t.Fatal(err)
		}
		if n <= last[m[1][0]] {
			t.Errorf("[%s%d] comes after [%s%d]", m[1], n, m[1], last[m[1][0]])
		}
		last[m[1][0]] = n
		rules[m[1]+m[2]] = true
	}

	if len(rules) < 80 {
		t.Errorf("only %d rules were found", len(rules))
	}

	for _, m := range ruleIDPattern.FindAllStringSubmatch(spec.Text(t), -1) {
		if !rules[m[1]] {
			t.Errorf("SPEC.md cites [%s], which is no rule", m[1])
		}
	}

	cited := 0
	for file, text := range commentsByTestFile(t) {
		for _, m := range ruleIDPattern.FindAllStringSubmatch(text, -1) {
			cited++
			if !rules[m[1]] {
				t.Errorf("%s cites [%s], which is no rule", file, m[1])
			}
		}
	}

	if cited < 40 {
		t.Errorf("only %d marks were found in tests", cited)
	}
}

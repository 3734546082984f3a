package protocol_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/floor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
	"phonghop/test/spec"
)

// constantValues returns the values of all constants in a source file whose names start with prefix. Reading the source
// ensures that the tests also cover newly added constants.
func constantValues(t testing.TB, file, prefix string) (out []string) {
	t.Helper()
	parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
	if err != nil {
		t.Fatal(err)
	}

	for _, d := range parsed.Decls {
		g, ok := d.(*ast.GenDecl)
		if !ok || g.Tok != token.CONST {
			continue
		}

		for _, s := range g.Specs {
			v, ok := s.(*ast.ValueSpec)
			if !ok || len(v.Values) == 0 || !strings.HasPrefix(v.Names[0].Name, prefix) {
				continue
			}

			if lit, ok := v.Values[0].(*ast.BasicLit); ok {
				value, err := strconv.Unquote(lit.Value)
				if err != nil {
					value = lit.Value
				}
				out = append(out, value)
			}
		}
	}

	if len(out) == 0 {
		t.Fatalf("%s has no constants %s…", file, prefix)
	}

	return out
}

// commentsByTestFile returns the comments of all test files in the module, by file.
func commentsByTestFile(t testing.TB) map[string]string {
	t.Helper()
	out := map[string]string{}

	err := filepath.WalkDir("../..", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, "_test.go") {
			return err
		}

		data, err := os.ReadFile(path)
		if err != nil {
			return err
		}

		var comments strings.Builder
		for line := range strings.Lines(string(data)) {
			if _, comment, ok := strings.Cut(line, "//"); ok {
				comments.WriteString(comment)
			}
		}

		out[path] = comments.String()
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	return out
}

// keysOnly returns a table in which all other cells are written by hand.
func keysOnly(keys []string) spec.Table {
	table := spec.Table{}
	for _, key := range keys {
		table[key] = nil
	}
	return table
}

func TestSpecTablesOfCodesAndTypes(t *testing.T) { // [F1] [M3]
	ofRoster := []string{"last_secretary", "own_access", "handover_to_self", "other_last_day"}
	codes := append(constantValues(t, "../domain/meeting/refusal.go", ""), ofRoster...)
	for _, file := range []string{"codes.go", "signin.go", "identity.go", "security.go", "signing.go", "official.go", "erasure.go",
		"units.go", "confidential.go", "integration.go", "documents.go", "../../server/internal/files/document/refusal.go"} {
		codes = append(codes, constantValues(t, file, "Code")...)
	}
	spec.Generate(t, "Code", keysOnly(codes))
	spec.Generate(t, "Close code", keysOnly(constantValues(t, "codes.go", "Close")))
	spec.Generate(t, "Type", keysOnly(constantValues(t, "protocol.go", "Type")))
}

func TestCloseCodeDeterminesReconnectPolicy(t *testing.T) { // [K1]
	for _, n := range constantValues(t, "codes.go", "Close") {
		code, err := strconv.Atoi(n)
		if err != nil {
			t.Fatal(err)
		}
		want := map[byte]protocol.ReconnectPolicy{'0': protocol.RetryNow, '1': protocol.RetryLater, '2': protocol.RetryNever}[n[1]]
		if protocol.ReconnectPolicyAfterClose(code) != want {
			t.Errorf("after %s: %v", n, protocol.ReconnectPolicyAfterClose(code))
		}
	}

	for _, other := range []int{0, 1000, 1001, 1006, 3999, 4300, -1} {
		if protocol.ReconnectPolicyAfterClose(other) != protocol.RetryLater {
			t.Errorf("after %d: %v", other, protocol.ReconnectPolicyAfterClose(other))
		}
	}
}

func TestSpecTableOfLimits(t *testing.T) { // [L1]
	want := map[string]any{
		"Version":                  protocol.Version,
		"MaxClientMessage":         protocol.MaxClientMessage,
		"MaxServerMessage":         protocol.MaxServerMessage,
		"MaxStreams":               protocol.MaxStreams,
		"MaxResume":                protocol.MaxResume,
		"MaxResumeSize":            protocol.MaxResumeSize,
		"HelloTimeout":             protocol.HelloTimeout,
		"PingInterval":             protocol.PingInterval,
		"MaxQueuedMessages":        protocol.MaxQueuedMessages,
		"MaxID":                    text.MaxID,
		"MaxTitle":                 meeting.MaxTitle,
		"MaxName":                  roster.MaxName,
		"MaxPosition":              roster.MaxPosition,
		"MaxUnit":                  roster.MaxUnit,
		"MaxMail":                  roster.MaxMail,
		"MaxPhone":                 roster.MaxPhone,
		"MaxOrder":                 roster.MaxOrder,
		"MaxPeople":                roster.MaxPeople,
		"MaxKind":                  meeting.MaxKind,
		"MaxPlace":                 meeting.MaxPlace,
		"MaxRules":                 roster.MaxRules,
		"MaxRuleName":              roster.MaxRuleName,
		"MaxRuleSource":            roster.MaxRuleSource,
		"MaxYears":                 roster.MaxYears,
		"MaxDaysOff":               roster.MaxDaysOff,
		"MaxUnits":                 org.MaxUnits,
		"MaxUnitDepth":             org.MaxUnitDepth,
		"MaxUnitAdmins":            org.MaxUnitAdmins,
		"MaxPositions":             org.MaxPositions,
		"MaxPositionsPerPerson":    org.MaxPositionsPerPerson,
		"MaxBodies":                org.MaxBodies,
		"MaxMemberships":           org.MaxMemberships,
		"MaxHalls":                 roster.MaxHalls,
		"MaxLetterheadLines":       org.MaxLetterheadLines,
		"MaxCapacityLines":         org.MaxCapacityLines,
		"MaxRecipients":            org.MaxRecipients,
		"MaxInvitedUnits":          meeting.MaxInvitedUnits,
		"MaxUnitAttendees":         meeting.MaxUnitAttendees,
		"MaxImportBytes":           protocol.MaxImportBytes,
		"MaxImportRows":            protocol.MaxImportRows,
		"MaxGroups":                roster.MaxGroups,
		"MaxGroupMembers":          roster.MaxGroupMembers,
		"MaxReason":                meeting.MaxReason,
		"MaxRSVPReasonLen":         meeting.MaxRSVPReasonLen,
		"MaxPresences":             attendance.MaxPresences,
		"MaxSpans":                 attendance.MaxSpans,
		"MaxObjections":            secretariat.MaxObjections,
		"MaxObjectionsPerPerson":   secretariat.MaxObjectionsPerPerson,
		"MaxObjectionText":         secretariat.MaxObjectionText,
		"MaxChairs":                meeting.MaxChairs,
		"MaxCorrectionReason":      secretariat.MaxCorrectionReason,
		"MaxEntries":               roster.MaxEntries,
		"MaxTemplate":              protocol.MaxTemplate,
		"MaxTemplateNameLen":       protocol.MaxTemplateNameLen,
		"MaxPassage":               protocol.MaxPassage,
		"MaxPassages":              protocol.MaxPassages,
		"MaxEditedTextBytes":       protocol.MaxEditedTextBytes,
		"MaxPINHandouts":           protocol.MaxPINHandouts,
		"MaxDevices":               protocol.MaxDevices,
		"MaxReported":              protocol.MaxReported,
		"MaxLogEntries":            protocol.MaxLogEntries,
		"MaxOtherRoomMeetings":     protocol.MaxOtherRoomMeetings,
		"MaxDirectory":             protocol.MaxDirectory,
		"MaxEntry":                 roster.MaxEntry,
		"MaxItems":                 meeting.MaxItems,
		"MaxParticipants":          meeting.MaxParticipants,
		"MaxSeats":                 seating.MaxSeats,
		"MaxDocuments":             meeting.MaxDocuments,
		"MaxVersions":              meeting.MaxVersions,
		"MaxMinutes":               meeting.MaxMinutes,
		"MaxPages":                 meeting.MaxPages,
		"MaxBytes":                 meeting.MaxBytes,
		"MaxFileName":              meeting.MaxFileName,
		"WidthThumb":               protocol.WidthThumb,
		"WidthSmall":               protocol.WidthSmall,
		"WidthLarge":               protocol.WidthLarge,
		"WidthXL":                  protocol.WidthXL,
		"TileSize":                 protocol.TileSize,
		"TileWidth":                protocol.TileWidth,
		"TileWidthXL":              protocol.TileWidthXL,
		"TextRunPages":             protocol.TextRunPages,
		"TextRunBytes":             protocol.TextRunBytes,
		"TileWidthFine":            protocol.TileWidthFine,
		"TileWidthFinest":          protocol.TileWidthFinest,
		"TileDensity":              protocol.TileDensity,
		"MaxTiledSidePixels":       protocol.MaxTiledSidePixels,
		"MaxQueryRunes":            text.MaxQueryRunes,
		"MaxHits":                  protocol.MaxHits,
		"MaxSnippetContext":        protocol.MaxSnippetContext,
		"MaxFoundMeetings":         protocol.MaxFoundMeetings,
		"MaxMeetingHits":           protocol.MaxMeetingHits,
		"MaxRecusals":              meeting.MaxRecusals,
		"MaxRecusalReason":         meeting.MaxRecusalReason,
		"MaxLivePoints":            protocol.MaxLivePoints,
		"MaxVotes":                 meeting.MaxVotes,
		"MaxQuestion":              meeting.MaxQuestion,
		"MaxTopic":                 floor.MaxTopic,
		"MaxScript":                meeting.MaxScript,
		"MaxEmblemBytes":           roster.MaxEmblemBytes,
		"MaxEmblemSide":            roster.MaxEmblemSide,
		"MaxRequestsToSpeak":       floor.MaxRequestsToSpeak,
		"MaxPastSpeeches":          floor.MaxPastSpeeches,
		"MaxSeconds":               floor.MaxSeconds,
		"MaxQuestions":             floor.MaxQuestions,
		"MaxQuestionsPerPerson":    floor.MaxQuestionsPerPerson,
		"MaxQuestionText":          floor.MaxQuestionText,
		"MaxNotes":                 secretariat.MaxNotes,
		"MaxNoteText":              secretariat.MaxNoteText,
		"MaxNotesSize":             secretariat.MaxNotesSize,
		"MaxServiceRequests":       secretariat.MaxServiceRequests,
		"MaxServiceTextLen":        secretariat.MaxServiceTextLen,
		"MaxAnnouncements":         secretariat.MaxAnnouncements,
		"MaxAnnouncementTextLen":   secretariat.MaxAnnouncementTextLen,
		"MaxRecent":                secretariat.MaxRecent,
		"MaxSubmissions":           secretariat.MaxSubmissions,
		"MaxReturnText":            secretariat.MaxReturnText,
		"MaxConclusion":            meeting.MaxConclusion,
		"MaxConclusions":           meeting.MaxConclusions,
		"MaxConclusionsSize":       meeting.MaxConclusionsSize,
		"MaxReadingPositions":      notes.MaxReadingPositions,
		"MaxItemsWithPoints":       notes.MaxItemsWithPoints,
		"MaxPoints":                notes.MaxPoints,
		"MaxPointText":             notes.MaxPointText,
		"MaxPointMarks":            notes.MaxPointMarks,
		"MaxPassageLines":          meeting.MaxPassageLines,
		"MaxExcerptStrokes":        task.MaxExcerptStrokes,
		"MaxExcerptBytes":          task.MaxExcerptBytes,
		"MaxEarlierDrafts":         official.MaxEarlierDrafts,
		"MaxBookmarks":             notes.MaxBookmarks,
		"MaxConsultationQuestions": meeting.MaxConsultationQuestions,
		"MaxConsultationMembers":   meeting.MaxConsultationMembers,
		"MaxConsultationWorkdays":  meeting.MaxConsultationWorkdays,
		"MaxConsultationText":      meeting.MaxConsultationText,
		"MaxAnswerText":            meeting.MaxAnswerText,
		"MaxMarksSize":             official.MaxMarksSize,
		"MaxStreamMarksSize":       official.MaxStreamMarksSize,
		"MaxOfficialVersions":      official.MaxVersions,
		"MaxScanChanges":           official.MaxScanChanges,
		"MaxSerial":                official.MaxSerial,
		"MaxSymbol":                org.MaxSymbol,
		"MaxRemarkText":            official.MaxRemarkText,
		"MaxRemarksSize":           official.MaxRemarksSize,
		"MaxCommentsPerPerson":     official.MaxCommentsPerPerson,
		"MaxServiceAccounts":       protocol.MaxServiceAccounts,
		"MaxAPIKeys":               protocol.MaxAPIKeys,
		"MaxWebhooks":              protocol.MaxWebhooks,
		"MaxWebhookURL":            protocol.MaxWebhookURL,
		"MaxAnnotatedCopy":         protocol.MaxAnnotatedCopy,
		"MaxImportedStrokes":       protocol.MaxImportedStrokes,
		"MaxSignatureImage":        protocol.MaxSignatureImage,
		"MaxSignedFile":            protocol.MaxSignedFile,
		"SigningTimeout":           protocol.SigningTimeout,
		"MaxText":                  task.MaxText,
		"MaxSourceTitleLen":        task.MaxSourceTitleLen,
		"MaxHelpers":               task.MaxHelpers,
		"MaxFiles":                 task.MaxFiles,
		"MaxDepth":                 task.MaxDepth,
		"MaxTasksInTree":           task.MaxTasksInTree,
		"MaxFormerAssignees":       task.MaxFormerAssignees,
		"MaxOpen":                  task.MaxOpen,
		"MaxRecentSteps":           task.MaxRecentSteps,
		"MaxSteps":                 task.MaxSteps,
		"MaxStepsSize":             task.MaxStepsSize,
		"MaxListSize":              task.MaxListSize,
		"MaxAdvanceReminders":      task.MaxAdvanceReminders,
		"MaxReminderDays":          task.MaxReminderDays,
	}

	table := spec.Table{}
	for name, value := range want {
		if d, ok := value.(time.Duration); ok {
			value = fmt.Sprintf("%g s", d.Seconds())
		}
		table[name] = []string{fmt.Sprint(value)}
	}

	spec.Generate(t, "Name", table)
}

func TestSpecTablesOfCommandsAndEvents(t *testing.T) { // [C1] [E1] [Z2] [Z4]
	const command, event = `{"kind":%q}`, `{"kind":%q,"v":1}`
	events := fieldTable(t, meeting.EventKinds(), event, meeting.DecodeBody)
	for _, e := range privateEvents {
		events[e.Kind()] = fieldCell(e)
	}

	for _, e := range []roster.Event{roster.RoomNamed{}, roster.PersonSet{}, roster.PersonRemoved{}, roster.ListSet{}, roster.EmblemSet{},
		roster.FileErased{}, roster.FileRestored{}, roster.ProfileSet{}, roster.GroupSet{}, roster.GroupRemoved{}, roster.OrgChanged{},
		roster.PersonLocked{}, roster.HallSet{}, roster.DayBegun{}, roster.CertificateSet{}, roster.RuleSet{}, roster.RuleRemoved{},
		roster.DaysOffSet{}, roster.DaysOffRemoved{}} {
		events[e.Kind()] = fieldCell(e)
	}

	spec.Generate(t, "Event", events)
	spec.Generate(t, "Command", fieldTable(t, meeting.CommandKinds(), command, meeting.DecodeCommand))
	spec.Generate(t, "Task event", fieldTable(t, task.EventKinds(), event, task.DecodeBody))
	spec.Generate(t, "Task command", fieldTable(t, task.CommandKinds(), command, task.DecodeCommand))
}

// fieldTable lists the fields of each kind. It finds a kind's type by decoding an empty envelope.
func fieldTable[T any](t *testing.T, kinds []string, envelope string, decode func([]byte) (T, error)) spec.Table {
	table := spec.Table{}
	for _, kind := range kinds {
		value, err := decode(fmt.Appendf(nil, envelope, kind))
		if err != nil {
			t.Fatal(err)
		}
		table[kind] = fieldCell(value)
	}

	return table
}

func fieldCell(value any) []string {
	if fields := fieldsOf(reflect.TypeOf(value)); len(fields) > 0 {
		return []string{"`" + strings.Join(fields, "` `") + "`"}
	}
	return []string{"–"}
}

func fieldsOf(typ reflect.Type) (out []string) {
	for i := range typ.NumField() {
		f := typ.Field(i)
		if f.Anonymous {
			out = append(out, fieldsOf(f.Type)...)
			continue
		}
		name, rest, _ := strings.Cut(f.Tag.Get("json"), ",")
		if strings.HasPrefix(rest, "omit") {
			name += "?"
		}
		out = append(out, name)
	}

	return out
}

// permissionsFromGolden returns a map from each command kind to the actors who may send it, according to the golden
// tables of package meeting. An actor may send a command if the command emits events for that actor. If it emits events
// for nobody, the map lists the actors for whom the command is accepted as a no-op.
func permissionsFromGolden(t testing.TB) map[string][]string {
	t.Helper()
	did := map[string][]string{}
	was := map[string][]string{}
	for _, file := range []string{"permissions.txt", "votes.txt"} {
		data, err := os.ReadFile("../domain/meeting/testdata/" + file)
		if err != nil {
			t.Fatal(err)
		}

		kind := ""
		for line := range strings.Lines(string(data)) {
			f := strings.Fields(line)
			switch {
			case len(f) == 0:
			case line[0] != ' ':
				kind = f[0]
			case slices.ContainsFunc(f[1:], func(s string) bool { return strings.HasPrefix(s, "ok") }):
				did[kind] = append(did[kind], f[0])
			case slices.Contains(f[1:], "="):
				was[kind] = append(was[kind], f[0])
			}
		}
	}

	for kind, who := range was {
		if len(did[kind]) == 0 {
			did[kind] = who
		}
	}

	return did
}

// The roles in SPEC.md match the golden permission tables.
func TestSpecRolesMatchPermissions(t *testing.T) { // [C8]
	cast := map[string][]string{
		"desk": {"secretary"}, "secretary": {"secretary", "typist"}, "chair": {"chair", "typist"},
		"may-preside": {"chair", "vice"}, "presenter": {"member"}, "speaker": {"member"}, "oneself": {"invited"},
		// These participants are not the presenter and have not asked to present.
		"audience": {"secretary", "typist", "chair", "vice", "delegate"},
		"elector":  {"chair", "vice", "member"},
		"preparer": {"delegate"},
	}

	may := permissionsFromGolden(t)
	checked := 0
	for _, row := range spec.Rows(t, "Command") {
		var want []string
		for _, role := range strings.Split(row[2], ", ") {
			who, ok := cast[role]
			if !ok && role != "writer" {
				t.Errorf("%s: no such role: %q", row[0], role)
			}
			want = append(want, who...)
		}

		if strings.HasPrefix(row[0], "recusal.") { // the sample command is about the member
			want[slices.Index(want, "invited")] = "member"
		}
		if row[0] == "entry.object_to" { // the sample command is about the member's turn
			want = []string{"member"}
		}
		if row[0] == "entries.read" { // everybody who has an entry
			want = append(want, "chair", "member")
		}
		if row[0] == "conclusion.approve" { // not a secretary who acts for the chair
			want = []string{"chair"}
		}
		if row[0] == "question.ask" { // the speaker and those waiting may ask too
			want = append(want, "member", "invited")
		}
		if row[0] == "official.comment" { // the presenter too
			want = append(want, "member")
		}
		if row[0] == "service.request" { // anyone may request service
			want = append(want, "member", "invited", "guest")
		}

		got := slices.Sorted(slices.Values(may[row[0]]))
		if len(got) == 0 || row[2] == "writer" {
			continue // depends on the stroke's author or on a ballot
		}

		checked++
		slices.Sort(want)
		got = slices.Compact(got)

		want = slices.Compact(want)
		if !slices.Equal(got, want) {
			t.Errorf("%s: SPEC.md lets in %q, the program %q", row[0], want, got)
		}
	}

	if checked < 40 {
		t.Errorf("only %d commands were compared", checked)
	}
}

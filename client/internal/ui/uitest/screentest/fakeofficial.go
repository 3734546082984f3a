package screentest

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"image"
	"image/png"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/official/officialdocs"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// FakeOfficial replaces officialdocs.Service and the server. It runs the real state machine and builds the real views,
// so a test can take a document through all steps. The zero value has no documents.
type FakeOfficial struct {
	UnknownSerialYear int
	StatedSerial      protocol.LastSerial
	State             meeting.State
	User              meeting.PersonID
	Roster            roster.State
	Entries           []officialdocs.InboxEntry
	UnreadEntries     []officialdocs.InboxEntry
	// Text stands for the document's current text. Changing it makes a submitted version outdated.
	Text             string
	Signers          official.Signers // of the next submission
	Offline, CanMail bool
	Blanks           []string
	HasTemplate      bool
	Addressees       []protocol.Addressee
	UploadErr        error
	Numbers          []protocol.RegisterEntry // of all years
	// DraftRequests lists the pages of drafts that were fetched, as "minutes 1".
	DraftRequests []string
}

func fakeFile(content string, bytes int64) official.File {
	return official.File{Hash: fmt.Sprintf("%x", sha256.Sum256([]byte(content))), Pages: 3, Bytes: bytes}
}

// Execute applies a command as the given person, with the server's authority.
func (f *FakeOfficial) Execute(person meeting.PersonID, cmd meeting.Command) error {
	actor := meeting.Actor{
		Person:            person,
		IsRoomSecretary:   true,
		RemovedFromRoster: f.Roster.RemovedPersonIDs,
		Roster:            f.Roster,
	}

	switch cmd.(type) {
	case meeting.ConfigureOfficial, meeting.SubmitOfficial, meeting.ApproveOfficial, meeting.SignOfficial,
		meeting.NumberOfficial, meeting.AttachOfficialScan, meeting.IssueOfficial:
		actor.IsServer = true
	}

	events, err := meeting.Decide(f.State, actor, cmd, SampleMeetingTime)
	for _, e := range events {
		f.State = meeting.Apply(f.State, e)
	}

	return err
}

func (f *FakeOfficial) meetingContext() agenda.MeetingContext {
	view := session.View{ConnState: session.ConnLive, Roster: f.Roster}
	if f.Offline {
		view.ConnState = session.ConnOffline
	}
	return agenda.MeetingContext{View: view, ID: "m", State: f.State, Me: f.User, Now: SampleMeetingTime}
}

func (f *FakeOfficial) textDigest() string { return fakeFile(f.Text, 1).Hash }

func (f *FakeOfficial) Inbox() []officialdocs.InboxEntry { return f.Entries }

func (f *FakeOfficial) Issued() []officialdocs.InboxEntry {
	return slices.DeleteFunc(slices.Clone(f.Entries), func(e officialdocs.InboxEntry) bool { return e.Step.NeedsAction() })
}

func (f *FakeOfficial) Unread() []officialdocs.InboxEntry { return f.UnreadEntries }

func (f *FakeOfficial) Rows(string) []officialdocs.Row {
	return officialdocs.BuildRows(f.meetingContext())
}

func (f *FakeOfficial) Document(_ string, ref meeting.OfficialRef) officialdocs.View {
	c := f.meetingContext()
	doc := f.State.OfficialDocument(ref)
	if _, takesPart := f.State.People[f.User]; !takesPart { // the device gets a notice instead of the meeting
		notices := []protocol.OfficialNotice{{Kind: ref.Type, Key: ref.Key}}
		c.State = meeting.State{}
		c.View.List.Received = []protocol.MeetingSummary{{ID: c.ID, Title: f.State.Title, Official: notices}}
	}

	return officialdocs.BuildView(c, ref, protocol.OfficialStatus{
		Document:          doc,
		Step:              f.State.NextOfficialStep(f.User, ref, c.Now),
		Remarks:           f.State.OfficialRemarks(f.User, ref),
		Outdated:          doc.Latest().TextDigest != f.textDigest(),
		NextSerial:        7,
		Mail:              f.CanMail,
		Blanks:            f.Blanks,
		HasTemplate:       f.HasTemplate,
		Addressees:        f.Addressees,
		UnknownSerialYear: f.UnknownSerialYear,
		StatedSerial:      f.StatedSerial,
	})
}

func (f *FakeOfficial) Office() roster.State { return f.Roster }

func (f *FakeOfficial) Configure(t officialdocs.Target, settings official.Settings, source *session.UploadFile, done func(error)) {
	if source != nil {
		settings.Source = fakeFile(source.Name, 1)
	}
	done(f.Execute(f.User, meeting.ConfigureOfficial{OfficialRef: t.Ref, Version: t.Version, Settings: settings}))
}

func (f *FakeOfficial) Reload() {}

func (f *FakeOfficial) Vacancies(string) []officialdocs.Vacancy {
	return officialdocs.BuildVacancies(f.meetingContext())
}

func (f *FakeOfficial) RequestComments(t officialdocs.Target, until time.Time) error {
	return f.Execute(f.User, meeting.RequestOfficialComments{OfficialRef: t.Ref, Version: t.Version, Until: until})
}

func (f *FakeOfficial) Comment(t officialdocs.Target, text string) error {
	return f.Execute(f.User, meeting.CommentOnOfficial{
		OfficialRef: t.Ref,
		Version:     t.Version,
		ID:          fakeFile(text, 1).Hash[:8],
		Text:        text,
	})
}

func (f *FakeOfficial) Return(t officialdocs.Target, reason string, marks ...ink.Stroke) error {
	return f.Execute(f.User, meeting.ReturnOfficial{
		OfficialRef: t.Ref,
		Version:     t.Version,
		Hash:        t.Hash,
		Reason:      reason,
		Marks:       marks,
	})
}

func (f *FakeOfficial) StartCorrection(t officialdocs.Target, reason string) error {
	return f.Execute(f.User, meeting.CorrectOfficial{OfficialRef: t.Ref, Version: t.Version, Reason: reason})
}

func (f *FakeOfficial) Submit(t officialdocs.Target, until time.Time, done func(error)) {
	done(f.Execute(f.User, meeting.SubmitOfficial{
		OfficialRef: t.Ref,
		Version:     t.Version,
		File:        fakeFile(fmt.Sprint(t.Version, f.Text), 1),
		TextDigest:  f.textDigest(),
		Issuing:     f.State.OfficialIssuing(t.Ref, f.Roster, org.DateOf(SampleMeetingTime)),
		Signers:     f.Signers,
		Until:       until,
	}))
}

func (f *FakeOfficial) Approve(t officialdocs.Target, done func(error)) {
	done(f.Execute(f.User, meeting.ApproveOfficial{
		OfficialRef: t.Ref,
		Version:     t.Version,
		Hash:        t.Hash,
		TextDigest:  f.textDigest(),
		Concluded:   f.State.Agenda,
	}))
}

func (f *FakeOfficial) SetNumber(t officialdocs.Target, n official.Number, last protocol.LastSerial, done func(error)) {
	if n.Serial == 0 && last.Year == SampleMeetingTime.Year() {
		n.Serial = last.Serial + 1
	}
	if n.Serial == 0 {
		n.Serial = 6 + t.Version
	}
	if n.Date == "" {
		n.Date = SampleMeetingTime.Format(time.DateOnly)
	}

	done(f.Execute(f.User, meeting.NumberOfficial{OfficialRef: t.Ref, Version: t.Version, Number: n}))
}

func (f *FakeOfficial) Issue(t officialdocs.Target, mail, acceptOutdated bool, done func(error)) {
	cmd := meeting.IssueOfficial{OfficialRef: t.Ref, Version: t.Version, Hash: t.Hash, Mail: mail && f.CanMail}
	if !acceptOutdated {
		cmd.TextDigest = f.textDigest()
	}
	done(f.Execute(f.User, cmd))
}

func (f *FakeOfficial) AttachScan(t officialdocs.Target, file session.UploadFile, done func(error)) {
	done(f.Execute(f.User, meeting.AttachOfficialScan{OfficialRef: t.Ref, Version: t.Version, File: fakeFile(file.Name, 1)}))
}

// AttachSignedFile adds a signature in the role, or fails with UploadErr.
func (f *FakeOfficial) AttachSignedFile(t officialdocs.Target, role official.SignerRole, _ session.UploadFile, done func(error)) {
	if f.UploadErr != nil {
		done(f.UploadErr)
		return
	}

	v := f.State.OfficialDocument(t.Ref).Latest()
	signature := official.Signature{Role: role, Name: f.meetingContext().PersonName(f.User), Trusted: true}
	if role == official.Seal {
		signature.Name = "Ủy ban nhân dân xã Tân Minh"
	}

	done(f.Execute(f.User, meeting.SignOfficial{
		OfficialRef:  t.Ref,
		Version:      t.Version,
		PreviousHash: t.Hash,
		Number:       v.Number,
		File:         fakeFile(t.Hash, v.LatestFile().Bytes+1),
		Signatures:   []official.Signature{signature},
	}))
}

func (f *FakeOfficial) register() (out protocol.NumberRegister, err error) {
	if f.Offline {
		return out, &session.Error{Code: session.CodeNetwork}
	}
	return protocol.NumberRegister{Entries: slices.Clone(f.Numbers)}, nil
}

// draftPage returns a page of a draft of three pages.
func (f *FakeOfficial) draftPage(r uitest.Request) (out protocol.DraftPage, err error) {
	if f.Offline {
		return out, &session.Error{Code: session.CodeNetwork}
	}

	page, _ := strconv.Atoi(r.Query("page"))
	width, _ := strconv.Atoi(r.Query("width"))
	f.DraftRequests = append(f.DraftRequests, strings.Split(r.Path, "/")[5]+" "+r.Query("page"))
	var data bytes.Buffer
	encoder := png.Encoder{CompressionLevel: png.NoCompression}
	err = encoder.Encode(&data, new(FakeDocument).render(page, width, image.Rect(0, 0, width, width*842/595)))

	return protocol.DraftPage{Pages: 3, Image: data.Bytes()}, err
}

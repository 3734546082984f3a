package adminscreen

import (
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

func check(id, state, summary, advice string) protocol.HealthCheck {
	return protocol.HealthCheck{ID: id, State: state, Summary: summary, Advice: advice}
}

// readyOffice returns the facts of an office that has finished its setup.
func readyOffice() facts {
	room := roster.State{People: map[roster.PersonID]roster.Person{
		"an":   {ID: "an", Kind: roster.KindPerson, Sector: roster.CommitteeSector},
		"lan":  {ID: "lan", Kind: roster.KindPerson, Sector: roster.CommitteeSector},
		"hanh": {ID: "hanh", Kind: roster.KindPerson, Sector: roster.CommitteeSector},
		"chi":  {ID: "chi", Kind: roster.KindPerson, Sector: roster.CommitteeSector},
	}}

	office := official.Office{Level: official.Commune, Place: "Tân Minh", Chairman: "an", CouncilChairman: "an", HeadOfOffice: "lan"}
	setup := office.Propose(room.Org)
	setup.Bodies[0].Members = append(setup.Bodies[0].Members, org.Membership{Person: "hanh"})
	room.Org = org.Apply(room.Org, setup)

	return facts{
		isAdministrator: true,
		room:            room,
		today:           "2026-11-23",
		mail:            &protocol.MailSettings{Host: "mail.tanminh.gov.vn", Port: 587, From: "vanphong@tanminh.gov.vn"},
		devices: &protocol.AllDevices{
			Devices: []protocol.DeviceState{
				{SignedInDevice: protocol.SignedInDevice{ID: "a"}, Online: true},
				{SignedInDevice: protocol.SignedInDevice{ID: "b"}},
			},
		},
		checks: []protocol.HealthCheck{
			check("backup", protocol.HealthCheckGood, "Bản sao lưu gần nhất: 08:15 24/11/2026, ở ổ đĩa khác.", ""),
			check("office", protocol.HealthCheckGood, "Nhận được tệp Word, Excel, PowerPoint và ảnh HEIC.", ""),
			check("ocr", protocol.HealthCheckGood, "Nhận dạng được chữ trong bản quét.", ""),
			check("wifi", protocol.HealthCheckUnknown, "Không biết.", ""),
		},
	}
}

func openCures(f facts) (out []remedy) {
	for _, r := range checklist(f) {
		if r.state != good {
			out = append(out, r.remedy)
		}
	}
	return out
}

func TestNewRoomListsTheFirstSetupInOrder(t *testing.T) {
	f := facts{
		isAdministrator: true,
		mail:            &protocol.MailSettings{},
		devices:         &protocol.AllDevices{Devices: make([]protocol.DeviceState, 1)},
		alerts:          agenda.MaintenanceAlerts{RecoverySheet: true},
		checks:          []protocol.HealthCheck{check("recovery_sheet", protocol.HealthCheckWarning, "", "")},
		room: roster.State{
			People: map[roster.PersonID]roster.Person{"lan": {Kind: roster.KindPerson}, "screen": {Kind: roster.KindProjector}},
		},
	}

	got := openCures(f)
	want := []remedy{pastePeople, setUpOffice, addMembers, setUpMail, printRecoverySheet, printInstructions}
	if !slices.Equal(got, want) {
		t.Errorf("cures = %q, want %q", got, want)
	}

	f.isAdministrator = false
	if got := openCures(f); !slices.Equal(got, []remedy{"", "", ""}) {
		t.Errorf("a secretary is offered %q", got)
	}
}

func TestEachProblemHasOneRowWithItsCure(t *testing.T) {
	warn := func(id string) func(*facts) {
		return func(f *facts) { f.checks = []protocol.HealthCheck{check(id, protocol.HealthCheckWarning, "", "")} }
	}
	for name, c := range map[string]struct {
		change func(*facts)
		want   []remedy
	}{
		"none": {func(*facts) {}, nil},
		"still loading": {func(f *facts) {
			f.mail = nil
			f.devices = nil
			f.checks = nil
		}, nil},
		"signer has left": {func(f *facts) {
			delete(f.room.People, f.room.Org.IssuingBody("").Documents["notice"].Signer)
			f.room.People["an"] = roster.Person{ID: "an", Sector: roster.CommitteeSector}
		}, []remedy{"documents"}},
		"mail refused": {warn("mail"), []remedy{"mail"}},
		"disk":         {warn("disk"), []remedy{readAdvice}},
		"one disk":     {warn("backup"), []remedy{readAdvice}},
		"backup fails": {func(f *facts) {
			warn("backup")(f)
			f.alerts.BackupMessageKey = "maintenance.backup_full"
		}, []remedy{"backups"}},
		"certificate": {func(f *facts) {
			warn("certificate")(f)
			f.alerts.CertificateDeadline = time.Now()
		}, []remedy{uploadCertificate}},
		"full device": {func(f *facts) { f.devices.Devices[0].Full = true }, []remedy{"devices"}},
		"new device": {func(f *facts) {
			f.security = &protocol.Security{Profile: security.Level3, Devices: make([]protocol.DeviceApproval, 1)}
		}, []remedy{"approvals"}},
		"no approvals":    {func(f *facts) { f.security = &protocol.Security{Devices: make([]protocol.DeviceApproval, 1)} }, nil},
		"lost in restore": {func(f *facts) { f.alerts.LostTitles = []string{"Đề án"} }, []remedy{dismissRestore}},
		"changed log":     {func(f *facts) { f.alerts.LogMismatch = true }, []remedy{readAdvice}},
		"wrong clock":     {func(f *facts) { f.alerts.Clock.Problem = protocol.ClockSystemDiffers }, []remedy{checkClock}},
		"damage": {func(f *facts) {
			f.alerts.BallotsLost = true
			f.alerts.DamagedDocuments = 2
		}, []remedy{readAdvice, readAdvice}},
		"failures first": {func(f *facts) {
			f.alerts.RecoverySheet = true
			f.alerts.PINGuessing = true
		}, []remedy{readSignIns, printRecoverySheet}},
	} {
		f := readyOffice()
		c.change(&f)
		if !slices.Equal(openCures(f), c.want) {
			t.Errorf("%s: cures = %q, want %q", name, openCures(f), c.want)
		}
	}
}

func TestCommandsAndPathsAreOnlyInTheAdvice(t *testing.T) {
	for _, c := range []struct{ summary, advice, title, detail string }{
		{"Bản ngày 16/12/2026 ở cùng ổ đĩa.", "Đặt --backups.", "Bản ngày 16/12/2026 ở cùng ổ đĩa.", i18n.T("server_status.ask_it")},
		{
			"Không tìm thấy /media/usb/sao luu (bản gần nhất: 15/12).",
			"Nối lại ổ đĩa.",
			"Không tìm thấy … (bản gần nhất: 15/12).",
			"Nối lại ổ đĩa.",
		},
		{`Chưa có bản nào trong C:\Program Files\phonghop.`, "Chờ.", "Chưa có bản nào trong ….", "Chờ."},
	} {
		r := healthRow(check("disk", protocol.HealthCheckBad, c.summary, c.advice))
		if r.title != c.title || r.detail != c.detail || r.advice != c.summary+"\n"+c.advice || r.state != failed {
			t.Errorf("row = %+v", r)
		}
	}
}

func TestChecklistAsksForThePrecedenceOfANewPerson(t *testing.T) {
	f := readyOffice()
	f.room.People["screen"] = roster.Person{ID: "screen", Kind: roster.KindProjector}
	if got := openCures(f); len(got) != 0 {
		t.Errorf("with a projector, cures = %q", got)
	}

	f.room.People["new"] = roster.Person{ID: "new", Kind: roster.KindPerson}
	if got := openCures(f); !slices.Equal(got, []remedy{"precedence"}) {
		t.Errorf("cures = %q", got)
	}
}

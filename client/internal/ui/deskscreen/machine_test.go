package deskscreen

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/mainthread"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// lookedAfter is a room with a device of each kind, and a server that complained.
func lookedAfter() *room {
	r := newRoom(draft())
	at := time.Date(2026, 12, 18, 0, 41, 0, 0, time.UTC)
	device := func(id, person, name string, d protocol.DeviceState) protocol.DeviceState {
		d.ID, d.Person, d.Device, d.Since = id, person, protocol.Device{ID: "device-" + id, Name: name}, at.Add(-50*time.Hour)
		return d
	}
	r.all = protocol.AllDevices{Program: "phonghop-server 1.2", Devices: []protocol.DeviceState{
		device("d", "lan", "vp-may-03", protocol.DeviceState{SignedInDevice: protocol.SignedInDevice{Current: true}, Online: true, Seen: at, Program: "phonghop 1.2", System: protocol.SystemWindows, DeviceReport: protocol.DeviceReport{Documents: 14, Ready: 14}}),
		device("c", "ha", "Máy tính bảng 12", protocol.DeviceState{Online: true, Seen: at, Program: "phonghop 1.1", System: protocol.SystemAndroid, DeviceReport: protocol.DeviceReport{Documents: 14, Ready: 11}}),
		device("f", "minh", "Chrome", protocol.DeviceState{Online: true, Seen: at, Program: "phonghop 1.2", System: protocol.SystemIOS, Browser: true, DeviceReport: protocol.DeviceReport{Documents: 14, Ready: 14}}),
		device("e", "hung", "", protocol.DeviceState{Seen: at.Add(-19 * 24 * time.Hour), Program: "phonghop 1.2", System: protocol.SystemLinux, DeviceReport: protocol.DeviceReport{Documents: 9, Ready: 4, Full: true}}),
		device("a", "ha", "Máy tính bảng 3", protocol.DeviceState{SignedInDevice: protocol.SignedInDevice{Wipe: protocol.WipeAll}}),
	}}
	r.log = protocol.ServerLog{Since: at.Add(-30 * time.Hour), Lines: []protocol.LogEntry{
		{At: at.Add(-time.Hour), Error: true, Message: "no backup is made; the room goes on", Details: "folder: /media/backup · do: bring the disk or share back, or make the folder; the server looks for it every few minutes", Count: 3},
		{At: at.Add(-30 * time.Hour), Message: "LibreOffice is not installed: files of Word, Excel and PowerPoint are refused, PDF files are taken", Count: 1},
	}}
	check := func(state, says, do string) protocol.HealthCheck {
		return protocol.HealthCheck{ID: says, State: state, Summary: says, Advice: do}
	}
	r.health = protocol.HealthReport{Checked: at, Version: r.all.Program, Checks: []protocol.HealthCheck{
		check(protocol.CheckGood, "Máy chủ đang phục vụ ở cổng 8443.", ""),
		check(protocol.CheckUnknown, "Không biết điểm phát Wi-Fi có tách các thiết bị khỏi nhau không.", "Thử vào phòng họp bằng một thiết bị khác."),
		check(protocol.CheckWarning, "Ổ đĩa dữ liệu chỉ còn trống 812 MB.", "Dọn bớt tệp hoặc thay ổ đĩa lớn hơn."),
		check(protocol.CheckBad, "Không tạo được bản sao lưu từ 16/12/2026: ổ đĩa sao lưu không có ở đó.", "Cắm lại ổ đĩa sao lưu."),
		check(protocol.CheckGood, "Đồng hồ của máy chủ chạy đúng.", ""),
		check(protocol.CheckGood, "Chứng chỉ còn hạn đến 02/12/2028.", ""),
	}}
	return r
}

// well is a room in which nothing is to be done.
func well() *room {
	r := lookedAfter()
	r.health.Checks = slices.DeleteFunc(r.health.Checks, func(c protocol.HealthCheck) bool {
		return c.State == protocol.CheckBad || c.State == protocol.CheckWarning
	})
	r.all.Devices = []protocol.DeviceState{r.all.Devices[0], r.all.Devices[2]}
	r.log.Lines = nil
	return r
}

// showMachine shows the page of the server and its devices.
func showMachine(t *testing.T, r *room, o theme.Options, size fyne.Size) (*Screen, fyne.Canvas) {
	t.Helper()
	uitest.App(o)
	s := NewMachine(r, Leads{})
	t.Cleanup(s.Close)
	w := test.NewTempWindow(t, s.Object())
	w.SetPadded(false)
	w.Resize(size)
	return s, w.Canvas()
}

// The pictures are what a person looked at and found good, as those of TestPictures.
func TestPicturesOfTheMachine(t *testing.T) {
	uitest.RequireScreenshots(t)
	wide, upright, phone := fyne.NewSize(1280, 800), fyne.NewSize(800, 1280), fyne.NewSize(360, 640)
	light, dark, large := theme.Options{Mode: theme.Light}, theme.Options{Mode: theme.Dark}, theme.Options{Mode: theme.Light, Scale: 2}
	devices := func(s *Screen) { s.machine.openDevices() }
	device := func(id string) func(*Screen) { return func(s *Screen) { s.machine.openDevice(id) } }
	for _, p := range []struct {
		name     string
		size     fyne.Size
		language words.Language
		options  theme.Options
		room     func() *room
		then     func(*Screen)
	}{
		{"machine", upright, words.Vietnamese, light, lookedAfter, nil},
		{"machine-well", upright, words.Vietnamese, light, well, nil},
		{"machine-unfolded", upright, words.Vietnamese, light, lookedAfter, func(s *Screen) { s.machine.unfold = true; s.Refresh() }},
		{"machine-phone-en-dark", phone, words.English, dark, lookedAfter, nil},
		{"machine-200", wide, words.Vietnamese, large, lookedAfter, nil},
		{"machine-away", upright, words.Vietnamese, light, func() *room { r := newRoom(draft()); r.code = "network"; return r }, nil},
		{"machine-checking", upright, words.Vietnamese, light, lookedAfter, func(s *Screen) { s.machine.health.known, s.machine.health.under = false, true; s.Refresh() }},
		{"machine-devices", upright, words.Vietnamese, light, lookedAfter, devices},
		{"machine-devices-phone-en-dark", phone, words.English, dark, lookedAfter, devices},
		{"machine-device", upright, words.Vietnamese, light, lookedAfter, device("c")},
		{"machine-device-200", wide, words.Vietnamese, large, lookedAfter, device("c")},
		{"machine-log", upright, words.Vietnamese, light, lookedAfter, func(s *Screen) { s.machine.openLog() }},
		{"machine-log-phone-en-dark", phone, words.English, dark, lookedAfter, func(s *Screen) { s.machine.openLog() }},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			s, c := showMachine(t, p.room(), o, size)
			if p.then != nil {
				p.then(s)
			}
			return c
		})
	}
}

// machineOn runs f with the page under a test's hands, in a bubble with a clock of its own.
func machineOn(t *testing.T, r *room, f func(b bench)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		defer mainthread.Replace(inTurn)()
		s, c := showMachine(t, r, theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
		f(bench{t, r, s, c})
	})
}

func TestDevicesThatWantSomething(t *testing.T) {
	r := lookedAfter()
	got := map[string][]string{}
	for _, d := range r.all.Devices {
		got[d.ID] = troubles(r.all.Program, d)
	}
	for id, want := range map[string][]string{"a": nil, "c": {wantsDocuments, wantsVersion}, "d": nil, "e": {wantsRoom}, "f": nil} {
		if !slices.Equal(got[id], want) {
			t.Errorf("%s: %q, want %q", id, got[id], want)
		}
	}
}

// A device is signed out, or lost, after a question that says what it means; the one in hand is neither.
func TestADeviceIsSignedOut(t *testing.T) {
	r := lookedAfter()
	machineOn(t, r, func(b bench) {
		b.open(words.T("machine.devices"))
		b.open("vp-may-03")
		if !b.says(words.T("lost.here")) || slices.Contains(labels(b.c), words.T("machine.sign_out")) {
			t.Error("the device in hand can be signed out")
		}
		b.s.back()
		b.open("Máy tính bảng 12")
		b.press(words.T("machine.sign_out"))
		if !b.says(words.T("machine.sign_out_ask", "Máy tính bảng 12")) {
			t.Error("nobody asks")
		}
		b.press(words.T("signin.sign_out"))
		r.all.Devices = slices.DeleteFunc(slices.Clone(r.all.Devices), func(d protocol.DeviceState) bool { return d.ID == "c" })
		r.done[0]("")
		b.want("all devices", "sign out ha c", "all devices")
		if b.says("Máy tính bảng 12") {
			t.Error("it is still there")
		}
		b.open(words.T("lost.unnamed"))
		b.press(words.T("machine.lose"))
		b.press(words.T("lost.report"))
		r.done[1]("storage_full")
		if b.want("all devices", "sign out ha c", "all devices", "lost hung e"); !b.says(words.Refusal("storage_full")) {
			t.Error("a refusal is not told")
		}
	})
}

func TestDevicesAreFound(t *testing.T) {
	machineOn(t, lookedAfter(), func(b bench) {
		b.open(words.T("machine.devices"))
		b.field(0).SetText("ha")
		if !b.says("Máy tính bảng 12") || b.says("vp-may-03") {
			t.Error("a person's devices are not found by his name")
		}
		b.field(0).SetText("")
		found[*widget.Choice](b.c)[0].OnSelected(onlyAll)
		if !b.says("vp-may-03") {
			t.Error("the others do not come back")
		}
	})
}

// Of a thousand devices only those in sight are drawn.
func TestAThousandDevicesAreQuick(t *testing.T) {
	r := lookedAfter()
	one := r.all.Devices[1]
	r.all.Devices = nil
	for i := range 1000 {
		one.ID, one.Device.Name, one.Person = fmt.Sprint("x", i), fmt.Sprint("Máy ", i), string(meeting.PersonID("ha"))
		r.all.Devices = append(r.all.Devices, one)
	}
	machineOn(t, r, func(b bench) {
		b.open(words.T("machine.devices"))
		if n := len(found[*widget.Card](b.c)); n == 0 || n > 60 {
			t.Errorf("%d rows are there", n)
		}
		b.field(0).SetText("999")
		if !b.says("Máy 999") {
			t.Error("one that is not listed yet is not found")
		}
		b.field(0).SetText("")
		b.press(words.T("sign_ins.more"))
		if b.want("all devices"); !slices.Contains(labels(b.c), words.T("sign_ins.more")) {
			t.Error("the list ends early")
		}
	})
}

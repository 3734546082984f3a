package deskscreen

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// actionsWithProblems returns a fake with one device of each kind and errors in the server log.
func actionsWithProblems() *fakeActions {
	r := newFakeActions(draftView())
	at := time.Date(2026, 12, 18, 0, 41, 0, 0, time.UTC)
	device := func(id, person, name string, d protocol.DeviceState) protocol.DeviceState {
		d.ID, d.Person, d.Device, d.Since = id, person, protocol.Device{ID: "device-" + id, Name: name}, at.Add(-50*time.Hour)
		return d
	}
	r.allDevices = protocol.AllDevices{Program: "phonghop-server 1.2", Devices: []protocol.DeviceState{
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
	r.health = protocol.HealthReport{Checked: at, Version: r.allDevices.Program, Checks: []protocol.HealthCheck{
		check(protocol.CheckGood, "Máy chủ đang phục vụ ở cổng 8443.", ""),
		check(protocol.CheckUnknown, "Không biết điểm phát Wi-Fi có tách các thiết bị khỏi nhau không.", "Thử vào phòng họp bằng một thiết bị khác."),
		check(protocol.CheckWarning, "Ổ đĩa dữ liệu chỉ còn trống 812 MB.", "Dọn bớt tệp hoặc thay ổ đĩa lớn hơn."),
		check(protocol.CheckBad, "Không tạo được bản sao lưu từ 16/12/2026: ổ đĩa sao lưu không có ở đó.", "Cắm lại ổ đĩa sao lưu."),
		check(protocol.CheckGood, "Đồng hồ của máy chủ chạy đúng.", ""),
		check(protocol.CheckGood, "Chứng chỉ còn hạn đến 02/12/2028.", ""),
	}}
	return r
}

// healthyActions returns a fake without any problems.
func healthyActions() *fakeActions {
	r := actionsWithProblems()
	r.health.Checks = slices.DeleteFunc(r.health.Checks, func(c protocol.HealthCheck) bool {
		return c.State == protocol.CheckBad || c.State == protocol.CheckWarning
	})
	r.allDevices.Devices = []protocol.DeviceState{r.allDevices.Devices[0], r.allDevices.Devices[2]}
	r.log.Lines = nil
	return r
}

// showStatus shows the server and device status page.
func showStatus(t *testing.T, r *fakeActions, o theme.Options, size fyne.Size) (*Screen, fyne.Canvas) {
	t.Helper()
	uitest.App(o)
	s := NewStatusScreen(r, Callbacks{})
	t.Cleanup(s.Close)
	w := test.NewTempWindow(t, s.Object())
	w.SetPadded(false)
	w.Resize(size)
	return s, w.Canvas()
}

// The golden images were reviewed by a person.
func TestStatusScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	wide, upright, phone := fyne.NewSize(1280, 800), fyne.NewSize(800, 1280), fyne.NewSize(360, 640)
	light, dark, large := theme.Options{Mode: theme.Light}, theme.Options{Mode: theme.Dark}, theme.Options{Mode: theme.Light, Scale: 2}
	devices := func(s *Screen) { s.status.openDevices() }
	device := func(id string) func(*Screen) { return func(s *Screen) { s.status.openDevice(id) } }
	for _, p := range []struct {
		name     string
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		room     func() *fakeActions
		then     func(*Screen)
	}{
		{"machine", upright, i18n.Vietnamese, light, actionsWithProblems, nil},
		{"machine-well", upright, i18n.Vietnamese, light, healthyActions, nil},
		{"machine-unfolded", upright, i18n.Vietnamese, light, actionsWithProblems, func(s *Screen) { s.status.expanded = true; s.Refresh() }},
		{"machine-phone-en-dark", phone, i18n.English, dark, actionsWithProblems, nil},
		{"machine-200", wide, i18n.Vietnamese, large, actionsWithProblems, nil},
		{"machine-away", upright, i18n.Vietnamese, light, func() *fakeActions { r := newFakeActions(draftView()); r.code = "network"; return r }, nil},
		{"machine-checking", upright, i18n.Vietnamese, light, actionsWithProblems, func(s *Screen) { s.status.health.loaded, s.status.health.pending = false, true; s.Refresh() }},
		{"machine-devices", upright, i18n.Vietnamese, light, actionsWithProblems, devices},
		{"machine-devices-phone-en-dark", phone, i18n.English, dark, actionsWithProblems, devices},
		{"machine-device", upright, i18n.Vietnamese, light, actionsWithProblems, device("c")},
		{"machine-device-200", wide, i18n.Vietnamese, large, actionsWithProblems, device("c")},
		{"machine-log", upright, i18n.Vietnamese, light, actionsWithProblems, func(s *Screen) { s.status.openLog() }},
		{"machine-log-phone-en-dark", phone, i18n.English, dark, actionsWithProblems, func(s *Screen) { s.status.openLog() }},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			s, c := showStatus(t, p.room(), o, size)
			if p.then != nil {
				p.then(s)
			}
			return c
		})
	}
}

// withStatusPage runs f with the status page in a synctest bubble.
func withStatusPage(t *testing.T, r *fakeActions, f func(b harness)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		defer mainthread.Replace(runOrQueue)()
		s, c := showStatus(t, r, theme.Options{Mode: theme.Light}, fyne.NewSize(1280, 800))
		f(harness{t, r, s, c})
	})
}

func TestDeviceProblems(t *testing.T) {
	r := actionsWithProblems()
	got := map[string][]string{}
	for _, d := range r.allDevices.Devices {
		got[d.ID] = deviceProblems(r.allDevices.Program, d)
	}
	for id, want := range map[string][]string{"a": nil, "c": {problemMissingDocuments, problemVersionMismatch}, "d": nil, "e": {problemStorageFull}, "f": nil} {
		if !slices.Equal(got[id], want) {
			t.Errorf("%s: %q, want %q", id, got[id], want)
		}
	}
}

// Signing out or reporting a device needs a confirmation. Neither is offered for the current device.
func TestADeviceIsSignedOut(t *testing.T) {
	r := actionsWithProblems()
	withStatusPage(t, r, func(b harness) {
		b.tapCard(i18n.T("machine.devices"))
		b.tapCard("vp-may-03")
		if !b.showsText(i18n.T("lost.here")) || slices.Contains(buttonLabels(b.c), i18n.T("machine.sign_out")) {
			t.Error("the device in hand can be signed out")
		}
		b.s.back()
		b.tapCard("Máy tính bảng 12")
		b.press(i18n.T("machine.sign_out"))
		if !b.showsText(i18n.T("machine.sign_out_ask", "Máy tính bảng 12")) {
			t.Error("nobody asks")
		}
		b.press(i18n.T("signin.sign_out"))
		r.allDevices.Devices = slices.DeleteFunc(slices.Clone(r.allDevices.Devices), func(d protocol.DeviceState) bool { return d.ID == "c" })
		r.pending[0]("")
		b.wantCalls("all devices", "sign out ha c", "all devices")
		if b.showsText("Máy tính bảng 12") {
			t.Error("it is still there")
		}
		b.tapCard(i18n.T("lost.unnamed"))
		b.press(i18n.T("machine.lose"))
		b.press(i18n.T("lost.report"))
		r.pending[1]("storage_full")
		if b.wantCalls("all devices", "sign out ha c", "all devices", "lost hung e"); !b.showsText(i18n.Refusal("storage_full")) {
			t.Error("a refusal is not told")
		}
	})
}

func TestDeviceSearch(t *testing.T) {
	withStatusPage(t, actionsWithProblems(), func(b harness) {
		b.tapCard(i18n.T("machine.devices"))
		b.field(0).SetText("ha")
		if !b.showsText("Máy tính bảng 12") || b.showsText("vp-may-03") {
			t.Error("a person's devices are not found by his name")
		}
		b.field(0).SetText("")
		findAll[*input.Choice](b.c)[0].OnSelected(filterAll)
		if !b.showsText("vp-may-03") {
			t.Error("the others do not come back")
		}
	})
}

func TestDeviceListRendersOnlyVisibleRows(t *testing.T) {
	r := actionsWithProblems()
	one := r.allDevices.Devices[1]
	r.allDevices.Devices = nil
	for i := range 1000 {
		one.ID, one.Device.Name, one.Person = fmt.Sprint("x", i), fmt.Sprint("Máy ", i), string(meeting.PersonID("ha"))
		r.allDevices.Devices = append(r.allDevices.Devices, one)
	}
	withStatusPage(t, r, func(b harness) {
		b.tapCard(i18n.T("machine.devices"))
		if n := len(findAll[*widget.Card](b.c)); n == 0 || n > 60 {
			t.Errorf("%d rows are there", n)
		}
		b.field(0).SetText("999")
		if !b.showsText("Máy 999") {
			t.Error("one that is not listed yet is not found")
		}
		b.field(0).SetText("")
		b.press(i18n.T("sign_ins.more"))
		if b.wantCalls("all devices"); !slices.Contains(buttonLabels(b.c), i18n.T("sign_ins.more")) {
			t.Error("the list ends early")
		}
	})
}

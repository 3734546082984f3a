package homescreen

import (
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

func TestRestorePrompt(t *testing.T) { // [E17]
	f := screentest.SignedInFake()
	f.Held = protocol.HeldMail{Count: 12, BackupAt: screentest.SampleMeetingTime}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.AssertScreenshot("mail-after-restore")
	s.Tap("Bỏ các thư này")
	s.Tap("Vẫn gửi")

	sent := slices.DeleteFunc(slices.Clone(f.RecordedCommands), func(c string) bool { return !strings.HasPrefix(c, "POST /v1/mail") })
	if want := []string{"POST /v1/mail/release {}", "POST /v1/mail/release {Send:true}"}; !slices.Equal(sent, want) {
		t.Errorf("sent %q, want %q", sent, want)
	}

	f.Held = protocol.HeldMail{}
	s.Update()
	if s.ShowsText("Vẫn gửi") {
		t.Error("the prompt stays after the answer")
	}
}

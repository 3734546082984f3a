package homescreen_test

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/shared/domain/roster"
)

const (
	useDeviceTime = "Dùng giờ thiết bị"
	useRoomTime   = "Giờ phòng họp đúng"
)

// restartSevenHoursAhead restarts the server with a wrong system clock and no time server.
func restartSevenHoursAhead(r *apptest.Room) {
	r.Stop()
	r.SetSystemClockError(7 * time.Hour)
	r.Start()
}

func TestClockPromptSendsASecretaryToTheAdministrator(t *testing.T) { // [E13] [E16]
	apptest.Run(t, func(r *apptest.Room) {
		r.AddPerson(roster.Person{ID: "clerk", Name: "Vũ Thu Hà", Roles: roster.RoleList(roster.Secretary)})
		restartSevenHoursAhead(r)

		w := r.Open("clerk")
		w.ExpectText("Đề nghị báo quản trị viên")
		w.ExpectNoText(useDeviceTime)
	})
}

func TestAdministratorChoosesTheTimeAfterAQuestion(t *testing.T) { // [E13] [E16]
	for label, chosen := range map[string]string{useDeviceTime: "08:00", useRoomTime: "15:00"} {
		t.Run(label, func(t *testing.T) {
			apptest.Run(t, func(r *apptest.Room) {
				restartSevenHoursAhead(r)
				roomClock := r.Services().Clock
				w := r.Open(apptest.Secretary)
				w.ExpectText("Phòng họp: 15:00", "Thiết bị này: 08:00")

				w.Tap(label)
				w.ExpectText("có đúng là " + chosen)
				if !roomClock.IsInDoubt() {
					r.T.Fatal("the clock was set before the answer")
				}

				w.Tap("Đúng")
				if got := roomClock.Now().Local().Format("15:04"); got != chosen || roomClock.IsInDoubt() {
					r.T.Errorf("the room's time is %s; in doubt: %t", got, roomClock.IsInDoubt())
				}

				r.Wait(5 * time.Second)
				w.ExpectNoText(useRoomTime) // a system clock that is still wrong is only a warning
			})
		})
	}
}

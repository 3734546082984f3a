package homescreen_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

const wardMeeting = "Họp giao ban tuần 48"

// listInOtherRoom moves a meeting to another room in the server's list, as only a room in a cluster would. A Network has one
// server, so a device can reach that room only if it has the port of this one.
func listInOtherRoom(r *apptest.Room, meetingID string, port uint16) {
	ward := protocol.OtherRoom{ID: r.ID, Name: "UBND phường Đông Sơn", Port: port, Fingerprint: r.Fingerprint.String()}
	if port != r.Port() {
		ward.ID = "ward"
	}

	apptest.Amend(r, protocol.ListMeetings, func(list *protocol.Meetings) {
		at := slices.IndexFunc(list.Meetings, func(m protocol.MeetingSummary) bool { return m.ID == meetingID })
		list.OtherRooms = []protocol.OtherRoomMeeting{{Room: ward, Meeting: list.Meetings[at]}}
		list.Meetings = slices.Delete(list.Meetings, at, at+1)
	})
}

func publishInTwoRooms(r *apptest.Room) {
	acceptInvitation(r)
	d := inDays(1, wardMeeting)
	d.Place = "Hội trường tầng 2"
	r.PublishOtherMeeting("w", d)
	r.DoIn("w", apptest.Member, meeting.GiveRSVP{Reply: meeting.Coming})
}

func TestUnreachableRoomIsReported(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		publishInTwoRooms(r)
		listInOtherRoom(r, "w", r.Port()+1)
		w := r.Open(apptest.Member, apptest.Phone)
		w.ExpectSnapshot("elsewhere-vi-phone")

		w.Tap(wardMeeting)
		w.ExpectText(i18n.Refusal(session.CodeNetwork))
		w.ExpectNoText(i18n.T("join.connecting"))
	})
}

func TestTapOpensMeetingInOtherRoom(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		publishInTwoRooms(r)
		listInOtherRoom(r, "w", r.Port())
		w := r.Open(apptest.Member)
		r.Intercept(protocol.GetMe, func(rw http.ResponseWriter, request *http.Request) { // the other room is slow
			time.Sleep(2 * apptest.ActionTime)
			r.Handler().ServeHTTP(rw, request)
		})

		listInOtherRoom(r, apptest.MeetingID, r.Port()+1) // the list as the other room has it
		w.Tap(wardMeeting)
		w.ExpectText(i18n.T("join.connecting"))
		w.Tap(wardMeeting)
		r.Wait(apptest.ActionTime)

		expectPage(w, wardMeeting)
		if n := len(slices.DeleteFunc(r.TakeRequests(), func(request string) bool { return request != "GET /v1/me" })); n != 1 {
			r.T.Errorf("%d switches after two taps", n)
		}

		w.Back()
		expectPage(w, i18n.T("place.home"))
		w.ExpectText(apptest.MeetingTitle)

		w.Tap(i18n.T("home.open_documents")) // the next meeting is now in the other room, which does not answer
		w.ExpectText(i18n.Refusal(session.CodeNetwork))
	})
}

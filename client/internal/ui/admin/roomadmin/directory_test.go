package roomadmin_test

import (
	"encoding/json"
	"net/http"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// addOtherRooms answers for the other rooms of a cluster. One of their people is also on this room's roster.
func addOtherRooms(r *apptest.Room) {
	r.Intercept(protocol.SearchDirectory, apptest.Reply(http.StatusOK, protocol.Directory{People: []protocol.DirectoryPerson{
		{
			Person: roster.Person{ID: "lam", Kind: roster.KindPerson, Name: "Nguyễn Văn Lâm", Position: "Chủ tịch UBND xã", Order: 10},
			Room:   "UBND xã Hải Lâm",
		},
		{Person: roster.Person{ID: apptest.Member, Kind: roster.KindPerson, Name: memberName}, Room: "UBND tỉnh"},
		{
			Person: roster.Person{ID: "nga", Kind: roster.KindPerson, Name: "Nguyễn Thị Nga", Position: "Phó Chủ tịch UBND phường"},
			Room:   "UBND phường Đông Sơn",
		},
	}}))
}

func typeName(w *apptest.Window, name string) {
	w.Canvas.Focus(w.Field(i18n.T("desk.person_name")).Focusable())
	w.Fill(i18n.T("desk.person_name"), name)
}

func TestPeopleOfOtherRoomsAreOffered(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addOtherRooms(r)
		var requested roster.Person
		r.Intercept(protocol.RequestPerson, func(reply http.ResponseWriter, request *http.Request) {
			if err := json.NewDecoder(request.Body).Decode(&requested); err != nil {
				r.T.Error(err)
			}
			reply.WriteHeader(http.StatusNoContent)
		})

		w := openNewPersonForm(r)
		typeName(w, "N")
		expectEqual(r, len(requestsTo(w, "GET /v1/directory")), 0)

		typeName(w, "Ng")
		w.ExpectText("Nguyễn Văn Lâm", "Nguyễn Thị Nga")
		w.ExpectNoText(memberName)

		w.Fill(i18n.T("desk.person_order"), "70")
		w.Tap("Nguyễn Văn Lâm")
		w.Tap(i18n.T("join_room.request"))
		expectEqual(r, requestsTo(w, "PUT /v1/directory"), []string{"PUT /v1/directory/lam/request"})
		expectEqual(r, requested.Order, 70)
		w.ExpectText(i18n.T("desk.paste_people")) // the form is closed
	})
}

func TestSingleRoomSearchesDirectoryOnce(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewPersonForm(r)
		typeName(w, "Ng")
		typeName(w, "Nguyễn")
		w.ExpectNoText(i18n.T("desk.other_rooms"))
		expectEqual(r, requestsTo(w, "GET /v1/directory"), []string{"GET /v1/directory?q=Ng"})
	})
}

func TestGuestsCredentialsAreLeftToTheHomeRoom(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		apptest.Amend(r, protocol.ListContacts, func(c *protocol.Contacts) {
			c.HomeRooms = map[roster.PersonID]string{apptest.Reporter: "Phòng A"}
		})

		w := openPerson(r, reporterName)
		w.ExpectText(i18n.T("desk.ask_home_room", "Phòng A"))
		w.ExpectNoText(i18n.T("desk.admit"), i18n.T("desk.new_pin"))
	})
}

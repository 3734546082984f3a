package roomadmin_test

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"github.com/google/go-cmp/cmp"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

const (
	chairName     = "Đỗ Khắc Tường"
	secretaryName = "Trần Thu Vân"
	reporterName  = "Lê Thu Hà"
	memberName    = "Phạm Văn Bình"
)

func expectEqual[T any](r *apptest.Room, got, want T) {
	r.T.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		r.T.Error(diff)
	}
}

// requestsTo returns the requests since the last call that begin with a prefix, such as "PUT /v1/".
func requestsTo(w *apptest.Window, prefix string) []string {
	return slices.DeleteFunc(w.TakeRequests(), func(request string) bool { return !strings.HasPrefix(request, prefix) })
}

// personNamed returns the zero person if nobody has the name.
func personNamed(r *apptest.Room, name string) roster.Person {
	for _, p := range r.Roster().People {
		if p.Name == name {
			return p
		}
	}
	return roster.Person{}
}

func setContact(r *apptest.Room, person meeting.PersonID, contact roster.Contact) {
	r.T.Helper()
	apptest.Fetch(r, apptest.Secretary, protocol.SaveContact.With(contact, string(person)))
}

func contactOf(r *apptest.Room, person meeting.PersonID) roster.Contact {
	r.T.Helper()
	contacts, err := r.Services().Mail.Contacts(r.T.Context())
	r.Must(err)
	return contacts[person]
}

// openPerson opens the panel of a person on the roster.
func openPerson(r *apptest.Room, name string) *apptest.Window {
	r.T.Helper()
	w := r.OpenSection("people")
	w.PressCell(name, 0)
	return w
}

func openNewPersonForm(r *apptest.Room) *apptest.Window {
	r.T.Helper()
	w := r.OpenSection("people")
	w.Tap(i18n.T("desk.add_person"))
	return w
}

func undo(w *apptest.Window) {
	w.Canvas.Unfocus()
	w.Shortcut(&fyne.ShortcutUndo{})
}

// Contact details are shown in the form, autosaved and can be undone.
func TestPersonFormEditsContactDetails(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		before := roster.Contact{Mail: "binh@hailam.vn", Phone: "0912345678"}
		setContact(r, apptest.Member, before)
		w := openPerson(r, memberName)
		w.ExpectText(before.Mail)

		w.Tap(i18n.T("common.edit"))
		w.Fill(i18n.T("emails.phone"), "0987 654 321")
		w.Tap(i18n.T("common.done"))
		expectEqual(r, contactOf(r, apptest.Member), roster.Contact{Mail: before.Mail, Phone: "0987654321"})

		undo(w)
		expectEqual(r, contactOf(r, apptest.Member), before)
	})
}

func TestUnloadedContactIsNotOverwritten(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		contact := roster.Contact{Mail: "binh@hailam.vn"}
		setContact(r, apptest.Member, contact)
		r.LoseReplies(protocol.ListContacts)
		w := openPerson(r, memberName)

		w.Tap(i18n.T("common.edit"))
		w.ExpectNoText(i18n.T("emails.mail"), i18n.T("emails.phone"))
		w.Fill(i18n.T("desk.person_position"), "Phó Giám đốc")
		w.Tap(i18n.T("common.done"))
		expectEqual(r, personNamed(r, memberName).Position, "Phó Giám đốc")
		expectEqual(r, contactOf(r, apptest.Member), contact)
	})
}

// Text that is typed while a save request is in progress is sent after that request completes. The form closes when
// everything is saved. One undo reverts all changes made in the form.
func TestRosterFormAutosaves(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		before := personNamed(r, memberName)
		w := openPerson(r, memberName)
		w.Tap(i18n.T("common.edit"))

		r.Stall()
		w.Fill(i18n.T("desk.person_position"), "Phó Giám đốc")
		w.Fill(i18n.T("desk.person_position"), "Quyền Giám đốc")
		w.Tap(i18n.T("common.done"))
		w.Field(i18n.T("desk.person_position")) // the form is still open

		r.Reconnect()
		w.ExpectText(i18n.T("accounts.title"))
		expectEqual(r, personNamed(r, memberName).Position, "Quyền Giám đốc")
		expectEqual(r, len(requestsTo(w, "PUT /v1/people/")), 2)

		w.Tap(i18n.T("common.undo"))
		expectEqual(r, personNamed(r, memberName), before)
	})
}

// Two users edit the roster at the same time. The test also checks that, after the connection is lost, the form asks
// before it discards unsaved input.
func TestConcurrentRosterEdits(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		want := personNamed(r, memberName)
		w := openPerson(r, memberName)
		w.Tap(i18n.T("common.edit"))

		w.Field(i18n.T("desk.person_position")).SetText("Phó Giám đốc") // the other user is faster than the autosave
		want.Order = 70
		r.ChangeRoster(roster.SetPerson{Person: want})
		expectEqual(r, w.Field(i18n.T("desk.person_order")).Text(), "70")
		want.Position = "Phó Giám đốc"
		expectEqual(r, personNamed(r, memberName), want)

		r.Disconnect()
		w.Fill(i18n.T("desk.person_position"), "Quyền Giám đốc")
		w.Tap(i18n.T("common.done"))
		w.ExpectText(i18n.Refusal("network"))

		w.Back()
		if w.Canvas.Overlays().Top() == nil {
			r.T.Error("unsaved input was discarded without confirmation")
		}
	})
}

func TestAddPerson(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewPersonForm(r)
		w.Fill(i18n.T("desk.person_name"), "Vũ Thị Mai")
		w.Fill(i18n.T("desk.person_position"), "Giám đốc")
		w.Fill(i18n.T("desk.person_order"), "70")
		w.Fill(i18n.T("signin.pin"), "12345")
		w.Tap(i18n.T("common.add"))
		expectEqual(r, len(requestsTo(w, "POST /v1/people")), 0) // the PIN is too short

		w.Fill(i18n.T("signin.pin"), "482913")
		r.Stall()
		w.Tap(i18n.T("common.add"))
		w.Tap(i18n.T("common.add")) // the request is pending, so nothing is sent twice
		r.Reconnect()
		expectEqual(r, len(requestsTo(w, "POST /v1/people")), 1)
		w.ExpectText("482 913")

		got := personNamed(r, "Vũ Thị Mai")
		expectEqual(r, got, roster.Person{ID: got.ID, Kind: roster.KindPerson, Name: "Vũ Thị Mai", Position: "Giám đốc", Order: 70})
		expectPIN(r, got.ID, "482913")
	})
}

func TestWeakPINErrorIsVisibleAtField(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewPersonForm(r)
		w.Fill(i18n.T("desk.person_name"), "Vũ Thị Mai")
		w.Fill(i18n.T("signin.pin"), "111111")
		w.Tap(i18n.T("common.add"))
		w.ExpectText(i18n.Refusal("weak_pin"))
		expectEqual(r, len(apptest.FindAll[*widget.Banner](w)), 0)
		expectEqual(r, w.Field(i18n.T("desk.person_name")).Text(), "Vũ Thị Mai")

		field := w.Field(i18n.T("signin.pin"))
		top := fyne.CurrentApp().Driver().AbsolutePositionForObject(field).Y
		if bottom := top + field.Size().Height; top < 64 || bottom > 800-72 {
			r.T.Errorf("the field is from %.0f to %.0f", top, bottom)
		}
	})
}

func TestPersonIsFoundEditedAndRemoved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		want := personNamed(r, memberName)
		w := r.OpenSection("people")
		w.Act(func() { apptest.FindAll[*input.TextField](w)[0].SetText("pham van binh") })
		found, _ := w.TableRow(memberName)
		expectEqual(r, len(found.Rows()), 1)

		w.Tap(memberName)
		w.Tap(i18n.T("common.edit"))
		w.Fill(i18n.T("desk.person_position"), "Phó Giám đốc")
		w.Tap(i18n.T("common.done"))
		want.Position = "Phó Giám đốc"
		expectEqual(r, personNamed(r, memberName), want)

		w.Tap(i18n.T("desk.remove_person"))
		w.Tap(i18n.T("common.remove"))
		expectEqual(r, personNamed(r, memberName), roster.Person{})
	})
}

func TestLastAdministratorCannotBeRemoved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openPerson(r, secretaryName)
		w.Tap(i18n.T("desk.remove_person"))
		w.Tap(i18n.T("common.remove"))
		w.ExpectText(i18n.Refusal("last_secretary"))
	})
}

func TestOutsiderHasALastDayAndNoRoles(t *testing.T) { // [U15]
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewPersonForm(r)
		w.Fill(i18n.T("desk.person_name"), "Hà Minh Quân")
		w.Tap(i18n.T("desk.kind_outsider"))
		w.ExpectNoText(i18n.T("desk.room_secretary_help"))

		w.Fill(i18n.T("desk.outsider_until"), "1/1/2040")
		w.Tap(i18n.T("common.add"))
		w.ExpectText(i18n.T("desk.outsider_until_far"))

		w.Fill(i18n.T("desk.outsider_until"), "30/11/2026")
		w.Tap(i18n.T("common.add"))
		got := personNamed(r, "Hà Minh Quân")
		expectEqual(r, got, roster.Person{ID: got.ID, Kind: roster.KindOutsider, Name: "Hà Minh Quân", Order: 17, Until: "2026-11-30"})
	})
}

func TestProjectorCannotBeRoomAdmin(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openNewPersonForm(r)
		w.ExpectText(i18n.T("desk.room_secretary_help"))
		w.Tap(i18n.T("role.projector"))
		w.ExpectNoText(i18n.T("desk.room_secretary_help"))
	})
}

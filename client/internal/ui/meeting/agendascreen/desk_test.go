package agendascreen_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func openDesk(r *apptest.Room, person meeting.PersonID) *apptest.Window {
	return openMeeting(r, person, apptest.Mouse, apptest.Size(1366, 768))
}

// addColleague adds a secretary of the sample meeting with a role in the room.
func addColleague(r *apptest.Room, role roster.Role) meeting.PersonID {
	id := meeting.PersonID("colleague-" + role)
	r.AddPerson(roster.Person{ID: id, Name: "Vũ Thu Hà", Roles: roster.RoleList(role)})
	r.Do(apptest.Secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: id, Roles: []meeting.Role{meeting.Secretary}}})
	return id
}

func TestDeskSnapshots(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		draftForThursday(r)
		for _, person := range []string{apptest.Chair, apptest.ViceChair, apptest.Member} {
			apptest.Fetch(r, apptest.Secretary, protocol.SaveContact.With(roster.Contact{Mail: person + "@hailam.gov.vn"}, person))
		}

		w := openDesk(r, apptest.Secretary)
		w.ExpectSnapshot("desk-agenda")
		w.Tap(fmt.Sprint(i18n.T("agenda.people"), " · ", len(r.State().People)-1)) // the projector is not counted
		w.ExpectSnapshot("desk-people")

		r.Do(apptest.Secretary, meeting.Publish{})
		apptest.Fetch(r, apptest.Secretary, protocol.MailInvitations.With(protocol.SendInvitations{ID: "first"}, apptest.MeetingID))
		r.Do(apptest.Chair, meeting.GiveRSVP{Reply: meeting.Coming})
		r.Do(apptest.ViceChair, meeting.GiveRSVP{Reply: meeting.SendsSubstitute, Name: standInName})
		r.Do(apptest.Reporter, meeting.GiveRSVP{Reply: meeting.Absent, Reason: "Đi công tác"})

		w.Restart()
		w.Go(meetingPage)
		w.Tap(i18n.T("desk.tab_invitation"))
		w.ExpectSnapshot("desk-invitation-sent")
	})
}

func TestSecretaryAlwaysHasOneNextStep(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		w := openDesk(r, apptest.Secretary)

		takeStep := func(key string, want agendascreen.Tab) {
			r.T.Helper()
			w.Tap(i18n.T("agenda.title"))
			filled := slices.DeleteFunc(apptest.FindAll[*widget.Button](w), func(b *widget.Button) bool {
				return b.Kind() != widget.ButtonFilled
			})
			if len(filled) != 1 {
				r.T.Fatalf("%s: %d filled buttons among %q", key, len(filled), w.Texts())
			}

			w.Tap(i18n.T("desk.next_step", i18n.T(key)))
			if got := topPage(w).Tab(); got != want {
				r.T.Errorf("%s leads to the tab %q", key, got)
			}
		}

		takeStep("desk.step_send", agendascreen.TabInvitation)
		w.Restart()
		w.Go(meetingPage)
		r.Do(apptest.Secretary, meeting.Publish{})
		takeStep("desk.step_record", agendascreen.TabProceedings)
		r.Do(apptest.Chair, meeting.OpenSitting{})
		takeStep("desk.step_record", agendascreen.TabProceedings)
	})
}

func TestFormerSecretaryLosesTheDesk(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		colleague := addColleague(r, roster.Secretary)
		w := openDesk(r, colleague)
		w.Tap(i18n.T("desk.tab_invitation"))

		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: colleague}})
		w.ExpectNoText(i18n.T("desk.tab_dossier"))
		if got := topPage(w).Tab(); got != agendascreen.TabAgenda {
			r.T.Errorf("the tab is %q", got)
		}
	})
}

func TestClickOnTabLeavesNoFocusOnAnUnrelatedControl(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.DraftMeeting()
		w := openDesk(r, apptest.Secretary)
		w.Canvas.Focus(apptest.FindAll[*input.TextField](w)[0].Focusable())

		w.Act(apptest.FindAll[*widget.Tab](w)[2].OnPress)
		if topPage(w).Tab() != agendascreen.TabInvitation || w.Canvas.Focused() != nil {
			r.T.Errorf("the focus is on %T", w.Canvas.Focused())
		}
	})
}

func TestOnlyAnAuditorIsLedFromADocumentToWhoOpenedIt(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		hash := r.State().Contents[apptest.ReportItem].Documents[0].LatestVersion().Hash

		for role, want := range map[roster.Role]bool{roster.Auditor: true, roster.Secretary: false} {
			w := openDesk(r, addColleague(r, role))
			menu := apptest.FindAll[*table.Table](w)[0].Menu([]string{string(apptest.ReportItem) + "/" + string(apptest.Report)})
			at := slices.IndexFunc(menu, func(item widget.MenuItem) bool { return item.Label == i18n.T("audit.who_opened") })
			if isOffered := at >= 0; isOffered != want {
				r.T.Fatalf("%s is offered the log: %t", role, isOffered)
			}
			if !want {
				continue
			}

			w.Act(menu[at].Run)
			isLimited := func(request string) bool {
				return strings.HasPrefix(request, "GET /v1/audit?") && strings.Contains(request, hash)
			}
			if requests := r.TakeRequests(); !slices.ContainsFunc(requests, isLimited) {
				r.T.Errorf("the log is not limited to the file: %q", requests)
			}
		}
	})
}

package engine_test

import (
	"context"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func createPollFor(item meeting.ItemID) meeting.Create {
	return meeting.Create{
		Description: meeting.Description{Purpose: meeting.ForOpinions},
		Subject:     meeting.Subject{Meeting: "m1", Item: item},
	}
}

func (fx *fixture) followSubjects() {
	fx.t.Helper()
	if err := fx.registry.PollAudienceJob().Run(context.Background()); err != nil {
		fx.t.Fatal(err)
	}
}

// wantSeesPoll checks whether a person has the consultation "p1" in their list, and may read its streams.
func (fx *fixture) wantSeesPoll(person string, want bool) {
	fx.t.Helper()
	isListed := len(fx.registry.Catalog().List(person, meeting.ForOpinions)) > 0
	if mayRead := len(fx.view(person, "p1")) > 0; isListed != want || mayRead != want {
		fx.t.Fatalf("%s: listed %t, readable %t, want %t", person, isListed, mayRead, want)
	}
}

func TestPollLosesThoseWhoLeaveItsItem(t *testing.T) { // [Y9]
	for name, follow := range map[string]func(*fixture){"by the job": (*fixture).followSubjects, "at the start": (*fixture).reopen} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				fx.createDraft()
				fx.mustSubmit("clerk", "p1", createPollFor("i1")) // who has no role in the room
				fx.mustSubmit("clerk", "p1", meeting.PlanConsultation{Title: "Một", Questions: []string{"Thông qua"}, Workdays: 1})
				fx.mustSubmit("clerk", "p1", meeting.SubmitConsultation{})
				fx.mustSubmit("head", "p1", meeting.SendConsultation{Submission: 1})
				fx.followSubjects()
				fx.wantSeesPoll("member", true)

				fx.mustSubmit("desk", "m1", meeting.RemoveParticipant{Person: "member"})
				follow(fx)
				fx.wantSeesPoll("member", false)
				fx.wantSeesPoll("deputy", true)

				fx.mustSubmit("clerk", "m1", meeting.SetAudience{ID: "i1", Restricted: true, Audience: []meeting.PersonID{"head"}})
				follow(fx)
				fx.wantSeesPoll("deputy", false)
				fx.wantSeesPoll("desk", false)

				assertEqual(t, "polls to take over", len(fx.registry.Catalog().ConsultationTakeoverCandidates("desk")), 0)
				assertEqual(t, "takeover", fx.submitAndWait("desk", "p1", meeting.TakeOver{}).Code, string(meeting.OutsideAudience))

				entry := fx.registry.Catalog().List("head", meeting.ForOpinions)[0]
				assertEqual(t, "entry", entry.Consultation, protocol.ConsultationStatus{
					Stage:        "open",
					Subject:      createPollFor("i1").Subject,
					IsRestricted: true,
					Asked:        3,
					Questions:    1,
					Answer:       protocol.AnswerAwaited,
				})
			})
		})
	}
}

func TestRecusalsOfAnItemCannotChangeWhileItsPollIsOpen(t *testing.T) { // [Y9]
	withFixture(t, func(t *testing.T, fx *fixture) {
		recuse := func(item meeting.ItemID, who meeting.PersonID) meeting.Command {
			return meeting.DeclareRecusal{Item: item, Person: who, Reason: "Có người thân liên quan"}
		}

		fx.createDraft()
		details := meeting.ItemDetails{Title: "Phần"}
		fx.mustSubmit("desk", "m1", meeting.AddItem{ID: "part", Parent: "i1", Type: meeting.ItemOther, Details: details})
		fx.mustSubmit("desk", "m1", meeting.AddItem{ID: "other", Type: meeting.ItemOther, Details: details})
		fx.mustSubmit("clerk", "p1", createPollFor("i1"))
		fx.mustSubmit("clerk", "p1", meeting.PlanConsultation{Title: "Một", Questions: []string{"Thông qua"}, Workdays: 1})
		fx.mustSubmit("clerk", "p1", meeting.SubmitConsultation{})
		fx.mustSubmit("desk", "m1", recuse("i1", "deputy"))
		fx.mustSubmit("head", "p1", meeting.SendConsultation{Submission: 1})

		withdraw := meeting.WithdrawRecusal{Item: "i1", Person: "deputy"}
		for _, c := range []meeting.Command{recuse("i1", "member"), recuse("part", "member"), withdraw} {
			assertEqual(t, c.Kind(), fx.submitAndWait("desk", "m1", c).Code, string(meeting.PollIsOpen))
		}
		fx.mustSubmit("desk", "m1", recuse("other", "member"))

		fx.mustSubmit("clerk", "p1", meeting.Cancel{Reason: "Có xung đột lợi ích"})
		fx.mustSubmit("desk", "m1", recuse("i1", "member"))
	})
}

func TestSubjectIsCheckedBeforeTheCreationIsCommitted(t *testing.T) { // [Y9]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		assertEqual(t, "hidden item", fx.submitAndWait("clerk", "p1", createPollFor("i2")).Code, string(meeting.NotFound))

		add := meeting.SetParticipant{Participant: meeting.Participant{Person: "member", Member: true}}
		created := fx.send(fx.nextCommandKey("desk"), "p1", createPollFor("i2"))
		added := fx.send(fx.nextCommandKey("desk"), "p1", add)
		assertEqual(t, "creation", (<-created).Code, "")
		assertEqual(t, "outsider", (<-added).Code, string(meeting.OutsideAudience))
	})
}

func TestOrphanedPollStaysInItsAudience(t *testing.T) { // [Y9]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		fx.mustSubmit("desk", "p1", createPollFor("i2"))

		heir := roster.Person{ID: "heir", Name: "Kế nhiệm", Admin: true}
		for _, c := range []roster.Command{roster.SetPerson{Person: heir}, roster.RemovePerson{Person: "desk"}} {
			if err := fx.registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, c); err != nil {
				t.Fatal(err)
			}
		}

		fx.reopen()
		fx.wantSeesPoll("heir", false)
		fx.wantSeesPoll("clerk", false)

		promoted := meeting.Participant{Person: "deputy", Member: true, Roles: []meeting.Role{meeting.Secretary}}
		fx.mustSubmit("clerk", "m1", meeting.SetParticipant{Participant: promoted})
		fx.followSubjects()
		fx.wantSeesPoll("deputy", true)
	})
}

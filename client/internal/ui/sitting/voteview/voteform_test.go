package voteview_test

import (
	"fmt"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

const (
	draftTitle = "Dự thảo Nghị quyết"
	ruleName   = "Quy chế làm việc của Ủy ban nhân dân thành phố Hải Lam"
	ruleSource = "Quyết định số 12/2026/QĐ-UBND"
)

func committeeRule() roster.Rule {
	return roster.Rule{
		ID:     "r-1",
		Name:   ruleName,
		Source: ruleSource,
		Date:   "2026-09-05",
		Base:   roster.VoteBaseAllMembers,
		Need:   roster.Fraction{Num: 1, Den: 2, More: true},
		Quorum: roster.Fraction{Num: 2, Den: 3},
	}
}

// publishWithDraft publishes the sample meeting with a draft resolution of 4 pages.
func publishWithDraft(r *apptest.Room) {
	r.T.Helper()
	r.PublishMeeting()
	r.Do(apptest.Secretary, r.NewDocument(item, "draft", draftTitle, 4))
}

// startNewVote opens the form for a new vote and types the question.
func startNewVote(w *apptest.Window) {
	w.T.Helper()
	tap(w, "vote.desk.add")
	w.Fill(i18n.T("vote.desk.question"), question)
}

// saveOnlyVote saves the form, and returns the plan of the item's only vote, which it then removes.
func saveOnlyVote(w *apptest.Window, in meeting.ItemID) meeting.VotePlan {
	w.T.Helper()
	tap(w, "common.save")
	all := w.State().Contents[in].Votes
	if len(all) != 1 {
		w.T.Fatalf("the item has %d votes: %q", len(all), w.Texts())
	}

	w.Do(apptest.Secretary, meeting.RemoveVote{Item: in, Vote: all[0].ID})
	return all[0].Plan
}

func expectFormError(w *apptest.Window, text string) {
	w.T.Helper()
	tap(w, "common.save")
	w.ExpectText(text)
	if n := len(w.State().Contents[item].Votes); n != 0 {
		w.T.Fatalf("%d votes were saved despite %q", n, text)
	}
}

func chooseTemplate(w *apptest.Window, template string) {
	w.T.Helper()
	w.Choose(i18n.T("vote.desk.template"), i18n.T("vote.template."+template))
}

func TestVoteFormOffersEverySetting(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		publishWithDraft(r)
		w := openDesk(r)
		tapNames := func(names ...string) {
			for _, name := range names {
				w.Tap(name)
			}
		}

		for _, c := range []struct {
			name string
			do   func()
			want func(p *meeting.VotePlan)
		}{
			{"as proposed", func() {}, func(*meeting.VotePlan) {}},
			{
				"a page, other answers and a time limit",
				func() {
					w.Fill(i18n.T("vote.desk.page"), " 3 ")
					w.CheckCurrentLayout("form-about")
					w.Tap("Đồng ý / Không đồng ý / Phiếu trắng")
					w.Tap(i18n.T("vote.desk.minutes", 3))
					tap(w, "vote.desk.hold")
				},
				func(p *meeting.VotePlan) {
					p.About = meeting.PageRef{Document: "draft", Version: 1, Page: 3}
					p.Poll.Options = poll.StandardAnswers(poll.AnswerSetCouncil, true)
					p.Seconds = 180
					p.WaitForOffline = false
				},
			},
			{
				"another document, named people and the switches",
				func() {
					w.Choose(i18n.T("vote.desk.draft"), "Phụ lục 1: Biểu thu, chi ngân sách")
					tap(w, "vote.electors.named")
					tapNames("Đỗ Khắc Tường", "Phạm Văn Bình", "Đỗ Khắc Tường", "Trần Thu Vân")
					tap(w, "vote.desk.changes", "vote.desk.remarks", "vote.desk.late", "vote.desk.auto_close")
				},
				func(p *meeting.VotePlan) {
					p.About.Document = apptest.BudgetAnnex
					p.Electors = meeting.NamedElectors
					p.Named = []meeting.PersonID{apptest.Member, apptest.Secretary}
					p.Poll.AllowChanges = false
					p.Poll.AllowRemarks = true
					p.AllowLate = false
					p.AutoClose = true
				},
			},
			{
				"in secret",
				func() {
					tap(w, "vote.mode.secret")
					w.ExpectNoText(i18n.T("vote.desk.changes"), i18n.T("vote.desk.remarks"), i18n.T("vote.desk.hold"))
				},
				func(p *meeting.VotePlan) { p.Poll = secretMotion().Poll },
			},
			{
				"in secret and back",
				func() { tap(w, "vote.mode.secret", "vote.mode.live", "vote.desk.names_after") },
				func(p *meeting.VotePlan) { p.Poll.Mode = poll.NamesShownAfterResult },
			},
			{
				"a straw poll keeps the people and has no rule",
				func() {
					tap(w, "vote.electors.named")
					tapNames("Phạm Văn Bình")
					chooseTemplate(w, meeting.TemplateStrawPoll)
					w.ExpectNoText(i18n.T("vote.desk.rule"))
				},
				func(p *meeting.VotePlan) {
					*p = newPlan(meeting.TemplateStrawPoll)
					p.About.Document = "draft"
					p.Electors = meeting.NamedElectors
					p.Named = []meeting.PersonID{apptest.Member}
				},
			},
		} {
			want := motion()
			want.About.Document = "draft"
			c.want(&want)

			startNewVote(w)
			tap(w, "vote.desk.more")
			c.do()
			if got := saveOnlyVote(w, item); fmt.Sprintf("%+v", got) != fmt.Sprintf("%+v", want) {
				r.T.Errorf("%s: saved\n%+v, want\n%+v", c.name, got, want)
			}
		}
	})
}

func TestVoteFormRefusesIncompleteInput(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		publishWithDraft(r)
		w := openDesk(r)

		tap(w, "vote.desk.add", "vote.desk.more")
		expectFormError(w, i18n.T("desk.needed"))
		w.Fill(i18n.T("vote.desk.question"), "Bỏ Điều 3")

		for _, page := range []string{"5", "ba"} {
			w.Fill(i18n.T("vote.desk.page"), page)
			expectFormError(w, i18n.T("vote.desk.page_range", 4))
		}

		tap(w, "vote.kind.amendment")
		w.Choose(i18n.T("vote.desk.draft"), i18n.T("vote.desk.no_document"))
		expectFormError(w, i18n.T("vote.desk.need_draft"))

		w.Choose(i18n.T("vote.desk.draft"), draftTitle)
		tap(w, "vote.electors.named")
		expectFormError(w, i18n.T("vote.desk.need_elector"))
		w.CheckCurrentLayout("form-more")

		tap(w, "vote.electors.members")
		if got := saveOnlyVote(w, item); got.Kind != meeting.Amendment || got.About.Document != "draft" {
			r.T.Errorf("saved %+v", got)
		}

		startNewVote(w)
		tap(w, "vote.desk.more")
		chooseTemplate(w, meeting.TemplateElection)
		expectFormError(w, i18n.T("vote.desk.need_option"))

		w.Fill(i18n.T("vote.desk.person", 1), "An")
		w.Fill(i18n.T("vote.desk.person", 2), "Bình")
		w.Fill(i18n.T("vote.desk.seats"), "3")
		expectFormError(w, i18n.T("vote.desk.seats_range"))
		w.CheckCurrentLayout("form-election")

		w.Fill(i18n.T("vote.desk.seats"), "1")
		want := secretly(election(1, []string{"An", "Bình"}))
		if got := saveOnlyVote(w, item); got.Kind != meeting.Election || !got.Poll.Equal(want.Poll) {
			r.T.Errorf("saved %+v", got)
		}
	})
}

func TestNewVoteShowsThreeFields(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.ChangeRoster(roster.SetRule{Rule: committeeRule()})
		publishWithDraft(r)
		r.Do(apptest.Secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: apptest.Guest, StandInFor: apptest.Member}})
		w := openDesk(r)
		tap(w, "vote.desk.add")

		fields := apptest.FindAll[*input.TextField](w)
		lists := apptest.FindAll[*input.DropDown](w)
		if len(fields) != 1 || len(lists) != 0 {
			r.T.Errorf("%d text fields and %d drop-downs", len(fields), len(lists))
		}
		w.ExpectNoText(i18n.T("vote.without_body"), i18n.T("vote.without_member_list"))
		w.ExpectSnapshot("desk-form")

		tap(w, "vote.desk.more")
		w.ExpectText(i18n.T("vote.stand_in", "Châu Bảo Toàn", "Phạm Văn Bình"))
		tap(w, "vote.template.resolution")
		w.CheckCurrentLayout("form-kinds")

		w.CheckLayouts("desk-form", func() {
			selectItem(w, budgetTitle)
			tap(w, "vote.desk.add")
		})
	})
}

func setBody(r *apptest.Room, body org.BodyID) {
	r.T.Helper()
	description := r.State().Description
	description.Body = body
	r.Do(apptest.Secretary, meeting.Describe{Description: description, WithoutBody: body == ""})
}

func TestNewVoteFollowsItsItemAndBody(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		special := committeeRule()
		special.ID = "r-2"
		special.Name = "Quy chế đặc biệt"
		special.Need = roster.Fraction{Num: 2, Den: 3}
		r.ChangeRoster(roster.SetRule{Rule: committeeRule()}, roster.SetRule{Rule: special})
		publishWithDraft(r)

		w := r.Open(apptest.Secretary)
		expectProposal := func(in meeting.ItemID, kind meeting.VoteKind, document meeting.DocumentID) meeting.VotePlan {
			r.T.Helper()
			selectItem(w, r.State().ItemDetails(in).Title)
			startNewVote(w)
			tap(w, "common.save")

			all := r.State().Contents[in].Votes
			got := all[len(all)-1].Plan
			if got.Kind != kind || got.About.Document != document {
				r.T.Errorf("the vote of item %s is a %s of %q, want a %s of %q", in, got.Kind, got.About.Document, kind, document)
			}
			return got
		}

		if rule := expectProposal(item, meeting.Adoption, "draft").Poll.Rule.Set; rule != "r-1" {
			r.T.Errorf("the rule is %q", rule)
		}
		expectProposal(item, meeting.Approval, "") // its second vote
		expectProposal(apptest.ReportItem, meeting.Approval, "")

		setBody(r, official.CouncilBody)
		expectProposal(apptest.RestrictedItem, meeting.Procedural, "")
		expectProposal(apptest.ReportItem, meeting.Adoption, "")

		tap(w, "vote.desk.add")
		w.ExpectText(i18n.T("vote.without_member_list"))
	})
}

func TestVoteWithoutABodyWarnsFirst(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.OpenSittingWithoutDocuments()
		setBody(r, "")
		warning := i18n.T("vote.without_body")

		w := openDesk(r)
		tap(w, "vote.desk.add")
		w.ExpectText(warning)

		prepareVote(r, "hands", byHand(motionOn("Giơ tay thông qua")))
		prepareVote(r, "v1", motion())
		r.Do(apptest.Chair, meeting.PoseVote{Item: item, Vote: "v1"})
		w = r.Open(apptest.Chair, apptest.Phone)
		openList(w)

		for text, step := range map[string]string{"Giơ tay thông qua": "vote.chair.pose", question: "vote.chair.open"} {
			w.Tap(text)
			tap(w, step)
			w.ExpectText(i18n.T("vote.chair.open_anyway"), warning)
			tap(w, "common.cancel")
			w.Back()
		}
		expectState(r, "hands", meeting.Prepared)
		expectState(r, "v1", meeting.QuestionDisplayed)
	})
}

func TestCommitteeRuleCanBeChosenButReplacesNoChosenMajority(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.ChangeRoster(roster.SetRule{Rule: committeeRule()})
		r.PublishWithoutDocuments()
		w := openDesk(r)

		for template, usesRule := range map[string]bool{"two_thirds": false, "present": false, "personnel": true} {
			startNewVote(w)
			tap(w, "vote.desk.more")
			chooseTemplate(w, meeting.TemplateTwoThirds)
			chooseTemplate(w, template)
			tap(w, "vote.kind.removal")
			if rule := saveOnlyVote(w, item).Poll.Rule.Set; (rule == "r-1") != usesRule {
				r.T.Errorf("%s: the rule is %q", template, rule)
			}
		}

		prepareVote(r, "v1", motion())
		tap(w, "common.edit", "vote.desk.more")
		w.Choose(i18n.T("vote.desk.rule"), ruleName)
		tap(w, "common.save")
		if rule := voteOf(r, "v1").Plan.Poll.Rule.Set; rule != "r-1" {
			r.T.Errorf("the rule is %q", rule)
		}

		r.ChangeRoster(roster.RemoveRule{Rule: "r-1"})
		tap(w, "common.edit", "vote.desk.more")
		w.ExpectText(ruleSource, i18n.T("vote.desk.rule_gone"))
		w.CheckCurrentLayout("form-rule")
		w.Choose(i18n.T("vote.desk.rule"), ruleName+" ("+ruleSource+")")
		if rule := saveOnlyVote(w, item).Poll.Rule.Set; rule != "r-1" {
			r.T.Errorf("after its removal, the rule is %q", rule)
		}
	})
}

func TestOpenVoteFormFollowsTheDocuments(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		w := openDesk(r)
		startNewVote(w)

		r.Do(apptest.Secretary, r.NewDocument(item, "draft", draftTitle, 4))
		w.ExpectText(i18n.JoinWithDots(i18n.T("vote.kind.adoption"), draftTitle))

		tap(w, "vote.desk.more")
		w.Choose(i18n.T("vote.desk.draft"), i18n.T("vote.desk.no_document"))
		r.Do(apptest.Secretary, r.NewDocument(item, "annex", "Phụ lục 2", 4))
		w.ExpectText(i18n.T("vote.desk.no_document")) // the user's choice stays

		w.Choose(i18n.T("vote.desk.draft"), "Phụ lục 2")
		w.Fill(i18n.T("vote.desk.page"), "3")
		r.Do(apptest.Secretary, meeting.RemoveDocument{Item: item, Document: "annex"})
		if got := saveOnlyVote(w, item).About; got != (meeting.PageRef{}) {
			r.T.Errorf("the vote is about %+v, which was removed", got)
		}
	})
}

func TestVoteFormSurvivesARestartUnlessTheVoteHasChanged(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		w := openDesk(r)
		expectAfterRestart := func(key, want string) {
			r.T.Helper()
			w.Restart()
			selectItem(w, budgetTitle)
			tap(w, key)
			if got := w.Field(i18n.T("vote.desk.question")).Text(); got != want {
				r.T.Errorf("the question is %q, want %q", got, want)
			}
		}

		startNewVote(w)
		tap(w, "vote.mode.secret")
		expectAfterRestart("vote.desk.add", question)
		if mode := saveOnlyVote(w, item).Poll.Mode; mode != poll.Secret {
			r.T.Errorf("the mode is %q", mode)
		}
		expectAfterRestart("vote.desk.add", "")

		w.Back()
		prepareVote(r, "v1", motion())
		tap(w, "common.edit")
		w.Fill(i18n.T("vote.desk.question"), "Câu hỏi cũ")
		prepareVote(r, "v1", motionOn("Câu hỏi của người khác"))
		expectAfterRestart("common.edit", "Câu hỏi của người khác")
	})
}

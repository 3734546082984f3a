package voteview

import (
	"fmt"
	"reflect"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// testItem returns the agenda item whose votes are prepared.
func testItem() agenda.ItemRow {
	return agenda.ItemRow{ID: "i2", Number: "2", CanReadDocuments: true, Documents: []agenda.DocumentRow{
		{Item: "i2", ID: "d1", Title: "Tờ trình về dự toán ngân sách địa phương năm 2027", Version: 2, PageCount: 12},
		{Item: "i2", ID: "d2", Title: "Dự thảo Nghị quyết", Version: 1, PageCount: 4}}}
}

// testEligibleVoters returns the possible voters, including a guest. It also returns one stand-in (a person who attends
// in place of a member) who may not vote.
func testEligibleVoters() (e votes.EligibleVoters) {
	for i, n := range sampleNames {
		e.People = append(e.People, votes.EligibleVoter{
			ID:       meeting.PersonID(fmt.Sprint("p", i)),
			Name:     n,
			Position: "Giám đốc Sở",
			IsMember: i != 4,
			IsGuest:  i == 4,
		})
	}

	e.StandIns = []votes.StandIn{{Name: "Hoàng Thị Lan Chi", StandsInFor: "Vũ Đức Thành"}}
	return e
}

// pickFromList opens a drop-down and picks one of its options.
func pickFromList(t *testing.T, c fyne.Canvas, openerTitle, optionTitle string) {
	t.Helper()
	tapCard(t, c, i18n.T(openerTitle))
	tapCard(t, c, i18n.T(optionTitle))
}

// tapCard taps the menu option, drop-down or card that shows the title.
func tapCard(t *testing.T, c fyne.Canvas, title string) {
	t.Helper()
	for _, row := range findAll[*input.MenuRow](c) {
		if row.Label() == title {
			row.OnPress()
			return
		}
	}

	for _, field := range findAll[*input.DropDown](c) {
		if field.Text() == title {
			field.OnPress()
			return
		}
	}

	for _, card := range findAll[*widget.Card](c) {
		if card.Data().Title == title && card.OnTapped != nil {
			card.OnTapped()
			return
		}
	}

	t.Fatalf("no card %q", title)
}

// submitForm opens all settings of the vote form, calls the fill function to enter values, and saves the form. It returns the values
// that the form sent.
func submitForm(
	t *testing.T,
	f votes.VoteForm,
	fill func(c fyne.Canvas),
) (sent []votes.VoteForm, actions *fakeVotePanelActions, c fyne.Canvas) {
	t.Helper()
	actions = &fakeVotePanelActions{view: votesView()}
	d, canvas := showSecretaryPanel(t, actions, lightTheme, tabletSize)
	d.openForm("v1", f)
	tapButton(t, canvas, "vote.desk.more")
	fill(canvas)
	tapButton(t, canvas, "common.save")
	return actions.savedForms, actions, canvas
}

func resolutionForm() votes.VoteForm {
	return votes.VoteForm{Question: sampleQuestion, Template: meeting.TemplateResolution, Kind: meeting.Adoption, Mode: poll.NamesShownLive}
}

func TestVoteFormOffersEverySetting(t *testing.T) {
	usual := votes.Template(meeting.TemplateResolution).DefaultSettings(poll.NamesShownLive)
	for _, c := range []struct {
		name string
		form votes.VoteForm
		do   func(c fyne.Canvas)
		want func(f *votes.VoteForm)
	}{
		{"as proposed", resolutionForm(), func(fyne.Canvas) {}, func(*votes.VoteForm) {}},
		{"about a page", resolutionForm(), func(c fyne.Canvas) {
			pickFromList(t, c, "vote.desk.no_document", "Dự thảo Nghị quyết")
			findFieldByLabel(t, c, "vote.desk.page").SetText(" 3 ")
		}, func(f *votes.VoteForm) {
			f.Document = "d2"
			f.Page = 3
		}},
		{"about a document", resolutionForm(), func(c fyne.Canvas) { pickFromList(t, c, "vote.desk.no_document", "Dự thảo Nghị quyết") },
			func(f *votes.VoteForm) { f.Document = "d2" }},
		{"other answers", resolutionForm(), func(c fyne.Canvas) {
			tapLabel(t, c, "Đồng ý / Không đồng ý / Phiếu trắng")
		}, func(f *votes.VoteForm) { f.Settings.AnswerSetName = poll.AnswerSetCouncil }},
		{"named people", resolutionForm(), func(c fyne.Canvas) {
			tapButton(t, c, "vote.electors.named")
			tapCard(t, c, sampleNames[0])
			tapCard(t, c, sampleNames[3])
			tapCard(t, c, sampleNames[0])
			tapCard(t, c, sampleNames[4])
		}, func(f *votes.VoteForm) {
			f.Settings.Electors = meeting.NamedElectors
			f.Settings.NamedVoters = []meeting.PersonID{"p3", "p4"}
		}},
		{"switches", resolutionForm(), func(c fyne.Canvas) {
			for _, key := range []string{"vote.desk.changes", "vote.desk.remarks", "vote.desk.late", "vote.desk.auto_close"} {
				tapButton(t, c, key)
			}
		}, func(f *votes.VoteForm) {
			f.Settings.AllowChanges = false
			f.Settings.AllowRemarks = true
			f.Settings.AllowLateVoters = false
			f.Settings.AutoClose = true
		}},
		{"time, without waiting", resolutionForm(), func(c fyne.Canvas) {
			tapLabel(t, c, i18n.T("vote.desk.minutes", 3))
			tapButton(t, c, "vote.desk.hold")
		}, func(f *votes.VoteForm) {
			f.TimeLimitSeconds = 180
			f.Settings.WaitForDisconnected = false
		}},
		{"in secret", resolutionForm(), func(c fyne.Canvas) { tapButton(t, c, "vote.mode.secret") },
			func(f *votes.VoteForm) {
				f.Mode = poll.Secret
				f.Settings.AllowChanges = false
			}},
		{"in secret and back", resolutionForm(), func(c fyne.Canvas) {
			tapButton(t, c, "vote.mode.secret")
			tapButton(t, c, "vote.mode.live")
			tapButton(t, c, "vote.desk.names_after")
		}, func(f *votes.VoteForm) { f.Mode = poll.NamesShownAfterResult }},
		{"another kind keeps the people", resolutionForm(), func(c fyne.Canvas) {
			tapButton(t, c, "vote.electors.named")
			tapCard(t, c, sampleNames[1])
			pickFromList(t, c, "vote.template.resolution", "vote.template.straw")
		}, func(f *votes.VoteForm) {
			f.Template = meeting.TemplateStrawPoll
			f.Kind = ""
			f.Mode = poll.NamesShownAfterResult
			f.Settings.Electors = meeting.NamedElectors
			f.Settings.NamedVoters = []meeting.PersonID{"p1"}
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			want := c.form
			choices := usual
			want.Settings = &choices
			c.want(&want)
			sent, _, _ := submitForm(t, c.form, c.do)
			if len(sent) != 1 || !reflect.DeepEqual(sent[0], want) {
				t.Errorf("sent %+v, want %+v with %+v", sent, want, want.Settings)
			}
		})
	}
}

func TestVoteFormValidation(t *testing.T) {
	for _, c := range []struct {
		name, says string
		do         func(c fyne.Canvas)
	}{
		{"a page beyond the document", i18n.T("vote.desk.page_range", 4), func(c fyne.Canvas) {
			pickFromList(t, c, "vote.desk.no_document", "Dự thảo Nghị quyết")
			findFieldByLabel(t, c, "vote.desk.page").SetText("5")
		}},
		{"no number of a page", i18n.T("vote.desk.page_range", 4), func(c fyne.Canvas) {
			pickFromList(t, c, "vote.desk.no_document", "Dự thảo Nghị quyết")
			findFieldByLabel(t, c, "vote.desk.page").SetText("ba")
		}},
		{"nobody who votes", i18n.T("vote.desk.need_elector"), func(c fyne.Canvas) {
			tapButton(t, c, "vote.electors.named")
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			sent, _, canvas := submitForm(t, resolutionForm(), c.do)
			if len(sent) != 0 || !showsText(canvas, c.says) {
				t.Errorf("sent %+v, and %q is not said", sent, c.says)
			}
		})
	}
}

// A secret vote offers no setting that could reveal who voted how.
func TestSecretVoteFormHidesSettingsThatRevealVoters(t *testing.T) {
	_, _, canvas := submitForm(t, resolutionForm(), func(c fyne.Canvas) {
		tapButton(t, c, "vote.mode.secret")
		for _, key := range []string{"vote.desk.changes", "vote.desk.remarks", "vote.desk.hold"} {
			for _, b := range findAll[*widget.Button](c) {
				if b.Label() == i18n.T(key) {
					t.Errorf("it offers %q", b.Label())
				}
			}
		}

		if !showsText(c, "Hoàng Thị Lan Chi (dự thay Vũ Đức Thành)") {
			t.Error("who has no vote is not told")
		}
	})

	_ = canvas
}

func TestVoteFormDropsRemovedDocument(t *testing.T) {
	f := resolutionForm()
	f.Document = "gone"
	f.Page = 3
	sent, _, _ := submitForm(t, f, func(fyne.Canvas) {})
	if len(sent) != 1 || sent[0].Document != "" || sent[0].Page != 0 {
		t.Errorf("sent %+v", sent)
	}
}

func TestOpenVoteFormFollowsDocumentsThatArrive(t *testing.T) {
	d, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: votesView()}, lightTheme, tabletSize)
	item := testItem()
	all := item.Documents
	arrive := func(documents ...agenda.DocumentRow) meeting.DocumentID {
		item.Documents = documents
		d.Refresh(d.meetingID, item)
		return d.lastForm.form.Document
	}

	item.Documents = nil
	d.Refresh(d.meetingID, item)
	tapButton(t, canvas, "vote.desk.add")
	if got := arrive(all[1]); got != all[1].ID || d.lastForm.form.Kind != meeting.Adoption {
		t.Fatalf("the vote is about %q, want the adoption of the draft", got)
	}

	tapButton(t, canvas, "vote.desk.more")
	pickFromList(t, canvas, all[1].Title, i18n.T("vote.desk.no_document"))
	if got := arrive(all...); got != "" {
		t.Errorf("another upload replaced the user's choice with %q", got)
	}

	pickFromList(t, canvas, i18n.T("vote.desk.no_document"), all[0].Title)
}

func TestNewVoteShowsThreeFields(t *testing.T) {
	_, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: votesView(), rules: committeeRules()}, lightTheme, tabletSize)
	tapButton(t, canvas, "vote.desk.add")

	if fields, lists := findAll[*input.TextField](canvas), findAll[*input.DropDown](canvas); len(fields) != 1 || len(lists) != 0 {
		t.Errorf("%d text fields and %d drop-downs", len(fields), len(lists))
	}

	for key, want := range map[string]bool{
		"vote.desk.mode": true, "vote.desk.method": true, "vote.kind.adoption": true,
		"vote.desk.kind": false, "vote.desk.limit": false, "vote.desk.electors": false, "vote.without_body": false,
	} {
		if showsText(canvas, i18n.T(key)) != want {
			t.Errorf("shows %q: want %t", i18n.T(key), want)
		}
	}
}

func TestNewVoteFollowsItsItemAndBody(t *testing.T) {
	adoption := preparedVoteRow()
	adoption.Kind = meeting.Adoption
	council := votesView()
	council.IsCouncil = true
	rules := committeeRules()
	special := rules.CustomRules[0].Rule
	special.ID = "r-2"
	special.Need = roster.Fraction{Num: 2, Den: 3}
	rules.CustomRules = append(rules.CustomRules, admin.RuleRowOf(special))

	for name, c := range map[string]struct {
		view      votes.VoteListView
		item      meeting.ItemKind
		documents int
		kind      meeting.VoteKind
		document  meeting.DocumentID
	}{
		"a draft resolution":    {votesView(), meeting.ItemDecide, 2, meeting.Adoption, "d2"},
		"its second vote":       {votesView(adoption), meeting.ItemDecide, 2, meeting.Approval, ""},
		"a report":              {votesView(), meeting.ItemReport, 1, meeting.Approval, ""},
		"the opening":           {council, meeting.ItemOther, 0, meeting.Procedural, ""},
		"a decision by council": {council, meeting.ItemDecide, 0, meeting.Adoption, ""},
	} {
		o := &fakeVotePanelActions{view: c.view, rules: rules}
		d, canvas := showSecretaryPanel(t, o, lightTheme, tabletSize)
		item := testItem()
		item.Kind = c.item
		item.Documents = item.Documents[:c.documents]
		d.Refresh(d.meetingID, item)

		tapButton(t, canvas, "vote.desk.add")
		findAll[*input.TextField](canvas)[0].SetText("Thông qua")
		tapButton(t, canvas, "common.save")
		if f := o.savedForms; len(f) != 1 || f[0].Kind != c.kind || f[0].Document != c.document || f[0].Rule != "r-1" {
			t.Errorf("%s: saved %+v", name, f)
		}
	}
}

func TestFormWarnsOfABodyWithoutMemberList(t *testing.T) {
	for _, lacksList := range []bool{false, true} {
		view := votesView()
		if lacksList {
			view.BodyDoubt = meeting.NoMemberList
		}
		_, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: view}, lightTheme, tabletSize)
		tapButton(t, canvas, "vote.desk.add")
		if showsText(canvas, i18n.T("vote.without_member_list")) != lacksList {
			t.Errorf("the list is missing: %t, but the warning says otherwise", lacksList)
		}
	}
}

func TestVoteWithoutABodyWarnsFirst(t *testing.T) {
	warning := i18n.T("vote.without_body")
	view := votesView()
	view.BodyDoubt = meeting.NoBody
	_, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: view}, lightTheme, tabletSize)
	tapButton(t, canvas, "vote.desk.add")
	if !showsText(canvas, warning) {
		t.Error("the form does not warn")
	}

	for key, change := range map[string]func(*votes.VoteRow){
		"vote.chair.open": func(r *votes.VoteRow) { r.CanOpen = true },
		"vote.chair.pose": func(r *votes.VoteRow) { r.CanShowQuestion, r.IsManual = true, true },
		"vote.ahead.send": func(r *votes.VoteRow) { r.CanOpen, r.IsWrittenOpinion = true, true },
	} {
		synctest.Test(t, func(t *testing.T) {
			row := voteRow(change)
			row.BodyDoubt = meeting.NoBody
			o := &fakeVotePanelActions{view: votesView(row)}
			c, canvas := showChairPanel(t, o, lightTheme, tabletSize, nil)
			c.OpenVotePage(row.VoteRef)
			time.Sleep(widget.DoubleTapGuardDelay)

			tapButton(t, canvas, key)
			if len(o.calls) > 0 || canvas.Overlays().Top() == nil || !showsText(canvas, warning) {
				t.Errorf("%s: sent %v without a question", key, o.calls)
			}
		})
	}
}

func findFieldByLabel(t *testing.T, c fyne.Canvas, key string) *input.TextField {
	t.Helper()
	for _, f := range findAll[*input.TextField](c) {
		if f.Label() == i18n.T(key) {
			return f
		}
	}
	t.Fatalf("no field %q", i18n.T(key))
	return nil
}

func tapLabel(t *testing.T, c fyne.Canvas, label string) {
	t.Helper()
	for _, b := range findAll[*widget.Button](c) {
		if b.Label() == label {
			b.Tapped(nil)
			return
		}
	}

	if !uitest.TapText(c, label) {
		t.Fatalf("no button or option %q", label)
	}
}

func TestVoteFormScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	about := resolutionForm()
	about.Document = "d1"
	about.Page = 4
	about.TimeLimitSeconds = 180
	named := votes.Template(meeting.TemplateResolution).DefaultSettings(poll.NamesShownLive)
	named.Electors = meeting.NamedElectors
	named.NamedVoters = []meeting.PersonID{"p0", "p2"}
	chosen := about
	chosen.Settings = &named

	for _, p := range []struct {
		name     string
		form     votes.VoteForm
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		then     func(c fyne.Canvas)
	}{
		{"form-about", about, tabletSize, i18n.Vietnamese, lightTheme, nil},
		{"form-about-phone-en", about, phoneSize, i18n.English, darkTheme, nil},
		{"form-more", chosen, portraitSize, i18n.Vietnamese, lightTheme, func(c fyne.Canvas) { tapButton(t, c, "vote.desk.more") }},
		{
			"form-more-phone",
			chosen,
			fyne.NewSize(360, 2400),
			i18n.Vietnamese,
			lightTheme,
			func(c fyne.Canvas) { tapButton(t, c, "vote.desk.more") },
		},
		{
			"form-more-200-dark",
			chosen,
			fyne.NewSize(1280, 2600),
			i18n.Vietnamese,
			theme.Options{Mode: theme.Dark, Scale: 2},
			func(c fyne.Canvas) { tapButton(t, c, "vote.desk.more") },
		},
		{"form-kinds", about, portraitSize, i18n.Vietnamese, lightTheme, func(c fyne.Canvas) {
			tapButton(t, c, "vote.desk.more")
			uitest.TapText(c, i18n.T("vote.template.resolution"))
		}},
		{"form-documents-phone", about, phoneSize, i18n.Vietnamese, lightTheme, func(c fyne.Canvas) {
			tapButton(t, c, "vote.desk.more")
			tapCard(t, c, testItem().Documents[0].Title)
		}},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			d, canvas := showSecretaryPanel(t, &fakeVotePanelActions{view: votesView()}, o, size)
			d.openForm("v1", p.form)
			if p.then != nil {
				p.then(canvas)
			}
			return canvas
		})
	}
}

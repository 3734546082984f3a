package officialscreen_test

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestSecretaryReplacesASignerWhoHasLeft(t *testing.T) { // [U16]
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r, submitted, approved)
		r.AdvanceClock(24 * time.Hour)
		r.ChangeRoster(roster.HandOver{From: roster.Holder{Person: apptest.Chair}, Leaves: true})

		w := r.Open(apptest.Secretary)
		w.ExpectText(i18n.T("inbox.choose_signer"))
		w.Go(minutesRoute)
		w.ExpectSnapshot("signer-has-left")
		press(w, "issuing.replace_signer")
		press(w, "issuing.correct")

		press(w, "issuing.replace_signer")
		w.Choose(i18n.T("issuer.signer"), "Lưu Thị Hoài Ngân")
		w.Fill(i18n.T("issuer.own_title"), "Phó Chủ tịch")
		press(w, "common.save")
		w.ExpectNoText(i18n.T("issuing.replace_signer"))

		minutes := r.Official(official.Minutes)
		minutes.Submit()
		apptest.ExpectEqual(r, "the signer", minutes.Latest().Signers.Chair.Person, apptest.ViceChair)
	})
}

func TestSecretaryChoosesTheNameOfARenamedIssuer(t *testing.T) { // [U17]
	apptest.Run(t, func(r *apptest.Room) {
		closeMeeting(r)
		r.AdvanceClock(48 * time.Hour)
		unit := r.Roster().Org.Units[official.CommitteeUnit]
		old := unit.Name
		unit.Name = "UBND tỉnh Hải Lam"
		unit.Letterhead.Name = []string{"Ủy ban nhân dân", "tỉnh Hải Lam"}
		r.ChangeRoster(roster.ChangeOrg{Change: org.Change{Units: []org.Unit{unit}}})

		minutes := r.Official(official.Minutes)
		minutes.Submit()
		apptest.ExpectEqual(r, "the issuer", minutes.Latest().IssuerName, old)

		w := r.Open(apptest.Secretary)
		w.Go(minutesRoute)
		press(w, "issuing.use_new_name")
		minutes.Submit()
		apptest.ExpectEqual(r, "the issuer", minutes.Latest().IssuerName, unit.Name)
	})
}

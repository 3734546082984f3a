package units_test

import (
	"maps"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/org"
)

// openSetup removes the bodies of the sample office, and opens the first setup.
func openSetup(r *apptest.Room) *apptest.Window {
	changeOrg(r, org.Change{RemovedBodies: []org.BodyID{official.CommitteeBody, official.CouncilBody}})
	w := r.OpenSection("office")
	w.Tap(i18n.T("setup.title"))
	return w
}

// confirmSetup confirms the proposal that the window shows, and expects that it was the one for an office.
func confirmSetup(w *apptest.Window, office official.Office) {
	w.T.Helper()
	before := w.Roster().Org
	proposal := office.Propose(before)
	proposal.Renaming.IsCorrection = true
	change, err := org.Decide(before, org.Scope{Everything: true}, proposal)
	w.Must(err)

	w.Tap(i18n.T("setup.confirm"))
	if w.Shows(i18n.T("renaming.why")) { // the sample office has other letterheads
		w.Tap(i18n.T("renaming.was_wrong"))
		w.Tap(i18n.T("common.save"))
	}

	expectEqual(w.Room, w.Roster().Org, org.Apply(before, change))
}

func committeeDefault(r *apptest.Room, kind official.Kind) org.Issuing {
	return r.Roster().Org.Bodies[official.CommitteeBody].Documents[org.DocumentKind(kind)]
}

// openDefaults opens the committee's list of defaults.
func openDefaults(r *apptest.Room) *apptest.Window {
	w := r.OpenSection("bodies")
	w.PressCell(committeeName, 0)
	w.Tap(i18n.T("issuer.title"))
	return w
}

func TestSetupSavesOnlyWhatWasConfirmed(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openSetup(r)
		w.Fill(i18n.T("setup.place"), "Xã Tân Minh")
		w.Choose(i18n.T("setup.chairman"), chairName)
		w.Tap(i18n.T("setup.propose"))
		w.ExpectText("TM. ỦY BAN NHÂN DÂN · CHỦ TỊCH · " + chairName)
		expectEqual(r, len(r.Roster().Org.Bodies), 0)

		confirmSetup(w, official.Office{Level: official.Commune, Place: "Tân Minh", Chairman: apptest.Chair})
		w.ExpectText(i18n.T("admin.office_names"), "UBND xã Tân Minh")
	})
}

func TestSetupTakesTheLevelFromTheName(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openSetup(r)
		w.Fill(i18n.T("setup.place"), "phường An Hòa")
		w.Tap(i18n.T("setup.propose"))
		confirmSetup(w, official.Office{Level: official.Ward, Place: "An Hòa"})
	})
}

func TestRepeatedSetupWarnsOfReplacedDefaultsAndMissingSigners(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openDefaults(r)
		w.Tap(i18n.T("setup.again"))
		w.Fill(i18n.T("setup.place"), "Tân Minh")
		w.Tap(i18n.T("setup.propose"))
		w.ExpectText(i18n.T("setup.replaces"), "Chưa chọn: "+i18n.T("setup.head_of_office"))
	})
}

func TestEditingADefault(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		want := r.Roster().Org.Bodies[official.CommitteeBody]
		w := r.OpenSection("documents")
		w.PressCell("TB-UBND", 0)
		w.Choose(i18n.T("issuer.signer"), memberName)
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("issuer.needs_title"))

		w.Choose(i18n.T("issuer.authority"), i18n.T("issuer.on_behalf_of"))
		w.Fill(i18n.T("issuer.ground_title"), "Ủy ban nhân dân")
		w.Fill(i18n.T("issuer.own_title"), "Phó Chủ tịch")
		for range 3 {
			w.Tap(i18n.T("issuer.remove_recipient"))
		}
		w.Choose(i18n.T("issuer.add_recipient"), "Sở Tài chính")
		w.Fill("Sở Tài chính", "để thực hiện")
		w.Tap(i18n.T("common.save"))

		want.Version++
		want.Documents = maps.Clone(want.Documents)
		want.Documents[org.DocumentKind(official.Notice)] = org.Issuing{
			Issuer:     official.CommitteeUnit,
			Symbol:     "TB-UBND",
			Signer:     apptest.Member,
			Recipients: []org.Recipient{{Unit: r.Roster().Org.UnitsNamed("Sở Tài chính")[0], Note: "để thực hiện"}},
			Capacity:   []org.CapacityLine{{Authority: org.OnBehalfOf, Title: "Ủy ban nhân dân"}, {Title: "Phó Chủ tịch"}},
		}
		expectEqual(r, r.Roster().Org.Bodies[official.CommitteeBody], want)
	})
}

func TestNewSignerDoesNotInheritTheTitle(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openDefaults(r)
		w.Tap(official.Resolution.Title())
		w.Choose(i18n.T("issuer.signer"), memberName)
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("issuer.needs_title"))
		expectEqual(r, committeeDefault(r, official.Resolution).Signer, apptest.Chair)
	})
}

func TestSymbolAndCapacityFollowTheIssuer(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("documents")
		w.PressCell("BC-VP", 0)
		w.Choose(i18n.T("issuer.issuer"), "UBND thành phố Hải Lam")
		w.Tap(i18n.T("common.save"))

		if got := committeeDefault(r, official.OpinionSummary); got.Symbol != "BC-UBND" || got.Capacity[0].String() != "TL. CHỦ TỊCH" {
			r.T.Errorf("saved %+v", got)
		}
	})
}

func TestEditingALetterhead(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		addUnits(r)
		want := r.Roster().Org.Units["economy"]
		w := r.OpenSection("units")
		w.PressCell(economyName, 0)
		w.Tap(i18n.T("letterhead.title"))
		w.Fill(i18n.T("letterhead.superior", 1), "UBND xã Tân Minh")
		w.Fill(i18n.T("letterhead.name", 1), economyName)
		w.Fill(i18n.T("letterhead.place"), "Tân Minh")
		w.Tap(i18n.T("common.save"))

		want.Letterhead = org.Letterhead{Superior: []string{"UBND XÃ TÂN MINH"}, Name: []string{"PHÒNG KINH TẾ"}, Place: "Tân Minh"}
		expectEqual(r, r.Roster().Org.Units["economy"], want)
	})
}

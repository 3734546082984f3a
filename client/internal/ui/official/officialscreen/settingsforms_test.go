package officialscreen_test

import (
	"slices"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/shared/domain/official"
)

func TestSecretaryUploadsATextAndFillsItsBlanks(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		settings := func() official.Settings { return r.State().OfficialDocument(minutesRef).Settings }
		w := openMinutes(r, apptest.Secretary)
		w.Desktop.Choose(pdfFile("Xét Tờ trình số …/TTr-UBND về giá điện, nước …… của thành phố", 1))
		choose(w, "issuing.upload_text")

		w.Tap(nextStepLabel(i18n.T("issuing.fill_blanks")))
		for n, text := range []string{"15", "..."} {
			apptest.FindAll[*input.TextField](w)[n].SetText(text)
		}
		press(w, "common.save")
		w.ExpectText(i18n.T("issuing.text_own", 1), i18n.T("issuing.fills", "15; "+official.KeepDots))
		if got := settings(); got.Source.Hash == "" || !slices.Equal(got.Fills, []string{"15", official.KeepDots}) {
			r.T.Errorf("settings %+v", got)
		}

		w.Desktop.Choose(pdfFile("Văn bản khác", 1))
		choose(w, "issuing.upload_text")
		if got := settings().Fills; len(got) > 0 {
			r.T.Errorf("another file keeps the fills %q", got)
		}
	})
}

func TestAddedTextNeedsItsKind(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Secretary)
		w.Desktop.Choose(pdfFile("Kế hoạch giám sát", 2))
		press(w, "issuing.add", "issuing.add_file")
		w.Fill(i18n.T("issuing.subject"), "Giám sát năm 2027")
		press(w, "common.save")
		w.ExpectText(i18n.Refusal("official_no_kind"))

		w.Choose(i18n.T("issuing.kind"), i18n.T("official.kind.plan"))
		press(w, "common.save")
		expectSelected(w, "Kế hoạch: Giám sát năm 2027")
	})
}

func TestSecretaryAddsConfiguresAndRemovesADocument(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := openMinutes(r, apptest.Secretary)
		press(w, "issuing.add", "issuing.add_statistics", "common.save")
		press(w, "issuer.issuer", "common.save")

		all := r.State().Official
		if len(all) != 1 || all[0].Settings.Statistics.From != "2026-11-01" || all[0].Settings.Issuing.Symbol != "BC-UBND" {
			r.T.Fatalf("documents: %+v", all)
		}

		choose(w, "issuing.remove")
		press(w, "issuing.remove")
		expectSelected(w, i18n.T("official.kind.minutes"))
		if len(r.State().Official) > 0 {
			r.T.Error("the document is still there")
		}
	})
}

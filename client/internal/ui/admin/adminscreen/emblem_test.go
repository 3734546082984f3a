package adminscreen_test

import (
	"bytes"
	"image"
	"image/png"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/roster"
)

func squarePNG(r *apptest.Room) []byte {
	var file bytes.Buffer
	r.Must(png.Encode(&file, image.NewGray(image.Rect(0, 0, 8, 8))))
	return file.Bytes()
}

func TestEmblemIsChosenAndRemoved(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("emblem", laptop)
		w.ExpectText(i18n.T("emblem.none"))
		w.ExpectNoText(i18n.T("emblem.remove"))

		w.Desktop.Choose(apptest.File{Name: "hỏng.png", Data: []byte("no image")})
		w.Tap(i18n.T("emblem.choose"))
		w.ExpectText(i18n.Refusal("bad_emblem"))

		w.Desktop.Choose(apptest.File{Name: "quốc huy.png", Data: squarePNG(r)})
		w.Tap(i18n.T("emblem.choose"))
		w.ExpectNoText(i18n.T("emblem.none"), i18n.Refusal("bad_emblem"))

		w.Tap(i18n.T("emblem.remove"))
		if len(r.Roster().Emblem) > 0 {
			r.T.Error("the emblem is kept")
		}
	})
}

// The page also has the days off and the suggestion lists.
func TestEmblemLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.ChangeRoster(roster.SetEmblem{PNG: squarePNG(r)})
		r.SetRoles(apptest.Member, roster.Secretary)

		w := r.Open(apptest.Member, apptest.Size(1024, 768))
		show(w, "emblem")
		w.ExpectSnapshot("emblem")
		checkPage(w, "emblem", "emblem", nil)
	})
}

package signinscreen

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestProjectorModeListsOnlyProjectorAccounts(t *testing.T) {
	f := screentest.SignedInFake()
	o := screentest.VietnameseOptions(1)
	f.CurrentSignInStage = device.StageSignIn
	o.ShowProjectorView = true
	f.SignInView = device.SignInView{
		People: []device.PersonRow{{ID: "an", Name: "Trần Thị An"}, {ID: "wall", Name: "Màn hình số 1", IsProjector: true}},
	}

	s := screentest.New(t, f, o, screentest.TabletSize)
	if s.ShowsText("Trần Thị An") || !s.ShowsText("Màn hình số 1") {
		t.Error("the list is not limited to the projector accounts")
	}
}

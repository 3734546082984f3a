//go:build !js

package conclusions

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

func TestConclusionPermissionsByRole(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})

	seen := func(who meeting.PersonID) View {
		return buildView(agenda.NewMeetingContext(m.View(who), "m", agendatest.CommandTime), "1")
	}
	if v := seen("van"); v.CanWrite || !v.ItemVisible {
		t.Errorf("before the sitting: %+v", v)
	}

	m.MustExecute("tuong", meeting.OpenSitting{})
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	m.MustExecute("tuong", meeting.GiveFloor{Item: "1", To: "ngan"})

	v := seen("van")
	if !v.CanWrite ||
		v.CanApprove ||
		v.CanShowOnProjector ||
		v.Item.Conclusion.Revision != 0 ||
		len(v.Speakers) != 1 ||
		v.Speakers[0].Name != "Ngân" {
		t.Errorf("before anything is written: %+v", v)
	}

	m.MustExecute("van", meeting.RecordConclusion{Item: "1", Text: "Một"})
	m.MustExecute("van", meeting.RecordConclusion{Item: "1", Text: "Hai", Replaces: text.BaseOf("Một")})

	if v := seen("tuong"); !v.CanApprove ||
		!v.CanShowOnProjector ||
		v.ShownOnProjector ||
		v.Item.Conclusion.Text != "Hai" ||
		v.Item.Conclusion.AuthorName != "Vân" ||
		len(v.EarlierRevisions) != 1 ||
		v.EarlierRevisions[0].Text != "Một" {
		t.Errorf("the chair: %+v", v)
	}

	m.MustExecute("tuong", meeting.ApproveConclusion{Item: "1", Number: 2})
	m.MustExecute("tuong", meeting.SetProjectorView{Show: meeting.ProjectorConclusion})
	if v := seen("tuong"); v.CanApprove || !v.ShownOnProjector || v.Item.Conclusion.ApprovedBy != "Tường" {
		t.Errorf("approved: %+v", v)
	}
	if v := seen("ngan"); v.CanWrite || v.CanApprove || v.CanShowOnProjector || v.Item.Conclusion.Text != "Hai" {
		t.Errorf("a delegate: %+v", v)
	}
	if v := seen("nobody"); v.ItemVisible || v.Item.Conclusion.Text != "" {
		t.Errorf("an outsider: %+v", v)
	}
}

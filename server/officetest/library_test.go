package officetest

import (
	"time"

	"phonghop/shared/domain/meeting"
)

// fillLibrary puts the working rules on the shared shelf, a staff plan in a folder that only the chair may read, and a
// speech on the deputy's private shelf. The deputy also copies the rules there.
func fillLibrary(o *office) (check func()) {
	o.setTime(date(time.January, 5, 9, 0))
	rules := o.upload(secretary, "working rules", 12)
	private := meeting.PrivateShelfID(deputy)

	o.send(
		secretary,
		meeting.SharedShelfID,
		meeting.Create{Description: meeting.Description{Title: "Thư viện chung", Purpose: meeting.ForLibrary}},
		meeting.AddItem{ID: "rules", Details: meeting.ItemDetails{Title: "Quy chế"}},
		meeting.AddItem{ID: "staff", Details: meeting.ItemDetails{Title: "Cán bộ"}, Restricted: true, Audience: []meeting.PersonID{chair}},
		meeting.AttachDocument{Item: "rules", Document: "rules", Name: "quy-che.pdf", Hash: rules},
		meeting.AttachDocument{Item: "staff", Document: "plan", Name: "quy-hoach.pdf", Hash: o.upload(secretary, "staff plan", 3)},
	)

	o.send(deputy, private, meeting.Create{Description: meeting.Description{Title: "Thư viện của tôi", Purpose: meeting.ForPrivateLibrary}},
		meeting.AddItem{ID: "own", Details: meeting.ItemDetails{Title: "Tham khảo"}},
		meeting.AttachDocument{Item: "own", Document: "rules", Name: "quy-che.pdf", Hash: rules})

	o.send(deputy, private, meeting.AttachDocument{
		Item:     "own",
		Document: "speech",
		Name:     "phat-bieu.pdf",
		Hash:     o.upload(deputy, "speech", 2),
	})

	return func() {
		for person, want := range map[meeting.PersonID]int{chair: 2, deputy: 1} {
			if got := o.state(person, meeting.SharedShelfID).Contents; len(got) != want || len(got["rules"].Documents) != 1 {
				o.t.Errorf("%s reads the folders %+v, want %d", person, got, want)
			}
		}

		if got := o.state(deputy, private).Contents["own"].Documents; len(got) != 2 {
			o.t.Errorf("the private shelf has %+v", got)
		}
		if _, err := o.as(secretary).MeetingState(o.t.Context(), private); err == nil {
			o.t.Error("the administrator reads a private shelf")
		}
	}
}

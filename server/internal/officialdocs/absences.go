package officialdocs

import "phonghop/shared/domain/official"

// textsWithAbsenceReasons returns, by passage ID, how the minutes would read with the private reasons for absence. It has only the
// passages that differ. A reason enters the minutes only when a secretary adopts such a text as her edit. See [O32].
func (d requestedDraft) textsWithAbsenceReasons() map[string]string {
	if d.Ref.Type != official.Minutes || !d.canEdit() {
		return nil
	}

	d.data.StatesAbsenceReasons = true
	proposed, err := d.generate()
	if err != nil {
		return nil
	}

	out := map[string]string{}
	for _, p := range proposed.Passages() {
		out[p.ID] = p.Text
	}

	for _, p := range d.Passages() {
		if out[p.ID] == p.Text {
			delete(out, p.ID)
		}
	}

	return out
}

//go:build no_desk

package officialscreen

// Only secretaries need the editor and these forms, so the members' browser program loads the desk's program instead. A browser keeps that
// program from then on.

func (a *Area) openEditor(key documentKey, _ bool) { a.LoadDesk(key.meetingID) }
func (v *document) openIssuingForm()               { v.LoadDesk(v.meetingID) }
func (v *document) openBlanksForm()                { v.LoadDesk(v.meetingID) }
func (a *Area) addOwnText(meetingID string)        { a.LoadDesk(meetingID) }
func (a *Area) addStatistics(meetingID string)     { a.LoadDesk(meetingID) }

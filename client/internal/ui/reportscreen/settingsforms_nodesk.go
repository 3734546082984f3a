//go:build no_desk

package reportscreen

// Only secretaries need these forms, so the members' browser program loads the desk's program instead. A browser keeps that
// program from then on.

func (v *officialPage) openIssuingForm()       { v.LoadDesk(v.meetingID) }
func (v *officialPage) openBlanksForm()        { v.LoadDesk(v.meetingID) }
func (a *Area) addOwnText(meetingID string)    { a.LoadDesk(meetingID) }
func (a *Area) addStatistics(meetingID string) { a.LoadDesk(meetingID) }

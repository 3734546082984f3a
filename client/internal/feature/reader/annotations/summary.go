package annotations

import (
	"slices"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/notesummary"
	"phonghop/shared/text"
)

// Summary is the user's private notes in a meeting.
type Summary struct {
	// IsLoaded is false unless the device has the meeting open.
	IsLoaded bool
	// OffersSpeakingNotes is false for a shelf, a poll and a closed meeting.
	OffersSpeakingNotes bool
	Items               []notesummary.Item
}

// SpeakingNote is what the user plans to say on an agenda item.
type SpeakingNote struct {
	// IsOffered is true if there is a text, or the user may still speak.
	IsOffered       bool
	ItemTitle, Text string
}

// notedPages is a cached result of notesummary.Source.Pages, with what it was made from.
type notedPages struct {
	pages          []notesummary.Page
	layer          ink.Layer
	bookmarks      []notes.Position
	anchorMapCount int
	oldVersions    []int
}

// Summary returns the user's notes in a meeting. The strokes of unchanged documents are the same slices in each result.
func (svc *Service) Summary(meetingID string) Summary {
	v := svc.device.SessionView()
	s := notesummary.Source{
		State:  v.Meetings[meetingID],
		Person: v.Me.ID,
		Notes:  v.Notes[meetingID],
		Files:  v.FileStatesIn(meetingID),
	}

	items := s.Collect(func(id meeting.LayerID, d meeting.Document) []notesummary.Page {
		return svc.pagesOf(meetingID, s, id, d)
	})
	return Summary{IsLoaded: s.State.Exists(), OffersSpeakingNotes: offersSpeakingNotes(s.State), Items: items}
}

func (svc *Service) pagesOf(meetingID string, s notesummary.Source, id meeting.LayerID, d meeting.Document) []notesummary.Page {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	key := remappedLayerKey{meeting: meetingID, layer: id, version: d.LatestVersion().Number}
	was := svc.notedPages[key]
	for _, old := range was.oldVersions { // retries the download of missing maps
		svc.agenda.AnchorMap(meetingID, id, old, key.version)
	}

	now := notedPages{layer: s.Notes.Layer(id), bookmarks: s.Notes.Bookmarks(id), anchorMapCount: svc.agenda.LoadedAnchorMapCount()}
	if was.layer.IsCopyOf(now.layer) && slices.Equal(was.bookmarks, now.bookmarks) && was.anchorMapCount == now.anchorMapCount {
		return was.pages
	}

	now.pages = s.Pages(id, d, func(old meeting.Version) reanchor.Map {
		now.oldVersions = append(now.oldVersions, old.Number)
		m, _ := svc.agenda.AnchorMap(meetingID, id, old.Number, key.version)
		return m
	})

	if svc.notedPages != nil { // nil before the first login has started
		svc.notedPages[key] = now
	}

	return now.pages
}

func offersSpeakingNotes(s meeting.State) bool {
	return s.Purpose == meeting.ForMeeting && s.Phase != meeting.Closed
}

// SpeakingNote returns the user's speaking note on an item, or the zero value if they may not see the item.
func (svc *Service) SpeakingNote(meetingID string, item meeting.ItemID) SpeakingNote {
	v := svc.device.SessionView()
	s := v.Meetings[meetingID]
	words := v.Notes[meetingID].SpeakingNote(item)
	if item == "" || !s.MaySeeItem(v.Me.ID, item) {
		return SpeakingNote{}
	}
	return SpeakingNote{IsOffered: words != "" || offersSpeakingNotes(s), ItemTitle: s.ItemDetails(item).Title, Text: words}
}

// SetSpeakingNote replaces the user's speaking note on an item, or deletes it if words is empty. seen names the text that
// the user began with; lines that another device has written since are kept. It works offline.
func (svc *Service) SetSpeakingNote(meetingID string, item meeting.ItemID, words string, seen text.Base) error {
	c := meeting.SetSpeakingNote{Item: item, Text: words, Replaces: seen}
	return svc.device.SubmitInk(meetingID, meeting.LayerID{Item: item}, true, c)
}

package annotations

import (
	"slices"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/notesummary"
)

// Summary is the user's private notes in a meeting.
type Summary struct {
	// IsLoaded is false unless the device has the meeting open.
	IsLoaded bool
	// OffersPoints is false for a shelf, a poll and a closed meeting.
	OffersPoints bool
	Items        []notesummary.Item
}

// notedPages is a cached result of notesummary.Source.Pages, with what it was made from.
type notedPages struct {
	pages          []notesummary.Page
	layers         []ink.Layer
	bookmarks      []notes.Position
	anchorMapCount int
	oldVersions    []int
}

// Summary returns the user's notes in a meeting. The strokes of unchanged documents are the same slices in each result.
func (svc *Service) Summary(meetingID string) Summary {
	s := svc.noteSource(meetingID)
	return Summary{IsLoaded: s.State.Exists(), OffersPoints: offersPoints(s.State), Items: s.Collect(svc.pagesIn(meetingID, s))}
}

func (svc *Service) noteSource(meetingID string) notesummary.Source {
	v := svc.device.SessionView()
	return notesummary.Source{State: v.Meetings[meetingID], Person: v.Me.ID, Notes: v.Notes[meetingID], Files: v.FileStatesIn(meetingID)}
}

func (svc *Service) pagesIn(meetingID string, s notesummary.Source) notesummary.PagesOf {
	return func(id meeting.LayerID, d meeting.Document) []notesummary.Page {
		return svc.pagesOf(meetingID, s, id, d)
	}
}

func (svc *Service) pagesOf(meetingID string, s notesummary.Source, id meeting.LayerID, d meeting.Document) []notesummary.Page {
	svc.mu.Lock()
	defer svc.mu.Unlock()

	key := remappedLayerKey{meeting: meetingID, layer: id, version: d.LatestVersion().Number}
	was := svc.notedPages[key]
	for _, old := range was.oldVersions { // retries the download of missing maps
		svc.agenda.AnchorMap(meetingID, id, old, key.version)
	}

	now := notedPages{
		layers:         s.Notes.LayersOf(id.Item, d),
		bookmarks:      s.Notes.Bookmarks(id),
		anchorMapCount: svc.agenda.LoadedAnchorMapCount(),
	}
	isSame := slices.EqualFunc(was.layers, now.layers, ink.Layer.IsCopyOf) && slices.Equal(was.bookmarks, now.bookmarks)
	if isSame && was.anchorMapCount == now.anchorMapCount {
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

package session

import (
	"cmp"
	"iter"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// prefetchPlanner decides in which order document parts are prefetched. Callers hold the session lock.
type prefetchPlanner struct {
	me         meeting.PersonID
	windowSize func() (width, height int) // see Options.WindowSize; may be nil
	replica    *localReplica
	shelves    *ShelfSelection
	pdfs       *DevicePDFs
	attempts   *prefetchAttempts

	// needsWidthXL is set once the window has been too large for images of protocol.WidthLarge.
	needsWidthXL bool
}

// meetingLookup returns a meeting's state as confirmed by the server, without the device's pending commands. A pending
// command may add a document, and the server cannot serve that document until it has executed the command.
type meetingLookup func(id string) (meeting.State, bool)

// meetingsByPriority lists the subscribed meetings: those in progress first, then by start time, then the shelves.
func meetingsByPriority(lookup meetingLookup, subscribed iter.Seq[string]) []string {
	rank := func(id string) int {
		m, _ := lookup(id)
		if m.Phase == meeting.Open || m.Phase == meeting.Paused {
			return 0
		}
		if m.Purpose.IsShelf() {
			return 2
		}
		return 1
	}

	ids := slices.Collect(subscribed)
	slices.SortStableFunc(ids, func(a, b string) int {
		x, _ := lookup(a)
		y, _ := lookup(b)
		return cmp.Or(cmp.Compare(rank(a), rank(b)), x.Starts.Compare(y.Starts), cmp.Compare(a, b))
	})

	return ids
}

// itemsByPriority lists a meeting's agenda items in download order: first the current item and the items after it, then
// the items before it.
func itemsByPriority(m meeting.State) []meeting.ItemID {
	at := max(slices.Index(m.Agenda, m.Current), 0)
	return slices.Concat(m.Agenda[at:], m.Agenda[:at])
}

// documentsByPriority yields the document version that is being presented and the latest version of every document. The
// documents come in the order in which the user will need them. In each result, the page field holds the document's
// page count, not a page number.
func documentsByPriority(lookup meetingLookup, me meeting.PersonID, subscribed iter.Seq[string]) iter.Seq[prefetchItem] {
	return func(yield func(prefetchItem) bool) {
		for _, id := range meetingsByPriority(lookup, subscribed) {
			m, ok := lookup(id)
			if !ok {
				continue
			}
			if ref, _, pages, ok := presentedPage(id, m); ok && !yield(prefetchItem{ref: ref, page: pages}) {
				return
			}

			for _, item := range itemsByPriority(m) {
				for _, d := range m.Contents[item].Documents {
					v := d.LatestVersion()
					if v.Pages > 0 && !yield(prefetchItem{ref: DocumentRef{Meeting: id, Item: item, Hash: v.Hash}, page: v.Pages}) {
						return
					}
				}
			}

			if !yieldOfficialDocuments(id, m, me, yield) {
				return
			}
		}
	}
}

// yieldOfficialDocuments yields the official documents that wait for approval or are in force, as documentsByPriority
// does.
func yieldOfficialDocuments(meetingID string, m meeting.State, me meeting.PersonID, yield func(prefetchItem) bool) bool {
	for _, v := range m.ReadableOfficialVersions(me) {
		f := v.LatestFile()
		if (v.State == official.Submitted || v.State == official.Issued) &&
			!yield(prefetchItem{ref: DocumentRef{Meeting: meetingID, Item: v.Ref.RouteItem(), Hash: f.Hash}, page: f.Pages}) {
			return false
		}
	}
	return true
}

// presentedPage returns the document and page being presented in a meeting.
func presentedPage(meetingID string, m meeting.State) (ref DocumentRef, page, pages int, ok bool) {
	content := m.Contents[m.Current]
	d, exists := content.Document(content.Shown.Document)
	v, known := d.Version(content.Shown.Version)
	if m.Current == "" || !exists || !known || v.Pages < 1 {
		return ref, 0, 0, false
	}
	return DocumentRef{Meeting: meetingID, Item: m.Current, Hash: v.Hash}, min(max(content.Shown.Page, 1), v.Pages), v.Pages, true
}

// documents yields the documents to prefetch, as documentsByPriority does.
func (pl *prefetchPlanner) documents() iter.Seq[prefetchItem] {
	return documentsByPriority(pl.shelves.prefetchLookup(), pl.me, pl.replica.subscribedMeetingIDs())
}

// plan yields the parts to prefetch, in this order:
//   - a small image of the presented page, then its PDF, or else that page and its neighbours
//   - all documents, each as its PDF if the device renders it, and otherwise as page images
//   - anchor maps, for annotations on earlier versions
//   - page texts in runs, for offline search
func (pl *prefetchPlanner) plan() iter.Seq[prefetchItem] {
	lookup := pl.shelves.prefetchLookup()
	subscribed := pl.replica.subscribedMeetingIDs()
	imageWidth := pl.imageWidth()

	return func(yield func(prefetchItem) bool) {
		for _, id := range meetingsByPriority(lookup, subscribed) {
			m, _ := lookup(id)
			if !pl.yieldPresentedPages(id, m, imageWidth, yield) {
				return
			}
		}

		documents := documentsByPriority(lookup, pl.me, subscribed)
		yieldSeries := func(ref DocumentRef, count, width int) bool {
			return yieldDocumentPages(ref, pl.attempts.firstUntriedPage(ref, width), count, width, yield)
		}
		for d := range documents {
			var goesOn bool
			if v, asPDF := pl.pdfs.prefetchedVersion(d.ref); asPDF {
				goesOn = pl.yieldPDF(d.ref, v, yield)
			} else {
				goesOn = yieldSeries(d.ref, d.page, imageWidth)
			}
			if !goesOn {
				return
			}
		}

		if !yieldAnchorMaps(lookup, subscribed, yield) {
			return
		}

		for d := range documents {
			if !yieldSeries(d.ref, textRunNumber(d.page), textRuns) {
				return
			}
		}
	}
}

// imageWidth returns the only width in which page images are prefetched.
func (pl *prefetchPlanner) imageWidth() int {
	if pl.windowSize != nil {
		// The reader makes a page as wide as the window, but at most 1.6 times the height between its bars. The device
		// may be turned either way. Enlarging an image by 5 % is not noticeable.
		w, h := pl.windowSize()
		pl.needsWidthXL = pl.needsWidthXL || min(max(w, h), min(w, h)*7/5) > protocol.WidthLarge*21/20
	}

	if pl.needsWidthXL {
		return protocol.WidthXL
	}

	return protocol.WidthLarge
}

// maxPrefetchedAnchorMaps is the number of earlier versions of a document for which the page mapping to the latest
// version is prefetched. Mappings for older versions are fetched on demand.
const maxPrefetchedAnchorMaps = 5

func yieldAnchorMaps(lookup meetingLookup, subscribed iter.Seq[string], yield func(prefetchItem) bool) bool {
	for _, id := range meetingsByPriority(lookup, subscribed) {
		m, _ := lookup(id)
		for _, item := range itemsByPriority(m) {
			for _, d := range m.Contents[item].Documents {
				now := d.LatestVersion()
				for _, v := range d.Versions[max(len(d.Versions)-1-maxPrefetchedAnchorMaps, 0):] {
					if v.Hash != now.Hash &&
						v.Pages > 0 &&
						now.Pages > 0 &&
						!yield(prefetchItem{ref: DocumentRef{Meeting: id, Item: item, Hash: now.Hash}, earlierVersionHash: v.Hash}) {
						return false
					}
				}
			}
		}
	}

	return true
}

func (pl *prefetchPlanner) yieldPresentedPages(meetingID string, m meeting.State, width int, yield func(prefetchItem) bool) bool {
	ref, page, pages, ok := presentedPage(meetingID, m)
	if !ok {
		return true
	}

	v, asPDF := pl.pdfs.prefetchedVersion(ref)
	needsImage := !asPDF || !pl.pdfs.isEngineReady()
	if !needsImage && pdfChunkCount(v.Bytes) > maxForegroundChunks {
		needsImage = pl.pdfs.missingChunkCount(ref, v) > maxForegroundChunks
	}

	if !yield(prefetchItem{ref: ref}) {
		return false
	}
	if needsImage && !yield(prefetchItem{ref: ref, page: page, width: protocol.WidthSmall}) {
		return false
	}
	if asPDF {
		return pl.yieldPDF(ref, v, yield)
	}

	for _, near := range []int{page, page + 1, page - 1, page + 2} {
		if near >= 1 && near <= pages && !yield(prefetchItem{ref: ref, page: near, width: width}) {
			return false
		}
	}

	return true
}

// yieldPDF yields the pieces of a PDF, and then its check if the engine is ready.
func (pl *prefetchPlanner) yieldPDF(r DocumentRef, v meeting.Version, yield func(prefetchItem) bool) bool {
	withVersion := func(item prefetchItem) bool {
		item.version = v
		return yield(item)
	}
	if !yieldDocumentPages(r, pl.attempts.firstUntriedPage(r, pdfChunks), pdfChunkCount(v.Bytes), pdfChunks, withVersion) {
		return false
	}

	return !pl.pdfs.isEngineReady() ||
		yieldDocumentPages(r, pl.attempts.firstUntriedPage(r, pdfCheck), 1, pdfCheck, withVersion)
}

func yieldDocumentPages(ref DocumentRef, firstPage, pages, width int, yield func(prefetchItem) bool) bool {
	if firstPage > pages {
		return true
	}
	if !yield(prefetchItem{ref: ref}) {
		return false
	}

	for page := firstPage; page <= pages; page++ {
		if !yield(prefetchItem{ref: ref, page: page, width: width}) {
			return false
		}
	}

	return true
}

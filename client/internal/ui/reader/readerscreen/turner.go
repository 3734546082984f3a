package readerscreen

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// pageTurner turns pages, and continues with the item's next document after the last one.
type pageTurner struct {
	*readerCore
	readerService *reader.Service
}

// turnPages moves by delta pages. Pages shown side by side turn together.
func (t *pageTurner) turnPages(delta int) {
	if delta > 0 && t.turnsToNextDocument() {
		t.openNextDocument()
		return
	}

	if first, last := t.pageView.FacingPages(); t.documents.current() != nil && first < last {
		t.ShowPage(t.pageView.PageNumberAfterStep(delta))
		return
	}

	t.shell.ShowCommandResult(t.position.TurnPage(delta))
}

// turnsToNextDocument reports whether the next page is in another document. One tap too many must not change the
// document of the whole room.
func (t *pageTurner) turnsToNextDocument() bool {
	return t.nextDocument().ID != "" && !t.position.current().CanTurnPageForAll
}

// nextDocument returns the item's document to which the last page leads. Its ID is "" on other pages, and if there is none.
func (t *pageTurner) nextDocument() agenda.DocumentRow {
	v := t.position.current()
	isAfter := false
	if _, last := t.pageView.FacingPages(); v.HasNextPage && (t.pageView.Page() != v.Page || last < v.PageCount) {
		return agenda.DocumentRow{}
	}

	for _, d := range v.ItemRow.Documents {
		if isAfter && d.File.Allows(meeting.FormEntry) {
			return d
		}
		isAfter = isAfter || d.ID == v.Document.ID
	}

	return agenda.DocumentRow{}
}

// openNextDocument opens the first page of nextDocument, for everybody if the user presents.
func (t *pageTurner) openNextDocument() {
	d := t.nextDocument()
	presents := t.position.current().CanTurnPageForAll
	err := t.readerService.OpenDocument(t.meetingID, d.Item, d.ID, 0, 1)
	if err == nil && presents {
		err = t.readerService.PresentCurrentPage(t.meetingID)
	}
	t.shell.ShowCommandResult(err)
}

// pageNumberLabel returns the current page or page range, with the page count.
func (t *pageTurner) pageNumberLabel() string {
	first, last := t.pageView.FacingPages()
	if first < last && t.documents.current() != nil {
		return i18n.T("reader.pages_short", first, last, t.position.current().PageCount)
	}
	return i18n.T("reader.page_short", t.position.current().Page, t.position.current().PageCount)
}

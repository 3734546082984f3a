package apptest

import "phonghop/shared/domain/meeting"

// PublishWithoutDocuments is like PublishMeeting, but the items have no documents. A device then downloads and draws no covers,
// which halves the cost of a test that opens several windows.
func (r *Room) PublishWithoutDocuments() {
	r.T.Helper()
	r.DraftMeeting()
	r.Do(Secretary,
		meeting.RemoveDocument{Item: ReportItem, Document: Report},
		meeting.RemoveDocument{Item: BudgetItem, Document: Budget},
		meeting.RemoveDocument{Item: BudgetItem, Document: BudgetAnnex},
		meeting.Publish{},
	)
}

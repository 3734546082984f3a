package officialdocs

import (
	"cmp"
	"context"

	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/officialdocs/record"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/protocol"
)

// errNotOfficeStatistics refuses the office's report to a person who gets the figures of their own meetings only.
var errNotOfficeStatistics = refuse(meeting.NotAllowed, "statistics")

// StatisticsReport returns the statistics as a workbook ("xlsx"), or as the office's report ("pdf" or "docx"). See [H42] and [H90].
func (s *Service) StatisticsReport(
	ctx context.Context,
	caller meeting.PersonID,
	query protocol.StatisticsQuery,
	format string,
) (File, error) {
	if format != "xlsx" && format != "pdf" && format != "docx" {
		return File{}, invalid("format")
	}

	figures, err := s.Statistics.Compute(ctx, string(caller), query)
	if err != nil {
		return File{}, err
	}

	office := s.withOffice(record.Meeting{})
	office.Meeting.Body = cmp.Or(query.Body, office.Office.Org.IssuingBody("").ID)
	requester := office.Office.People[caller]
	data := generator.Statistics{Statistics: figures, Office: office, Requester: requester.Honorific.Before(requester.Name)}
	data.Planned = s.Statistics.PlannedStarts(query)

	file := File{Name: query.FileName(format), IsLarge: true}
	switch {
	case format == "xlsx":
		file.Write = data.XLSX
	case !figures.WholeOffice:
		return File{}, errNotOfficeStatistics
	case format == "pdf":
		file.Write = data.Document().PDF
	default:
		file.Write = data.Document().DOCX
	}

	return file, nil
}

// withStatistics fills in the body of a report with statistics. It returns other texts unchanged.
func (s *Service) withStatistics(ctx context.Context, t officialText) (officialText, error) {
	query := protocol.StatisticsQuery{Period: t.history.Settings.Statistics}
	if query.Period == (org.Period{}) {
		return t, nil
	}

	// The body that issues the documents of meetings without a body reports for the office. Any other reports on itself.
	if body := t.data.Meeting.Body; !t.data.Office.Org.Bodies[body].IssuesForOtherMeetings {
		query.Body = body
	}

	figures, err := s.Statistics.Compute(ctx, string(t.caller), query)
	if err != nil {
		return t, err
	}
	if !figures.WholeOffice {
		return t, errNotOfficeStatistics
	}

	report := generator.Statistics{Statistics: figures, Office: t.data, Planned: s.Statistics.PlannedStarts(query)}
	t.Document = t.data.ForApproval(report.Document(), t.history)
	return t, nil
}

// checkStatisticsPeriod refuses a new period from a secretary who could not submit the report.
func (s *Service) checkStatisticsPeriod(o openedDocument, period org.Period) error {
	isNew := period != org.Period{} && period != o.document.Settings.Statistics
	if isNew && !protocol.GetsOfficeStatistics(s.Registry.Roster().State().People[o.caller]) {
		return errNotOfficeStatistics
	}
	return nil
}

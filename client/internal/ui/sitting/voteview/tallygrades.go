package voteview

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/poll"
)

// gradeCountFields holds the count of each grade for one person or proposal, and their sum.
type gradeCountFields struct {
	fields  []*input.TextField
	sumText *widget.Text
}

// createGradeFields creates the fields of a graded vote.
func (f *form) createGradeFields(previous poll.ManualTally) {
	for i := range f.view.Choices {
		row := gradeCountFields{sumText: widget.NewText("", widget.StyleSecondary)}
		for g, grade := range f.view.Grades {
			n := 0
			if i < len(previous.Grades) && g < len(previous.Grades[i]) {
				n = previous.Grades[i][g]
			}
			row.fields = append(row.fields, f.newCountField(grade.Label.Render(i18n.T), n))
		}
		f.grades = append(f.grades, row)
	}
}

// layOutGradeFields lays out each person's fields under their name.
func (f *form) layOutGradeFields() (out []fyne.CanvasObject) {
	for i, choice := range f.view.Choices {
		head := []fyne.CanvasObject{widget.NewText(choice.Label.Render(i18n.T), widget.StyleCardTitle)}
		if choice.Position != "" {
			head = append(head, widget.NewText(choice.Position, widget.StyleSecondary))
		}

		fields := make([]fyne.CanvasObject, len(f.grades[i].fields))
		for g, field := range f.grades[i].fields {
			fields[g] = field
		}

		out = append(out, widget.Divider(), widget.Column(
			8,
			widget.Column(0, head...),
			pane.EqualColumnsOrStack(theme.Gap, 150, fields...),
			f.grades[i].sumText,
		))
	}

	return out
}

// updateGradeSums updates the sum of each person's grades.
func (f *form) updateGradeSums() {
	cast, ok := parseCount(f.ballotsCastField)
	if !ok || cast > poll.MaxMembers {
		cast = 0
	}

	for _, row := range f.grades {
		sum := 0
		for _, field := range row.fields {
			if n, ok := parseCount(field); ok && n <= poll.MaxMembers {
				sum += n
			}
		}
		row.sumText.SetText(i18n.T("vote.figures.grade_sum", sum, cast))
	}
}

// readGrades reads the grade counts. A person's total must not exceed the number of ballots.
func (f *form) readGrades(out poll.ManualTally) (poll.ManualTally, *input.TextField) {
	valid := out.Cast - out.Invalid - out.Blank
	for _, row := range f.grades {
		counts := make([]int, len(row.fields))
		sum := 0
		for g, field := range row.fields {
			n, ok := parseCount(field)
			if !ok || n > valid {
				field.SetError(i18n.T("vote.figures.range", valid))
				return out, field
			}
			counts[g], sum = n, sum+n
		}

		if sum > valid {
			last := row.fields[len(row.fields)-1]
			last.SetError(i18n.T("vote.figures.too_many_marks", sum, valid, valid))
			return out, last
		}

		out.Grades = append(out.Grades, counts)
	}

	return out, nil
}

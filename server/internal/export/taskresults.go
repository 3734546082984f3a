package export

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/export/hashzip"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/task"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// TaskResults is a ZIP file with the results of the tasks of one group. See [Z15].
type TaskResults struct {
	Gate *gate.Gate
	To   gate.Recipient
	// Tasks holds at least one task.
	Tasks []task.Task
	// WithOriginals adds the files that PDFs were converted from.
	WithOriginals bool
	Now           time.Time

	// Files is set by Write. It lists the files whose content the ZIP file has.
	Files []TaskResultFile
}

// TaskResultFile is a file of a task's result.
type TaskResultFile struct {
	gate.File
	Task task.ID
}

// maxResultNameRunes keeps the paths short enough for Windows.
const maxResultNameRunes = 50

// Write writes a folder for each submitted result, and a summary that names those who have not submitted one.
func (x *TaskResults) Write(ctx context.Context, w io.Writer) error {
	out := hashzip.NewWriter(w, x.Now)
	var done, missing []string
	for _, t := range x.Tasks {
		name := t.Assignee.Label()
		switch t.State {
		case task.Withdrawn:
		case task.Submitted, task.Confirmed:
			done = append(done, name)
			omitted, err := x.addResult(ctx, out, resultName(len(done), name), t)
			if err != nil {
				return err
			}
			done[len(done)-1] += omitted
		default:
			missing = append(missing, name)
		}
	}

	lines := []string{x.Tasks[0].Description, "", fmt.Sprintf("Đã nộp: %d/%d", len(done), len(done)+len(missing))}
	lines = slices.Concat(lines, done, []string{"", fmt.Sprintf("Chưa nộp: %d", len(missing))}, missing)
	if _, err := out.AddBytes("Tổng hợp.txt", notepadText(lines...)); err != nil {
		return err
	}
	return out.Close()
}

// addResult writes the text and the files of a result. omitted has a line for each file that it leaves out, each after a line break.
func (x *TaskResults) addResult(ctx context.Context, out *hashzip.Writer, folder string, t task.Task) (omitted string, err error) {
	if t.ReportedDoneAt().IsZero() { // an earlier result may have been returned
		t.Result = task.HistoryStep{Text: "Người giao xác nhận hoàn thành, không có báo cáo."}
	}

	for i, f := range t.Result.Files {
		name := folder + "/" + resultName(i+1, strings.TrimSuffix(f.Name, path.Ext(f.Name)))
		err := x.addFile(ctx, out, name, protocol.FileRef{Task: t.ID, Hash: f.Hash})
		_, isRefused := errors.AsType[*meeting.Refusal](err)
		switch {
		case isWithheld(err):
			omitted += fmt.Sprintf("\n  Không kèm tệp thứ %d: tài liệu hạn chế.", i+1)
		case isFaultOfFile(err), isRefused:
			omitted += fmt.Sprintf("\n  Không kèm tệp thứ %d: đã bị xóa hoặc không đọc được.", i+1)
		case err != nil:
			return "", err
		}
	}

	day := "Ngày hoàn thành: " + datefmt.Date(t.CompletedAt().In(workday.VietnamTimeZone))
	if t.HasEnteredResult() {
		day += " (do người khác ghi thay)"
	}
	_, err = out.AddBytes(folder+"/Kết quả.txt", notepadText(t.Assignee.Label(), day, "", t.Result.Text+omitted))
	return omitted, err
}

// addFile writes a PDF, and its original if that is wanted. name has no extension.
func (x *TaskResults) addFile(ctx context.Context, out *hashzip.Writer, name string, ref protocol.FileRef) error {
	file, err := x.Gate.Open(ctx, gate.Request{FileRef: ref, To: x.To, Form: meeting.FormExact, IsSaved: true})
	if err != nil {
		return err
	}

	add := func(extension string, f *document.File) error {
		defer func() { _ = f.Close() }() // read-only
		if _, err := out.Add(name+extension, copyVerified(file, f)); err != nil {
			return errors.New("write a task's file: " + err.Error()) // no longer a refusal, because the entry is incomplete
		}
		return nil
	}

	pdf, err := file.Open(ctx)
	if err != nil {
		return err
	}
	x.Files = append(x.Files, TaskResultFile{File: file, Task: ref.Task})
	if err := add(".pdf", pdf); err != nil || !x.WithOriginals {
		return err
	}

	original, originalName, err := file.OpenOriginal(ctx)
	if errors.Is(err, &document.Refusal{Code: document.CodeNotFound}) {
		return nil // it was uploaded as a PDF
	} else if err != nil {
		return err
	}
	return add(strings.TrimSuffix(" (tệp gốc)."+protocol.FileNamePart(path.Ext(originalName)), "."), original)
}

// resultName returns the name of a file or a folder. The number keeps equal names apart.
func resultName(number int, name string) string {
	return fmt.Sprintf("%02d %s", number, protocol.SanitizeFileName(text.Truncate(name, maxResultNameRunes)))
}

// notepadText joins lines, with the byte order mark and the line breaks that older Windows programs need.
func notepadText(lines ...string) []byte {
	return []byte("\ufeff" + strings.ReplaceAll(strings.Join(lines, "\n")+"\n", "\n", "\r\n"))
}

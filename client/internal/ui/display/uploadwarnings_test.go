package display

import (
	"testing"

	"phonghop/client/internal/feature/desk"
	"phonghop/shared/protocol"
)

func TestUploadListsWhatTheConversionOmitted(t *testing.T) { // [H17c]
	got := UploadWarnings(
		desk.Upload{Omissions: []protocol.Omission{{Kind: protocol.OmittedComments, Count: 1}, {Kind: protocol.OmittedChanges, Count: 4},
			{Kind: protocol.OmittedSlides, Count: 3, Places: []string{"2", "5"}}, {Kind: protocol.OmittedMedia, Count: 1}}},
	)

	const want = `Những phần sau của tệp gốc không có trong bản PDF:
• 1 nhận xét (comment)
• Dấu vết sửa đổi chưa được chấp nhận; bản PDF hiện như đã chấp nhận tất cả
• Trang chiếu số 2, 5, … (đang ẩn)
• Video hoặc âm thanh`
	if got != want {
		t.Errorf("got:\n%s", got)
	}
}

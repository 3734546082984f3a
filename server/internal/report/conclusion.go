package report

import (
	"phonghop/server/internal/official"
	"phonghop/shared/meeting"
)

// conclusion returns the chair's conclusion on an item, or "" if none is recorded.
func (s MeetingData) conclusion(id meeting.ItemID) string {
	last, _ := s.Meeting.Contents[id].Conclusion()
	return last.Text
}

// conclusionBlocks returns the chair's conclusion on an item, or blank lines for it.
func (s MeetingData) conclusionBlocks(id meeting.ItemID) []official.Block {
	text := official.Paragraphs(s.conclusion(id))
	if len(text) == 0 {
		return []official.Block{official.Text{Runs: []official.Run{{Text: "Kết luận của chủ tọa:", Bold: true}}}, official.BlankLines(2)}
	}
	first := text[0].(official.Text) // Paragraphs returns only Text
	first.Runs = append([]official.Run{{Text: "Kết luận của chủ tọa: ", Bold: true}}, first.Runs...)
	text[0] = first
	return text
}

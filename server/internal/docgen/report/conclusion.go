package report

import (
	"phonghop/server/internal/docgen/decree30"
	"phonghop/shared/domain/meeting"
)

// conclusion returns the chair's conclusion on an item, or "" if none is recorded.
func (s MeetingData) conclusion(id meeting.ItemID) string {
	last, _ := s.Meeting.Contents[id].Conclusion()
	return last.Text
}

// conclusionBlocks returns the chair's conclusion on an item, or blank lines for it.
func (s MeetingData) conclusionBlocks(id meeting.ItemID) []decree30.Block {
	text := decree30.Paragraphs(s.conclusion(id))
	if len(text) == 0 {
		return []decree30.Block{decree30.Text{Runs: []decree30.Run{{Text: "Kết luận của chủ tọa:", Bold: true}}}, decree30.BlankLines(2)}
	}
	first := text[0].(decree30.Text) // Paragraphs returns only Text
	first.Runs = append([]decree30.Run{{Text: "Kết luận của chủ tọa: ", Bold: true}}, first.Runs...)
	text[0] = first
	return text
}

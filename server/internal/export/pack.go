package export

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"phonghop/server/internal/files/annotate"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/files/pdfjoin"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// packWriter streams the documents of a pack first and its cover last, when it is known which of them could be copied.
type packWriter struct {
	*Job
	joined *pdfjoin.Writer
	folder string // for the temporary files of one document

	sections  []pdfjoin.Section
	entries   []generator.PackEntry
	targets   []int // the first page of each entry, or 0
	bookmarks []pdfjoin.Bookmark
}

func (j *Job) writePack(ctx context.Context, w io.Writer, s meeting.State, data generator.MeetingData) error {
	folder, err := j.Documents.MkdirTemp()
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(folder) }() // the next start removes leftovers

	p := &packWriter{Job: j, joined: pdfjoin.NewWriter(w), folder: folder}
	for n, id := range s.Agenda {
		err := p.addItem(ctx, s, id, func(share float64) error { return j.Progress((float64(n) + share) / float64(len(s.Agenda))) })
		if err != nil {
			return err
		}
	}

	if j.Forms {
		if err := p.addForms(ctx, s, data); err != nil {
			return err
		}
	}

	return p.finish(ctx, s, data)
}

// addEntry adds a line to the agenda and, if it has a first page, a bookmark.
func (p *packWriter) addEntry(e generator.PackEntry, firstPage int) {
	p.entries = append(p.entries, e)
	p.targets = append(p.targets, firstPage)
	p.bookmarks = append(p.bookmarks, pdfjoin.Bookmark{Title: e.Title, Level: e.Level, Page: firstPage})
}

func (p *packWriter) addItem(ctx context.Context, s meeting.State, id meeting.ItemID, progress func(float64) error) error {
	item := s.Items[id]
	number := s.ItemNumber(id)

	entry := generator.PackEntry{Title: number + ". " + s.ItemDetails(id).Title, IsItem: true}
	if item.Parent != "" {
		entry.Level = 1
	}

	documents := s.Contents[id].Documents
	switch included := p.includesItem(s, id); {
	case item.Restricted && !included:
		entry.Title = number + ". Nội dung hạn chế"
		documents = nil
	case !included:
		documents = nil
	case item.State == meeting.Withdrawn, item.State == meeting.Postponed:
		entry.Note = map[meeting.ItemState]string{meeting.Withdrawn: "đã rút", meeting.Postponed: "đã hoãn"}[item.State]
		documents = slices.DeleteFunc(slices.Clone(documents), func(d meeting.Document) bool {
			_, isAdopted := s.Contents[id].VersionOfRecord(d)
			return !isAdopted
		})
	case item.Restricted:
		entry.Note = "hạn chế"
	}

	at := len(p.entries)
	bookmark := len(p.bookmarks)
	firstSection := len(p.sections)
	p.addEntry(entry, 0)

	for n, d := range documents {
		if err := progress(float64(n) / float64(len(documents))); err != nil {
			return err
		}
		if err := p.addDocument(ctx, item, s.Contents[id], d, fmt.Sprintf("%s-%d", number, n+1), entry.Level+1); err != nil {
			return err
		}
	}

	if len(p.sections) > firstSection {
		p.targets[at] = p.sections[firstSection].FirstPage
		p.bookmarks[bookmark].Page = p.sections[firstSection].FirstPage
	}

	return nil
}

// addDocument adds the adopted or else the latest version of a document. If it cannot be copied, the agenda says so.
func (p *packWriter) addDocument(ctx context.Context, item meeting.AgendaItem, content meeting.Content, d meeting.Document,
	label string, level int,
) error {
	const maxFooterTitle = 70 // runes
	version, isAdopted := content.VersionOfRecord(d)

	title := []rune(d.Title)
	if len(title) > maxFooterTitle {
		title = append(title[:maxFooterTitle], '…')
	}

	entry := generator.PackEntry{
		Title: "Tài liệu " + label + ": " + d.Title,
		Note:  fmt.Sprintf("%d\u00a0trang", version.Pages),
		Level: level,
	}

	footer := "Tài liệu " + label + ": " + string(title)
	if isAdopted {
		entry.Note = "đã thông qua, " + entry.Note
	}

	if version.Number > 1 || isAdopted {
		entry.Note = fmt.Sprintf("bản %d, %s", version.Number, entry.Note)
		footer = fmt.Sprintf("%s (bản %d)", footer, version.Number)
	}

	if item.Restricted {
		footer = "HẠN CHẾ · " + footer
	}

	file, err := p.Gate.Open(ctx, p.request(item.ID, version.Hash, meeting.FormCopy))
	if isWithheld(err) {
		p.Warn(protocol.WarningConfidentialOmitted, d.Title)
		note := "tài liệu bảo mật, không đưa vào tập này"
		if refusal, _ := errors.AsType[*meeting.Refusal](err); refusal.Code == meeting.HeldAfterRestore {
			note = "tài liệu đang tạm khóa, không đưa vào tập này"
		}
		p.addEntry(generator.PackEntry{Title: "Tài liệu " + label, Note: note, Level: level}, 0)
		return nil
	}

	var section pdfjoin.Section
	var strokes []annotate.Stroke
	if err == nil {
		section, strokes, err = p.copyDocument(ctx, item.ID, d.Title, file, footer)
	}

	if isFaultOfFile(err) {
		p.Warn(protocol.WarningFileOmitted, d.Title)
		entry.Note = "không đưa được vào tập này, cần in riêng"
		if errors.Is(err, &document.Refusal{Code: document.CodeErased}) {
			entry.Note = "tệp đã bị xóa vĩnh viễn"
		}
		p.addEntry(entry, 0)
		return nil
	} else if err != nil {
		return asChangeSinceStart(err)
	}

	section.LabelPrefix = label + ": "
	p.sections = append(p.sections, section)
	p.addEntry(entry, section.FirstPage)

	record, recordErr := file.Record(ctx)
	outline, outlineErr := file.Outline(ctx)
	if err := cmp.Or(recordErr, outlineErr); err != nil {
		return asChangeSinceStart(err)
	}

	offsets := pageOffsets(record.Info.PageSizes, strokes)
	for _, o := range outline.Entries {
		if o.Page >= 1 && o.Page <= len(offsets) && offsets[o.Page-1] < section.Pages {
			p.bookmarks = append(p.bookmarks, pdfjoin.Bookmark{
				Title: o.Title,
				Level: level + 1 + o.Level,
				Page:  section.FirstPage + offsets[o.Page-1],
			})
		}
	}

	return nil
}

// pageOffsets returns how many pages, including blank ones, precede each page of a document in its annotated copy.
func pageOffsets(sizes []document.Size, strokes []annotate.Stroke) []int {
	offsets := make([]int, len(sizes))
	for i := 1; i < len(sizes); i++ {
		offsets[i] = offsets[i-1] + 1 + annotate.BlankPagesAfter(i, float64(sizes[i-1].W), float64(sizes[i-1].H), strokes)
	}
	return offsets
}

func (p *packWriter) copyDocument(ctx context.Context, item meeting.ItemID, title string, source gate.File, footer string,
) (section pdfjoin.Section, written []annotate.Stroke, err error) {
	const temporaryCopies = 3 // annotated, saved by pdfium, and the fragment
	record, err := source.Record(ctx)
	if err != nil {
		return section, nil, err
	}
	if err := document.CheckTempSpace(p.folder, temporaryCopies*record.SizeBytes); err != nil {
		return section, nil, err
	}

	f, err := source.OpenCopy(ctx, filepath.Join(p.folder, "marked.pdf"))
	if err != nil {
		return section, nil, err
	}
	defer func() { _ = f.Close() }() // read-only

	p.reportFile(source, source.Name)
	file := f.Name()
	if p.Notes {
		annotated := filepath.Join(p.folder, "annotated.pdf")
		strokes, err := p.Strokes(ctx, item, source.Hash)
		if err == nil && len(strokes) > 0 {
			if err = p.Worker.Annotate(ctx, file, annotated, strokes); err == nil {
				file = annotated
				written = strokes
			}
		}

		if isFaultOfFile(err) {
			p.Warn(protocol.WarningNotesOmitted, title)
		} else if err != nil {
			return section, nil, err
		}
	}

	section, err = p.join(ctx, file, pdfjoin.Part{Footer: footer}, source.Recheck)
	return section, written, err
}

// join appends the pages of a file. It calls recheck just before they are sent, because preparing them can take minutes.
func (p *packWriter) join(
	ctx context.Context,
	file string,
	part pdfjoin.Part,
	recheck func(context.Context) error,
) (pdfjoin.Section, error) {
	out := filepath.Join(p.folder, "fragment")
	part.FirstObject = p.joined.NextObject()

	fragment, err := p.Worker.WriteFragment(ctx, file, out, part)
	if err != nil {
		return pdfjoin.Section{}, err
	}
	if err := recheck(ctx); err != nil {
		return pdfjoin.Section{}, err
	}

	objects, err := os.Open(out) //nolint:gosec // in our own temporary directory
	if err != nil {
		return pdfjoin.Section{}, err
	}
	defer func() { _ = objects.Close() }() // read-only

	return p.joined.Add(fragment, objects)
}

func (p *packWriter) joinGenerated(ctx context.Context, pdf []byte, part pdfjoin.Part) (pdfjoin.Section, error) {
	file := filepath.Join(p.folder, "generated.pdf")
	if err := os.WriteFile(file, pdf, 0o600); err != nil {
		return pdfjoin.Section{}, err
	}
	return p.join(ctx, file, part, context.Cause)
}

// paperVotes lists the votes that have no result yet.
func (j *Job) paperVotes(s meeting.State) (votes []generator.PaperVote) {
	for _, id := range s.Agenda {
		if state := s.Items[id].State; !j.includesItem(s, id) || state == meeting.Withdrawn || state == meeting.Postponed {
			continue
		}

		rank := map[meeting.VoteKind]int{meeting.Amendment: -1} // amendments are put first
		byRank := func(a, b meeting.Voting) int { return rank[a.Plan.Kind] - rank[b.Plan.Kind] }
		for _, v := range slices.SortedStableFunc(slices.Values(s.Contents[id].Votes), byRank) {
			if v.State == meeting.Prepared || v.State == meeting.QuestionDisplayed || v.State == meeting.AcceptingBallots {
				votes = append(votes, generator.PaperVote{
					ItemNumber: s.ItemNumber(id),
					Plan:       v.Plan,
					Voters:     len(s.CurrentVoterRoll(id, v.Plan).Voters),
				})
			}
		}
	}

	return votes
}

func (p *packWriter) addForms(ctx context.Context, s meeting.State, data generator.MeetingData) error {
	var pdf bytes.Buffer
	if err := data.PaperForms(&pdf, p.paperVotes(s), p.Now); err != nil {
		return err
	}

	section, err := p.joinGenerated(ctx, pdf.Bytes(), pdfjoin.Part{})
	section.LabelPrefix = "Biểu mẫu: "
	p.sections = append(p.sections, section)
	p.addEntry(
		generator.PackEntry{Title: "Biểu mẫu giấy", Note: "điểm danh, ghi kết quả, phiếu biểu quyết", IsItem: true},
		section.FirstPage,
	)

	return err
}

// finish adds the cover and the agenda with its links, and ends the file.
func (p *packWriter) finish(ctx context.Context, s meeting.State, data generator.MeetingData) error {
	var pdf bytes.Buffer
	places, err := data.PackCover(&pdf, p.entries, p.Person.Name, p.Now)
	if err != nil {
		return err
	}

	var part pdfjoin.Part
	for i, a := range places {
		if p.targets[i] != 0 {
			part.Links = append(part.Links, pdfjoin.Link{
				Page:   a.Page,
				Rect:   [4]float64{a.X, a.Y, a.X + a.Width, a.Y + a.Height},
				Target: p.targets[i],
			})
		}
	}

	cover, err := p.joinGenerated(ctx, pdf.Bytes(), part)
	if err != nil {
		return err
	}

	cover.LabelPrefix = "Mục lục: "
	agendaPage := cover.FirstPage + cover.Pages - 1
	if len(places) > 0 {
		agendaPage = cover.FirstPage + places[0].Page - 1
	}

	bookmarks := slices.Insert(p.bookmarks, 0, pdfjoin.Bookmark{Title: "Chương trình và tài liệu"})
	for i := range bookmarks {
		if bookmarks[i].Page == 0 { // an entry without pages leads to the agenda
			bookmarks[i].Page = agendaPage
		}
	}

	return p.joined.Finish("Tài liệu họp: "+s.Title, slices.Insert(p.sections, 0, cover), bookmarks)
}

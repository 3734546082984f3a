package export

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/engine/ballotbox"
	"phonghop/server/internal/export/bundle"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/task"
	"phonghop/shared/protocol"
)

// storedFile is a document and its place in a data export. name has no extension.
type storedFile struct {
	folder, name string
	protocol.FileRef
}

// dataWriter writes a data export.
type dataWriter struct {
	*Job
	out         *bundle.Writer
	step, steps int // each meeting is one step, and the tasks are the last
	// withOriginals is set for people who prepare meetings. An original may hold deleted text or a photo's location.
	withOriginals bool
	// reader is the person whose rights decide the content: the exporter, or engine.OfficeReader.
	reader      meeting.PersonID
	officeTasks []task.Task // of the meetings written so far
}

func (j *Job) writeData(ctx context.Context, w io.Writer) error {
	room := j.Registry.Roster().State()
	d := &dataWriter{Job: j, out: bundle.NewWriter(w, bundle.Manifest{
		Program:    j.Program,
		Room:       room.Name,
		ExportedBy: string(j.Person.ID),
		ExportedAt: j.Now,
	})}

	d.withOriginals = j.Registry.Catalog().MayPrepareMeetings(string(j.Person.ID))
	d.reader = j.Person.ID
	if j.Kind == protocol.ExportOffice {
		d.reader = engine.OfficeReader
	}

	ids := []string{j.Meeting}
	if j.Meeting == "" {
		ids = d.allMeetings()
		snapshot, err := room.ForDevices().Snapshot()
		if err != nil {
			return err
		}
		if err := d.out.AddJSON("room.json", json.RawMessage(snapshot)); err != nil {
			return err
		}
	}

	for d.steps = len(ids) + 1; d.step < len(ids); d.step++ {
		if _, err := j.authorize(ctx); err != nil { // a role or an approval may have been withdrawn
			return err
		}
		if err := d.addMeeting(ctx, ids[d.step]); err != nil {
			return err
		}
	}

	if err := d.addTasks(ctx); err != nil {
		return err
	}

	return d.out.Close()
}

// allMeetings returns the IDs of the reader's meetings, consultations and shelves.
func (d *dataWriter) allMeetings() (ids []string) {
	list := d.Registry.Catalog().List(string(d.reader), meeting.ForMeeting, meeting.ForOpinions)
	if d.reader == engine.OfficeReader {
		list = d.Registry.Catalog().PublishedMeetings()
	}
	for _, m := range append(list, d.Registry.Catalog().Shelves(string(d.reader))...) {
		ids = append(ids, m.ID)
	}
	return ids
}

func (d *dataWriter) addMeeting(ctx context.Context, id string) error {
	if err := d.Progress(float64(d.step) / float64(d.steps)); err != nil {
		return err
	}

	h, ok, err := d.Registry.Meetings().History(ctx, string(d.reader), id)
	if err != nil || !ok { // the person may have been removed from it meanwhile
		return err
	}

	s := h.State
	day := ""
	if !s.Starts.IsZero() {
		day = s.Starts.In(d.Now.Location()).Format("2006-01-02_")
	}

	group, known := map[meeting.Purpose]string{meeting.ForMeeting: "meetings", meeting.ForOpinions: "opinions"}[s.Purpose]
	if !known {
		group = "library"
	}

	folder := group + "/" + day + protocol.FileNamePart(s.Title) + "_" + id
	if err := d.out.AddJSON(folder+"/"+bundle.StateName, bundle.State{
		ID:      id,
		Reducer: meeting.ReducerVersion,
		Streams: h.Snapshots,
	}); err != nil {
		return err
	}

	if err := d.out.AddLog(folder, h.Entries, h.WithheldEvents); err != nil {
		return err
	}

	if d.reader == engine.OfficeReader {
		err = d.collectOfficeTasks(ctx, id, s)
	} else {
		err = d.addOwnNotes(ctx, folder, id)
	}

	if err != nil {
		return err
	}
	if err := d.addBallots(ctx, folder, id, s); err != nil {
		return err
	}

	return d.addFiles(ctx, folder, readableFiles(id, s, d.reader))
}

// collectOfficeTasks keeps the tasks from the unrestricted parts of a meeting.
func (d *dataWriter) collectOfficeTasks(ctx context.Context, id string, s meeting.State) error {
	tasks, err := d.Registry.Tasks().OfMeeting(ctx, id)
	for _, t := range tasks {
		if !t.IsForInformation && (t.Source.Item == "" || s.MaySeeItem(d.reader, t.Source.Item)) {
			d.officeTasks = append(d.officeTasks, t)
		}
	}
	return err
}

func (d *dataWriter) addOwnNotes(ctx context.Context, folder, id string) error {
	notes, err := d.Notebooks.Notes(ctx, string(d.Person.ID), id)
	if err != nil || !notes.HasWritingOrBookmarks() {
		return err
	}

	snapshot, err := notes.Snapshot()
	if err != nil {
		return err
	}

	return d.out.AddJSON(folder+"/my-notes.json", json.RawMessage(snapshot))
}

func (d *dataWriter) addBallots(ctx context.Context, folder, id string, s meeting.State) error {
	for _, item := range s.Agenda {
		for _, v := range s.Contents[item].Votes {
			if !s.MaySeeItem(d.reader, item) || !v.WasAnnounced() || v.Digest == "" {
				continue
			}
			err := d.addBallotList(ctx, bundle.BallotListPath(folder, item, v.ID), engine.VoteNameInBallotBox(id, item, v.ID), v)
			if err != nil {
				return err
			}
		}
	}

	return nil
}

func (d *dataWriter) addBallotList(ctx context.Context, file, name string, v meeting.Voting) error {
	ballots := []ballotbox.Ballot(nil)
	err := ballotbox.ErrNoVote
	if d.Ballots != nil {
		ballots, err = d.Ballots.Ballots(ctx, name)
	}

	if errors.Is(err, ballotbox.ErrNoVote) { // a restored room can lack them
		d.omit(protocol.WarningBallotsOmitted, file)
		return nil
	} else if err != nil {
		return err
	}

	list, err := ballotbox.PublicList(name, v, ballots)
	if err != nil {
		return err
	}

	return d.out.AddJSON(file, list)
}

func (d *dataWriter) omit(warning, file string) { d.Warn(warning, d.out.Omit(file)) }

// readableFiles lists the files of a meeting that the person may read. The numbers in their names keep these unique.
func readableFiles(meetingID string, s meeting.State, who meeting.PersonID) (files []storedFile) {
	add := func(folder, name string, item meeting.ItemID, hash string) {
		files = append(files, storedFile{folder, name, protocol.FileRef{Meeting: meetingID, Item: item, Hash: hash}})
	}

	for n, id := range s.Agenda {
		item := fmt.Sprintf("%02d_", n+1)
		if s.MaySeeItem(who, id) {
			item += protocol.FileNamePart(s.ItemDetails(id).Title)
			for i, doc := range s.Contents[id].Documents {
				for _, v := range doc.Versions {
					name := fmt.Sprintf("%s/%02d_%s_v%d", item, i+1, protocol.FileNamePart(doc.Title), v.Number)
					add(bundle.DocumentsFolder, name, id, v.Hash)
				}
			}
		}

		for i, p := range s.Secretariat[id].Submissions {
			if readable, ok := s.FindSubmission(who, id, p.Hash); ok && readable.ID == p.ID {
				add("submissions", fmt.Sprintf("%s/s%02d_%s", item, i+1, nameWithoutExtension(p.Name)), id, p.Hash)
			}
		}
	}

	for _, v := range s.ReadableOfficialVersions(who) {
		name := fmt.Sprintf("%s_v%d", strings.TrimSuffix(protocol.OfficialFileName(s, v), ".pdf"), v.Version.Version)
		if v.Ref.Key != "" { // several documents of a kind may have no number yet
			name += "_" + v.File.Hash[:8]
		}

		add(bundle.OfficialFolder, name, v.Ref.RouteItem(), v.LatestFile().Hash)
		if extended := v.Extension.File.Hash; extended != "" {
			add(bundle.OfficialFolder, name+"_luu-tru", v.Ref.RouteItem(), extended)
		}
		if v.Scan.Hash != "" && v.SearchableFile().Hash != v.Scan.Hash {
			add(bundle.OfficialFolder, name+"_ban-dien-tu", v.Ref.RouteItem(), v.SearchableFile().Hash)
		}
	}

	return slices.Concat(files, answerFiles(meetingID, s, who, files), entryScans(meetingID, s, who))
}

// entryScans lists the scans of entries that the person may read.
func entryScans(meetingID string, s meeting.State, who meeting.PersonID) (files []storedFile) {
	isListed := map[string]bool{}
	for _, item := range append([]meeting.ItemID{""}, s.Agenda...) {
		for _, e := range s.Secretariat[item].Entries {
			hash := e.Scan.Hash
			if name, ok := s.EntryScanName(who, hash); ok && !isListed[hash] {
				isListed[hash] = true
				ref := protocol.FileRef{Meeting: meetingID, Item: official.RouteItem, Hash: hash}
				files = append(files, storedFile{"entries", fmt.Sprintf("%02d_%s", len(files)+1, nameWithoutExtension(name)), ref})
			}
		}
	}

	return files
}

// answerFiles lists the files and signed forms of the written opinions that the person may read. It leaves out those
// in listed, which has the files of counted answers once they are attached to the item.
func answerFiles(meetingID string, s meeting.State, who meeting.PersonID, listed []storedFile) (files []storedFile) {
	ref := func(hash string) protocol.FileRef {
		return protocol.FileRef{Meeting: meetingID, Item: meeting.ConsultationItem, Hash: hash}
	}

	for _, a := range slices.Concat(s.Inboxes[who].Answers, s.Secretariat[meeting.ConsultationItem].Answers) {
		prefix := string(a.Person)
		if a.Late {
			prefix += "_late"
		}

		for _, f := range []storedFile{
			{"answers", prefix + "_" + nameWithoutExtension(a.File.Name), ref(a.File.Hash)},
			{"answers", prefix + ".signed", ref(a.Form.Signed.Hash)},
		} {
			_, readable := s.AnswerFileName(who, f.Hash)
			isAttached := !a.Late && slices.ContainsFunc(listed, func(old storedFile) bool { return old.Hash == f.Hash })
			if readable && !isAttached && !slices.Contains(files, f) {
				files = append(files, f)
			}
		}
	}

	return files
}

func nameWithoutExtension(name string) string {
	return protocol.FileNamePart(strings.TrimSuffix(name, path.Ext(name)))
}

// addFiles writes each document and, if the person may get it, the file that it was converted from.
func (d *dataWriter) addFiles(ctx context.Context, folder string, files []storedFile) error {
	for n, file := range files {
		if err := d.Progress((float64(d.step) + float64(n)/float64(len(files))) / float64(d.steps)); err != nil {
			return err
		}

		if err := d.addStored(ctx, folder, file); err != nil {
			return err
		}
	}

	return nil
}

func (d *dataWriter) addStored(ctx context.Context, folder string, stored storedFile) error {
	request := d.request(stored.Item, stored.Hash, meeting.FormExact)
	request.FileRef = stored.FileRef
	pdfName := path.Join(folder, stored.folder, stored.name+".pdf")

	file, err := d.Gate.OpenListed(ctx, request)
	if err != nil {
		return d.addFile(pdfName, file, nil, err)
	}

	f, err := d.openFile(ctx, file, path.Base(stored.name)) // the audit log must not get a restricted item's title
	if err := d.addFile(pdfName, file, f, err); err != nil || !d.withOriginals {
		return err
	}

	f, name, err := file.OpenOriginal(ctx)
	if errors.Is(err, &document.Refusal{Code: document.CodeNotFound}) {
		return nil // it was uploaded as a PDF
	}

	extension := strings.TrimSuffix("."+protocol.FileNamePart(path.Ext(name)), ".")
	return d.addFile(path.Join(folder, bundle.OriginalsFolder, stored.name+extension), file, f, err)
}

// addFile writes and closes a file, given the result of opening it. It omits a confidential, erased or damaged file.
func (d *dataWriter) addFile(name string, file gate.File, f *document.File, openErr error) error {
	switch {
	case isWithheld(openErr):
		d.omit(protocol.WarningConfidentialOmitted, name)
		return nil
	case isFaultOfFile(openErr):
		d.omit(protocol.WarningFileOmitted, name)
		return nil
	case openErr != nil:
		return openErr
	}

	defer func() { _ = f.Close() }() // read-only
	return d.out.Add(name, copyVerified(file, f))
}

// addTasks writes the tasks that the person may browse. Only their own have a history and files.
func (d *dataWriter) addTasks(ctx context.Context) error {
	const folder = bundle.TasksFolder
	if d.reader == engine.OfficeReader {
		return d.out.AddJSON(folder+"/tasks.json", append([]task.Task{}, d.officeTasks...))
	}

	all, err := d.Registry.Tasks().ListForBoard(ctx, d.Person.ID, engine.TaskQuery{MeetingID: d.Meeting, IncludeFinished: true})
	if err != nil {
		return err
	}

	entries, own, err := d.Registry.Tasks().History(ctx, string(d.Person.ID))
	if err != nil {
		return err
	}

	var files []storedFile
	for _, t := range own {
		if at := slices.IndexFunc(all, func(listed task.Task) bool { return listed.ID == t.ID }); at >= 0 {
			all[at] = t
			files = append(files, taskFiles(t)...)
		} else if t.IsForInformation && (d.Meeting == "" || d.Meeting == t.Source.Meeting) { // no board lists it
			all = append(all, t)
		}
	}
	if len(all) == 0 {
		return nil
	}

	if err := d.out.AddJSON(folder+"/tasks.json", all); err != nil {
		return err
	}

	if d.Meeting == "" { // the stream has the tasks of all meetings
		if err := d.out.AddLog(folder, entries, 0); err != nil {
			return err
		}
	}

	return d.addFiles(ctx, folder, files)
}

func taskFiles(t task.Task) (files []storedFile) {
	for _, step := range append(slices.Clone(t.Steps), t.Result) {
		for _, f := range step.Files {
			if !slices.ContainsFunc(files, func(old storedFile) bool { return old.Hash == f.Hash }) {
				files = append(files, storedFile{
					folder:  "files",
					name:    fmt.Sprintf("%s/%02d_%s", t.ID, len(files)+1, nameWithoutExtension(f.Name)),
					FileRef: protocol.FileRef{Task: t.ID, Hash: f.Hash},
				})
			}
		}
	}

	return files
}

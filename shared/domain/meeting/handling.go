package meeting

import (
	"cmp"
	"iter"
	"slices"
	"time"
)

// Grade is a grade of state secret under Law 117/2025/QH15. It is empty for a document that is not a state secret.
type Grade string

// Grades. Only GradeSecret is accepted, and only on an independent LAN.
const (
	GradeSecret         Grade = "mat"       // Mật
	GradeTopSecret      Grade = "toi_mat"   // Tối mật
	GradeAbsoluteSecret Grade = "tuyet_mat" // Tuyệt mật
)

// RecallTime says when a document is recalled: the server stops serving it, and devices delete it. It is empty for a
// document that stays readable after the meeting.
type RecallTime string

// Recall times.
const (
	RecallAfterMeeting RecallTime = "meeting"
	RecallAfterItem    RecallTime = "item" // or when the meeting closes, if that is earlier
	RecallNow          RecallTime = "now"
)

// recallTimes lists the valid times, the latest first.
var recallTimes = []RecallTime{"", RecallAfterMeeting, RecallAfterItem, RecallNow}

// Handling holds the rules for a confidential document. The zero value means an ordinary document.
type Handling struct {
	// Watermark is true for every confidential document. Readers get only page images that show their name and the
	// time, and never the file or its text.
	Watermark bool `json:"watermark,omitempty"`
	// NoDownload forbids saving, printing and exporting, even with the watermark.
	NoDownload bool `json:"no_download,omitempty"`
	// NoOffline forbids devices to store the document, and to show it without a connection.
	NoOffline bool       `json:"no_offline,omitempty"`
	Recall    RecallTime `json:"recall,omitempty"`
	Grade     Grade      `json:"grade,omitempty"`
}

// IsConfidential reports whether any rule applies.
func (h Handling) IsConfidential() bool { return h != Handling{} }

// WithImpliedRules adds the rules that follow from the others. Any rule implies the watermark, and a grade implies all
// rules.
func (h Handling) WithImpliedRules() Handling {
	if h.Grade != "" {
		h.NoDownload = true
		h.NoOffline = true
		h.Recall = cmp.Or(h.Recall, RecallAfterMeeting)
	}
	h.Watermark = h.IsConfidential()
	return h
}

// Merge adds the rules that the same file has in another document. The time of the recall belongs to each document, so
// other only decides that there is one.
func (h Handling) Merge(other Handling) Handling {
	h.Watermark = h.Watermark || other.Watermark
	h.NoDownload = h.NoDownload || other.NoDownload
	h.NoOffline = h.NoOffline || other.NoOffline
	if h.Recall == "" && other.Recall != "" {
		h.Recall = RecallAfterMeeting
	}
	h.Grade = cmp.Or(h.Grade, other.Grade)
	return h
}

// Tighten adds other rules of the same document. Unlike Merge, it takes the earlier time of recall.
func (h Handling) Tighten(other Handling) Handling {
	if slices.Index(recallTimes, other.Recall) > slices.Index(recallTimes, h.Recall) {
		h.Recall = other.Recall
	}
	return h.Merge(other)
}

// IsRecalled reports whether a document of the item that has these rules is recalled now.
func (s State) IsRecalled(item ItemID, h Handling) bool {
	switch h.Recall {
	case "":
		return false
	case RecallNow:
		return true
	case RecallAfterItem:
		return s.Phase == Closed || s.Items[item].State.hasEnded()
	default:
		return s.Phase == Closed
	}
}

// RemovedFile is a version of a confidential document that was removed from its item. The rules go on protecting the file
// until a secretary lifts them. It has no title, because the item's readers may never have seen the document.
type RemovedFile struct {
	Document DocumentID `json:"document"`
	Hash     string     `json:"hash"`
	By       PersonID   `json:"by"` // who added it
	At       time.Time  `json:"at"` // and when
	Handling Handling   `json:"handling"`
}

// ConfidentialFile is a version of a document that has handling rules.
type ConfidentialFile struct {
	Document DocumentID
	Hash     string
	By       PersonID  // who added it
	At       time.Time // and when
	FileState
	// IsRemoved is true if the document or its item was removed, or the draft was discarded. The file then counts as recalled.
	IsRemoved bool
}

// ConfidentialFiles yields the files to which an item gives rules, also after the item was removed. A file may occur several
// times. See SPEC [A24].
func (s State) ConfidentialFiles(item ItemID) iter.Seq[ConfidentialFile] {
	return func(yield func(ConfidentialFile) bool) {
		_, isOnAgenda := s.Items[item]
		isItemRemoved := !isOnAgenda || s.IsDiscarded()
		for _, d := range s.Contents[item].Documents {
			if !d.Handling.IsConfidential() {
				continue
			}

			state := FileState{Handling: d.Handling}
			if isItemRemoved || s.IsRecalled(item, d.Handling) {
				state.Withheld = Recalled
			}
			for _, v := range d.Versions {
				if !yield(ConfidentialFile{Document: d.ID, Hash: v.Hash, By: v.By, At: v.At, FileState: state, IsRemoved: isItemRemoved}) {
					return
				}
			}
		}

		for _, f := range s.Contents[item].RemovedFiles {
			state := FileState{Handling: f.Handling, Withheld: Recalled}
			if !yield(ConfidentialFile{Document: f.Document, Hash: f.Hash, By: f.By, At: f.At, FileState: state, IsRemoved: true}) {
				return
			}
		}
	}
}

// ManagesConfidentialFile reports whether a person is a secretary who sees the file's item. Of a removed item, whose audience is
// no longer known, only the secretary who added the file counts.
func (s State) ManagesConfidentialFile(who PersonID, item ItemID, f ConfidentialFile) bool {
	_, isOnAgenda := s.Items[item]
	return s.People[who].HasRole(Secretary) && (s.MaySeeItem(who, item) || (!isOnAgenda && f.By == who))
}

// withRulesKept records the rules of a document that has just been removed. A file that another confidential document of the
// item still has stays readable, unless the removed one was recalled.
func (c Content) withRulesKept(removed Document) Content {
	for _, v := range removed.Versions {
		staysOnAgenda := removed.Handling.Recall != RecallNow && slices.ContainsFunc(c.Documents, func(d Document) bool {
			return d.Handling.IsConfidential() && d.HasFile(v.Hash)
		})
		if removed.Handling.IsConfidential() && !staysOnAgenda {
			file := RemovedFile{Document: removed.ID, Hash: v.Hash, By: v.By, At: v.At, Handling: removed.Handling}
			c.RemovedFiles = append(slices.Clip(c.RemovedFiles), file)
		}
	}
	return c
}

// withoutRemovedFiles drops the kept rules that match.
func (c Content) withoutRemovedFiles(matches func(RemovedFile) bool) Content {
	c.RemovedFiles = append([]RemovedFile(nil), slices.DeleteFunc(slices.Clone(c.RemovedFiles), matches)...)
	return c
}

// applyHandling replaces the rules of a document, and thereby those that the item has kept for its files. For a document that
// was removed, it drops the kept rules.
func (c Content) applyHandling(b DocumentHandlingSet, e Event) Content {
	doc, exists := c.Document(b.Document)
	if !exists {
		return c.withoutRemovedFiles(func(f RemovedFile) bool { return f.Document == b.Document })
	}

	c, _ = c.withDocument(b.Document, func(d *Document) { d.Handling = b.Handling })
	c = c.withoutRemovedFiles(func(f RemovedFile) bool { return doc.HasFile(f.Hash) })
	return c.withSecretsRegistered(b.Document, b.Secret, e)
}

// SecretRecord is an entry in the register of state secrets: one graded file. It remains when the document is removed.
type SecretRecord struct {
	Title string    `json:"title"`
	Hash  string    `json:"hash"`
	Pages int       `json:"pages"`
	At    time.Time `json:"at"`
	By    PersonID  `json:"by"`
	SecretPosition
}

// SecretPosition decides the number of an entry in the register of state secrets.
type SecretPosition struct {
	// Order is higher than that of all entries that the room had before. A time cannot give the order, because the clock may
	// have been wrong.
	Order int `json:"order,omitempty"`
	// Series is empty until the room is restored, and then names the latest restore. It is part of the number, because the
	// room may have given numbers that the backup lacks.
	Series string `json:"series,omitempty"`
}

// SetDocumentHandling replaces a document's rules. A secretary may send it in any phase. A grade cannot be removed.
type SetDocumentHandling struct {
	Item     ItemID     `json:"item"`
	Document DocumentID `json:"document"`
	Handling Handling   `json:"handling,omitzero"`
}

// Kind implements Command.
func (SetDocumentHandling) Kind() string { return "document.set_handling" }

var _ = declare(command[SetDocumentHandling]{decide: (*decision).setDocumentHandling, checksAllItself: true})

// DocumentHandlingSet replaces a document's rules.
type DocumentHandlingSet struct {
	Document DocumentID     `json:"document"`
	Handling Handling       `json:"handling,omitzero"`
	Secret   SecretPosition `json:"secret,omitzero"`
}

// Kind implements Body.
func (DocumentHandlingSet) Kind() string { return "document.handling_set" }

func (d *decision) setDocumentHandling(c SetDocumentHandling) error {
	if !d.state.Exists() || !d.state.MaySeeMeeting(d.actor.Person) {
		return newRefusal(NotFound, "meeting")
	}
	if !d.state.People[d.actor.Person].HasRole(Secretary) {
		return newRefusal(NotAllowed, c.Kind())
	}
	if d.state.IsDiscarded() {
		return newRefusal(BadState, "discarded")
	}

	_, doc, err := d.findDocument(c.Item, c.Document)
	if err != nil {
		return err
	}

	return d.changeHandling(c.Item, doc, c.Handling)
}

// LiftRecall ends the rules of a confidential document that was removed; see ConfidentialFile.IsRemoved. The server sends it for a
// secretary, who may no longer be able to read the item's stream. The rules of a state secret never end. See SPEC [A24].
type LiftRecall struct {
	Item     ItemID     `json:"item"`
	Document DocumentID `json:"document"`
}

// Kind implements Command.
func (LiftRecall) Kind() string { return "document.lift_recall" }

var _ = canServe && declare(command[LiftRecall]{byServer: (*decision).liftRecall, purposes: meetingsAndPolls})

func (d *decision) liftRecall(c LiftRecall) error {
	mayLift := false
	for f := range d.state.ConfidentialFiles(c.Item) {
		if f.Document != c.Document || !f.IsRemoved || !d.state.ManagesConfidentialFile(d.actor.Person, c.Item, f) {
			continue
		}
		if f.Handling.Grade != "" {
			return newRefusal(GradeIsFinal, "grade")
		}
		mayLift = true
	}

	if !mayLift {
		return newRefusal(NotFound, "document")
	}

	// The event would end the rules of a document on the agenda that has taken the ID.
	for f := range d.state.ConfidentialFiles(c.Item) {
		if f.Document == c.Document && !f.IsRemoved {
			return newRefusal(InUse, "document")
		}
	}

	d.emit(c.Item, DocumentHandlingSet{Document: c.Document})
	return nil
}

// ReapplyHandling adds rules that a restore has undone to each document of an item that has a file. It never weakens a rule. The
// server sends it for an administrator, who need not take part in the meeting. See SPEC [E18].
type ReapplyHandling struct {
	Item     ItemID   `json:"item"`
	Hash     string   `json:"hash"`
	Handling Handling `json:"handling"`
}

// Kind implements Command.
func (ReapplyHandling) Kind() string { return "document.reapply_handling" }

var _ = canServe && declare(command[ReapplyHandling]{byServer: (*decision).reapplyHandling, purposes: meetingsAndPolls})

func (d *decision) reapplyHandling(c ReapplyHandling) error {
	content := d.state.Contents[c.Item]
	for _, doc := range content.Documents {
		if !doc.HasFile(c.Hash) {
			continue
		}

		rules := doc.Handling.Tighten(c.Handling)
		for _, removed := range content.RemovedFiles {
			if doc.HasFile(removed.Hash) { // the event drops this entry, which must not end its recall
				rules = rules.Tighten(removed.Handling)
				rules.Recall = RecallNow
			}
		}

		if err := d.changeHandling(c.Item, doc, rules); err != nil {
			return err
		}
	}

	return nil
}

// changeHandling validates a document's new rules, and emits an event if they differ from its present ones.
func (d *decision) changeHandling(item ItemID, doc Document, h Handling) error {
	h = h.WithImpliedRules()
	switch {
	case h == doc.Handling:
		return nil
	case d.state.Purpose.IsShelf():
		return newRefusal(ConfidentialElsewhere, "hash")
	case d.state.IsUnitDraft: // the rules would apply to the file in all meetings
		return newRefusal(BadState, "unit_draft")
	case !slices.Contains(recallTimes, h.Recall):
		return newRefusal(Invalid, "recall")
	case h.Grade == GradeTopSecret, h.Grade == GradeAbsoluteSecret:
		return newRefusal(GradeTooHigh, "grade")
	case h.Grade != "" && h.Grade != GradeSecret:
		return newRefusal(Invalid, "grade")
	case h.Grade == "" && doc.Handling.Grade != "":
		return newRefusal(GradeIsFinal, "grade")
	case h.Grade != doc.Handling.Grade && d.actor.IsOutsideIndependentLAN:
		return newRefusal(NeedsIndependentLAN, "grade")
	}

	d.emit(item, DocumentHandlingSet{Document: doc.ID, Handling: h, Secret: d.secretPosition(h)})
	return nil
}

// secretPosition returns the position for the new files of a document with these rules. It is zero if they have no grade.
func (d *decision) secretPosition(h Handling) SecretPosition {
	if h.Grade == "" {
		return SecretPosition{}
	}
	return d.actor.NextSecret
}

// withSecretsRegistered adds the files of a graded document to the item's register, unless they are in it.
func (c Content) withSecretsRegistered(id DocumentID, position SecretPosition, e Event) Content {
	doc, _ := c.Document(id)
	for _, v := range doc.Versions {
		if doc.Handling.Grade != "" && !slices.ContainsFunc(c.Secrets, func(r SecretRecord) bool { return r.Hash == v.Hash }) {
			c.Secrets = append(slices.Clip(c.Secrets), SecretRecord{
				Title:          doc.Title,
				Hash:           v.Hash,
				Pages:          v.Pages,
				At:             e.At,
				By:             e.By,
				SecretPosition: position,
			})
		}
	}

	return c
}

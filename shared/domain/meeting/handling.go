package meeting

import (
	"cmp"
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
	case !slices.Contains([]RecallTime{"", RecallAfterMeeting, RecallAfterItem, RecallNow}, h.Recall):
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

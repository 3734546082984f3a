package meeting

import (
	"slices"
	"strings"

	"phonghop/shared/text"
)

func (d *decision) decideDocumentCommand(c Command) error {
	switch c := c.(type) {
	case AttachDocument:
		return d.attachDocument(c)
	case ReplaceDocument:
		return d.replaceDocument(c)
	case RetitleDocument:
		content, doc, err := d.findDocument(c.Item, c.Document)
		if err != nil {
			return err
		}
		return d.retitleDocument(c, content, doc)
	case MoveDocument:
		if c.To != "" {
			return newRefusal(Invalid, "to")
		}
		content, _, err := d.findDocument(c.Item, c.Document)
		if err != nil {
			return err
		}
		if _, ok := content.Document(c.Before); c.Before != "" && !ok {
			return newRefusal(NotFound, "before")
		}
		moved := DocumentMoved{c.Document, c.Before}
		if next, _ := content.moveDocument(moved); !slices.EqualFunc(next.Documents, content.Documents, sameDocument) {
			d.emit(c.Item, moved)
		}
		return nil
	case RemoveDocument:
		return d.removeDocument(c)
	}
	return newRefusal(UnknownKind, c.Kind())
}

func (d *decision) findDocument(item ItemID, id DocumentID) (Content, Document, error) {
	if _, err := d.findItemVisibleToActor(item); err != nil {
		return Content{}, Document{}, err
	}
	content := d.state.Contents[item]
	doc, ok := content.Document(id)
	if !ok {
		return content, doc, newRefusal(NotFound, "document")
	}
	return content, doc, nil
}

func sameDocument(a, b Document) bool { return a.ID == b.ID }

func (d *decision) attachDocument(c AttachDocument) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}
	if !text.ValidID(string(c.Document)) {
		return newRefusal(Invalid, "document")
	}
	content := d.state.Contents[c.Item]
	if old, ok := content.Document(c.Document); ok {
		if !slices.ContainsFunc(old.Versions, func(v Version) bool { return v.Hash == c.Hash }) {
			return newRefusal(IDAlreadyUsed, "document")
		}
		return nil // a retry: already attached
	}
	if len(content.Documents) >= MaxDocuments {
		return newRefusal(TooMany, "documents")
	}
	name, err := checkFile(c.Hash, c.Name, c.Pages, c.Bytes)
	if err != nil {
		return err
	}
	if c.Title == "" {
		c.Title = name
	}
	if c.Title, err = cleanLine("title", c.Title, 1, MaxTitle); err != nil {
		return err
	}
	if c.Type, err = cleanLine("type", c.Type, 0, MaxKind); err != nil {
		return err
	}
	d.emit(c.Item, DocumentAttached{c.Document, c.Title, c.Type, c.Hash, name, c.Pages, c.Bytes, d.state.Phase == Closed})
	d.moveSubmissionBeforeAnnex(c.Item, append(slices.Clip(content.Documents), Document{ID: c.Document, Kind: c.Type}), c.Document)
	return d.changeHandling(c.Item, Document{ID: c.Document}, c.Handling)
}

// moveSubmissionBeforeAnnex moves an item's first submission (tờ trình) before its first annex (phụ lục), if the
// document that was just attached or given a kind is one of these two. Other changes keep the order that the secretary
// chose. documents is the item's list after the change.
func (d *decision) moveSubmissionBeforeAnnex(item ItemID, documents []Document, changed DocumentID) {
	firstOfKind := func(kind string) int {
		return slices.IndexFunc(documents, func(doc Document) bool {
			return strings.HasPrefix(strings.TrimPrefix(text.FoldedForm(doc.Kind), "du thao "), kind)
		})
	}
	submission, annex := firstOfKind("to trinh"), firstOfKind("phu luc")
	if d.state.Phase != Closed && annex >= 0 && submission > annex && (documents[submission].ID == changed || documents[annex].ID == changed) {
		d.emit(item, DocumentMoved{documents[submission].ID, documents[annex].ID})
	}
}

// wasAttachedBeforeClose reports whether the document was attached before the meeting closed. Such a document belongs
// to the meeting's official record and can no longer be changed. A document attached after closing can still be removed
// or renamed, to correct a wrong upload.
func (d *decision) wasAttachedBeforeClose(item ItemID, id DocumentID) bool {
	doc, ok := d.state.Contents[item].Document(id)
	return ok && !doc.AddedAfterClose
}

func (d *decision) replaceDocument(c ReplaceDocument) error {
	_, doc, err := d.findDocument(c.Item, c.Document)
	if err != nil {
		return err
	}
	name, err := checkFile(c.Hash, c.Name, c.Pages, c.Bytes)
	if err != nil {
		return err
	}
	if doc.LatestVersion().Hash == c.Hash {
		return nil
	}
	if len(doc.Versions) >= MaxVersions {
		return newRefusal(TooMany, "versions")
	}
	if doc.Handling.Grade != "" && d.actor.IsOutsideIndependentLAN {
		return newRefusal(NeedsIndependentLAN, "grade")
	}
	d.emit(c.Item, DocumentReplaced{c.Document, c.Hash, name, c.Pages, c.Bytes})
	return nil
}

func (d *decision) retitleDocument(c RetitleDocument, content Content, doc Document) error {
	title, err := cleanLine("title", c.Title, 1, MaxTitle)
	if err != nil {
		return err
	}
	kind, err := cleanLine("type", c.Type, 0, MaxKind)
	if err != nil {
		return err
	}
	if doc.Title != title || doc.Kind != kind {
		d.emit(c.Item, DocumentRetitled{c.Document, title, kind})
	}
	if doc.Kind != kind {
		documents := slices.Clone(content.Documents)
		documents[slices.IndexFunc(documents, func(x Document) bool { return x.ID == doc.ID })].Kind = kind
		d.moveSubmissionBeforeAnnex(c.Item, documents, doc.ID)
	}
	return nil
}

func (d *decision) removeDocument(c RemoveDocument) error {
	if _, err := d.findItemVisibleToActor(c.Item); err != nil {
		return err
	}
	content := d.state.Contents[c.Item]
	if _, ok := content.Document(c.Document); !ok {
		return nil
	}
	if content.Shown.Document == c.Document && d.state.Current == c.Item && d.state.isSittingInProgress() {
		return newRefusal(InUse, "presented")
	}
	d.emit(c.Item, DocumentRemoved{c.Document})
	return nil
}

func checkFile(hash, name string, pages int, bytes int64) (string, error) {
	if !validHash(hash) {
		return "", newRefusal(Invalid, "hash")
	}
	if pages < 1 || pages > MaxPages {
		return "", newRefusal(Invalid, "pages")
	}
	if bytes < 1 || bytes > MaxBytes {
		return "", newRefusal(Invalid, "bytes")
	}
	return cleanLine("name", name, 1, MaxFileName)
}

func validHash(s string) bool {
	if len(s) != 64 {
		return false
	}
	return !slices.ContainsFunc([]byte(s), func(c byte) bool {
		return (c < '0' || c > '9') && (c < 'a' || c > 'f')
	})
}

package office

import (
	"encoding/binary"
	"io"
	"os"

	"github.com/richardlehane/mscfb"
)

// isEncryptedDocument reports whether the fEncrypted bit of a WordDocument stream is set ([MS-DOC], 2.5.2).
func isEncryptedDocument(stream io.Reader) bool {
	head := make([]byte, 12)
	_, err := io.ReadFull(stream, head)
	return err == nil && head[11]&1 != 0
}

// isEncryptedPresentation reports whether the Current User stream has the token of an encrypted file ([MS-PPT], 2.3.2).
func isEncryptedPresentation(c *mscfb.Reader) bool {
	head := readStreamHead(c, "Current User", 16)
	return len(head) == 16 && binary.LittleEndian.Uint32(head[12:]) == 0xf3d1c4df
}

// isEncryptedWorkbook reports whether an XLS file has a FilePass record ([MS-XLS], 2.4.117). That alone is no reason to
// refuse it: Excel encrypts a workbook that is only protected against changes with a fixed password, which LibreOffice
// knows.
func isEncryptedWorkbook(file string) bool {
	f, err := os.Open(file) //nolint:gosec // private work directory
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }() // read-only

	c, err := mscfb.New(f)
	if err != nil {
		return false
	}

	records := readStreamHead(c, "Workbook", 64) // FilePass follows BOF and an optional WriteProtect
	if records == nil {
		records = readStreamHead(c, "Book", 64)
	}

	for at := 0; at+4 <= len(records); at += 4 + int(binary.LittleEndian.Uint16(records[at+2:])) {
		if binary.LittleEndian.Uint16(records[at:]) == 0x2f {
			return true
		}
	}

	return false
}

// readStreamHead returns at most n bytes of a top-level stream, or nil if there is no such stream.
func readStreamHead(c *mscfb.Reader, name string, n int64) []byte {
	for _, e := range c.File {
		if len(e.Path) == 0 && e.Name == name {
			head, _ := io.ReadAll(io.LimitReader(e, n)) // a damaged stream gives fewer bytes
			return head
		}
	}
	return nil
}

package meeting

// Purpose is what a State is used for. Other work of the office reuses the items, documents, audiences and official
// documents of a meeting, but has no sittings. The purpose is set by Create and never changes.
type Purpose string

// Purposes.
const (
	ForMeeting  Purpose = ""
	ForOpinions Purpose = "opinion" // written opinions without a meeting (phiếu lấy ý kiến)
	ForLibrary  Purpose = "library" // the shared shelf of the library
	// ForPrivateLibrary is one person's private shelf.
	ForPrivateLibrary Purpose = "private_library"
)

func (p Purpose) isValid() bool { return p == ForMeeting || p == ForOpinions || p.IsShelf() }

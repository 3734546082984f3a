package bundle

import (
	"crypto/sha256"
	"fmt"
	"path"
	"strings"
	"unicode/utf16"
)

// Windows limits a path to 259 UTF-16 units. Explorer unpacks into a folder named like the ZIP file, so the longest
// path of the layout uses all of them:
//
//	C:\Users\USER\Downloads\  ZIP (10)\  meetings\  MEETING\  submissions\  ITEM\  FILE  .EXT
//	40, with 20 for USER      52 + 6     9          56 + 1    12            36 + 1  40    6
const (
	maxZIPName       = 52
	maxMeetingFolder = 56
	maxFolder        = 36 // fits a UUID
	maxFileInItem    = 40
	maxFile          = maxFolder + 1 + maxFileInItem // outside an item's folder
	maxExtension     = 6                             // with its dot

	meetingLevel, fileInItemLevel = 1, 4 // positions in a path
)

// ZIPName shortens the name of an export's file, so that its paths fit when it is unpacked.
func ZIPName(name string) string { return shortenFileName(name, maxZIPName) }

// shortenPath returns the path under which a file is stored. It changes only the names that are too long, so a second
// call changes nothing. A folder gets the same name in all its paths.
func shortenPath(file string) string {
	names := strings.Split(file, "/")
	for level, name := range names {
		switch isFile := level == len(names)-1; {
		case isFile && level >= fileInItemLevel:
			names[level] = shortenFileName(name, maxFileInItem)
		case isFile:
			names[level] = shortenFileName(name, maxFile)
		case level == meetingLevel:
			names[level] = shorten(name, maxMeetingFolder)
		default:
			names[level] = shorten(name, maxFolder)
		}
	}

	return strings.Join(names, "/")
}

// shortenFileName is like shorten, but keeps the extension and does not count it. A PDF and its original thus keep the
// same name.
func shortenFileName(name string, limit int) string {
	extension := path.Ext(name)
	if utf16Length(extension) > maxExtension {
		extension = ""
	}
	return shorten(strings.TrimSuffix(name, extension), limit) + extension
}

// shorten cuts a name to limit UTF-16 units. A digest of the whole name marks the cut and keeps names distinct. A short
// last part, such as "_v2" or a date, is kept: "01_bao-cao-tinh-hinh~3f2a1b9c_v2".
func shorten(name string, limit int) string {
	const maxLastPart = len("_ban-dien-tu")
	if utf16Length(name) <= limit {
		return name
	}

	sum := sha256.Sum256([]byte(name))
	end := fmt.Sprintf("~%x", sum[:4])
	if at := strings.LastIndexByte(name, '_'); at >= 0 && len(name)-at <= maxLastPart {
		end += name[at:]
	}

	left := limit - utf16Length(end)
	for at, r := range name {
		left -= utf16.RuneLen(r)
		if left < 0 {
			name = name[:at]
			break
		}
	}

	return strings.TrimRight(name, "-_") + end
}

func utf16Length(s string) int { return len(utf16.Encode([]rune(s))) }

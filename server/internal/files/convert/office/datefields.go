package office

import "bytes"

// mayUseCurrentDate reports whether data, one part of an office file, may contain a field or formula that shows the
// current date. To convert such a file, LibreOffice's clock must be set to the time when the file was last saved. The
// function avoids package regexp, which takes seconds on a long file.
func mayUseCurrentDate(data []byte) bool {
	for _, name := range []string{"SAVEDATE", "CREATEDATE", "PRINTDATE", `"datetime`} {
		if bytes.Contains(data, []byte(name)) {
			return true
		}
	}

	for _, name := range []string{"DATE", "TIME", "TODAY", "NOW"} {
		if containsWholeWord(data, []byte(name)) {
			return true
		}
	}

	for { // any case counts before a field switch: date \@ "dd/MM"
		before, after, found := bytes.Cut(data, []byte(`\`))
		if !found {
			return false
		}
		before = bytes.TrimRight(before, " \t\n\f\r")
		if end := before[max(0, len(before)-4):]; bytes.EqualFold(end, []byte("date")) || bytes.EqualFold(end, []byte("time")) {
			return true
		}
		data = after
	}
}

// containsWholeWord reports whether data contains word as a whole word.
func containsWholeWord(data, word []byte) bool {
	isWordByte := func(i int) bool {
		if i < 0 || i >= len(data) {
			return false
		}
		c := data[i]
		isDigit := '0' <= c && c <= '9'
		isLetter := ('A' <= c && c <= 'Z') || ('a' <= c && c <= 'z')
		return c == '_' || isDigit || isLetter
	}

	for at := 0; ; at++ {
		next := bytes.Index(data[at:], word)
		if next < 0 {
			return false
		}
		at += next
		if !isWordByte(at-1) && !isWordByte(at+len(word)) {
			return true
		}
	}
}

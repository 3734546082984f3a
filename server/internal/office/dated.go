package office

import "bytes"

// asksForTheDay reports whether a part of a file may have a field or a formula that shows the day of the conversion: such a
// file needs a LibreOffice that is started on the day of its last saving. A pattern says the same, and takes seconds for a long file.
func asksForTheDay(data []byte) bool {
	for _, name := range []string{"SAVEDATE", "CREATEDATE", "PRINTDATE", `"datetime`} {
		if bytes.Contains(data, []byte(name)) {
			return true
		}
	}
	for _, name := range []string{"DATE", "TIME", "TODAY", "NOW"} {
		if hasWord(data, []byte(name)) {
			return true
		}
	}
	for { // in small letters too, before a switch: date \@ "dd/MM"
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

// hasWord reports whether a word stands somewhere that is not part of a longer one.
func hasWord(data, word []byte) bool {
	letter := func(i int) bool {
		if i < 0 || i >= len(data) {
			return false
		}
		c := data[i]
		return c == '_' || '0' <= c && c <= '9' || 'A' <= c && c <= 'Z' || 'a' <= c && c <= 'z'
	}
	for at := 0; ; at++ {
		next := bytes.Index(data[at:], word)
		if next < 0 {
			return false
		}
		if at += next; !letter(at-1) && !letter(at+len(word)) {
			return true
		}
	}
}

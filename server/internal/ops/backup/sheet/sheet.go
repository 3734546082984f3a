// Package sheet renders the recovery sheet: the printable page with the key that
// decrypts a room's backups. It is always in both Vietnamese and English, because
// nobody knows who will read it years later.
package sheet

import (
	"bytes"
	"fmt"
	"html/template"
	"image/color"
	"strings"
	"time"

	"phonghop/server/typeset"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/workday"
)

// ConfirmationCodeLength is the number of characters, from the end of the key, that the administrator types to confirm
// that the key is stored.
const ConfirmationCodeLength = 6

const keyPrefix = "AGE-SECRET-KEY-1"

// Sheet is the printable page with the recovery key. It must never be logged.
type Sheet struct {
	Room     string // the room's name
	Key      string // an age identity, AGE-SECRET-KEY-1…
	KeyID    string // not secret; restore prints it to identify the sheet
	Commands Commands
}

type bilingualText struct{ Vi, En string }

type step struct {
	Vi, En   string
	Commands []string
}

var (
	title   = bilingualText{Vi: "Phiếu khôi phục", En: "Recovery sheet"}
	warning = bilingualText{
		Vi: "Không có khóa này thì không ai mở được bản sao lưu. Ai có khóa và bản sao lưu thì đọc được mọi tài liệu. In hai bản, cất trong két, xa máy chủ.",
		En: "Without this key nobody can open the backups. Anyone with the key and a backup can read every document. Print two copies and lock them away from the server.",
	}
)

// steps returns the instructions for a restore.
func (s *Sheet) steps() []step {
	commands := s.Commands
	backups := bilingualText{
		Vi: "DATA: thư mục dữ liệu; OLD: thư mục đã đổi tên; BACKUPS: thư mục sao lưu",
		En: "DATA: the data folder; OLD: the renamed folder; BACKUPS: the backup folder",
	}
	if commands.DefaultBackups != "" {
		backups.Vi = "BACKUPS: thư mục sao lưu, mặc định là " + commands.DefaultBackups
		backups.En = "BACKUPS: the backup folder, by default " + commands.DefaultBackups
	}

	return []step{
		{
			Vi: "Cài phonghop-server, dừng dịch vụ, đổi tên thư mục dữ liệu cũ. Không xóa: trong đó có thể có thư mục sao lưu (backups).",
			En: "Install phonghop-server, stop the service, and rename the old data folder. " +
				"Do not delete it: it may hold the folder backups.",
			Commands: commands.Prepare,
		},
		{
			Vi:       "Chạy lệnh sau (" + backups.Vi + "), rồi nhập khóa. Nếu thư mục cũ đã mất, bỏ --old-data và tên thư mục đó.",
			En:       "Run this (" + backups.En + "), then type the key. If the old folder is lost, leave out --old-data and its value.",
			Commands: []string{commands.Restore},
		},
		{
			Vi:       "Khởi động dịch vụ. Mọi người đăng nhập lại.",
			En:       "Start the service. Everyone must sign in again.",
			Commands: commands.Start,
		},
	}
}

// keyLines returns the key in groups that are easy to copy by hand. The last group
// is the confirmation code.
func (s *Sheet) keyLines() []string {
	rest := strings.TrimPrefix(s.Key, keyPrefix)
	var groups []string
	for len(rest) > ConfirmationCodeLength {
		groups = append(groups, rest[:4])
		rest = rest[4:]
	}

	groups = append(groups, rest)
	half := len(groups) / 2
	return []string{keyPrefix, strings.Join(groups[:half], " "), strings.Join(groups[half:], " ")}
}

// Text returns the sheet as plain text, with the QR code drawn in the given style.
func (s *Sheet) Text(style discovery.QRStyle) (string, error) {
	code, err := discovery.TerminalQR(s.Key, style)
	if err != nil {
		return "", fmt.Errorf("draw the QR code: %w", err)
	}

	var b strings.Builder
	fmt.Fprintf(&b, "\n%s (%s): %s\nSố hiệu khóa (key ID): %s\n\n%s\n%s\n\n  %s\n\n%s\n",
		title.Vi, title.En, s.Room, s.KeyID, warning.Vi, warning.En, s.Key, code)

	for i, step := range s.steps() {
		fmt.Fprintf(&b, "%d. %s\n   %s\n", i+1, step.Vi, step.En)
		for _, command := range step.Commands {
			fmt.Fprintf(&b, "     %s\n", command)
		}
	}

	return b.String(), nil
}

var htmlTemplate = template.Must(template.New("sheet").Parse(`<h1 lang="vi">{{.Title.Vi}} <span lang="en">({{.Title.En}})</span></h1>
<p><b>{{.Room}}</b><br>Số hiệu khóa (key ID): {{.KeyID}}</p>
<p lang="vi">{{.Warning.Vi}}</p><p class="help" lang="en">{{.Warning.En}}</p>
<pre>{{range .Lines}}{{.}}
{{end}}</pre>
<svg role="img" aria-label="QR" width="180" height="180" viewBox="0 0 {{.Side}} {{.Side}}" shape-rendering="crispEdges"><rect width="100%" height="100%" fill="#fff"/><path d="{{.Path}}" fill="#000"/></svg>
<ol>{{range .Steps}}<li><span lang="vi">{{.Vi}}</span><br><span class="help" lang="en">{{.En}}</span>{{range .Commands}}<pre>{{.}}</pre>{{end}}</li>{{end}}</ol>`))

// HTML returns the sheet as a fragment that needs no script and no other request.
func (s *Sheet) HTML() (template.HTML, error) {
	code, err := discovery.QRImage(s.Key, 1)
	if err != nil {
		return "", fmt.Errorf("draw the QR code: %w", err)
	}

	var path, out strings.Builder
	side := code.Bounds().Dx()
	for y := range side {
		for x := range side {
			if color.GrayModel.Convert(code.At(x, y)) == (color.Gray{}) {
				fmt.Fprintf(&path, "M%d %dh1v1h-1z", x, y)
			}
		}
	}

	err = htmlTemplate.Execute(&out, map[string]any{
		"Title": title, "Warning": warning, "Steps": s.steps(), "Room": s.Room,
		"KeyID": s.KeyID, "Lines": s.keyLines(), "Side": side, "Path": path.String(),
	})

	return template.HTML(out.String()), err //nolint:gosec // escaped by the template
}

// PDF returns the sheet as one A4 page. now is the creation time in its metadata.
func (s *Sheet) PDF(now time.Time) ([]byte, error) {
	code, err := discovery.QRPNG(s.Key, 6)
	if err != nil {
		return nil, fmt.Errorf("draw the QR code: %w", err)
	}

	const codeSide = 40 // millimetres
	d := typeset.New(typeset.Options{Title: title.Vi, Date: now, Sans: true, BodySize: 11})
	write := func(size float64, style string, lines ...string) {
		for _, line := range lines {
			d.Paragraph(line, typeset.ParagraphStyle{Size: size, Style: style, Align: "L"})
		}
	}

	write(18, "B", title.Vi+" ("+title.En+")")
	write(0, "", s.Room, "Số hiệu khóa (key ID): "+s.KeyID, "Ngày in (printed): "+now.In(workday.VietnamTimeZone).Format("02/01/2006"),
		"Người giữ (keeper): ........................................................", warning.Vi)
	write(9, "", warning.En)
	d.AddVerticalSpace(4)
	write(13, "B", "Khóa khôi phục (recovery key)")
	write(18, "B", s.keyLines()...)
	write(9, "", "Mã QR chứa cùng khóa này. (The QR code holds the same key.)")
	d.RegisterImage("key", code)
	d.DrawImage("key", d.LeftMargin(), d.Y(), codeSide, codeSide)
	d.AddVerticalSpace(codeSide + 4)
	write(13, "B", "Cách khôi phục (how to restore)")

	for i, step := range s.steps() {
		write(0, "", fmt.Sprintf("%d. %s", i+1, step.Vi))
		write(9, "", step.En)
		write(9, "B", step.Commands...) // small, so that no command is wrapped
	}

	var out bytes.Buffer
	err = d.Write(&out)
	return out.Bytes(), err
}

// Package icons embeds the UI's line icons as SVG: an unmodified selection from Lucide (ISC licence, see LICENSE). It
// does not import Fyne; package theme colours the icons.
package icons

import (
	"embed"
	"slices"
	"strings"
)

//go:embed *.svg
var svgFiles embed.FS

// Name identifies an icon by its file name without ".svg".
type Name string

// The available icons, with their Lucide names.
const (
	ArrowDown         Name = "arrow-down"
	ArrowUp           Name = "arrow-up"
	Bell              Name = "bell"
	BookOpen          Name = "book-open"
	Bookmark          Name = "bookmark"
	Calendar          Name = "calendar"
	ChartColumn       Name = "chart-column"
	Check             Name = "check"
	ChevronDown       Name = "chevron-down"
	ChevronLeft       Name = "chevron-left"
	ChevronRight      Name = "chevron-right"
	ChevronUp         Name = "chevron-up"
	Circle            Name = "circle"
	CircleCheck       Name = "circle-check"
	CircleUser        Name = "circle-user"
	Clock             Name = "clock"
	CloudOff          Name = "cloud-off"
	Copy              Name = "copy"
	CornerUpLeft      Name = "corner-up-left"
	Crosshair         Name = "crosshair"
	Delete            Name = "delete"
	Download          Name = "download"
	Ellipsis          Name = "ellipsis"
	Eraser            Name = "eraser"
	Eye               Name = "eye"
	EyeOff            Name = "eye-off"
	FileDiff          Name = "file-diff"
	FilePenLine       Name = "file-pen-line"
	FileText          Name = "file-text"
	Files             Name = "files"
	FolderOpen        Name = "folder-open"
	GripVertical      Name = "grip-vertical"
	Hand              Name = "hand"
	Highlighter       Name = "highlighter"
	House             Name = "house"
	Info              Name = "info"
	KeyRound          Name = "key-round"
	Landmark          Name = "landmark"
	Languages         Name = "languages"
	Lasso             Name = "lasso"
	LayoutGrid        Name = "layout-grid"
	Library           Name = "library"
	List              Name = "list"
	ListChecks        Name = "list-checks"
	ListIndent        Name = "list-indent-increase"
	ListOutdent       Name = "list-indent-decrease"
	Lock              Name = "lock"
	LogIn             Name = "log-in"
	LogOut            Name = "log-out"
	MapPin            Name = "map-pin"
	Maximize          Name = "maximize"
	Menu              Name = "menu"
	MessageSquareText Name = "message-square-text"
	Mic               Name = "mic"
	Minimize          Name = "minimize"
	Minus             Name = "minus"
	Monitor           Name = "monitor"
	MoveHorizontal    Name = "move-horizontal"
	MoveUpRight       Name = "move-up-right"
	NotebookPen       Name = "notebook-pen"
	PanelLeft         Name = "panel-left"
	PanelRight        Name = "panel-right"
	Pause             Name = "pause"
	Pencil            Name = "pencil"
	Play              Name = "play"
	Plus              Name = "plus"
	Presentation      Name = "presentation"
	QRCode            Name = "qr-code"
	Redo2             Name = "redo-2"
	RefreshCw         Name = "refresh-cw"
	RotateCcw         Name = "rotate-ccw"
	RotateCw          Name = "rotate-cw"
	ScanText          Name = "scan-text"
	ScrollText        Name = "scroll-text"
	Search            Name = "search"
	Send              Name = "send"
	Settings          Name = "settings"
	ShieldCheck       Name = "shield-check"
	Slash             Name = "slash"
	Square            Name = "square"
	Trash2            Name = "trash-2"
	TriangleAlert     Name = "triangle-alert"
	Tv                Name = "tv"
	Type              Name = "type"
	Undo2             Name = "undo-2"
	Upload            Name = "upload"
	User              Name = "user"
	UserCheck         Name = "user-check"
	Users             Name = "users"
	Vote              Name = "vote"
	Wifi              Name = "wifi"
	WifiOff           Name = "wifi-off"
	X                 Name = "x"
	ZoomIn            Name = "zoom-in"
	ZoomOut           Name = "zoom-out"
)

// SVG returns an icon's source, drawn on a 24-unit grid with "currentColor" strokes. ok is false if the icon does not
// exist.
func SVG(n Name) (source []byte, ok bool) {
	source, err := svgFiles.ReadFile(string(n) + ".svg")
	return source, err == nil
}

// Names lists every icon in alphabetical order.
func Names() []Name {
	entries, err := svgFiles.ReadDir(".")
	if err != nil {
		return nil
	}

	names := make([]Name, 0, len(entries))
	for _, e := range entries {
		names = append(names, Name(strings.TrimSuffix(e.Name(), ".svg")))
	}

	slices.Sort(names)
	return names
}

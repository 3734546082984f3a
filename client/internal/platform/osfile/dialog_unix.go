//go:build unix && !android && !ios && !mobile

package osfile

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"unicode"
)

func dialogProgram() string {
	if runtime.GOOS == "darwin" {
		return "osascript"
	}
	return "zenity"
}

func canShowDialogs() bool {
	_, err := exec.LookPath(dialogProgram())
	return err == nil
}

// show returns no paths if the user cancels. Both programs print one path per line.
func (d Dialog) show() ([]string, error) {
	arguments := d.zenityArguments()
	if runtime.GOOS == "darwin" {
		arguments = d.osascriptArguments()
	}

	out, err := exec.CommandContext(context.Background(), dialogProgram(), arguments...).Output() //nolint:gosec // no shell is involved
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == 1 && runtime.GOOS != "darwin" {
		return nil, nil
	}

	return strings.FieldsFunc(string(out), func(r rune) bool { return r == '\n' }), err
}

func (d Dialog) zenityArguments() []string {
	start := d.Name
	if d.Folder != "" { // without a name, the trailing separator marks a folder
		start = filepath.Clean(d.Folder) + "/" + d.Name
	}

	out := append([]string{"--file-selection", "--title", d.Title, "--filename", start}, map[Kind][]string{
		OpenMany: {"--multiple", "--separator=\n"}, Save: {"--save", "--confirm-overwrite"}, Folder: {"--directory"},
	}[d.Kind]...)
	if len(d.Extensions) > 0 {
		var patterns strings.Builder
		for _, r := range "*" + strings.Join(d.Extensions, " *") {
			if unicode.IsLetter(r) { // GTK's patterns are case-sensitive
				patterns.WriteString("[" + string(unicode.ToLower(r)) + string(unicode.ToUpper(r)) + "]")
			} else {
				patterns.WriteRune(r)
			}
		}
		out = append(out, "--file-filter="+d.FilterName+"|"+patterns.String())
	}

	if d.Parent != 0 {
		out = append(out, "--modal", fmt.Sprint("--attach=", d.Parent))
	}

	return out
}

// chooserScript is AppleScript with a placeholder for the command that shows the dialog. Error -128 means "cancelled".
const chooserScript = `on run argv
	set {promptText, proposedName} to {item 2 of argv, item 3 of argv}
	set out to ""
	try
		activate
		repeat with chosen in (({} & (%s with prompt promptText)) as list)
			set out to out & (POSIX path of chosen) & linefeed
		end repeat
	on error number -128
	end try
	return out
end run`

// osascriptArguments passes the texts as arguments, so that they cannot change the script. macOS itself remembers the folder.
func (d Dialog) osascriptArguments() []string {
	command := map[Kind]string{
		OpenOne:  "choose file",
		OpenMany: "choose file multiple selections allowed true",
		Save:     "choose file name default name proposedName",
		Folder:   "choose folder",
	}[d.Kind]
	return []string{"-e", fmt.Sprintf(chooserScript, command), "end-of-options", d.Title, d.Name}
}

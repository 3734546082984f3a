package pdf

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"phonghop/server/internal/files/document"
)

// stubArg is the command-line argument that makes the test binary act as a faulty worker. The file name in each request
// selects how the worker fails.
const stubArg = "stub-worker"

func stubWorker() int {
	in := bufio.NewReader(os.Stdin)
	var set workerSettings
	if _, err := readFrame(in, &set); err != nil {
		return 1
	}
	if err := writeFrame(os.Stdout, response{Ready: true}, nil); err != nil {
		return 1
	}

	for {
		var req request
		if _, err := readFrame(in, &req); err != nil {
			return 0
		}

		detail := fmt.Sprint(os.Getpid())
		if strings.Contains(filepath.Base(req.File), "markup") { // it fails only while it parses the markup
			if req.Markup == reportMarkup && writeFrame(os.Stdout, response{Code: errNeedsMarkup.Code}, nil) == nil {
				continue
			} else if req.Markup == skipMarkup {
				req.File = ""
			}
		}

		switch {
		case strings.HasSuffix(req.File, "hang"):
			time.Sleep(time.Hour)
		case strings.HasSuffix(req.File, "slow"):
			time.Sleep(300 * time.Millisecond)
		case strings.HasSuffix(req.File, "die"):
			fmt.Fprintln(os.Stderr, "out of luck")
			return 3
		case strings.HasSuffix(req.File, "die-once"):
			if mark := req.File + ".mark"; os.Mkdir(mark, 0o700) == nil {
				return 3
			}
		case strings.HasSuffix(req.File, "garbage"):
			fmt.Print("this is no frame at all, and rather long for a length")
			time.Sleep(time.Hour)
		case strings.HasSuffix(req.File, "eat"):
			exhaustMemory()
		}

		info := document.Info{Title: detail, PageSizes: []document.Size{{W: 1, H: 1}}}
		if err := writeFrame(os.Stdout, response{Info: &info}, nil); err != nil {
			return 1
		}
	}
}

// exhaustMemory allocates memory until the process is killed.
func exhaustMemory() {
	var held [][]byte
	for range 200 {
		piece := make([]byte, 16<<20)
		for i := 0; i < len(piece); i += 4096 {
			piece[i] = 1
		}
		held = append(held, piece)
		time.Sleep(5 * time.Millisecond)
	}

	time.Sleep(time.Duration(len(held)) * time.Minute)
}

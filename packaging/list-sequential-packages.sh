#!/bin/sh
# Prints the packages whose tests run on a single goroutine and so do not need the race detector. Neither they nor
# the project packages that they import start goroutines, use timer callbacks or use Fyne.
set -eu
cd "$(dirname "$0")/.."
go=${GO:-go}
concurrent='^[[:space:]]*go [A-Za-z(]|\.Go\(|\.Parallel\(\)|AfterFunc\(|"net/http|"database/sql"|"fyne\.io/'
module=$($go list -m)
folders() { xargs -0 -r -n 1 dirname | sed "s|^\.|$module|" | sort -u | tr '\n' ' '; }
programs=$(find . -name '*.go' ! -name '*_test.go' ! -path './.*' -print0 | xargs -0 grep -lZE "$concurrent" | folders)
tests=$(find . -name '*_test.go' ! -path './.*' -print0 | xargs -0 grep -lZE "$concurrent" | folders)
$go list -test -f '{{.ImportPath}} {{join .Deps " "}}' ./... | awk -v programs=" $programs" -v tests=" $tests" '
    sub(/\.test$/, "", $1) && !index(tests, " " $1 " ") {
        for (i = 1; i <= NF; i++) if (index(programs, " " $i " ")) next
        print $1
    }'

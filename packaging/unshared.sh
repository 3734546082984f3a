#!/bin/sh
# Prints the packages whose tests run on one goroutine, where the race detector has nothing to find: neither they nor any package of
# the project that they use starts another, has a timer start one, or shows anything.
set -eu
cd "$(dirname "$0")/.."
go=${GO:-go}
starts='^[[:space:]]*go [A-Za-z(]|\.Go\(|\.Parallel\(\)|AfterFunc\(|"net/http|"database/sql"|"fyne\.io/'
module=$($go list -m)
folders() { xargs -0 -r -n 1 dirname | sed "s|^\.|$module|" | sort -u | tr '\n' ' '; }
programs=$(find . -name '*.go' ! -name '*_test.go' ! -path './.*' -print0 | xargs -0 grep -lZE "$starts" | folders)
tests=$(find . -name '*_test.go' ! -path './.*' -print0 | xargs -0 grep -lZE "$starts" | folders)
$go list -test -f '{{.ImportPath}} {{join .Deps " "}}' ./... | awk -v programs=" $programs" -v tests=" $tests" '
    sub(/\.test$/, "", $1) && !index(tests, " " $1 " ") {
        for (i = 1; i <= NF; i++) if (index(programs, " " $i " ")) next
        print $1
    }'

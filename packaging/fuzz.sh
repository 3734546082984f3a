#!/bin/sh
# Runs every fuzz target for the given Go duration (10s, 5m), one target per core
# in parallel, and reports the failures at the end.
set -eu
time=${1:-10s}
go=packaging/go.sh
cd "$(dirname "$0")/.."

# Internal form that runs one target: fuzz.sh TIME FOLDER TARGET PROGRAM CORPUS_DIR.
# Up to Go 1.26, reaching the time limit is sometimes reported as a failure (golang/go#75804).
# Such a failure has no failing input, so the target is retried.
# By default Go minimises each new input for up to a minute, which would use up a short run.
if [ $# -gt 1 ]; then
    folder=$2 target=$3 program=$4 corpus=$5 passed=''
    log=$program.$target
    echo "== $folder $target" >"$log"
    for try in 1 2 3; do
        if (cd "$folder" && "$program" -test.run '^$' -test.fuzz "^$target\$" -test.fuzztime "$time" -test.fuzzminimizetime 10x -test.parallel 1 -test.fuzzcachedir "$corpus") >"$log.attempt" 2>&1; then
            passed=yes
        fi
        cat "$log.attempt" >>"$log"
        if [ -n "$passed" ] || grep -q 'Failing input' "$log.attempt" || ! grep -q '^ *context deadline exceeded$' "$log.attempt"; then
            break
        fi
        echo "(the time limit was reported as a failure: attempt $try)" >>"$log"
    done
    cat "$log"
    [ -n "$passed" ]
    exit
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
corpus=$($go env GOCACHE)/fuzz/$($go list -m)
for folder in $($go list ./... | packaging/filter-packages.sh Fuzz); do
    program=$work/$(echo "$folder" | tr -c 'a-z0-9\n' '-')
    $go test -vet=off -c -fuzz . -ldflags '-s -w' -o "$program" "$folder"
    sed -n 's/^func \(Fuzz[A-Za-z0-9_]*\)(.*/\1/p' "$folder"/*_test.go | while read -r target; do
        echo "$folder $target $program $corpus/${folder#./}"
    done
done >"$work/targets"

count=$(wc -l <"$work/targets")
if [ "$count" -eq 0 ]; then
    echo "No fuzz target was found." >&2
    exit 1
fi
if ! xargs -P "$(getconf _NPROCESSORS_ONLN)" -n 4 packaging/fuzz.sh "$time" <"$work/targets"; then
    echo "Not all of the $count fuzz targets passed, see above." >&2
    exit 1
fi
echo "$count fuzz targets, $time each: all passed."

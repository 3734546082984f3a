#!/bin/sh
# Runs every benchmark of this commit, one after the other, and writes each output to FOLDER/NAME.txt.
# A benchmark that fails does not stop the others; the exit status is then 1.
#
#   bench-all.sh FOLDER
set -eu
cd "$(dirname "$0")/.."
out=$1 failed=''
mkdir -p "$out"

run() {
    name=$1 started=$(date +%s)
    shift
    if ! make "$@" >"$out/$name.txt" 2>&1; then
        failed="$failed $name"
    fi
    echo "$name: $(($(date +%s) - started)) s"
}

{
    packaging/version.sh
    date -u +%F
    packaging/go.sh version
    echo "$(nproc) cores, $(sed -n 's/^model name[^:]*: //p' /proc/cpuinfo | head -n 1)"
} | tee "$out/machine.txt"

# These two compare medians, so they need several rounds.
paired='AuditOverhead|StalledClient'

run browser browser # without it, the benchmarks of a visit are skipped
run server bench
run cluster bench-cluster
run office bench-office
run ocr bench-ocr
run paired microbench BENCH="$paired" BENCHTIME=9x
run packages microbench TESTFLAGS="-skip '$paired|FiveYears'"
run tablet bench-tablet
run soak soak SOAK=10m

if [ -n "$failed" ]; then
    echo "failed:$failed; see $out" >&2
    exit 1
fi

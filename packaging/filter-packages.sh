#!/bin/sh
# Reads import paths of this module's packages and prints the directories of those
# that have test functions of the given kind (Benchmark or Fuzz).
set -eu
kind=$1
module=$(sed -n 's/^module //p' go.mod)
while read -r package; do
    folder=.${package#"$module"}
    if grep -qs "^func ${kind}[A-Z]" "$folder"/*_test.go; then
        echo "$folder"
    fi
done

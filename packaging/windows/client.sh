#!/bin/sh
# Builds the client for Windows: client.sh PROGRAM VERSION
set -eu
program=$1 version=$2
cd "$(dirname "$0")/../.."
trap 'rm -f client/*.syso' EXIT
packaging/windows/resources.sh client "$version"
CGO_ENABLED=1 GOOS=windows GOARCH=amd64 CC=x86_64-w64-mingw32-gcc \
    packaging/go.sh build -o "$program" -ldflags "-s -w -X main.version=$version -H windowsgui" ./client

#!/bin/sh
# Checks reachable code for known vulnerabilities with govulncheck.
#
#   vuln.sh GOVULNCHECK [DATABASE]
#
# DATABASE is a URL or an unpacked copy of the Go vulnerability database (the
# directory that contains ID and index, or its parent). The default is vuln.go.dev.
# If it is unreachable, the script reports that nothing was checked.
set -eu
check=$1
database=${2:-}
go=${GO:-go}
cd "$(dirname "$0")/.."

case $database in
'')
    database=https://vuln.go.dev
    # Probe the small index file with a short timeout: networks without internet
    # access often drop packets instead of rejecting them.
    if ! $go run ./test/httpprobe "$database/index/db.json"; then
        echo "vulnerabilities: not checked ($database cannot be reached; set VULNDB=FOLDER to use a local copy)"
        exit 0
    fi
    ;;
http://* | https://* | file://*) ;;
*)
    for folder in "$database" "$database/vulndb"; do
        if [ -f "$folder/index/db.json" ]; then
            database=file://$(cd "$folder" && pwd)
            break
        fi
    done
    case $database in
    file://*) ;;
    *)
        echo "vulnerabilities: no database in $database (index/db.json not found)" >&2
        exit 2
        ;;
    esac
    ;;
esac

exec "$check" -db "$database" ./...

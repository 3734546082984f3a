#!/bin/sh
# Converts a version to the formats that package managers and Windows compare.
#
#   format-version.sh VERSION          0.2.0 for 0.2.0 or v0.2.0, and 0.2.0+5.gabc1234 for 0.2.0-5-gabc1234 (see version.sh)
#   format-version.sh VERSION numbers  four numbers, for Windows: 0.2.0.5
set -eu
given=${1#v}
case $given in
[0-9]*.[0-9]*.[0-9]*)
    base=${given%%-*}
    after=${given#"$base"}
    after=${after#-}
    count=${after%%-*}
    case $after in
    '') text=$base ;;
    [0-9]*) text=$base+$(echo "$after" | tr - .) ;; # commits after the release
    *) text=$base~$(echo "$after" | tr - .) ;;      # 1.0.0-rc1 sorts before 1.0.0
    esac
    ;;
*)
    echo "not a version: $1" >&2
    exit 2
    ;;
esac
case $count in
'' | *[!0-9]*) count=0 ;;
esac
if [ "${2:-}" = numbers ]; then
    echo "$base.$((count % 65536))"
else
    echo "$text"
fi

#!/bin/sh
# Converts a version to the formats that package managers and Windows compare.
#
#   format-version.sh VERSION          0.2.0 for v0.2.0; 0.2.0+5.gabc1234 five commits later; 0.1.0~1234.abc1234 before the first tag
#   format-version.sh VERSION numbers  four numbers, for Windows: 0.2.0.5
set -eu
cd "$(dirname "$0")"
given=${1#v}
case $given in
[0-9]*.[0-9]*.[0-9]*)
    base=${given%%-*}
    after=${given#"$base"}
    after=${after#-}
    count=${after%%-*}
    case $after in
    '') text=$base ;;
    [0-9]*) text=$base+$(echo "$after" | tr - .) ;; # commits after the tag
    *) text=$base~$(echo "$after" | tr - .) ;;      # 1.0.0-rc1 sorts before 1.0.0
    esac
    ;;
*)
    base=$(sed -n 's/^Version = "\(.*\)"/\1/p' FyneApp.toml)
    count=$(git rev-list --count HEAD 2>/dev/null || echo 0)
    text="$base~$count.$(echo "$given" | tr -c 'a-zA-Z0-9\n' .)"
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

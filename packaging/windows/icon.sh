#!/bin/sh
# Writes the application icon in the sizes that Windows uses: icon.sh FILE.ico
set -eu
convert "$(dirname "$0")/../../server/internal/web/webclient/page/icon-512.png" -depth 8 \
    -define icon:auto-resize=256,128,64,48,32,24,20,16 "$1"

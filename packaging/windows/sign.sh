#!/bin/sh
# Signs a Windows binary in place: sign.sh FILE. See installers.sh for the SIGN_* variables.
set -eu
osslsigncode sign -pkcs12 "$SIGN_CERT" ${SIGN_PASSWORD:+-readpass "$SIGN_PASSWORD"} ${SIGN_TIME:+-ts "$SIGN_TIME"} \
    -h sha256 -n 'Phòng họp không giấy' -in "$1" -out "$1.signed"
mv "$1.signed" "$1"

#!/usr/bin/env bash
# Poppler 22.12: pdfsig -add-signature fails at random with an ECDSA key.
#
# Seen: with a P-256 key, which Circular 15/2025/TT-BKHCN allows, the same command on the same file sometimes signs and
# sometimes fails with "unable update signature". With an RSA key it always signs.
# What follows: use RSA keys when pdfsig is the signer in a test. It does verify ECDSA signatures of other programs.
# Needs micromamba (for conda-forge's Poppler, NSS and OpenSSL).
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"
micromamba create --yes --quiet --prefix "$dir/env" --channel conda-forge poppler=22.12.0 nss openssl >/dev/null
PATH=$dir/env/bin:$PATH
[ -x env/bin/pdfsig ]
printf '%%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]>>endobj\ntrailer<</Root 1 0 R>>\n' >draft.pdf
pdftocairo -pdf draft.pdf page.pdf 2>/dev/null
certutil -N -d . --empty-password
failures() {
    local name=$1
    shift
    openssl req -x509 -nodes -subj "/CN=$name" -keyout key.pem -out certificate.pem "$@" 2>/dev/null
    openssl pkcs12 -export -name "$name" -inkey key.pem -in certificate.pem -passout pass:x -out key.p12
    pk12util -d . -W x -i key.p12 >/dev/null
    for _ in $(seq 30); do
        pdfsig -nssdir . -add-signature -nick "$name" page.pdf out.pdf 2>&1 | grep 'unable update signature' || true
    done | wc -l
}
rsa=$(failures rsa -newkey rsa:2048)
ecdsa=$(failures ecdsa -newkey ec -pkeyopt ec_paramgen_curve:P-256)
echo "failures in 30 attempts: RSA $rsa, ECDSA $ecdsa"
if [ "$rsa" != 0 ] || [ "$ecdsa" = 0 ] || [ "$ecdsa" = 30 ]; then echo 'CHANGED: only ECDSA failed, and only sometimes' && exit 1; fi
echo 'as described'

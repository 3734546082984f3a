#!/usr/bin/env bash
# pdfcpu 0.16.4: calls a correct signature malformed if it has no signed attributes.
#
# Seen: signed attributes are optional (RFC 5652, 5.3), and real Vietnamese documents are signed without them. Poppler's pdfsig
# accepts both of two files that differ only in this. For the one without attributes, pdfcpu reports "signature data is
# malformed", and does not say whether the document was modified.
# What follows: check the RSA signature directly against the file's digest before telling a reader that it is not valid.
# Needs Go, Python 3, OpenSSL and pdfsig (Debian: poppler-utils).
set -euo pipefail
dir=$(mktemp -d)
trap 'chmod -R u+w "$dir"; rm -rf "$dir"' EXIT
export GOBIN=$dir XDG_CONFIG_HOME=$dir/config
cd "$dir"
go install github.com/pdfcpu/pdfcpu/cmd/pdfcpu@v0.16.4
openssl req -x509 -nodes -newkey rsa:2048 -subj /CN=An -keyout key.pem -out certificate.pem 2>/dev/null

python3 - <<'PY'
import subprocess

pdf, xref = b"%PDF-1.7\n", b""
for number, body in enumerate([
    b"/Type/Catalog/Pages 2 0 R/AcroForm<</Fields[4 0 R]/SigFlags 3>>",
    b"/Type/Pages/Kids[3 0 R]/Count 1",
    b"/Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Resources<<>>/Annots[4 0 R]",
    b"/Type/Annot/Subtype/Widget/FT/Sig/T(s)/Rect[0 0 0 0]/P 3 0 R/V 5 0 R",
    b"/Type/Sig/Filter/Adobe.PPKLite/SubFilter/adbe.pkcs7.detached/ByteRange[%s]/Contents<%s>" % (b"*" * 30, b"0" * 6000),
], 1):
    xref += b"%010d 00000 n \n" % len(pdf)
    pdf += b"%d 0 obj\n<<%s>>\nendobj\n" % (number, body)
pdf += b"xref\n0 6\n0000000000 65535 f \n%strailer<</Size 6/Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n" % (xref, len(pdf))
start = pdf.index(b"<000")
end = start + 6002
pdf = pdf.replace(b"*" * 30, (b"0 %d %d %d" % (start, end, len(pdf) - end)).ljust(30))
for name, options in (("with", ""), ("without", "-noattr")):
    command = "openssl cms -sign -binary -outform DER -md sha256 -signer certificate.pem -inkey key.pem " + options
    value = subprocess.check_output(command.split(), input=pdf[:start] + pdf[end:])
    open(name + ".pdf", "wb").write(pdf[:start + 1] + value.hex().encode().ljust(6000, b"0") + pdf[end - 1:])
PY
for name in with without; do
    pdfsig -nocert "$name.pdf" >"$name.pdfsig"
    grep -q 'Signature is Valid' "$name.pdfsig" || { echo "CHANGED: pdfsig accepted $name.pdf" && exit 1; }
    ./pdfcpu signatures validate --offline --full "$name.pdf" >"$name.txt" 2>&1 || true
    echo "$name attributes: $(grep -E 'Document modified|malformed' "$name.txt" | xargs)"
done
if ! grep -q 'Document modified: false' with.txt || ! grep -q 'signature data is malformed' without.txt; then
    echo 'CHANGED: only the signature without attributes was called malformed' && exit 1
fi
echo 'as described'

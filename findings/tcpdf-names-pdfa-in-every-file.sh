#!/usr/bin/env bash
# TCPDF 6.6.2 (Debian 12): an ordinary PDF names the namespace of the PDF/A identification.
#
# Seen: without PDF/A mode, the metadata describes the schema http://www.aiim.org/pdfa/ns/id/ as an extension,
# but has no pdfaid:part.
# What follows: an archive that looks for the namespace takes such a file for PDF/A; look for the property.
# Needs apt-get of Debian 12, with libxml2 and libssl3 installed. Nothing is installed outside the temporary folder.
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
chmod 755 "$dir"
cd "$dir"
apt-get download -qq 'php-tcpdf=6.6.2*' php8.2-cli libargon2-1 libsodium23 2>/dev/null
for deb in *.deb; do dpkg -x "$deb" root; done
cat >report.php <<'PHP'
<?php
require 'root/usr/share/php/tcpdf/tcpdf.php';
$pdf = new TCPDF();
$pdf->AddPage();
$pdf->Write(0, 'Bao cao');
echo $pdf->Output('', 'S');
PHP
LD_LIBRARY_PATH=$(echo root/usr/lib/*-linux-gnu) root/usr/bin/php8.2 -n report.php >report.pdf
seen="namespace $(grep -ac 'aiim.org/pdfa/ns/id/' report.pdf || true), part $(grep -ac 'pdfaid:part' report.pdf || true)"
echo "$seen"
[ "$seen" = 'namespace 1, part 0' ] || { echo 'CHANGED: it was "namespace 1, part 0"' && exit 1; }
echo 'as described: the namespace is there without a claim'

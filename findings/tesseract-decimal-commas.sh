#!/usr/bin/env bash
# Tesseract 5.3.0 with Debian's "vie" data 4.1.0: misreads the decimal comma of short numbers on a flawless page.
#
# Seen: of 32 percentages in 12-point Times, rendered at 300 dpi without noise or skew, several come out as other plausible
# values: "7,2" as "72", "41,2" as "41/2", and "87,4" as "87.4" with a confidence above 90. In Vietnamese, the dot separates
# thousands.
# What follows: read short numbers a second time with their characters moved apart, and never trust a number for its confidence.
# Needs apt-get of Debian 12, the libraries of Leptonica, Python 3, pdftoppm and the URW fonts (Debian: liblept5, poppler-utils,
# fonts-urw-base35). Nothing is installed outside the temporary folder.
set -euo pipefail
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"
apt-get download -qq {tesseract-ocr,libtesseract5}=5.3.0-2 tesseract-ocr-vie=1:4.1.0-2 2>/dev/null
for package in *.deb; do dpkg -x "$package" root; done

python3 - <<'PY'
numbers = [f"{whole},{tenths}" for whole in (2, 4, 7, 27, 41, 52, 87, 112) for tenths in (1, 2, 4, 7)]
open("printed", "w").write("\n".join(numbers) + "\n")
text = "".join(f"BT/F 12 Tf {100 + i % 4 * 110} {750 - i // 4 * 24} Td({n})Tj ET\n" for i, n in enumerate(numbers))
open("table.pdf", "w").write(f"""%PDF-1.4
1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj
2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj
3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 550 595 790]/Contents 4 0 R
/Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Times-Roman>>>>>>>>endobj
4 0 obj<</Length {len(text)}>>stream
{text}
endstream endobj
trailer<</Root 1 0 R>>
""")
PY
pdftoppm -r 300 -gray -singlefile table.pdf page 2>/dev/null
LD_LIBRARY_PATH=$(echo "$dir"/root/usr/lib/*-linux-gnu) OMP_THREAD_LIMIT=1 \
    root/usr/bin/tesseract page.pgm - --tessdata-dir root/usr/share/tesseract-ocr/5/tessdata -l vie 2>/dev/null | xargs -n 1 >recognised
wrong=$(grep -vxFf printed recognised | xargs || true)
echo "$(wc -l <recognised) numbers, of which not printed: $wrong"
for value in 72 41/2 87.4; do
    grep -qxF "$value" recognised || { echo "CHANGED: $value was among them" && exit 1; }
done
echo 'as described'

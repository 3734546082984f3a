#!/usr/bin/env python3
"""Rebuilds NotoSans-Regular.ttf and NotoSans-Bold.ttf: Noto Sans with Khmer and common symbols added, without hinting.

    python3 merge.py /usr/share/fonts/truetype/noto

It needs fontTools and Debian's fonts-noto-core 20201225. One file per weight means that neither Fyne nor the PDF writers
need fallback fonts. Every added glyph makes the browser client larger.
"""
import io
import pathlib
import sys

from fontTools import merge, subset, ttLib

KHMER = set(range(0x1780, 0x1800))
SYMBOLS = set(map(ord, "←↑→↓↔↕↖↗↘↙↩↪⇐⇑⇒⇓⇔⇨➔➜➡➢➤−∀∃∅∆∈∉∏∑∙√∞∩∪∼≈≠≡≤≥≪≫⊂⊃⩽⩾"
                       "■□▪▫▲△▶►▼▽◀◄◆◇○●◦★☆☐☑☒☞☹☺⚠✓✔✕✖✗✘❖❓❗❤①②③④⑤⑥⑦⑧⑨⑩ⅠⅡⅢⅣⅤⅥⅦⅧⅨⅩⅪⅫ"))


def cut(path, characters):
    font = ttLib.TTFont(path)
    options = subset.Options(hinting=False)
    options.drop_tables += ["MATH", "vhea", "vmtx"] + ([] if characters & KHMER else ["GSUB", "GPOS", "GDEF"])
    cutter = subset.Subsetter(options)
    cutter.populate(unicodes=characters)
    cutter.subset(font)
    file = io.BytesIO()
    font.save(file)
    return file, set(font.getBestCmap())


def remove_hinting(font):
    """Removes the TrueType instructions. Fyne does not run them, and they add 75 KB per weight to the browser's download."""
    for table in ("fpgm", "prep", "cvt ", "gasp"):
        del font[table]
    for name in font.getGlyphOrder():
        font["glyf"][name].removeHinting()


source = pathlib.Path(sys.argv[1])
for weight in ("Regular", "Bold"):
    name = f"NotoSans-{weight}.ttf"
    base = ttLib.TTFont(source / name)
    files = [source / name, cut(source / f"NotoSansKhmer-{weight}.ttf", KHMER)[0]]
    missing = SYMBOLS - set(base.getBestCmap())
    for family in ("Symbols2-Regular", "Math-Regular", f"Symbols-{weight}"):
        file, found = cut(source / f"NotoSans{family}.ttf", missing)
        files.append(file)
        missing -= found
    assert not missing, "".join(map(chr, missing))
    merged = merge.Merger().merge(files)
    # The height of a line stays that of Noto Sans.
    for table in ("OS/2", "hhea", "head"):
        merged[table] = base[table]
    remove_hinting(merged)
    merged["post"].formatType = 3  # without glyph names
    merged.recalcTimestamp = False
    merged.save(pathlib.Path(__file__).with_name(name))

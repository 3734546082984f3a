package office

import (
	"fmt"
	"strings"
	"testing"
)

const slideNamespaces = ` xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main" xmlns:r="` + relationshipsNamespace + `" xmlns:p="http://schemas.openxmlformats.org/presentationml/2006/main"`

func slideTree(shapes string) string {
	return `<p:cSld><p:spTree><p:nvGrpSpPr><p:cNvPr id="1" name=""/><p:cNvGrpSpPr/><p:nvPr/></p:nvGrpSpPr><p:grpSpPr/>` + shapes + `</p:spTree></p:cSld>`
}

// textShape returns a slide shape with one paragraph. If the argument below is 0, the shape is the slide's title.
// Otherwise it is a text box lower on the slide.
func textShape(below int, runs string) string {
	format := ""
	if below == 0 {
		format = `<p:ph type="title"/>`
	}

	return fmt.Sprintf(
		`<p:sp><p:nvSpPr><p:cNvPr id="%d" name="x"/><p:cNvSpPr/><p:nvPr>%s</p:nvPr></p:nvSpPr><p:spPr><a:xfrm><a:off x="500000" y="%d"/><a:ext cx="8000000" cy="900000"/></a:xfrm><a:prstGeom prst="rect"><a:avLst/></a:prstGeom></p:spPr><p:txBody><a:bodyPr/><a:p>%s</a:p></p:txBody></p:sp>`,
		2+below,
		format,
		500_000+below*1_000_000,
		runs,
	)
}

func slideTextRunXML(text string) string {
	return `<a:r><a:rPr lang="vi-VN"/><a:t>` + text + `</a:t></a:r>`
}

// writePptx writes a presentation with titles in UTM Avo. The first slide has notes and the last is hidden.
func writePptx(t *testing.T, slides ...string) string {
	t.Helper()
	override := func(name, format string) string {
		return `<Override PartName="/ppt/` + name + `" ContentType="application/vnd.openxmlformats-officedocument.` + format + `+xml"/>`
	}

	types := []string{
		corePropertiesContentType,
		override("slideMasters/slideMaster1.xml", "presentationml.slideMaster"),
		override("slideLayouts/slideLayout1.xml", "presentationml.slideLayout"),
		override("theme/theme1.xml", "theme"),
		override("notesSlides/notesSlide1.xml", "presentationml.notesSlide"),
	}

	links := []string{relationshipXML("r1", "slideMaster", "slideMasters/slideMaster1.xml")}
	list := ""
	face := func(name, font string) string {
		return "<a:" + name + `><a:latin typeface="` + font + `"/><a:ea typeface=""/><a:cs typeface=""/></a:` + name + ">"
	}

	colour := ""
	for _, name := range []string{
		"dk1", "lt1", "dk2", "lt2", "accent1", "accent2", "accent3", "accent4", "accent5", "accent6", "hlink",
		"folHlink",
	} {
		value := "000000"
		if strings.HasPrefix(name, "lt") {
			value = "FFFFFF"
		}
		colour += "<a:" + name + `><a:srgbClr val="` + value + `"/></a:` + name + ">"
	}

	fill := strings.Repeat(`<a:solidFill><a:schemeClr val="phClr"/></a:solidFill>`, 3)
	from := map[string]string{
		"_rels/.rels": relationshipsXML(
			relationshipXML("r1", "officeDocument", "ppt/presentation.xml"),
			corePropertiesRelationship,
		),
		"docProps/core.xml": corePropertiesXML,
		"ppt/slideMasters/slideMaster1.xml": xmlHeader + `<p:sldMaster` + slideNamespaces + `>` +
			slideTree(textShape(0, slideTextRunXML("tiêu đề mẫu"))) +
			`<p:clrMap bg1="lt1" tx1="dk1" bg2="lt2" tx2="dk2" accent1="accent1" accent2="accent2" accent3="accent3" accent4="accent4" accent5="accent5" accent6="accent6" hlink="hlink" folHlink="folHlink"/><p:sldLayoutIdLst><p:sldLayoutId id="2147483649" r:id="r1"/></p:sldLayoutIdLst><p:txStyles><p:titleStyle><a:lvl1pPr><a:defRPr sz="2400"><a:latin typeface="+mj-lt"/></a:defRPr></a:lvl1pPr></p:titleStyle><p:bodyStyle/><p:otherStyle/></p:txStyles></p:sldMaster>`,
		"ppt/slideMasters/_rels/slideMaster1.xml.rels": relationshipsXML(
			relationshipXML("r1", "slideLayout", "../slideLayouts/slideLayout1.xml"),
			relationshipXML("r2", "theme", "../theme/theme1.xml"),
		),
		"ppt/slideLayouts/slideLayout1.xml": xmlHeader + `<p:sldLayout` + slideNamespaces + `>` +
			slideTree(textShape(0, slideTextRunXML("tiêu đề mẫu"))) + `</p:sldLayout>`,
		"ppt/slideLayouts/_rels/slideLayout1.xml.rels": relationshipsXML(
			relationshipXML("r1", "slideMaster", "../slideMasters/slideMaster1.xml"),
		),
		"ppt/theme/theme1.xml": xmlHeader + `<a:theme` + slideNamespaces +
			` name="x"><a:themeElements><a:clrScheme name="x">` + colour + `</a:clrScheme><a:fontScheme name="x">` +
			face("majorFont", "UTM Avo") + face("minorFont", "Arial") +
			`</a:fontScheme><a:fmtScheme name="x"><a:fillStyleLst>` + fill + `</a:fillStyleLst><a:lnStyleLst>` +
			strings.Repeat(`<a:ln/>`, 3) + `</a:lnStyleLst><a:effectStyleLst>` +
			strings.Repeat(`<a:effectStyle><a:effectLst/></a:effectStyle>`, 3) + `</a:effectStyleLst><a:bgFillStyleLst>` +
			fill + `</a:bgFillStyleLst></a:fmtScheme></a:themeElements></a:theme>`,
		"ppt/notesSlides/notesSlide1.xml": xmlHeader + `<p:notes` + slideNamespaces + `>` +
			slideTree(textShape(1, slideTextRunXML("lời dặn người nói"))) + `</p:notes>`,
		"ppt/notesSlides/_rels/notesSlide1.xml.rels": relationshipsXML(relationshipXML("r1", "slide", "../slides/slide1.xml")),
	}

	for n, shapes := range slides {
		name := fmt.Sprintf("slides/slide%d.xml", n+1)
		hidden := ""
		if n > 0 && n == len(slides)-1 {
			hidden = ` show="0"`
		}

		types = append(types, override(name, "presentationml.slide"))
		links = append(links, relationshipXML(fmt.Sprintf("s%d", n), "slide", name))
		list += fmt.Sprintf(`<p:sldId id="%d" r:id="s%d"/>`, 256+n, n)
		from["ppt/"+name] = xmlHeader + `<p:sld` + slideNamespaces + hidden + `>` + slideTree(shapes) + `</p:sld>`

		own := []string{relationshipXML("r1", "slideLayout", "../slideLayouts/slideLayout1.xml")}
		if n == 0 {
			own = append(own, relationshipXML("r2", "notesSlide", "../notesSlides/notesSlide1.xml"))
		}

		from[fmt.Sprintf("ppt/slides/_rels/slide%d.xml.rels", n+1)] = relationshipsXML(own...)
	}

	from["[Content_Types].xml"] = contentTypes("ppt/presentation.xml", "presentationml.presentation", types...)
	from["ppt/_rels/presentation.xml.rels"] = relationshipsXML(links...)
	from["ppt/presentation.xml"] = xmlHeader + `<p:presentation` + slideNamespaces + `><p:sldMasterIdLst><p:sldMasterId id="2147483648" r:id="r1"/></p:sldMasterIdLst><p:sldIdLst>` + list + `</p:sldIdLst><p:sldSz cx="9144000" cy="6858000"/><p:notesSz cx="6858000" cy="9144000"/></p:presentation>`
	return writeArchive(t, "x.pptx", from)
}

// powerPointSamples returns files as written by PowerPoint and compatible programs.
func powerPointSamples(t *testing.T) []officeSample {
	t.Helper()
	dated := textShape(
		1,
		slideTextRunXML("Báo cáo kinh tế, ngày ")+
			`<a:fld id="{5BCAD085-E8A6-8845-BD4E-CB4CCA059FC4}" type="datetime1"><a:rPr lang="vi-VN"/><a:pPr/><a:t>9/5/2026</a:t></a:fld>`,
	) +
		textShape(2, `<a:r><a:rPr lang="en-US"><a:latin typeface=".VnTimeH" pitchFamily="34"/></a:rPr><a:t>Uû ban nh©n d©n</a:t></a:r>`)

	titled := textShape(0, slideTextRunXML("Tình hình quý III"))
	unwanted := []string{"trang ẩn", "lời dặn", "mẫu"}
	shown := []string{"ngày 9/5/2026", "UỶ BAN NHÂN DÂN"}

	return []officeSample{
		{
			name:          "PowerPoint: dates, notes and a hidden slide",
			wantPages:     2,
			wantTexts:     append([]string{"sau"}, shown...),
			unwantedTexts: append([]string{"lacks"}, unwanted...),
			file:          writePptx(t, dated, textShape(1, slideTextRunXML("sau")), textShape(1, slideTextRunXML("trang ẩn"))),
		},
		{
			name:          "PowerPoint: a theme's font that is not there",
			wantPages:     1,
			wantTexts:     []string{"Tình hình quý III", "lacks UTM Avo"},
			unwantedTexts: unwanted,
			file:          writePptx(t, titled),
		},
		{
			name:          "PowerPoint 97",
			saveAs:        ppt,
			wantPages:     1,
			wantTexts:     append([]string{"Tình hình quý III", "lacks UTM Avo", "ngày 08/05/2026"}, shown[1:]...),
			unwantedTexts: unwanted,
			file:          writePptx(t, titled+dated, textShape(1, slideTextRunXML("trang ẩn"))),
		},
		{
			name:          "LibreOffice Impress",
			saveAs:        odp,
			wantPages:     1,
			wantTexts:     append([]string{"Tình hình quý III", "lacks UTM Avo", "ngày 08/05/2026"}, shown[1:]...),
			unwantedTexts: unwanted,
			file:          writePptx(t, titled+dated, textShape(1, slideTextRunXML("trang ẩn"))),
		},
	}
}

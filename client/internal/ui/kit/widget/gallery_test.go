package widget_test

import (
	"context"
	"image"
	"reflect"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/uitest"
)

// The gallery shows every widget in each state. `make gallery` saves its pages as images.
func TestGallery(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, g := range []struct {
		name     string
		language i18n.Language
		options  theme.Options
		size     fyne.Size
		content  func() fyne.CanvasObject
	}{
		{"rows-vi-light", i18n.Vietnamese, theme.Options{Mode: theme.Light}, fyne.NewSize(1100, 980), rowsGallery},
		{"rows-en-dark", i18n.English, theme.Options{Mode: theme.Dark}, fyne.NewSize(1100, 980), rowsGallery},
		{"rows-phone", i18n.Vietnamese, theme.Options{Mode: theme.Light}, fyne.NewSize(360, 1500), rowsGallery},
		{"controls-vi-light", i18n.Vietnamese, theme.Options{Mode: theme.Light}, fyne.NewSize(1100, 900), controlsGallery},
		{"controls-en-dark", i18n.English, theme.Options{Mode: theme.Dark}, fyne.NewSize(1100, 900), controlsGallery},
		{"controls-200", i18n.Vietnamese, theme.Options{Mode: theme.Light, Scale: 2}, fyne.NewSize(1280, 1900), controlsGallery},
		{"rows-mouse", i18n.Vietnamese, theme.Options{Mode: theme.Light, Mouse: true}, fyne.NewSize(1100, 760), rowsGallery},
		{"controls-mouse", i18n.Vietnamese, theme.Options{Mode: theme.Light, Mouse: true}, fyne.NewSize(1100, 900), controlsGallery},
		{"states", i18n.Vietnamese, theme.Options{Mode: theme.Light}, fyne.NewSize(800, 860), statesGallery},
		{"states-mouse-dark", i18n.Vietnamese, theme.Options{Mode: theme.Dark, Mouse: true}, fyne.NewSize(800, 680), statesGallery},
		{
			"states-high-contrast",
			i18n.Vietnamese,
			theme.Options{Mode: theme.Light, HighContrast: true},
			fyne.NewSize(800, 860),
			statesGallery,
		},
		{"reader-vi-light", i18n.Vietnamese, theme.Options{Mode: theme.Light}, fyne.NewSize(1180, 760), readerGallery},
		{"reader-en-dark", i18n.English, theme.Options{Mode: theme.Dark}, fyne.NewSize(800, 600), readerGallery},
	} {
		t.Run(g.name, func(t *testing.T) {
			app := test.NewTempApp(t)
			theme.Apply(app, g.options)
			i18n.SetLanguage(g.language)
			defer i18n.SetLanguage(i18n.Vietnamese)

			w := test.NewTempWindow(t, g.content())
			w.SetPadded(false)
			w.Resize(g.size)
			uitest.AssertSnapshot(t, "gallery/"+g.name, w.Canvas())
			before := w.Canvas().Capture()
			uitest.AssertSurvivesRendererDrop(t, w.Canvas())
			if !reflect.DeepEqual(w.Canvas().Capture(), before) {
				t.Error("what was out of sight for a minute comes back as another picture")
			}

			for len(pageViewsToClose) > 0 {
				pageViewsToClose[0].Close()
				pageViewsToClose = pageViewsToClose[1:]
			}
		})
	}
}

const longTitle = "Tờ trình về việc ban hành Nghị quyết quy định mức chi hỗ trợ chuyển đổi số cho các đơn vị sự nghiệp công lập trên địa bàn giai đoạn 2027 - 2030"

func rowsGallery() fyne.CanvasObject {
	tap := func() {}
	failed := widget.NewProgressRow(icons.FileText, "Phụ lục 2 Danh mục công trình.pdf")
	failed.OnRetry = tap
	failed.Set(widget.Failed, 0, i18n.Refusal("pdf_encrypted"))
	running := widget.NewProgressRow(icons.FileText, "TTr-12 Nội dung trình Hội đồng nhân dân.pdf")
	running.OnCancel = tap
	running.Set(widget.Running, 0.62, sampleText("Đang xử lý, trang 17/27", "Processing, page 17 of 27"))
	done := widget.NewProgressRow(icons.FileText, "Báo cáo kinh tế - xã hội.pdf")
	done.Set(widget.Done, 1, i18n.T("desk.pages_size", 64, i18n.FormatFileSize(4_200_000)))

	return widget.NewScroll(widget.Column(0,
		widget.NewTopBar(i18n.T("agenda.title"), tap, "Phiên họp thường kỳ tháng 11",
			widget.NewChip(i18n.T("meetings.open"), widget.ChipPositive),
			widget.NewChip(i18n.T("agenda.done"), widget.ChipNeutral).WithIcon(icons.Check)),
		widget.WithPadding(galleryGap, galleryGap, widget.Column(10,
			widget.NewBanner(
				widget.BannerOffline,
				sampleText(
					"Mất kết nối: ghi chú và phiếu được lưu trên máy, sẽ tự gửi khi có mạng",
					"No connection: notes and votes are kept on this device and sent when the network is back",
				),
				"",
				nil,
			),
			widget.NewBanner(
				widget.BannerReturnToPresenter,
				i18n.T("reader.presenter_on", 12),
				i18n.T("reader.back_to_presenter", 12),
				tap,
			),
			widget.NewBanner(widget.BannerNotice, i18n.N("desk.lacking", 2), "", nil),
			widget.NewCard(
				widget.CardData{
					Badge:       widget.Badge{Text: "1", ShowsCheckMark: true},
					Title:       "Báo cáo tình hình kinh tế - xã hội tháng 11",
					Subtitle:    "Sở Tài chính · " + i18n.N("agenda.documents", 3),
					ShowChevron: true,
				},
				tap,
			),
			widget.NewCard(widget.CardData{
				Badge:       widget.Badge{Text: "2", IsCurrent: true},
				Title:       "Nội dung trình Hội đồng nhân dân",
				Subtitle:    "Sở Tài chính · " + i18n.N("agenda.documents", 4),
				Selected:    true,
				ShowChevron: true,
				Chips:       []*widget.Chip{widget.NewChip(i18n.T("agenda.running"), widget.ChipAccent)},
			}, tap),
			widget.NewCard(widget.CardData{
				Badge:       widget.Badge{Text: "7a"},
				Title:       longTitle,
				Subtitle:    "Sở Khoa học và Công nghệ",
				ShowChevron: true,
				Chips: []*widget.Chip{
					widget.NewChip(i18n.T("state.restricted"), widget.ChipNeutral).WithIcon(icons.Lock),
					widget.NewChip(i18n.T("agenda.postponed"), widget.ChipNeutral),
				},
			}, tap),
			widget.NewCard(widget.CardData{
				Badge:    widget.Badge{Icon: icons.Monitor},
				Title:    "Phòng họp B",
				Subtitle: i18n.T("join.silent"),
				Chips:    []*widget.Chip{widget.NewChip(i18n.T("state.offline_short"), widget.ChipOffline)},
			}, nil),
			widget.NewCard(
				widget.CardData{
					Badge:    widget.Badge{Text: "3"},
					Title:    "Đề án chuyển đổi số",
					Subtitle: "18/30 phút",
					Compact:  true,
					Selected: true,
				},
				tap,
			),
			running, failed, done,
		)),
	))
}

const galleryGap = 16

// statesGallery shows the tabs, each kind of chip, and the buttons and rows in each state.
func statesGallery() fyne.CanvasObject {
	chips := widget.NewWrappingRow(8)
	rows := widget.Column(0)
	for kind, text := range []string{"Hạn chế", "Đã xác nhận", "Mới", "Hạn 30/12", "Quá hạn 1 ngày", "Mất kết nối", "Chung"} {
		chips.Add(widget.NewChip(text, widget.ChipKind(kind)))
	}

	out := widget.Column(
		galleryGap,
		widget.NewTabs([]string{"Chương trình", "Thành phần", "Ghi chú của tôi", "Văn bản"}, 0, func(int) {}),
		chips,
	)

	for _, state := range []struct {
		name  string
		enter func(*widget.Pressable)
	}{
		{"Normal", func(*widget.Pressable) {}}, {"Hovered", func(p *widget.Pressable) { p.MouseIn(nil) }},
		{"Focused", (*widget.Pressable).FocusGained}, {"Disabled", (*widget.Pressable).Disable},
	} {
		buttons := widget.NewWrappingRow(galleryGap)
		for _, kind := range []widget.ButtonKind{widget.ButtonFilled, widget.ButtonTinted, widget.ButtonPlain, widget.ButtonDestructive} {
			b := widget.NewButton(state.name, kind, func() {})
			state.enter(&b.Pressable)
			buttons.Add(b)
		}
		row := widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: state.name, ShowChevron: true}, func() {})
		state.enter(&row.Pressable)
		out.Add(buttons)
		rows.Add(row)
	}

	out.Add(rows)
	out.Add(widget.NewCard(
		widget.CardData{
			Badge:       widget.Badge{Icon: icons.FilePenLine},
			Title:       "Dự thảo kết luận chờ duyệt",
			IsWaiting:   true,
			ShowChevron: true,
		},
		func() {},
	))

	out.Add(widget.NewBanner(widget.BannerInfo, i18n.T("state.restricted_now"), "", nil))
	out.Add(widget.NewBanner(widget.BannerSuccess, "Đã gửi ý kiến", "", nil))
	out.Add(widget.NewBanner(widget.BannerError, i18n.Refusal("pdf_encrypted"), i18n.T("common.retry"), func() {}))
	return widget.NewScroll(widget.WithPadding(galleryGap, galleryGap, out))
}

func TestGalleryMenu(t *testing.T) {
	theme.Apply(test.NewTempApp(t), theme.Options{Mode: theme.Light})
	for name, width := range map[string]float32{"phone": 360, "tablet": 800} {
		w := test.NewTempWindow(t, rowsGallery())
		ranAfterClosing := false
		w.SetPadded(false)
		w.Resize(fyne.NewSize(width, 600))

		widget.ShowMenu(w.Canvas(), widget.MenuItem{Icon: icons.Bookmark, Label: "Đánh dấu trang"},
			widget.MenuItem{
				Icon:  icons.Download,
				Label: "Lưu bản có ghi chú",
				Run:   func() { ranAfterClosing = w.Canvas().Overlays().Top() == nil },
			})

		uitest.AssertSnapshot(t, "gallery/menu-"+name, w.Canvas())
		uitest.TapText(w.Canvas(), "Lưu bản có ghi chú")
		if !ranAfterClosing {
			t.Errorf("%s: the action did not run, or the menu was still open", name)
		}
	}
}

func controlsGallery() fyne.CanvasObject {
	tap := func() {}
	disabled := widget.NewButton(i18n.T("vote.chair.open"), widget.ButtonFilled, tap)
	disabled.SetEnabled(false)
	selected := widget.NewIconButton(icons.LayoutGrid, i18n.T("reader.contents"), tap)
	selected.SetSelected(true)
	off := widget.NewIconButton(icons.Pencil, i18n.T("reader.pen"), tap)
	off.SetEnabled(false)
	wrong := input.NewTextField(i18n.T("join.address"), i18n.T("join.address_hint"))
	wrong.SetText("192.168.1")
	wrong.SetError(i18n.T("join.address_bad"))
	help := input.NewTextField(i18n.T("desk.date"), i18n.T("desk.date_hint"))

	pad := input.NewPINPad(func(string) {})
	for _, r := range "1234567" {
		pad.TypedRune(r)
	}

	pad.SetMessage(i18n.Refusal("wrong_pin"), true)
	bar := widget.NewProgressBar()
	bar.Set(0.89, theme.PositiveColor)

	return widget.NewScroll(widget.WithPadding(20, 20, widget.Column(18,
		widget.NewText(i18n.T("join.title"), widget.StyleTitle),
		widget.NewWrappingRow(12,
			widget.NewButton(i18n.T("agenda.enter_presented"), widget.ButtonFilled, tap).WithHeight(widget.ButtonHeightLarge),
			widget.NewButton(sampleText("Đăng ký phát biểu", "Ask for the floor"), widget.ButtonTinted, tap).
				WithHeight(widget.ButtonHeightLarge).
				WithIcon(icons.Hand),
			disabled,
			widget.NewButton(i18n.T("common.delete"), widget.ButtonDestructive, tap).WithIcon(icons.Trash2),
			widget.NewButton(i18n.T("signin.not_me"), widget.ButtonPlain, tap)),
		widget.NewWrappingRow(4, selected,
			widget.NewIconButton(icons.List, i18n.T("agenda.title"), tap), off,
			widget.NewIconButton(icons.Search, i18n.T("common.search"), tap),
			widget.NewIconButton(icons.Bookmark, sampleText("Đánh dấu", "Bookmark"), tap),
			widget.NewIconButton(icons.ChevronLeft, i18n.T("reader.previous"), tap).WithLabelBeside(),
			widget.NewIconButton(icons.ChevronRight, "", tap),
			input.NewChoice([]string{i18n.T("reader.private_layer"), i18n.T("reader.shared_layer")}, 0, nil),
			widget.NewChip(i18n.T("reader.shared_note"), widget.ChipSharedAnnotation)),
		widget.Row(24, 1, widget.MaxWidth(340, pad), widget.Column(14, wrong, help,
			widget.NewPanel(widget.Column(8, widget.NewText(i18n.T("vote.chair.present"), widget.StyleSecondary),
				widget.Row(
					10,
					1,
					widget.NewText("17", widget.StyleLargeNumber),
					widget.NewText(sampleText("/ 19 thành viên", "of 19 members"), widget.StyleCardTitle.Colored(theme.SecondaryTextColor)),
				),
				bar, widget.NewText(
					sampleText(
						"Đủ điều kiện tiến hành phiên họp (tối thiểu 13/19 thành viên)",
						"The meeting may be held (at least 13 of 19 members)",
					),
					widget.StyleSecondary.Colored(theme.PositiveColor),
				))))),
		widget.EmptyState(
			icons.Wifi,
			i18n.T("join.none"),
			i18n.T("join.none_help"),
			widget.NewButton(sampleText("Nhập địa chỉ", "Enter address"), widget.ButtonTinted, tap),
		),
	)))
}

// readerGallery shows a loading document beside its agenda, and a confirmation dialog.
func readerGallery() fyne.CanvasObject {
	tap := func() {}
	view := pageview.NewPageView()
	side := widget.NewScroll(widget.WithPadding(8, 0, widget.Column(4,
		widget.NewCard(
			widget.CardData{
				Badge:    widget.Badge{Text: "1", ShowsCheckMark: true},
				Title:    "Kinh tế - xã hội tháng 11",
				Subtitle: i18n.T("agenda.minutes_used", 42, 40),
				Compact:  true,
			},
			tap,
		),
		widget.NewCard(
			widget.CardData{
				Badge:    widget.Badge{Text: "2", IsCurrent: true},
				Title:    longTitle,
				Subtitle: i18n.T("agenda.minutes_used", 18, 30),
				Compact:  true,
				Selected: true,
			},
			tap,
		),
		widget.NewCard(
			widget.CardData{
				Badge:    widget.Badge{Text: "3"},
				Title:    "Quy hoạch khu đô thị ven sông",
				Subtitle: i18n.T("agenda.minutes", 40),
				Compact:  true,
			},
			tap,
		))))

	column := pane.WithSidebar(view, side, 320)
	bar := widget.WithPadding(12, 4, widget.NewWrappingRow(4,
		widget.NewIconButton(icons.LayoutGrid, i18n.T("reader.contents"), tap),
		widget.NewIconButton(icons.Hand, sampleText("Phát biểu", "Speak"), tap),
		widget.NewIconButton(icons.ChevronLeft, i18n.T("reader.previous"), tap),
		widget.NewText(i18n.T("reader.page_short", 4, 27), widget.StyleStrong),
		widget.NewIconButton(icons.ChevronRight, i18n.T("reader.next"), tap)))

	frame := widget.NewTopMiddleBottomLayout(
		widget.NewTopBar(i18n.T("agenda.title"), tap, longTitle, widget.NewChip(i18n.T("reader.presenter_on", 12), widget.ChipNeutral)),
		column,
		bar,
	)

	view.SetSource(blockingSource{}, 4)
	pageViewsToClose = append(pageViewsToClose, view)
	return frame
}

// pageViewsToClose lists the PageViews that the gallery test has created. The test must close them to stop their
// background work.
var pageViewsToClose []*pageview.PageView

// blockingSource is a Source whose images never arrive.
type blockingSource struct{}

func (blockingSource) Pages() int                           { return 27 }
func (blockingSource) PageSize(int) (width, height float32) { return 595, 842 }

func (blockingSource) PageImage(ctx context.Context, _, _ int) (*image.RGBA, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func (s blockingSource) Tile(ctx context.Context, page, width, _, _ int) (*image.RGBA, error) {
	return s.PageImage(ctx, page, width)
}

// The snapshot shows the dark backdrop, the panel and the red button of a destructive confirmation.
func TestGalleryDialog(t *testing.T) {
	app := test.NewTempApp(t)
	theme.Apply(app, theme.Options{Mode: theme.Light})
	w := test.NewTempWindow(t, rowsGallery())
	w.SetPadded(false)
	w.Resize(fyne.NewSize(800, 520))

	sheet := widget.NewConfirmDialog(widget.Confirmation{
		Title:       i18n.T("chair.close_ask"),
		HelpText:    i18n.T("chair.close_help"),
		YesLabel:    i18n.T("chair.close_meeting"),
		NoLabel:     i18n.T("common.cancel"),
		Destructive: true,
	}, nil)

	sheet.ShowOn(w.Canvas())
	uitest.AssertSnapshot(t, "gallery/sheet", w.Canvas())
}

// sampleText returns sample text in the current language.
func sampleText(vietnamese, english string) string {
	if i18n.CurrentLanguage() == i18n.English {
		return english
	}
	return vietnamese
}

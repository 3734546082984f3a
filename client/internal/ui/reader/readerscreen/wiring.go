package readerscreen

import (
	"context"

	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/reader/inkview"
	"phonghop/client/internal/ui/shell"
)

func newPage(env shell.Env, meetingID string) *Page {
	o := display.ReaderOptions{Cursor: meetingCursor{env.Reader, meetingID}}
	o.File.Meeting = meetingID
	return newPageWith(env, o)
}

// newPageWith creates the parts of a reader. Each part uses only those that are created before it, apart from the callbacks
// that are set at the end.
func newPageWith(env shell.Env, o display.ReaderOptions) *Page {
	ctx, cancel := context.WithCancel(context.Background())
	core := newReaderCore(env, o)

	// Moving through the document.
	ink := &inkLayer{core: core, inkService: env.Annotations, marks: o.Marks}
	turner := &pageTurner{readerCore: core, readerService: env.Reader}
	reflow := newReflowView(core, ink, turner.turnPages)
	navigator := &areaNavigator{readerCore: core, reflow: reflow}
	search := newSearchHighlights(ctx, core, env, reflow)
	bookmarks := &bookmarkList{readerCore: core, readerService: env.Reader}
	pages := &pageList{readerCore: core, ink: ink, bookmarks: bookmarks, maxListedOutlineEntries: outlinePageSize}
	documentMenu := &documentMenu{readerCore: core, env: env, recent: &stateOf(env).recent}

	// Annotating.
	history := &inkHistory{readerCore: core, inkService: env.Annotations, ink: ink, navigator: navigator}
	palette := &toolPalette{
		readerCore: core,
		inkService: env.Annotations,
		ink:        ink,
		reflow:     reflow,
		history:    history,
		usesPen:    &stateOf(env).usesPen,
	}
	paper := &writingSpace{
		readerCore:    core,
		readerService: env.Reader,
		inkService:    env.Annotations,
		ink:           ink,
		reflow:        reflow,
		navigator:     navigator,
		palette:       palette,
	}
	notes := &noteEditor{readerCore: core, inkService: env.Annotations, ink: ink, palette: palette, ctx: ctx}
	marks := &markBar{readerCore: core, inkService: env.Annotations, ink: ink, notes: notes}
	annotator := &annotator{readerCore: core, ink: ink, palette: palette, paper: paper, notes: notes}
	layerActions := &sharedLayerActions{readerCore: core, inkService: env.Annotations, ink: ink}

	// The sitting.
	follower := &viewportFollower{readerCore: core}
	projector := &viewportSender{readerCore: core, readerService: env.Reader, ink: ink, reflow: reflow}
	presenter := &presenterActions{
		readerCore:    core,
		readerService: env.Reader,
		chairService:  env.Chair,
		commands:      env.Device,
		projector:     projector,
	}
	floor := newFloorControls(core, env)

	// The content of the document.
	text := &textLayer{readerCore: core, ink: ink, ctx: ctx}
	selection := &textSelection{
		readerCore: core,
		inkService: env.Annotations,
		ink:        ink,
		search:     search,
		notes:      notes,
		text:       text,
	}
	comments := &fileComments{readerCore: core, search: search}
	textActions := &textActions{
		readerCore: core,
		ink:        ink,
		reflow:     reflow,
		projector:  projector,
		text:       text,
		selection:  selection,
		comments:   comments,
	}
	exporter := &documentExporter{readerCore: core, inkService: env.Annotations}
	signatures := &signatureInfo{readerCore: core, exporter: exporter}
	changes := newChangeList(core, env, navigator)
	changes.state.IsOn = o.MarksChanges
	versions := &documentVersions{readerCore: core, readerService: env.Reader, changes: changes}
	toasts := notifier{
		shell:          env.Shell,
		commands:       env.Device,
		meetingID:      core.meetingID,
		loadMeeting:    env.Agenda.Meeting,
		openNewVersion: versions.openChanges,
		showArea:       navigator.ShowArea,
	}
	tracker := &meetingChangeTracker{readerCore: core, ink: ink, toasts: toasts}

	// The page view.
	layout := &pageLayout{readerCore: core, readerService: env.Reader, paper: paper, projector: projector}
	pageDisplay := &pageDisplay{
		hostHighlights: o.Highlights,
		readerCore:     core,
		recent:         &stateOf(env).recent,
		ink:            ink,
		navigator:      navigator,
		search:         search,
		paper:          paper,
		follower:       follower,
		projector:      projector,
		text:           text,
		changes:        changes,
		layout:         layout,
	}
	input := &inputHandler{
		readerCore:  core,
		ink:         ink,
		reflow:      reflow,
		search:      search,
		bookmarks:   bookmarks,
		palette:     palette,
		notes:       notes,
		marks:       marks,
		follower:    follower,
		projector:   projector,
		textActions: textActions,
		layout:      layout,
	}

	// The widgets around the page.
	panelContent := &panelContent{
		readerCore:   core,
		search:       search,
		bookmarks:    bookmarks,
		pages:        pages,
		layerActions: layerActions,
		presenter:    presenter,
		comments:     comments,
		signatures:   signatures,
		changes:      changes,
		layout:       layout,
	}
	notices := &documentNotices{
		readerCore:    core,
		readerService: env.Reader,
		turner:        turner,
		ink:           ink,
		reflow:        reflow,
		search:        search,
		textActions:   textActions,
		signatures:    signatures,
		versions:      versions,
		tracker:       tracker,
	}
	messages := &messageBar{readerCore: core, env: env, annotator: annotator, floor: floor, notices: notices}
	actions := &pageActions{
		readerCore: core,
		ink:        ink,
		navigator:  navigator,
		paper:      paper,
		follower:   follower,
		floor:      floor,
		text:       text,
		comments:   comments,
		changes:    changes,
		versions:   versions,
		tracker:    tracker,
		notices:    notices,
	}
	menu := &toolsMenu{
		readerCore:  core,
		env:         env,
		inkService:  env.Annotations,
		ink:         ink,
		reflow:      reflow,
		search:      search,
		bookmarks:   bookmarks,
		history:     history,
		palette:     palette,
		paper:       paper,
		floor:       floor,
		text:        text,
		comments:    comments,
		exporter:    exporter,
		signatures:  signatures,
		changes:     changes,
		versions:    versions,
		actions:     actions,
		screenItems: o.Menu,
	}
	toolbar := &toolbar{
		readerCore:   core,
		turner:       turner,
		ink:          ink,
		search:       search,
		pages:        pages,
		documentMenu: documentMenu,
		history:      history,
		palette:      palette,
		presenter:    presenter,
		actions:      actions,
		menu:         menu,
	}
	indicators := &statusIndicators{
		readerCore:  core,
		ink:         ink,
		reflow:      reflow,
		palette:     palette,
		textActions: textActions,
		signatures:  signatures,
		actions:     actions,
		toolbar:     toolbar,
	}
	topBar := &topBar{readerCore: core, documentMenu: documentMenu, floor: floor, indicators: indicators}
	bars := &barCache{readerCore: core, turner: turner, toolbar: toolbar, topBar: topBar}

	r := &Page{
		Env:              env,
		readerCore:       core,
		inputHandler:     input,
		areaNavigator:    navigator,
		searchHighlights: search,
		textSelection:    selection,
		floorControls:    floor,
		ink:              ink,
		annotator:        annotator,
		reflow:           reflow,
		textActions:      textActions,
		follower:         follower,
		pageDisplay:      pageDisplay,
		versions:         versions,
		tracker:          tracker,
		pages:            pages,
		panelContent:     panelContent,
		placeholder:      &pagePlaceholder{readerCore: core, scroll: pane.NewScroll()},
		notices:          notices,
		messages:         messages,
		indicators:       indicators,
		bars:             bars,
		cancel:           cancel,
	}

	ink.attach(inkview.Callbacks{
		OnGesture:    annotator.onGesture,
		OnNote:       notes.startNote,
		OnMarkTapped: marks.open,
		PageText:     text.pageText,
	})
	palette.toolbarLayout = toolbar.currentLayout
	notes.isOnTop = func() bool { return env.Shell.TopView() == pane.View(r) }
	projector.onSent = pageDisplay.updateHighlights
	core.panels.onToggled = func(open sidePanelKind) {
		textActions.hideComment()
		if open != pagesPanel {
			pages.close()
		}
	}

	view := core.pageView
	view.PageText = text.describe
	view.OnSelectionChanged = selection.onSelectionChanged
	view.OnTappedAt = input.handleTapAt
	view.SetColorMode(env.Shell.Preferences().Paper)
	view.OnAdjacentViewsChanged = func() {
		pageDisplay.updateHighlights()
		ink.showOnAdjacentPages()
	}
	view.OnPageTurn = input.handlePageTurn
	view.OnViewportMoved = input.handleScrollOrZoom

	return r
}

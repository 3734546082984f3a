package rules

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/roster"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(
		t,
		"rules",
		fakeWithRules,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.Open() },
	)

	suite.TakeScreenshot(
		t,
		"rules-phone-en-dark",
		fakeWithRules,
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.DarkTheme,
		func(b harness) { b.UI.Open() },
	)

	suite.TakeScreenshot(
		t,
		"days-off",
		fakeWithRules,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.editDaysOff(sampleRules().DaysOffByYear[0]) },
	)

	suite.TakeScreenshot(
		t,
		"days-off-200",
		fakeWithRules,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LargeTextTheme,
		func(b harness) { b.UI.editDaysOff(sampleRules().DaysOffByYear[1]) },
	)

	suite.TakeScreenshot(
		t,
		"rule",
		fakeWithRules,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.openRule("built-in 0") },
	)

	suite.TakeScreenshot(
		t,
		"rule-form",
		fakeWithRules,
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) { b.UI.editRule(sampleRules().CustomRules[0].Rule) },
	)

	suite.TakeScreenshot(
		t,
		"rule-form-phone-200-en",
		fakeWithRules,
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.LargeTextTheme,
		func(b harness) {
			b.UI.editRule(roster.Rule{Base: roster.VoteBaseCastBallots, Need: roster.Fraction{Num: 3, Den: 5}})
		},
	)
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"rules":     func(b harness) { b.UI.Open() },
		"rule form": func(b harness) { b.UI.editRule(defaultRule()) },
	})
}

package roomclock

import (
	"crypto/rand"
	"maps"
	"math"
	"slices"
	"time"

	"phonghop/shared/protocol"
)

// Devices are counted by person, so that one account cannot outvote the others.
const (
	// maxOrdinaryGap is the longest time since the last good time that one device can support: a long weekend. Any other
	// time needs two.
	maxOrdinaryGap = 4 * 24 * time.Hour
	// minDevicesToMove is how many devices must agree to give the room a time that the host does not have. They must also be
	// three quarters of all devices.
	minDevicesToMove = 5
	// minDevicesToWarn is how many devices must agree with each other against a verified time before the desk is warned.
	minDevicesToWarn = 3
	// probation is how long more devices can overrule the few that supported a time.
	probation = 12 * time.Hour
	never     = time.Duration(math.MaxInt64)
	// maxPeriods bounds the stored periods of doubt. The oldest are forgotten.
	maxPeriods = 64
)

// period is a time of doubt within one run of the server. Its room times are all wrong by the same amount.
type period struct {
	ID string `json:"id"`
	// From and To are room times. To is as of the last save.
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
	// MinCorrection is the smallest possible correction, which follows from the last good time.
	MinCorrection time.Duration `json:"min_correction"`
	// DeviceCorrection is the correction according to the largest group of devices, which had DeviceCount members.
	DeviceCorrection time.Duration `json:"device_correction,omitempty"`
	DeviceCount      int           `json:"device_count,omitempty"`
	// EndedByJump means that the next period began in the same run, when the system clock jumped forward.
	EndedByJump bool `json:"ended_by_jump,omitempty"`
	// WasBehind means that the system clock was before the last good time, so that the room continued from that time.
	WasBehind  bool          `json:"was_behind,omitempty"`
	IsResolved bool          `json:"is_resolved,omitempty"`
	Correction time.Duration `json:"correction,omitempty"`
}

func (p period) isOpen() bool { return !p.IsResolved }

// Report records the time that a signed-in person's device shows now. Do not report a device on the server's own host,
// because it has the same clock. A zero or implausible time is ignored. If the report ends a doubt, the listeners have
// run when it returns.
func (c *Clock) Report(person string, deviceTime time.Time) {
	if c.isSimulated || !isPlausible(deviceTime) {
		return
	}

	elapsed := c.lockAndObserve()
	before := c.problem()
	c.originByPerson[person] = deviceTime.Add(-elapsed)
	c.weighEvidence()
	changed := c.problem() != before
	c.mu.Unlock()

	if changed {
		c.publish()
	}
}

// Problem returns the current problem of the clock, or "" if there is none.
func (c *Clock) Problem() protocol.ClockProblem {
	c.lockAndObserve()
	defer c.mu.Unlock()
	return c.problem()
}

func (c *Clock) problem() protocol.ClockProblem {
	if c.isSimulated {
		return ""
	}

	supporters := c.countAgreeing(c.origin)
	switch others := len(c.originByPerson) - supporters; {
	case c.doubt == protocol.ClockUnverified && others > supporters:
		return protocol.ClockDisputed
	case c.doubt != "":
		return c.doubt
	case others >= minDevicesToWarn && others > supporters:
		if _, size := c.largestGroup(); size >= minDevicesToWarn && size > supporters {
			return protocol.ClockDevicesDiffer
		}
	}

	if !agree(c.origin, c.systemOrigin) {
		return protocol.ClockSystemDiffers
	}

	return ""
}

// weighEvidence begins or ends a doubt. Devices never change a verified time, because an administrator could
// otherwise create accounts and use them to close a poll early.
func (c *Clock) weighEvidence() {
	if c.doubt == "" && c.source.Monotonic() < c.verifiedAt {
		c.checkProbation()
	}

	switch {
	case c.doubt == "": // the time is trusted already
	case c.isSupported(c.systemOrigin):
		c.trust(c.systemOrigin, true)
	case c.isSupported(c.origin):
		c.trust(c.origin, true)
	default:
		if origin, size := c.largestGroup(); size >= minDevicesToMove && 4*size >= 3*len(c.originByPerson) && c.mayMoveTo(origin) {
			c.trust(origin, true)
		}
	}
}

// checkProbation verifies a trusted time, or puts it in doubt. Its first supporter may have had the same error as the host.
func (c *Clock) checkProbation() {
	switch supporters, rivals := c.countSupport(c.origin); {
	case rivals > supporters && c.lowerOrigin.IsZero():
		c.beginDoubt(protocol.ClockDisputed, c.origin)
	case rivals > supporters:
		c.beginDoubt(protocol.ClockDisputed, c.lowerOrigin)
	case supporters >= minDevicesToMove:
		c.verifiedAt = 0
	case supporters > 0:
		c.verifiedAt = min(c.verifiedAt, c.source.Monotonic()+probation)
	}
}

// isSupported reports whether enough clocks agree with one of the host's own times. Two clocks are rarely wrong by the
// same amount, so few are enough, unless another group is as large.
func (c *Clock) isSupported(origin time.Time) bool {
	needed := 2
	if gap := origin.Sub(c.lowerOrigin); gap >= -Tolerance && gap <= maxOrdinaryGap {
		needed = 1
	}
	supporters, rivals := c.countSupport(origin)
	return supporters >= needed && supporters > rivals
}

// countSupport returns how many clocks agree with a time, and the size of the largest group of other devices. A time server
// counts as one clock, because a router may serve a wrong time. It does not count against a stored correction.
func (c *Clock) countSupport(origin time.Time) (supporters, rivals int) {
	others := maps.Clone(c.originByPerson)
	maps.DeleteFunc(others, func(_ string, o time.Time) bool { return agree(o, origin) })
	_, rivals = largestGroup(others)
	supporters = len(c.originByPerson) - len(others)

	isCorrected := c.doubt == protocol.ClockUnverified && !agree(c.origin, c.systemOrigin)
	if agree(origin, c.systemOrigin) && !isCorrected && c.source.IsSynced() {
		supporters++
	}

	return supporters, rivals
}

// mayMoveTo reports whether the devices may give the room a time. It must not be before the last good time. It must not be
// later than the host's times either, unless those are known to be behind.
func (c *Clock) mayMoveTo(origin time.Time) bool {
	isLater := origin.After(c.origin) && origin.After(c.systemOrigin)
	return origin.Sub(c.lowerOrigin) >= -Tolerance && (!isLater || c.systemOrigin.Sub(c.lowerOrigin) < -Tolerance)
}

func (c *Clock) countAgreeing(origin time.Time) (n int) {
	for _, o := range c.originByPerson {
		if agree(o, origin) {
			n++
		}
	}
	return n
}

func (c *Clock) largestGroup() (median time.Time, size int) { return largestGroup(c.originByPerson) }

// largestGroup returns the median and the size of the largest group of clocks that all agree with each other.
func largestGroup(originByPerson map[string]time.Time) (median time.Time, size int) {
	all := slices.SortedFunc(maps.Values(originByPerson), time.Time.Compare)
	first := 0
	for last := range all {
		for !agree(all[first], all[last]) {
			first++
		}
		if n := last - first + 1; n > size {
			median = all[first+n/2]
			size = n
		}
	}

	return median, size
}

// beginDoubt opens a period of doubt. lowerOrigin is that of the earliest possible true time.
func (c *Clock) beginDoubt(why protocol.ClockProblem, lowerOrigin time.Time) {
	now := c.origin.Add(c.source.Monotonic()).UTC().Truncate(time.Millisecond)
	c.doubt = why
	c.lowerOrigin = lowerOrigin

	c.periods = append(c.periods[max(len(c.periods)+1-maxPeriods, 0):], period{
		ID:            rand.Text()[:12],
		From:          now,
		To:            now,
		MinCorrection: lowerOrigin.Sub(c.origin),
		WasBehind:     why == protocol.ClockBehind,
	})
}

// updateOpenPeriod stores what is known about the current period of doubt.
func (c *Clock) updateOpenPeriod() {
	p := &c.periods[len(c.periods)-1]
	p.To = c.origin.Add(c.source.Monotonic()).UTC()
	if origin, size := c.largestGroup(); size > 0 {
		p.DeviceCorrection = roundStep(origin.Sub(c.origin))
		p.DeviceCount = size
	}
}

// trust sets the room's time and ends the doubt, if there is one.
func (c *Clock) trust(origin time.Time, isAutomatic bool) {
	by := roundStep(origin.Sub(c.origin))
	if c.doubt != "" {
		c.updateOpenPeriod()
		c.resolvePeriods(by)
	} else if by != 0 {
		c.pending.Shifts = append(c.pending.Shifts, Shift{To: c.origin.Add(c.source.Monotonic()), By: by})
	}

	if by != 0 {
		c.pending.Step += by
		c.pending.IsAutomatic = isAutomatic
		c.pending.DevicesMustReconnect = true
	}

	c.origin = c.origin.Add(by)
	c.doubt = ""
	c.verifiedAt = c.source.Monotonic() + probation

	if !c.isSimulated {
		c.unappliedStep += max(by, 0)
	}
}

// resolvePeriods gives all open periods their corrections. by is that of the current one.
func (c *Clock) resolvePeriods(by time.Duration) {
	var next period
	var back []Shift // oldest first; the others are newest first, so that no time is shifted into a range that comes later
	for i := len(c.periods) - 1; i >= 0 && c.periods[i].isOpen(); i-- {
		p := &c.periods[i]
		shift := Shift{From: p.From, To: p.To, By: by}
		if next.ID != "" {
			shift.By = p.estimateCorrection(next)
			if !p.EndedByJump {
				shift.To = p.To.Add(saveInterval) // the server may have been killed after the last save
			}
		}

		p.IsResolved = true
		p.Correction = shift.By
		next = *p

		if shift.By > 0 {
			c.pending.Shifts = append(c.pending.Shifts, shift)
		} else if shift.By < 0 {
			back = slices.Insert(back, 0, shift)
		}
	}

	c.pending.Shifts = append(c.pending.Shifts, back...)
	c.periods = slices.DeleteFunc(c.periods, func(p period) bool { return p.Correction == 0 })
}

// estimateCorrection returns the correction of an earlier period, which no monotonic clock connects with the present. next is
// the following period, whose correction is known.
func (p period) estimateCorrection(next period) time.Duration {
	maxCorrection := next.From.Add(next.Correction).Sub(p.To)
	isPossible := func(by time.Duration) bool { return by >= p.MinCorrection-Tolerance && by <= maxCorrection+Tolerance }

	isWrong := p.WasBehind || !isPossible(0)
	isQuickRestart := !p.EndedByJump && next.From.Sub(p.To).Abs() <= maxRestartGap
	agreesWithNext := (p.DeviceCorrection - next.Correction).Abs() <= Tolerance
	areDevicesCredible := p.DeviceCount > 1 || isWrong || agreesWithNext

	switch {
	case p.DeviceCount > 0 && isPossible(p.DeviceCorrection) && areDevicesCredible:
		if p.DeviceCorrection.Abs() <= Tolerance {
			return 0
		}
		return p.DeviceCorrection
	case (isWrong || isQuickRestart) && isPossible(next.Correction): // nobody set the system clock in between
		return next.Correction
	case !isPossible(0):
		return roundStep(maxCorrection) // as if the restart had taken no time
	}

	return 0
}

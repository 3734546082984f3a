package room_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/room"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/protocol"
)

// What nobody follows is let go after a while, and comes back whole.
func TestAMeetingThatNobodyFollowsIsLetGo(t *testing.T) {
	inRoom(t, func(t *testing.T, p *place) {
		p.opened()
		r := p.joins("member", "item/m1/i1")
		time.Sleep(10 * room.RestLook)
		if got := p.hall.Running(); !slices.Equal(got, []string{"m1"}) {
			t.Fatalf("running: %q, and somebody follows m1", got)
		}
		p.hall.Leave(r)
		key := p.key("head")
		first := <-p.send(key, "m1", show(3))
		before, list := p.view("desk", "m1"), p.hall.Meetings("desk")
		time.Sleep(3 * room.RestLook)
		if got := p.hall.Running(); len(got) > 0 {
			t.Fatalf("still in memory: %q", got)
		}
		same(t, "the list", p.hall.Meetings("desk"), list)
		same(t, "what is in it", p.view("desk", "m1"), before)
		same(t, "the same command again", <-p.send(key, "m1", show(3)), first)
		same(t, "and what is in it then", p.view("desk", "m1"), before)
		r = p.joins("member", "item/m1/i1")
		r.take(t)
		p.must("head", "m1", show(4))
		expect(t, "the next page", withoutPresence(r.take(t)), "event item/m1/i1 page.shown")
	})
}

// In a room that is in use devices leave all the time. That keeps no meeting but their own.
func TestWhoLeavesKeepsOnlyHisOwnMeeting(t *testing.T) {
	inRoom(t, func(t *testing.T, p *place) {
		p.opened()
		r := p.joins("member", "item/m1/i1")
		time.Sleep(3*room.RestLook - time.Second)
		p.hall.Leave(r)
		time.Sleep(time.Minute)
		same(t, "he may be back at once", p.hall.Running(), []string{"m1"})
		for range 10 {
			p.hall.Leave(&reader{who: "head"})
			time.Sleep(room.RestLook / 4)
		}
		if got := p.hall.Running(); len(got) > 0 {
			t.Errorf("still in memory: %q", got)
		}
	})
}

// Who opens one old meeting after the other does not fill the memory meanwhile.
func TestManyMeetingsAreLetGoSooner(t *testing.T) {
	inRoom(t, func(t *testing.T, p *place) {
		p.opened()
		r := p.joins("member", "item/m1/i1")
		const many = 10 * room.MeetingsHeld
		for i := range many {
			p.must("desk", fmt.Sprint("old", i), meeting.Create{Description: meeting.Description{Title: "Phiên họp cũ"}})
			synctest.Wait()
			if got := p.hall.Running(); len(got) > 3*room.MeetingsHeld || !slices.Contains(got, "m1") {
				t.Fatalf("after %d: %q", i, got)
			}
		}
		for i := range many {
			if v := p.view("desk", fmt.Sprint("old", i)); len(v) == 0 {
				t.Fatalf("nothing is left of meeting %d", i)
			}
		}
		r.take(t)
		p.must("head", "m1", show(4))
		expect(t, "who follows", withoutPresence(r.take(t)), "event item/m1/i1 page.shown")
	})
}

// A vote that ends by itself keeps its meeting, whoever is there.
func TestAVoteUnderWayKeepsItsMeeting(t *testing.T) {
	inRoom(t, func(t *testing.T, p *place) {
		p.opened()
		long := plan(true, false)
		long.Seconds = int((4 * room.RestLook).Seconds())
		p.must("desk", "m1", meeting.PrepareVote{Item: "i1", Vote: "v1", Plan: long})
		p.must("head", "m1", meeting.OpenVote{Item: "i1", Vote: "v1"})
		time.Sleep(3 * room.RestLook)
		if got := p.hall.Running(); len(got) != 1 {
			t.Fatalf("running: %q", got)
		}
		time.Sleep(4 * room.RestLook)
		if got := p.hall.Running(); len(got) > 0 {
			t.Errorf("after the vote still in memory: %q", got)
		}
		if s := p.sight("head"); s.Voting.State != meeting.Tallied {
			t.Errorf("the vote is %s", s.Voting.State)
		}
	})
}

// Whoever comes at the very moment at which a meeting is let go loses nothing.
func TestWhoComesAsAMeetingIsLetGo(t *testing.T) { // [C5] [S3]
	inRoom(t, func(t *testing.T, p *place) {
		p.opened()
		start := p.view("head", "m1")["item/m1/i1"].Seq
		const rounds, at = 50, 3
		for i := range rounds {
			p.hall.LetGo()
			p.view("head", "m1") // starts it: its second look is the first that finds it unasked
			r := &reader{who: "member"}
			done := make(chan room.Result, at)
			for n := range at {
				go func() {
					time.Sleep(2 * room.RestLook)
					if n == 0 {
						if err := p.hall.Subscribe(context.Background(), r, protocol.Position{Stream: "item/m1/i1"}); err != nil {
							t.Error(err)
						}
					}
					err := p.hall.Submit(context.Background(), "m1", room.Command{
						Key: room.Key{Person: "head", Client: "c", Command: string(rune('a'+n)) + time.Now().Format("150405")}, Actor: meeting.Actor{Person: "head"},
						Wish: meeting.RecallFollowers{Item: "i1"}, Answer: func(r room.Result) { done <- r },
					})
					if err != nil {
						t.Error(err)
					}
				}()
			}
			for range at {
				if a := <-done; a.Code != "" {
					t.Fatalf("%+v", a)
				}
			}
			now := p.view("head", "m1")["item/m1/i1"].Seq
			if want := start + uint64((i+1)*at); now != want {
				t.Fatalf("the stream is at %d, want %d", now, want)
			}
			all := withoutPresence(r.take(t))
			if len(all) == 0 || all[0].Type != protocol.TypeStream || all[0].Seq+uint64(len(all)-1) != now {
				t.Fatalf("the reader has %q up to %d, want all to %d", seen(all), all[0].Seq, now)
			}
			p.hall.Leave(r)
		}
	})
}

// absent lets meetings go while a file is looked at.
type absent struct {
	archive
	letGo func()
}

func (a absent) File(ctx context.Context, hash string) (room.File, bool, error) {
	a.letGo()
	return a.archive.File(ctx, hash)
}

// A command that is on its way while its meeting is let go starts it again.
func TestACommandOnItsWayStartsTheMeetingAgain(t *testing.T) { // [C5]
	inRoom(t, func(t *testing.T, p *place) {
		p.opened()
		p.hall.Close()
		times := 0
		var err error
		p.hall, err = room.Open(context.Background(), room.Options{Log: p.log, Now: time.Now, Files: absent{p.files, func() {
			if times++; times == 1 {
				p.hall.LetGo()
				if got := p.hall.Running(); len(got) > 0 {
					t.Errorf("running: %q", got)
				}
			}
		}}})
		must(t, err)
		before := p.view("desk", "m1")["item/m1/i1"].Seq
		p.must("desk", "m1", meeting.AttachDocument{Item: "i1", Document: "d7", Hash: hash("b"), Name: "b.pdf"})
		if now := p.view("desk", "m1")["item/m1/i1"].Seq; now != before+1 || times < 2 {
			t.Errorf("the stream went from %d to %d, and the file was looked at %d times", before, now, times)
		}
	})
}

// A secret vote that is cancelled while its last ballots are awaited holds nothing up.
func TestACancelledVoteLetsItsMeetingGo(t *testing.T) {
	inRoom(t, func(t *testing.T, p *place) {
		p.opened()
		p.ask(poll.Secret, nil)
		p.must("member", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		p.must("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
		p.must("head", "m1", meeting.CancelVote{Item: "i1", Vote: "v1", Reason: "Mở nhầm"})
		time.Sleep(4 * room.RestLook)
		if got := p.hall.Running(); len(got) > 0 {
			t.Errorf("still in memory: %q", got)
		}
	})
}

package web

import (
	"context"
	"net/http"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// commandTimeout limits the wait for a command's result. After it, the client retries with the same ID.
const commandTimeout = 15 * time.Second

func (s *Server) meetings(_ http.ResponseWriter, _ *http.Request, who caller) (int, any, error) {
	out := protocol.Meetings{Meetings: s.Registry.Meetings(who.id()), SubmissionRequests: s.Registry.SubmissionRequests(who.id()), Epoch: s.Registry.Epoch().Name()}
	if s.Directory != nil {
		out.OtherRooms = s.Directory.RemoteMeetings(who.person.ID)
	}
	if who.person.Admin {
		out.TakeoverCandidates = s.Registry.OtherMeetings(who.id())
		if s.Alerts != nil {
			out.Maintenance = s.Alerts()
		}
		out.Maintenance = s.withGuessing(out.Maintenance)
	}
	return http.StatusOK, out, nil
}

func (s *Server) meetingView(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	streams, err := s.Registry.View(r.Context(), who.id(), r.PathValue("meeting"))
	if err != nil {
		return 0, nil, err
	}
	if len(streams) == 0 {
		return 0, nil, errNotFound
	}
	return http.StatusOK, protocol.MeetingView{Streams: streams}, nil
}

func (s *Server) command(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	body, err := readJSON[protocol.CommandRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if !text.ValidID(body.Client) || !text.ValidID(body.Command) {
		return 0, nil, invalid("client, command")
	}
	cmd, err := meeting.DecodeCommand(body.Body)
	if err != nil {
		return 0, nil, err
	}
	ctx, cancel := context.WithTimeout(r.Context(), commandTimeout)
	defer cancel()
	res, err := s.submit(ctx, r.PathValue("meeting"), engine.Command{
		Key:     engine.CommandKey{Person: who.id(), Client: body.Client, Command: body.Command},
		Actor:   meeting.Actor{Person: who.person.ID},
		Payload: cmd,
	})
	if err != nil {
		return 0, nil, err
	}
	return http.StatusOK, protocol.CommandResponse{Positions: res.Positions}, nil
}

// submit executes a command and waits until it is durable. A refusal is returned as an error.
func (s *Server) submit(ctx context.Context, id string, c engine.Command) (engine.Result, error) {
	answered := make(chan engine.Result, 1)
	c.OnResult = func(res engine.Result) { answered <- res }
	if err := s.Registry.Submit(ctx, id, c); err != nil {
		return engine.Result{}, err
	}
	select {
	case res := <-answered:
		if res.Code != "" {
			return res, newProblem(statusOf(res.Code), res.Code, res.What)
		}
		return res, nil
	case <-ctx.Done():
		return engine.Result{}, ctx.Err()
	}
}

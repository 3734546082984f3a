package httpx

import (
	"context"

	"phonghop/server/internal/engine"
)

// Submit executes a command and waits until it is durable. A refusal is returned as an error.
func Submit(ctx context.Context, registry *engine.Registry, meetingID string, cmd engine.Command) (engine.CommandResult, error) {
	results := make(chan engine.CommandResult, 1)
	cmd.OnResult = func(res engine.CommandResult) { results <- res }
	if err := registry.Submit(ctx, meetingID, cmd); err != nil {
		return engine.CommandResult{}, err
	}

	select {
	case res := <-results:
		if res.Code != "" {
			return res, NewError(HTTPStatusForCode(res.Code), res.Code, res.RefusalSubject)
		}
		return res, nil
	case <-ctx.Done():
		return engine.CommandResult{}, ctx.Err()
	}
}

package sqlcommon

import (
	"context"
	"time"

	"phonghop/server/internal/files/gate"
)

// Deliveries implements gate.DeliveryStore.
type Deliveries struct{ db Backend }

// Deliveries returns the record of which devices received which files.
func (s Stores) Deliveries() *Deliveries { return &Deliveries{s.db} }

// PutDeliveries implements gate.DeliveryStore. A delivery that is known already changes no page of the database.
func (s *Deliveries) PutDeliveries(ctx context.Context, deliveries ...gate.Delivery) error {
	if len(deliveries) == 0 {
		return nil
	}

	var statements []Statement
	for _, d := range deliveries {
		deletedAt := int64(0)
		if !d.Deleted.IsZero() {
			deletedAt = d.Deleted.UnixMilli()
		}

		downloaded := int64(0)
		if d.Downloaded {
			downloaded = 1
		}

		statements = append(statements, statement(`
			INSERT INTO delivery (hash, person, device, meeting, item, task, kind, name, device_name, at, downloaded, deleted_at)
			VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
			ON CONFLICT (hash, person, device, meeting, item, task, kind) DO UPDATE
			SET deleted_at = excluded.deleted_at, downloaded = delivery.downloaded | excluded.downloaded
			WHERE delivery.deleted_at <> excluded.deleted_at OR delivery.downloaded < excluded.downloaded`,
			d.Hash, d.Person, s.db.SanitizeText(d.Device), d.Meeting, string(d.Item), string(d.Task), string(d.Kind),
			s.db.SanitizeText(d.Name), s.db.SanitizeText(d.DeviceName), d.At.UnixMilli(), downloaded, deletedAt))
	}

	return wrapError("record deliveries", s.db.Update(ctx, func(tx Tx) error { return tx.ExecBatch(statements) }))
}

// DeliveriesOf implements gate.DeliveryStore.
func (s *Deliveries) DeliveriesOf(ctx context.Context, hash string) ([]gate.Delivery, error) {
	return s.list(ctx, `hash = $1`, hash)
}

// UndeletedDeliveries implements gate.DeliveryStore.
func (s *Deliveries) UndeletedDeliveries(ctx context.Context, person, device string) ([]gate.Delivery, error) {
	return s.list(ctx, `person = $1 AND device = $2 AND deleted_at = 0`, person, s.db.SanitizeText(device))
}

func (s *Deliveries) list(ctx context.Context, condition string, args ...any) ([]gate.Delivery, error) {
	type row struct {
		gate.Delivery
		downloaded, deletedAt int64
	}

	query := s.db.Query(ctx, `
		SELECT hash, person, device, meeting, item, task, kind, name, device_name, at, downloaded, deleted_at
		FROM delivery WHERE `+condition+` ORDER BY at, hash, person, device, meeting, item, task, kind`, args...)
	rows, err := Collect(query, func(r *row) []any {
		return []any{
			&r.Hash, &r.Person, &r.Device, &r.Meeting, (*string)(&r.Item), (*string)(&r.Task), (*string)(&r.Kind),
			&r.Name, &r.DeviceName, (*UnixMillisTime)(&r.At), &r.downloaded, &r.deletedAt,
		}
	})

	out := make([]gate.Delivery, len(rows))
	for i, r := range rows {
		r.Downloaded = r.downloaded != 0
		if r.deletedAt != 0 {
			r.Deleted = time.UnixMilli(r.deletedAt).UTC()
		}
		out[i] = r.Delivery
	}

	return out, wrapError("list deliveries", err)
}

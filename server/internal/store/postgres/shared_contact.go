package postgres

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/store/sqlcommon"
	"phonghop/shared/domain/roster"
)

// sharedMailQueue is a room's mail queue that takes contact details from the shared directory.
type sharedMailQueue struct {
	sendqueue.Store
	directory *SharedDirectory
}

// MailQueue wraps a room's mail queue so that contact details come from the shared directory.
func (c *SharedDirectory) MailQueue(queue sendqueue.Store) sendqueue.Store {
	return sharedMailQueue{queue, c}
}

// SetContact implements sendqueue.Store. It does nothing for a person of another room.
func (q sharedMailQueue) SetContact(ctx context.Context, person roster.PersonID, contact roster.Contact) error {
	err := q.directory.withPersonLock(ctx, person, func(ctx context.Context, tx pgx.Tx) error {
		if contact == (roster.Contact{}) {
			_, err := tx.Exec(ctx, `DELETE FROM contact WHERE person = $1 AND NOT `+inOtherRoomSQL, person, q.directory.room)
			return err
		}

		_, err := tx.Exec(
			ctx,
			`INSERT INTO contact (person, mail, phone) SELECT $1, $3, $4 WHERE NOT `+inOtherRoomSQL+`
			ON CONFLICT (person) DO UPDATE SET mail = excluded.mail, phone = excluded.phone`,
			person,
			q.directory.room,
			contact.Mail,
			contact.Phone,
		)

		return err
	})
	if err != nil {
		return fmt.Errorf("save contact details: %w", err)
	}

	return nil
}

// Contacts implements sendqueue.Store.
func (q sharedMailQueue) Contacts(ctx context.Context) (map[roster.PersonID]roster.Contact, error) {
	rows, _ := q.directory.pool.Query(ctx, `SELECT person, mail, phone FROM contact c
		WHERE EXISTS (SELECT FROM member WHERE person = c.person AND room = $1)`, q.directory.room)
	return sqlcommon.CollectContacts(errorMappingRows{rows, mapPgError})
}

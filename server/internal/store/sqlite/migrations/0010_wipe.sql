-- What the device of a session is to drop that was ended from elsewhere: '' while the session goes on. Such a session stays
-- until its device has said that it did.
ALTER TABLE session ADD COLUMN wipe TEXT NOT NULL DEFAULT '' CHECK (wipe IN ('', 'sent', 'all'));

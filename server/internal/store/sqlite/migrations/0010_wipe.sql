-- The data that the device must wipe after a remote sign-out; '' while the session is active. The row
-- stays until the device confirms the wipe.
ALTER TABLE session ADD COLUMN wipe TEXT NOT NULL DEFAULT '' CHECK (wipe IN ('', 'sent', 'all'));

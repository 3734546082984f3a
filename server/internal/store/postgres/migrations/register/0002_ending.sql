-- A draining node acquires no more rooms.
ALTER TABLE server ADD ending boolean NOT NULL DEFAULT false;

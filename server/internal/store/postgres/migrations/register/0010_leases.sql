-- Heartbeats are logged, so that they wait for the synchronous standby. A deposed
-- primary then cannot renew a lease, and a promoted standby knows every renewal.
ALTER TABLE server SET LOGGED;

-- Each node publishes its lease duration. The room keeps a copy, because the node's row
-- is overwritten when another process starts with the same address.
ALTER TABLE server ADD lease interval NOT NULL DEFAULT '1.5 seconds';
ALTER TABLE room ADD lease interval NOT NULL DEFAULT '1.5 seconds';

-- A room has a dedicated port, a host name on the shared port, or both.
ALTER TABLE room
    ALTER port DROP NOT NULL,
    ADD host text COLLATE "C" UNIQUE,
    ADD CONSTRAINT room_reachable CHECK (port IS NOT NULL OR host IS NOT NULL);

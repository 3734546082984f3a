-- From this version on the event log covers the records (see package codec). An older
-- server would change them without logging it, so it must refuse this database.
-- Snapshots of earlier versions may lack fields, and would not match a replay.
DELETE FROM snapshot_part;
DELETE FROM snapshot;
DELETE FROM note_snapshot;

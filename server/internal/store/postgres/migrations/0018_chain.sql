-- A room imported from SQLite may have entries that predate the hash chain.
ALTER TABLE entry ALTER hash DROP NOT NULL;

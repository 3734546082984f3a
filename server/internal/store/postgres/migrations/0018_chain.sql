-- A room that comes from a file may be older than the chain of its log.
ALTER TABLE entry ALTER hash DROP NOT NULL;

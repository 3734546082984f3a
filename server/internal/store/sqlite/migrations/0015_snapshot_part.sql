-- All chunks of a large snapshot except the last.
CREATE TABLE snapshot_part (
    stream  INTEGER NOT NULL REFERENCES stream (id),
    reducer INTEGER NOT NULL,
    seq     INTEGER NOT NULL,
    part    INTEGER NOT NULL,
    state   BLOB NOT NULL,
    UNIQUE (stream, reducer, seq, part)
) STRICT;

-- What a large snapshot has before its last part.
CREATE TABLE snapshot_part (
    stream  INTEGER NOT NULL REFERENCES stream (id),
    reducer INTEGER NOT NULL,
    seq     INTEGER NOT NULL,
    part    INTEGER NOT NULL,
    state   BLOB NOT NULL,
    UNIQUE (stream, reducer, seq, part)
) STRICT;
